// Decides when the replica's state goes to the write-ahead log, and in which form.
//
// At most one write is under way. Whatever changes meanwhile becomes the next one (group commit).
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "node/host/common/deadline.h"
#include "node/host/common/host_paths.h"
#include "node/host/storage/wal_record.h"
#include "node/storage.h"

namespace paxoscope::native {

struct WalWrite {
  enum class Kind : uint8_t {
    changes,
    rotation,  ///< A checkpoint, because the changes do not fit into the current file.
    rewrite,   ///< A checkpoint, because the WAL's contents are unknown: at a start, or after a full disk.
    segment,   ///< Changes in a new file, because they do not fit and a checkpoint would take too long.
  };

  Kind kind = Kind::changes;
  std::string record;
  uint64_t growth = 0;       ///< The size of what is new in `record`.
  std::string outline = {};  ///< Begins the file of a segment.
};

/// Changes are always relative to the previous write, so a write that failed is followed by a checkpoint. The
/// WAL is marked as idle only when nothing waits to be written.
class WalScheduler {
 public:
  /// After this long without a write, the WAL is idle.
  static constexpr int64_t kIdleMs = 100;

  enum class State : uint8_t {
    ready,
    writing,
    full,      ///< The last write found the disk full. The replica must be paused.
    retrying,  ///< A write is under way, and the replica stays paused until it succeeds.
  };

  /// A log with more than `max_checkpoint_bytes` of entries continues in a segment when its file is full.
  WalScheduler(int64_t full_disk_retry_ms, PathCounters& paths, uint64_t max_checkpoint_bytes = UINT64_MAX)
      : full_disk_retry_ms_(full_disk_retry_ms), max_checkpoint_bytes_(max_checkpoint_bytes), paths_(paths) {}

  /// Makes the next write due at once, and makes it include the metadata.
  void metadata_changed() { metadata_changed_ = true; }
  /// Returns whether a write must begin. `number` is the replica's newest write, which `current` holds.
  bool is_due(const Durable<Payload>& current, uint64_t number, int64_t now_ms);
  /// Begins a write. `room` is Storage::room().
  WalWrite begin(const Durable<Payload>& current, uint64_t number, size_t room,
                 const std::function<ServerMetadata()>& metadata);
  /// Ends the write, and returns the replica's number for it.
  uint64_t completed(int64_t now_ms);
  /// Ends the write, of which nothing was stored.
  void found_disk_full(std::string reason, int64_t now_ms);
  /// Returns true once each time that the WAL becomes idle. An empty record must follow then, so that damage
  /// to the last real one cannot pass for a write that never finished.
  bool take_idle_mark(int64_t now_ms);

  /// Returns true once for each segment, the oldest first, whose entries the stored log no longer has.
  bool take_obsolete_segment();

  State state() const { return state_; }
  bool paused() const { return state_ == State::full || state_ == State::retrying; }
  /// Returns why the disk cannot be written. Requires paused().
  const std::string& pause_reason() const;
  /// Returns what a crash would leave, or null while that is not known.
  const Durable<Payload>* stored() const { return state_ == State::ready ? base_.get() : nullptr; }
  bool is_metadata_durable() const { return stored() != nullptr && !metadata_changed_; }
  int64_t deadline_ms() const { return deadline_ms_; }

 private:
  bool only_commit_index_changed(const Durable<Payload>& current) const;
  bool is_too_long_for_checkpoint(const Durable<Payload>& current) const;
  void check_invariants() const;

  int64_t full_disk_retry_ms_;
  uint64_t max_checkpoint_bytes_;
  PathCounters& paths_;
  State state_ = State::ready;
  std::unique_ptr<Durable<Payload>> base_;  ///< The state in the newest write. Null if a rewrite is needed.
  uint64_t base_number_ = 0;                ///< The replica's number for that write.
  uint64_t deferred_number_ = 0;            ///< The newest write that only advances the commit index.
  std::deque<LogIndex> segment_ends_;       ///< The length of the log at the end of each earlier segment.
  bool metadata_changed_ = false;
  int64_t deadline_ms_ = kNoDeadline;  ///< Ready: when the WAL becomes idle. Full: when to try again.
  std::string pause_reason_;
};

}  // namespace paxoscope::native
