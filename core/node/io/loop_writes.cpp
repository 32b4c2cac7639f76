// Proposes this server's writes so that they take effect in the order in which they were requested.
//
// There are three cases:
// - Writes are numbered (write_order.h). They are pipelined, and all open ones are proposed again, in order,
//   whenever one of them may have been lost.
// - A member may not understand numbered entries. Writes are pipelined to one leader at a time: after a
//   leader change, new writes wait for the outcome of the earlier ones.
// - The protocol has no log. The requests of one stream run one after another.
#include <algorithm>

#include "base/text.h"
#include "node/io/loop.h"

namespace paxoscope::native {

// --- with a log

/// Servers that do not know numbered entries would ignore them, so every member must support them first.
bool Loop::may_number_writes() const {
  if (upgraded_) return true;
  if (!options_.number_writes) return false;
  for (const ServerId id : servers_in(older_format_))
    if (peers_->accepted(id)) return false;
  const DiskFacts disk = replica_->durable().facts();
  return ((disk.members | disk.next | identity_.wanted) & ~server_bit(identity_.id) & ~current_format_) == 0;
}

/// Once the log may hold a numbered entry, servers that cannot apply it are refused.
void Loop::mark_upgraded() {
  if (std::exchange(upgraded_, true) || !peers_) return;
  for (const ServerId id : servers_in(older_format_)) peers_->hang_up(id);
}

void Loop::propose_writes() {
  const auto has_ended = [this](uint64_t id) { return calls_.find(id) == nullptr; };
  while (!proposed_writes_.empty() && has_ended(proposed_writes_.front())) proposed_writes_.pop_front();
  while (!queued_writes_.empty() && has_ended(queued_writes_.front())) queued_writes_.pop_front();
  if ((proposed_writes_.empty() && queued_writes_.empty()) || !reaches_leader()) return;
  if (!settle_proposed_writes()) return;
  if (proposed_writes_.empty() && may_number_writes()) {
    numbering_ = true;
    mark_upgraded();
  }
  for (; !queued_writes_.empty(); queued_writes_.pop_front()) {
    const uint64_t id = queued_writes_.front();
    const Calls::Call* call = calls_.find(id);
    if (call == nullptr) continue;
    if (!may_propose(*call)) return;
    const Result<uint64_t> number = replica_->propose(entry_for(id, *call));
    if (number) {
      if (!call->in_flight) bytes_since_commit_ += call->entry.size();
      calls_.asked(id, *number);
      proposed_writes_.push_back(id);
    } else if (call->sent || !proposed_writes_.empty()) {
      return;  // The replica has room again when earlier proposals finish.
    } else {
      end(id, Kind::full, number.error().text);
    }
  }
}

/// Flow control. The proposals of one round become one message and one WAL record. Too many entries at once
/// would do the same harm as one that is too large. Without a quorum nothing is compacted, so the log must
/// stop growing, too.
bool Loop::may_propose(const Calls::Call& call) {
  constexpr size_t kMaxUncommittedBytes = 8 * kMaxEntryBytes;
  const size_t in_flight = calls_.bytes_in_flight();
  const bool fits = in_flight == 0 || in_flight + call.entry.size() <= kMaxEntryBytes;
  writes_held_back_ = !call.in_flight && (!fits || bytes_since_commit_ > kMaxUncommittedBytes);
  return !writes_held_back_;
}

/// Puts the proposed writes back in the queue if they must be retried. Returns false if queued writes must
/// wait, because they could overtake a write whose outcome is not known yet.
bool Loop::settle_proposed_writes() {
  const Epoch leads = replica_->facts().leads;
  const Epoch epoch = leads ? leads : replica_->aims().follows;
  const bool leader_changed = epoch != writes_epoch_;
  const bool retry = numbering_ ? retry_writes_ || (leader_changed && !protocol_->info().traits.tells_outcome)
                                : retry_writes_ || leader_changed || may_number_writes();
  if (retry && !numbering_ && std::ranges::any_of(proposed_writes_, [this](uint64_t id) {
        const Calls::Call* call = calls_.find(id);
        return call != nullptr && call->sent;
      }))
    return false;
  for (; retry && !proposed_writes_.empty(); proposed_writes_.pop_back()) {
    const uint64_t id = proposed_writes_.back();
    const Calls::Call* call = calls_.find(id);
    if (call == nullptr) continue;
    if (!numbering_ && id < newest_effective_write_) {
      end(id, Kind::never, "the leader changed, and a later write was applied before this one");
      continue;
    }
    calls_.take_number(call->number);  // Reports about the earlier copy must not cause another retry.
    queued_writes_.push_front(id);
  }
  retry_writes_ = false;
  writes_epoch_ = epoch;
  return true;
}

Payload Loop::entry_for(uint64_t id, const Calls::Call& call) const {
  const std::string_view content = call.reads() ? std::string_view(&kReadMark, 1) : call.entry;
  if (!numbering_) return Payload(content);
  ByteWriter header;
  header.number(kNumberedEntry, 1);
  header.value(WriteHeader{{identity_.id, identity_.incarnation, id},
                           proposed_writes_.empty() ? 0 : proposed_writes_.back()});
  return Payload(header.take().append(content));
}

/// Called when one proposed copy of the write certainly had no effect.
void Loop::retry_write(Calls::Call& call) {
  call.sent = --call.copies != 0;
  retry_writes_ = true;
  wake();
}

void Loop::apply_numbered(LogIndex index, std::string_view entry) {
  constexpr size_t kHeaderBytes = sizeof(ServerId) + sizeof(uint32_t) + 2 * sizeof(uint64_t);
  WriteHeader header;
  Reader in(entry.substr(0, kHeaderBytes));
  in.value(header);
  if (!in.done() || entry.size() == kHeaderBytes)
    return stop_with({concat("log entry ", index, " is corrupt"), true});
  mark_upgraded();
  if (!applied_writes_.admit(header)) return;
  std::string answer = apply(index, entry.substr(kHeaderBytes));
  const bool own = header.id.server == identity_.id && header.id.incarnation == identity_.incarnation;
  if (own && calls_.find(header.id.sequence) != nullptr)
    end(header.id.sequence, Kind::done, std::move(answer));
}

/// A snapshot from another server may include writes that this server still waits for.
void Loop::end_writes_in_snapshot() {
  const uint64_t last = applied_writes_.last(identity_.id, identity_.incarnation);
  for (const auto* writes : {&proposed_writes_, &queued_writes_}) {
    for (const uint64_t id : *writes) {
      const Calls::Call* call = calls_.find(id);
      if (call == nullptr || id > last) continue;
      call->reads() ? end(id, Kind::done) : end(id, Kind::unknown, kReplyLost);
    }
  }
}

// --- sessions

namespace {

/// The first byte of the answer to a session entry tells a reply from a refusal.
constexpr char kSessionReply = '+', kSessionRefusal = '-';

NodeCore::Done decoding_session_answer(NodeCore::Done done) {
  return [done = std::move(done)](Ending&& ending) {
    if (ending.kind == Ending::Kind::done) {
      if (!ending.text.starts_with(kSessionReply)) ending.kind = Ending::Kind::refused;
      ending.text.erase(0, 1);
    }
    done(std::move(ending));
  };
}

}  // namespace

std::optional<Ending> Loop::refuse_sessions() const {
  if (!protocol_->info().traits.has_log)
    return Ending{Kind::refused, identity_.protocol + " has no log, so it has no sessions"};
  if (status().older_member)
    return Ending{Kind::never, "sessions are unavailable until every member has been upgraded"};
  return std::nullopt;
}

void Loop::open_session(Done done) {
  if (const auto refusal = refuse_sessions())
    return post([done = std::move(done), refusal] { done(*refusal); });
  call(std::string(1, kNewSession), decoding_session_answer(std::move(done)), true);
}

void Loop::propose_once(CommandId id, std::string_view entry, Done done) {
  std::optional<Ending> refusal = refuse_sessions();
  if (id.sequence == 0) refusal = Ending{Kind::refused, "sequence numbers start at 1"};
  if (entry.size() > kMaxEntryBytes)
    refusal = Ending{Kind::refused, kEntryTooLarge};
  else if (!machine_.is_well_formed(entry))
    refusal = Ending{Kind::refused, "the state machine cannot decode this entry"};
  if (refusal) return post([done = std::move(done), refusal] { done(*refusal); });
  ByteWriter bytes;
  bytes(id, entry);
  call(kSessionEntry + bytes.bytes(), decoding_session_answer(std::move(done)), true);
}

/// A session's id is the position of the entry that opened it, so no id is used twice, even after a restore.
std::string Loop::apply_in_session(LogIndex index, std::string_view entry) {
  mark_upgraded();
  if (entry.front() == kNewSession) {
    sessions_.put({identity_.positions_from + index, 0, {}});
    return kSessionReply + std::to_string(identity_.positions_from + index);
  }
  CommandId id;
  std::string_view command;
  Reader in(entry.substr(1));
  in(id, command);
  const SessionTable::Session* session = in.done() ? sessions_.find(id.session) : nullptr;
  if (session == nullptr)
    return kSessionRefusal + concat("session ", id.session, " has expired or does not exist; open a new one");
  if (id.sequence < session->sequence)
    return kSessionRefusal + concat("sequence number ", id.sequence,
                                    " is stale: the session has already applied number ", session->sequence);
  const std::string reply =
      id.sequence == session->sequence ? session->reply : apply_to_machine(index, command);
  sessions_.put({id.session, id.sequence, reply});
  return kSessionReply + reply;
}

// --- without a log

void Loop::propose_in_order(uint64_t stream, std::string_view entry, Done done) {
  if (protocol_->info().traits.has_log || stream == 0) return propose(entry, std::move(done));
  const auto [queue, idle] = streams_.try_emplace(stream);
  if (idle) return start_in_stream(stream, std::string(entry), std::move(done));
  queue->second.emplace_back(entry, std::move(done));
}

void Loop::start_in_stream(uint64_t stream, std::string entry, Done done) {
  const auto finished = [this, stream, done = std::move(done)](Ending ending) {
    const bool timed_out = ending.kind != Kind::done && ending.kind != Kind::full;
    done(std::move(ending));
    auto& queue = streams_.at(stream);
    if (!timed_out && !queue.empty()) {
      auto next = std::move(queue.front());
      queue.pop_front();
      return start_in_stream(stream, std::move(next.first), std::move(next.second));
    }
    // Otherwise each queued request would wait for a timeout of its own.
    const auto cancelled = std::move(queue);
    streams_.erase(stream);
    for (const auto& request : cancelled)
      request.second({Kind::never, "an earlier request on this connection did not finish"});
  };
  if (Calls::Call* added = calls_.find(call(std::move(entry), finished))) added->stream = stream;
}

}  // namespace paxoscope::native
