#include "node/host/common/replies.h"

namespace paxoscope::native {

void ReplyQueue::deliver() {
  if (queued_.empty()) return;
  Replies replies = std::exchange(queued_, std::exchange(spare_, {}));
  for (auto& [done, ending] : replies) done(std::move(ending));
  replies.clear();
  spare_ = std::move(replies);
}

Ending AppliedReplies::take(LogIndex index) {
  const auto found = std::ranges::lower_bound(replies_, index, {}, &std::pair<LogIndex, std::string>::first);
  if (found == replies_.end() || found->first != index) return {Ending::Kind::unknown, kReplyLost};
  return {Ending::Kind::done, std::move(found->second)};
}

Ending timeout_outcome(const Calls::Call& call, bool leader_reachable, PathCounters& paths) {
  paths.count(call.sent ? HostPath::request_timed_out : HostPath::request_not_proposed);
  if (!call.sent)
    return {Ending::Kind::no_leader,
            leader_reachable ? "timed out waiting for earlier requests" : "timed out waiting for a leader"};
  if (call.reads()) return {Ending::Kind::never, "timed out waiting for a quorum to confirm the read"};
  return {Ending::Kind::unknown, "timed out waiting for a quorum"};
}

Ending shutdown_outcome(const Calls::Call& call, PathCounters& paths) {
  paths.count(HostPath::request_open_at_shutdown);
  return {call.sent && !call.reads() ? Ending::Kind::unknown : Ending::Kind::never, kShuttingDown};
}

}  // namespace paxoscope::native
