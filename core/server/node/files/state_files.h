// The states that a server's storage keeps (file_storage.h). Calls block.
#pragma once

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
  /// As Storage::keep_backup. Each backup has a name of its own, so that removing one never removes another.
  Result<std::string, StorageError> keep_backup(LogIndex index);
  void drop_before(LogIndex position) { drop_range(0, position); }
  /// Deletes the snapshots from index `first` on and before index `end`.
  void drop_range(LogIndex first, LogIndex end);
  void drop_unfinished();

 private:
  Result<void, StorageError> append(RecordKind kind, std::string_view payload);

  Folder& folder_;
  NumberedFile name_;       ///< of the one that is written
  Folder::File file_ = -1;  ///< −1: none is
  uint64_t end_ = 0;
  uint64_t synced_ = 0;     ///< bytes of it
  uint64_t records_ = 0;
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
