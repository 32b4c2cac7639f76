#include "node/host/requests/write_sequencer.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "node/host/common/deadline.h"
#include "node/host/state/log_entries.h"
#include "node/host/state/write_order.h"

namespace paxoscope::native {

namespace {

/// Encodes numbers at the end of a string that the caller owns, so that its memory can be reused.
class AppendingWriter final : public Writing<AppendingWriter> {
 public:
  explicit AppendingWriter(std::string& bytes) : bytes_(bytes) {}

  void number(uint64_t value, size_t size) {
    for (size_t i = 0; i < size; ++i) bytes_.push_back(static_cast<char>(value >> 8 * i & 0xff));
  }

 private:
  std::string& bytes_;
};

}  // namespace

void WriteSequencer::add(std::string entry, NodeCore::Done done, int64_t deadline_ms) {
  PAXO_ASSERT(done != nullptr);
  queued_.push_back(calls_.add(
      {.entry = std::move(entry), .done = std::move(done), .until_ms = deadline_ms, .ordered = true}));
  needs_round_ = true;
}

void WriteSequencer::propose(Replica<Payload>& replica, const Epoch& leader) {
  needs_round_ = held_back_ = false;
  while (!proposed_.empty() && calls_.find(proposed_.front()) == nullptr) proposed_.pop_front();
  while (!queued_.empty() && calls_.find(queued_.front()) == nullptr) queued_.pop_front();
  check_invariants();
  if (calls_.open() == 0 || !leader) return;
  requeue_lost_writes(leader);

  for (; !queued_.empty(); queued_.pop_front()) {
    const uint64_t id = queued_.front();
    const Calls::Call* call = calls_.find(id);
    if (call == nullptr) continue;
    if (!fits(*call)) {
      held_back_ = true;
      paths_.count(HostPath::write_held_back);
      break;
    }
    const Result<uint64_t> number = replica.propose(encode(id, *call));
    if (!number) {
      // The replica has room again when earlier proposals finish.
      if (call->sent || !proposed_.empty()) break;
      finish(id, {Ending::Kind::full, number.error().text});
      continue;
    }
    if (call->in_flight)
      paths_.count(HostPath::write_retried);
    else
      uncommitted_bytes_ += call->entry.size();
    PAXO_ASSERT(call->number == 0);
    calls_.asked(id, *number);
    proposed_.push_back(id);
  }
  check_invariants();
}

/// Puts the proposed writes back in the queue if they must be retried.
void WriteSequencer::requeue_lost_writes(const Epoch& leader) {
  const bool retry =
      may_have_lost_ || (leader != leader_ && (!config_.tells_outcome || newest_unanswered_ != 0));
  for (; retry && !proposed_.empty(); proposed_.pop_back()) {
    const uint64_t id = proposed_.back();
    const Calls::Call* call = calls_.find(id);
    if (call == nullptr) continue;
    calls_.take_number(call->number);  // Reports about the earlier copy must not cause another retry.
    queued_.push_front(id);
  }
  if (retry) newest_unanswered_ = 0;
  may_have_lost_ = false;
  leader_ = leader;
}

/// Flow control. The proposals of one round become one message and one WAL record, so too many entries at
/// once would do the same harm as one that is too large. Without a quorum nothing is compacted, so the log
/// must stop growing, too.
bool WriteSequencer::fits(const Calls::Call& call) const {
  if (call.in_flight) return true;
  const size_t in_flight = calls_.bytes_in_flight();
  return (in_flight == 0 || in_flight + call.entry.size() <= config_.max_bytes_in_flight) &&
         uncommitted_bytes_ <= config_.max_uncommitted_bytes;
}

Payload WriteSequencer::encode(uint64_t id, const Calls::Call& call) {
  const std::string_view content = call.reads() ? std::string_view(&kReadMark, 1) : call.entry;
  const uint64_t predecessor = proposed_.empty() ? 0 : proposed_.back();
  PAXO_ASSERT(predecessor < id);
  buffer_.assign(1, kNumberedEntry);
  AppendingWriter(buffer_).value(WriteHeader{{config_.server, config_.incarnation, id}, predecessor});
  PAXO_ASSERT(buffer_.size() == 1 + kWriteHeaderBytes);
  return Payload(buffer_.append(content));
}

bool WriteSequencer::hear(const News<Payload>& news) {
  PAXO_ASSERT(news.fate != Fate::placed && !news.again);
  const uint64_t id = calls_.take_number(news.number);
  if (id == 0) return false;
  if (news.fate == Fate::decided || news.fate == Fate::readable)
    committed_.add(news.index, id);
  else if (news.fate == Fate::never)
    copy_had_no_effect(*calls_.find(id));
  else
    record_unanswered(id);
  return true;
}

void WriteSequencer::record_unanswered(uint64_t id) {
  newest_unanswered_ = std::max(newest_unanswered_, id);
  unanswered_at_.reset();
  needs_round_ = true;
}

/// An unanswered write may be in the log already, waiting for a slow disk. Another copy would slow that disk
/// down further, so the retry waits until the entries that were in the log at the time have been applied.
void WriteSequencer::observe_log(LogIndex applied, LogIndex length) {
  if (newest_unanswered_ == 0) return;
  unanswered_at_ = std::min(unanswered_at_.value_or(length), length);
  if (applied < *unanswered_at_) return;
  if (calls_.open() != 0 && calls_.oldest() <= newest_unanswered_) may_have_lost_ = needs_round_ = true;
  newest_unanswered_ = 0;
}

void WriteSequencer::write_applied(uint64_t sequence, std::string reply) {
  const Calls::Call* call = calls_.find(sequence);
  if (call == nullptr) return;
  PAXO_ASSERT(call->sent);
  finish(sequence, {Ending::Kind::done, std::move(reply)});
}

void WriteSequencer::snapshot_installed(uint64_t sequence) {
  for (uint64_t id = calls_.oldest(); id != 0 && id <= sequence; id = calls_.oldest()) {
    paths_.count(HostPath::write_found_in_snapshot);
    finish(id, calls_.find(id)->reads() ? Ending{} : Ending{Ending::Kind::unknown, kReplyLost});
  }
}

void WriteSequencer::settle(LogIndex applied) {
  committed_.release(applied, [&](uint64_t id, LogIndex /*index*/) {
    // A write ends when it is applied, so if it is still open, this copy was skipped.
    if (Calls::Call* call = calls_.find(id)) copy_had_no_effect(*call);
  });
}

void WriteSequencer::leader_reconnected() {
  if (!config_.tells_outcome) may_have_lost_ = needs_round_ = true;
}

void WriteSequencer::copy_had_no_effect(Calls::Call& call) {
  PAXO_ASSERT(call.sent && call.copies > 0);
  call.sent = --call.copies != 0;
  may_have_lost_ = needs_round_ = true;
}

void WriteSequencer::reject_unsent(const Ending& outcome) {
  std::erase_if(queued_, [&](uint64_t id) {
    const Calls::Call* call = calls_.find(id);
    if (call == nullptr) return true;
    if (call->sent) return false;
    if (outcome.kind == Ending::Kind::full) paths_.count(HostPath::request_refused_disk_full);
    finish(id, outcome);
    return true;
  });
  needs_round_ = held_back_ = false;
}

void WriteSequencer::expire(int64_t now_ms, bool leader_reachable) {
  for (uint64_t id = calls_.oldest(); id != 0 && calls_.find(id)->until_ms <= now_ms; id = calls_.oldest())
    finish(id, timeout_outcome(*calls_.find(id), leader_reachable, paths_));
}

void WriteSequencer::shut_down() {
  while (const uint64_t id = calls_.oldest()) finish(id, shutdown_outcome(*calls_.find(id), paths_));
}

int64_t WriteSequencer::deadline_ms() const {
  if (calls_.open() == 0) return kNoDeadline;
  return needs_round_ ? kImmediately : calls_.find(calls_.oldest())->until_ms;
}

void WriteSequencer::finish(uint64_t id, Ending ending) {
  const Calls::Call* call = calls_.find(id);
  PAXO_ASSERT(call != nullptr);
  const bool may_have_effect = ending.kind == Ending::Kind::done || ending.kind == Ending::Kind::unknown;
  // A write is never reported as having had no effect while a copy of it can still commit.
  PAXO_ASSERT(may_have_effect || !call->sent || call->reads());
  if (ending.kind == Ending::Kind::unknown) newest_abandoned_ = std::max(newest_abandoned_, id);
  // Queued writes may have been waiting for this one's room.
  if (held_back_) needs_round_ = true;
  replies_.push_counted(calls_.end(id), std::move(ending));
}

void WriteSequencer::check_invariants() const {
  PAXO_ASSERT(proposed_.size() + queued_.size() >= calls_.open());
  PAXO_ASSERT(proposed_.empty() || queued_.empty() || proposed_.back() < queued_.front());
}

}  // namespace paxoscope::native
