// The states that a server's storage keeps (file_storage.h). Calls block.
#pragma once

#include <deque>
#include <memory>
#include <string>

#include "node/files/log_files.h"
#include "node/files/records.h"

namespace paxoscope::native {

class StateFiles {
 public:
  explicit StateFiles(Folder& folder) : folder_(folder) {}
  StateFiles(const StateFiles&) = delete;
  StateFiles& operator=(const StateFiles&) = delete;
  ~StateFiles();

  /// As Storage::write_state. After a failure the state is given up, and the next part may begin another one.
  Result<void, StorageError> write(LogIndex position, std::string_view part);
  /// As Storage::keep_backup, but only queues the backup for continue_backup(). Its snapshot stays until it has been copied.
  void queue_backup(LogIndex index, Storage::BackupDone done);
  bool has_queued_backups() const { return !backups_.empty(); }
  /// Copies one more piece of the oldest queued backup, and reports its result after the last piece or a failure.
  void continue_backup();
  /// Deletes the incomplete backups that an earlier process has left.
  void drop_partial_backups();
  void drop_before(LogIndex position) { drop_range(0, position); }
  /// Deletes the snapshots from index `first` on and before index `end`.
  void drop_range(LogIndex first, LogIndex end);
  void drop_unfinished();

 private:
  /// A copy of a snapshot. It has a temporary name until it is complete and durable.
  struct Backup {
    NumberedFile name;
    std::string snapshot;  ///< The file to copy; empty if there is none.
    Storage::BackupDone done;
    bool is_snapshot_dropped = false;  ///< Only queued backups still need the snapshot.
    Folder::File file = -1;
    uint64_t copied_bytes = 0;
  };

  Result<bool, StorageError> copy_piece(Backup& backup);
  Result<void, StorageError> remove_snapshot(const std::string& name);
  Result<void, StorageError> append(RecordKind kind, std::string_view payload);

  Folder& folder_;
  NumberedFile name_;       ///< of the one that is written
  Folder::File file_ = -1;  ///< −1: none is
  uint64_t end_ = 0;
  uint64_t synced_ = 0;     ///< bytes of it
  uint64_t records_ = 0;
  std::deque<Backup> backups_;
};

/// One that may lie anywhere and have any name.
Result<std::unique_ptr<Parts>> open_saved_state(const std::string& path);
/// The newest whole one as of that entry. Checked; it is read as it is needed, so the folder must stay.
Result<std::unique_ptr<Parts>, StorageError> read_state_file(Folder& folder, LogIndex position);
/// Like read_state_file(), but does not check a file that is the only one of its entry.
Result<std::unique_ptr<Parts>, StorageError> stream_state_file(Folder& folder, LogIndex position);
/// The name of a complete one; empty: there is none.
std::string state_file_of(Folder& folder, LogIndex position);

}  // namespace paxoscope::native
