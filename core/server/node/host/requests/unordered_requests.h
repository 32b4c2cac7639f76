// The requests that need no order among themselves: reads, the host's own entries, and every request of a
// protocol without a log. One that certainly had no effect is submitted again until its time is up.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "node/host/common/calls.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/replies.h"

namespace paxoscope::native {

class UnorderedRequests {
 public:
  UnorderedRequests(const ProtocolTraits& traits, ReplyQueue& replies, PathCounters& paths)
      : has_log_(traits.has_log),
        reads_beside_log_(traits.reads_beside_log),
        replies_(replies),
        paths_(paths) {}

  /// Queues a request. An empty entry is a read. Deadlines must not fall. A request of a `stream` other than
  /// 0 waits while the replica still works on an earlier request of that stream that has timed out.
  void add(std::string entry, NodeCore::Done done, int64_t deadline_ms, uint64_t stream = 0);
  /// Hands the queued requests to the replica. Without a leader they stay queued, where they certainly have
  /// no effect.
  void submit(Replica<Payload>& replica, bool leader_reachable);

  /// Takes the replica's report on a proposal or a read, which need not be one of these requests.
  void hear(const News<Payload>& news);
  /// Answers the requests that the replica has reported as committed or readable at or before `applied`.
  void settle(LogIndex applied, AppliedReplies& replies);

  /// Ends the queued requests as `full`.
  void reject_unsent(const std::string& reason);
  void expire(int64_t now_ms, bool leader_reachable);
  void shut_down();

  size_t open() const { return calls_.open(); }
  int64_t deadline_ms() const;

 private:
  Result<uint64_t> submit_one(Replica<Payload>& replica, const Calls::Call& call) const;
  void finish(uint64_t id, Ending ending);

  bool has_log_;
  bool reads_beside_log_;
  ReplyQueue& replies_;
  PathCounters& paths_;
  Calls calls_;
  std::vector<uint64_t> queued_;  ///< The requests that the replica does not have. Some may have ended.
  AwaitedIndexes awaited_;
  std::map<uint64_t, uint64_t> stalled_;  ///< Per stream, the replica's number for its timed-out request.
  bool needs_round_ = false;              ///< Something has changed since the last call of submit().
};

}  // namespace paxoscope::native
