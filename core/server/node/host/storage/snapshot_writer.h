// Writes a snapshot of this server's state to the disk, one part at a time, while the server keeps running.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "base/assert.h"
#include "node/host/state/replicated_state.h"
#include "node/host/storage/disk_queue.h"
#include "node/storage.h"

namespace paxoscope::native {

class SnapshotWriter {
 public:
  explicit SnapshotWriter(DiskQueue& disk) : disk_(disk) {}

  /// Calls `on_end` when the snapshot is durable or has found the disk full. The writer is idle by then.
  void begin(SnapshotContents contents, DiskQueue::Handler on_end) {
    PAXO_ASSERT(!busy() && contents.index != 0 && !contents.header.empty() && contents.parts != nullptr);
    index_ = contents.index;
    parts_ = std::move(contents.parts);
    on_end_ = std::move(on_end);
    write(std::move(contents.header));
  }

  bool busy() const { return parts_ != nullptr; }
  /// Requires busy().
  LogIndex index() const {
    PAXO_ASSERT(busy());
    return index_;
  }

 private:
  void write(std::string part) {
    const bool last = part.empty();
    disk_.write_snapshot_part(index_, std::move(part), [this, last](const StorageError* full) {
      PAXO_ASSERT(busy());
      if (full == nullptr && !last) return write(parts_->next());
      parts_ = nullptr;
      std::exchange(on_end_, nullptr)(full);
    });
  }

  DiskQueue& disk_;
  LogIndex index_ = 0;
  std::unique_ptr<Parts> parts_;  ///< Null while idle.
  DiskQueue::Handler on_end_;
};

}  // namespace paxoscope::native
