// Coordinates everything that reads, writes or deletes snapshots.
//
// The storage holds at most one unfinished snapshot, so the writer and the fetcher never run together. A
// snapshot is durable before the log is compacted to it, and is deleted only once the WAL on the disk rests
// on a newer one. Behind a relay, a relayed snapshot replaces those that the log does not need.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"
#include "node/host/state/replicated_state.h"
#include "node/host/storage/disk_queue.h"
#include "node/host/storage/snapshot_catalog.h"
#include "node/host/storage/snapshot_fetcher.h"
#include "node/host/storage/snapshot_sender.h"
#include "node/host/storage/snapshot_writer.h"
#include "node/host/storage/wal_scheduler.h"

namespace paxoscope::native {

class SnapshotManager {
 public:
  SnapshotManager(const HostPorts& ports, const HostLimits& limits, DiskQueue& disk, ReplicatedState& state,
                  ReplyQueue& replies, const LogSink& log, PathCounters& paths);

  // --- This server's snapshots

  /// Takes a snapshot of all that has been applied, as soon as no other one is being written or fetched, and
  /// answers with the path of a backup of it.
  void save(NodeCore::Done done);
  /// Takes a snapshot and compacts the log, if either is due. Returns true if it changed the replica.
  bool maintain(Replica<Payload>& replica);
  /// Restores the replicated state from this snapshot, if there is one and it is ahead. Returns whether it
  /// was.
  Result<bool, NodeFailure> load_if_ahead(const Durable<Payload>::Snapshot& snapshot);
  void wal_write_began(const WalWrite& write);
  /// Deletes the snapshots that are not needed now that `stored` is durable.
  void wal_write_completed(const Durable<Payload>& stored, int64_t now_ms);
  /// Deletes the snapshots that a relayed one has replaced. The round's entries must have been applied.
  void drop_replaced(int64_t now_ms);
  /// Ends the requests that wait for a snapshot.
  void shut_down();

  // --- Transfers

  /// Returns true if the snapshot at `index`, which `message` names, is on the disk. Otherwise the message
  /// is held back until it is, or dropped because another snapshot is in progress.
  bool is_available(LogIndex index, const ReceivedMessage& message);
  /// As SnapshotCatalog::delivered().
  void delivered(LogIndex index, bool only_relayed) { catalog_.delivered(index, only_relayed); }
  /// Returns the message that was held back, once its snapshot is on the disk.
  std::optional<ReceivedMessage> take_released_message();
  SnapshotFetcher& fetcher() { return fetcher_; }
  const SnapshotFetcher& fetcher() const { return fetcher_; }
  SnapshotSender& sender() { return sender_; }
  LaggingPeers& lagging_peers() { return lagging_; }

  /// Returns how many snapshots this server has written since its start.
  uint64_t written() const { return written_; }

 private:
  bool busy() const { return writer_.busy() || fetcher_.state() != SnapshotFetcher::State::idle; }
  /// Returns the snapshots that are being read or written.
  std::set<LogIndex> in_use(int64_t now_ms);
  void begin_snapshot();
  void snapshot_ended(LogIndex index, bool may_compact, const StorageError* full);
  void keep_backup(LogIndex index, NodeCore::Done done);

  Storage& storage_;
  DiskQueue& disk_;
  ReplicatedState& state_;
  ReplyQueue& replies_;
  const LogSink& log_;
  PathCounters& paths_;
  SnapshotCatalog catalog_;
  SnapshotWriter writer_;
  SnapshotFetcher fetcher_;
  LaggingPeers lagging_;
  SnapshotSender sender_;
  std::vector<NodeCore::Done> requesters_;         ///< These wait for the snapshot that is being written.
  std::vector<NodeCore::Done> queued_requesters_;  ///< These wait for the next one.
  std::vector<NodeCore::Done> backup_requesters_;  ///< These wait for their backups, in the disk's order.
  uint64_t written_ = 0;
  /// The snapshot that this process has completed last, or 0. Any other index may also have a file that looks
  /// whole but was never synced, because a crash or a write in progress has left it.
  LogIndex synced_index_ = 0;
};

}  // namespace paxoscope::native
