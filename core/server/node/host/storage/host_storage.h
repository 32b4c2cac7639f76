// The host's storage: it writes the replica's state to the WAL, and takes, sends and fetches snapshots.
#pragma once

#include <cstdint>
#include <functional>

#include "node/host/common/host_context.h"
#include "node/host/common/local_replica.h"
#include "node/host/state/replicated_state.h"
#include "node/host/storage/disk_queue.h"
#include "node/host/storage/snapshot_manager.h"
#include "node/host/storage/snapshot_messages.h"
#include "node/host/storage/wal_record.h"
#include "node/host/storage/wal_scheduler.h"

namespace paxoscope::native {

class HostStorage {
 public:
  /// The disk's results arrive between rounds, so they are reported through these.
  struct Callbacks {
    std::function<void(int64_t now_ms)> wal_written;  ///< A WAL write is durable.
    std::function<void(const StorageError&)> failed;  ///< The disk has failed, and the host must stop.
  };

  HostStorage(HostContext& context, const HostPorts& ports, const HostLimits& limits, LocalReplica& replica,
              ReplicatedState& state, Callbacks callbacks);
  HostStorage(const HostStorage&) = delete;
  HostStorage& operator=(const HostStorage&) = delete;

  /// Restores the replicated state from the snapshot with which the stored log begins, if there is one.
  Result<void, NodeFailure> load(const Durable<Payload>& stored);
  /// Ignores the writes that are under way, and ends the requests that wait for a snapshot.
  void shut_down();

  // --- In a round

  /// Makes the next WAL write due at once, and makes it include the metadata.
  void metadata_changed() { wal_.metadata_changed(); }
  /// Begins a WAL write, if one is due.
  void write_wal(const std::function<ServerMetadata()>& metadata, int64_t now_ms);
  /// Takes a snapshot, compacts the log and deletes old snapshots, as far as each is due.
  void maintain_snapshots(int64_t now_ms);
  [[nodiscard]] int64_t deadline_ms() const;

  // --- From peers

  /// Answers a request for a part of a snapshot, or a probe.
  void answer(ServerId from, const PartRequest& request);
  void receive_answer(ServerId from, const PartAnswer& answer) { snapshots_.fetcher().receive(from, answer); }
  /// Reports that `peer` has stored and applied the log up to `progress`.
  void peer_progressed(ServerId peer, LogIndex progress);

  // --- Queries

  SnapshotManager& snapshots() { return snapshots_; }
  [[nodiscard]] const WalScheduler& wal() const { return wal_; }
  /// Fills in the figures of the WAL and the snapshots.
  void report(NodeMetrics& metrics) const;

 private:
  void wal_write_ended(const StorageError* full);
  void answer_probe(ServerId from, const PartRequest& probe);

  HostContext& context_;
  Storage& storage_;
  LocalReplica& replica_;
  const ReplicatedState& state_;
  Callbacks callbacks_;

  DiskQueue disk_;
  WalScheduler wal_;
  SnapshotManager snapshots_;
  LogIndex stored_length_ = 0;  ///< The length of the log in the last completed WAL write.
  int64_t wal_write_began_us_ = 0;
  uint64_t wal_bytes_ = 0;
  LatencyHistogram wal_latency_;
};

}  // namespace paxoscope::native
