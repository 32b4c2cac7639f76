// Applies decided entries to the replicated state, and hands each reply to the request that waits for it.
#pragma once

#include <utility>
#include <vector>

#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"
#include "node/host/requests/relay_follower.h"
#include "node/host/requests/unordered_requests.h"
#include "node/host/requests/write_sequencer.h"
#include "node/host/state/replicated_state.h"
#include "node/host/state/roster.h"
#include "node/host/storage/snapshot_manager.h"

namespace paxoscope::native {

/// Entries are applied in the order of their indexes, each at most once. Only a snapshot skips indexes.
class EntryApplier {
 public:
  EntryApplier(ReplicatedState& state, SnapshotManager& snapshots, WriteSequencer& writes,
               const UnorderedRequests& requests, const Roster& roster, PathCounters& paths)
      : state_(state),
        snapshots_(snapshots),
        writes_(writes),
        requests_(requests),
        roster_(roster),
        paths_(paths) {}

  /// Begins a round, and applies this server's own log up to index `decided`.
  Result<void, NodeFailure> apply_log(const Durable<Payload>& log, LogIndex decided);
  /// Applies what a relay has supplied, and asks the replica for more. `reports` are those of this round's
  /// step. Returns whether the replica now has a request to send.
  Result<bool, NodeFailure> apply_fetched(Replica<Payload>& replica,
                                          const std::vector<News<Payload>>& reports);

  AppliedReplies& replies() { return replies_; }
  /// Returns the server to which an applied entry asks the leader to hand over, once, or else 0.
  ServerId take_next_leader() { return std::exchange(next_leader_, 0); }

 private:
  Result<void, NodeFailure> install_if_ahead(const Durable<Payload>::Snapshot& snapshot);
  Result<void, NodeFailure> apply(const Payload& entry);
  [[nodiscard]] bool has_open_requests() const { return writes_.open() + requests_.open() != 0; }

  ReplicatedState& state_;
  SnapshotManager& snapshots_;
  WriteSequencer& writes_;
  const UnorderedRequests& requests_;
  const Roster& roster_;
  PathCounters& paths_;
  AppliedReplies replies_;
  RelayFollower relay_;
  ServerId next_leader_ = 0;
};

}  // namespace paxoscope::native
