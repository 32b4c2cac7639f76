#include "node/host/requests/unordered_requests.h"

#include <utility>

#include "base/assert.h"
#include "node/host/common/deadline.h"
#include "node/host/state/log_entries.h"

namespace paxoscope::native {

void UnorderedRequests::add(std::string entry, NodeCore::Done done, int64_t deadline_ms, uint64_t stream) {
  PAXO_ASSERT(done != nullptr);
  PAXO_ASSERT(stream == 0 || !has_log_);
  queued_.push_back(calls_.add(
      {.entry = std::move(entry), .done = std::move(done), .until_ms = deadline_ms, .stream = stream}));
  needs_round_ = true;
}

void UnorderedRequests::submit(Replica<Payload>& replica, bool leader_reachable) {
  needs_round_ = false;
  if (!leader_reachable) {
    // The queue must not grow with the requests that time out during a long outage.
    if (queued_.size() > 2 * calls_.open())
      std::erase_if(queued_, [this](uint64_t id) { return calls_.find(id) == nullptr; });
    return;
  }
  std::erase_if(queued_, [&](uint64_t id) {
    const Calls::Call* call = calls_.find(id);
    if (call == nullptr) return true;
    PAXO_ASSERT(!call->sent && call->number == 0);
    if (stalled_.contains(call->stream)) {
      paths_.count(HostPath::stream_stalled);
      return false;
    }
    if (const Result<uint64_t> number = submit_one(replica, *call))
      calls_.asked(id, *number);
    else
      finish(id, {Ending::Kind::full, number.error().text});
    return true;
  });
}

Result<uint64_t> UnorderedRequests::submit_one(Replica<Payload>& replica, const Calls::Call& call) const {
  if (!call.reads()) return replica.propose(Payload(call.entry));
  if (reads_beside_log_) return replica.read();
  return replica.propose(Payload(std::string_view(&kReadMark, 1)));
}

void UnorderedRequests::hear(const News<Payload>& news) {
  PAXO_ASSERT(news.fate != Fate::placed && !news.again);
  const uint64_t id = calls_.take_number(news.number);
  if (id == 0) {
    if (std::erase_if(stalled_, [&](const auto& stream) { return stream.second == news.number; }) != 0)
      needs_round_ = true;
    return;
  }
  Calls::Call& call = *calls_.find(id);
  PAXO_ASSERT(call.sent);
  if (news.fate == Fate::decided && !has_log_) {
    finish(id, {Ending::Kind::done, news.value ? std::string(news.value->bytes()) : ""});
  } else if (news.fate == Fate::decided || news.fate == Fate::readable) {
    awaited_.add(news.index, id);
  } else if (news.fate == Fate::never || call.reads()) {
    paths_.count(HostPath::request_retried);
    call.sent = false;
    queued_.push_back(id);
    needs_round_ = true;
  } else {
    finish(id, {Ending::Kind::unknown, news.reason});
  }
}

void UnorderedRequests::settle(LogIndex applied, AppliedReplies& replies) {
  awaited_.release(applied, [&](uint64_t id, LogIndex index) {
    if (const Calls::Call* call = calls_.find(id)) finish(id, call->reads() ? Ending{} : replies.take(index));
  });
}

void UnorderedRequests::reject_unsent(const std::string& reason) {
  for (const uint64_t id : std::exchange(queued_, {})) {
    if (calls_.find(id) == nullptr) continue;
    paths_.count(HostPath::request_refused_disk_full);
    finish(id, {Ending::Kind::full, reason});
  }
  needs_round_ = false;
}

void UnorderedRequests::expire(int64_t now_ms, bool leader_reachable) {
  for (uint64_t id = calls_.oldest(); id != 0 && calls_.find(id)->until_ms <= now_ms; id = calls_.oldest())
    finish(id, timeout_outcome(*calls_.find(id), leader_reachable, paths_));
}

void UnorderedRequests::shut_down() {
  while (const uint64_t id = calls_.oldest()) finish(id, shutdown_outcome(*calls_.find(id), paths_));
}

int64_t UnorderedRequests::deadline_ms() const {
  if (calls_.open() == 0) return kNoDeadline;
  return needs_round_ ? kImmediately : calls_.find(calls_.oldest())->until_ms;
}

void UnorderedRequests::finish(uint64_t id, Ending ending) {
  const Calls::Call* call = calls_.find(id);
  PAXO_ASSERT(call != nullptr);
  PAXO_ASSERT(ending.kind == Ending::Kind::done || ending.kind == Ending::Kind::unknown || !call->sent ||
              call->reads());
  if (call->stream != 0 && call->number != 0) stalled_[call->stream] = call->number;
  replies_.push_counted(calls_.end(id), std::move(ending));
}

}  // namespace paxoscope::native
