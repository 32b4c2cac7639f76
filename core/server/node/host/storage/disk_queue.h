// Passes writes to the storage, and brings their results back to the host's thread.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "node/host/common/ports.h"
#include "node/storage.h"

namespace paxoscope::native {

class DiskQueue {
 public:
  /// Receives null if the write is durable, or the error if the disk is full.
  using Handler = std::function<void(const StorageError* full)>;

  /// `on_result` is called after each handler. `on_failure` takes the place of both if the disk has failed.
  DiskQueue(Storage& storage, HostRuntime& runtime, std::function<void()> on_result,
            std::function<void(const StorageError&)> on_failure)
      : storage_(storage),
        runtime_(runtime),
        on_result_(std::move(on_result)),
        on_failure_(std::move(on_failure)) {}

  void write_checkpoint(std::string record, Handler handler) {
    storage_.begin(std::move(record), returning_to(std::move(handler)));
  }
  void write_changes(std::string record, Handler handler) {
    storage_.write(std::move(record), returning_to(std::move(handler)));
  }
  void write_segment(std::string outline, std::string record, Handler handler) {
    storage_.begin_segment(std::move(outline), std::move(record), returning_to(std::move(handler)));
  }
  /// An empty part completes the snapshot.
  void write_snapshot_part(LogIndex index, std::string part, Handler handler) {
    storage_.write_state(index, std::move(part), returning_to(std::move(handler)));
  }
  /// Like Handler, with the backup's path unless the disk is full.
  using BackupHandler = std::function<void(const std::string& path, const StorageError* full)>;
  void keep_backup(LogIndex index, BackupHandler handler);
  /// Deletes the snapshot that is being written.
  void abandon_snapshot() { storage_.give_up_state(); }
  /// Appends an empty record to the WAL. Its space is reserved, so every error is a failure.
  void write_idle_mark();

  /// Ignores the results of the writes that are still under way.
  void close() { closed_ = true; }

 private:
  Storage::Done returning_to(Handler handler);

  Storage& storage_;
  HostRuntime& runtime_;
  std::function<void()> on_result_;
  std::function<void(const StorageError&)> on_failure_;
  bool closed_ = false;
};

}  // namespace paxoscope::native
