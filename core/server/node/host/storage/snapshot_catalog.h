// Knows which snapshots are on the disk, and decides when to take the next one and when to compact the log.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "base/types.h"

namespace paxoscope::native {

/// A snapshot is named by its index. A fetched one may include later entries too.
class SnapshotCatalog {
 public:
  /// The indexes that are above `after` and below `before`.
  struct Range {
    LogIndex after;
    LogIndex before;
  };

  /// A peer that is catching up from a snapshot needs the entries above index `after`.
  struct Need {
    LogIndex after = 0;
    uint64_t sent_bytes = 0;  ///< How much of a snapshot it has been sent.
  };

  /// The arguments are as in HostLimits.
  SnapshotCatalog(uint64_t interval_bytes, uint64_t retained_bytes)
      : interval_bytes_(interval_bytes), retained_bytes_(retained_bytes) {}

  void wal_grew(uint64_t bytes);
  /// Reports that a checkpoint of this size has replaced a WAL of unknown contents.
  void wal_rewritten(uint64_t bytes);

  /// Reports that this server has begun to write a snapshot of its own state.
  void began();
  /// Reports that this snapshot is durable. `may_compact` says that it can take the place of the log.
  void written(LogIndex index, bool may_compact);
  /// Reports that a snapshot from another server is durable.
  void fetched(LogIndex index);
  /// Reports that the replica has received a message with this snapshot. `only_relayed` is
  /// Replica::only_relays().
  void delivered(LogIndex index, bool only_relayed);
  /// Reports that the state machine was restored from this snapshot.
  void loaded(LogIndex index);
  /// Reports that the replica has compacted its log up to `index`.
  void compacted(LogIndex index);
  /// Forgets the snapshots before `index`. Returns false if there are none.
  bool drop_before(LogIndex index);
  /// Forgets the snapshots between the oldest and the newest to which the log may be compacted, and returns
  /// them. The oldest stays, so that frequent backups do not postpone compaction. So do those `in_use`.
  std::vector<LogIndex> drop_superseded(const std::set<LogIndex>& in_use);
  /// Returns whether a snapshot has been relayed since the last drop_replaced().
  [[nodiscard]] bool has_new_relayed() const { return relayed_ != 0; }
  /// Forgets the snapshots that a relayed one replaces, and returns the ranges to delete. Behind a relay the
  /// log stays where it is, so compaction deletes nothing. It keeps the snapshots in `in_use`, the newest
  /// one, the last relayed one, and each that is or may become the log's base.
  std::vector<Range> drop_replaced(std::set<LogIndex> in_use);

  bool has(LogIndex index) const { return on_disk_.contains(index); }
  /// Returns the index of the newest snapshot on the disk, or 0.
  LogIndex newest() const { return on_disk_.empty() ? 0 : *on_disk_.rbegin(); }
  /// `last_entry` is the index of the last applied entry that was not a no-op.
  bool is_snapshot_due(LogIndex last_entry, std::span<const Need> needs) const;
  /// Returns the index up to which the log should be compacted, if there is one.
  std::optional<LogIndex> due_compaction(std::span<const Need> needs) const;

 private:
  /// A snapshot that the log has not been compacted to.
  struct Candidate {
    LogIndex index;
    uint64_t wal_bytes;  ///< The value of `wal_bytes_` when it was begun.
  };

  void add(LogIndex index);
  bool is_held_back(const Candidate& candidate, std::span<const Need> needs) const;
  void drop_candidates_up_to(LogIndex index);

  uint64_t interval_bytes_;
  uint64_t retained_bytes_;
  std::set<LogIndex> on_disk_;
  std::set<LogIndex> unclaimed_;  ///< Those of `on_disk_` that the replica has never been given to keep.
  LogIndex relayed_ = 0;          ///< The snapshot that was relayed last, or 0 once drop_replaced() has run.
  LogIndex newest_applied_ = 0;   ///< The newest snapshot that the state machine has written or read.
  LogIndex compacted_ = 0;        ///< The snapshot to which this server has last compacted its log.
  std::deque<Candidate> candidates_;  ///< Ascending, and all on the disk.
  uint64_t wal_bytes_ = 0;            ///< How much the WAL has grown since the start.
  uint64_t wal_bytes_at_begin_ = 0;   ///< The value of `wal_bytes_` when the last snapshot was begun.
  uint64_t wal_bytes_at_base_ = 0;    ///< Its value at the snapshot with which the log begins.
  uint64_t unsnapshotted_bytes_ = 0;  ///< An estimate of how much of the WAL the next snapshot would save.
};

}  // namespace paxoscope::native
