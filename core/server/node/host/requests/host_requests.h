// The host's requests: it checks them, hands them to the replica, applies the committed entries, and ends
// each request with its outcome.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "node/host/common/deadline.h"
#include "node/host/common/host_context.h"
#include "node/host/common/local_replica.h"
#include "node/host/requests/backup_sender.h"
#include "node/host/requests/entry_applier.h"
#include "node/host/requests/request_streams.h"
#include "node/host/requests/unordered_requests.h"
#include "node/host/requests/write_sequencer.h"
#include "node/host/state/founding_gate.h"
#include "node/host/state/replicated_state.h"
#include "node/host/state/restore_gate.h"
#include "node/host/state/roster.h"
#include "node/host/storage/host_storage.h"

namespace paxoscope::native {

class HostRequests {
 public:
  using Done = NodeCore::Done;

  HostRequests(HostContext& context, const NodeCore::Machine& machine, const HostLimits& limits,
               LocalReplica& replica, const Roster& roster, ReplicatedState& state,
               const FoundingGate& founding_gate, RestoreGate& restore_gate, HostStorage& storage);
  HostRequests(const HostRequests&) = delete;
  HostRequests& operator=(const HostRequests&) = delete;

  // --- From clients. NodeCore documents these requests.

  void propose(uint64_t stream, std::string_view entry, Done done);
  void read(Done done);
  void open_session(Done done);
  void propose_once(CommandId id, std::string_view entry, Done done);
  void take_backup(Done done);
  void save_snapshot(Done done);
  void restore_backup(std::shared_ptr<Parts> parts, Done done);

  // --- From the rest of the host

  /// Queues an entry that needs no order among this server's writes. An empty entry is a read.
  void add_unordered(std::string entry, Done done, uint64_t stream = 0);
  void peer_connected(ServerId peer);
  void leader_changed();
  /// Ends every proposal and read.
  void shut_down();
  /// Ends a restore, once the outcome of its open proposal has been delivered.
  void shut_down_restore() { backups_.shut_down(); }

  // --- In a round, in this order

  /// Ends the requests that the replica does not have. It takes the place of the replica's step.
  void reject_for_full_disk();
  /// Ends the writes that the replica does not have, if a restore is awaited. While the cluster is not
  /// founded yet, their clients are told that instead.
  void reject_if_restore_awaited();
  /// Hands the queued requests to the replica, before its step.
  void submit(int64_t now_ms);
  /// Asks for another round if the step has ended the batch for which submit() held writes back.
  void release_held_writes();
  /// Returns the server to which one of the entries asks the leader to hand over, or 0.
  Result<ServerId, NodeFailure> apply_committed_entries();
  /// Ends the requests whose outcome is known. Every committed entry must have been applied.
  void settle();
  /// Continues a restore, and ends the requests that have timed out.
  void maintain(int64_t now_ms);
  [[nodiscard]] int64_t deadline_ms() const;

  /// Returns the outcome for a client that would read this server's state now, if it must not.
  [[nodiscard]] std::optional<Ending> local_read_refusal() const;
  /// Returns how many proposals and reads have no outcome yet.
  [[nodiscard]] size_t open() const { return writes_.open() + unordered_.open(); }

 private:
  void add_ordered(std::string entry, Done done);
  [[nodiscard]] Done explain_founding(Done done) const;
  void probe_backlog();
  [[nodiscard]] std::optional<Ending> check_entry(std::string_view entry) const;
  [[nodiscard]] std::optional<Ending> check_sessions() const;
  [[nodiscard]] bool is_batch_in_progress(const Facts& facts) const;
  [[nodiscard]] bool can_reach(const Epoch& leader) const;

  HostContext& context_;
  const NodeCore::Machine& machine_;
  LocalReplica& replica_;
  const Roster& roster_;
  const ReplicatedState& state_;
  const FoundingGate& founding_gate_;
  RestoreGate& restore_gate_;
  SnapshotManager& snapshots_;
  const WalScheduler& wal_;

  WriteSequencer writes_;
  UnorderedRequests unordered_;
  RequestStreams streams_;
  EntryApplier applier_;
  BackupSender backups_;
  bool holds_writes_ = false;  ///< The last submit() kept the queued writes for the next batch.
  int64_t next_backlog_probe_ms_ = kImmediately;  ///< kNoDeadline while a probe is open.
};

}  // namespace paxoscope::native
