// A server's storage in a folder:
//
//   0000000000000007-9c1f….log     everything as of its beginning, then changes, a record for each write
//   0000000000000007-9c1f….synced  how many of that log's records are known to be durable (sync_mark.h)
//   0000000000150403-5be0….state   the state as of that entry
//   0000000000150403-71d2….backup  a copy of such a file, which only the operator removes
//   0000000000150403-71d2….partial a backup that is still being written; the next start removes it
//
// The first number orders files, the second one is their records' seed. No file is ever cut, or continued by a later start: a
// start reads the newest whole log and begins a new one, so nothing ever stands behind a torn end. Whatever fails once is never
// tried again on the same file: after a failed sync nobody knows what the disk has.
//
// A log may be a segment, which continues the one before it. It begins with an outline instead of everything, and names its
// predecessor. A start goes back through the predecessors that are still there, and reads them in order.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "node/files/folder.h"
#include "node/storage.h"

namespace paxoscope::native {

class FileStorage final : public Storage {
 public:
  static constexpr uint64_t kFileBytes = 64u << 20;
  /// Does jobs in their order, on another thread or at once. A job may add another one.
  using Worker = std::function<void(std::function<void()> job)>;

  /// `file_bytes`: logs grow with the state up to this size, and beyond it only where everything needs more.
  FileStorage(std::unique_ptr<Folder> folder, Worker worker, uint64_t file_bytes = kFileBytes);
  ~FileStorage() override;

  Result<void, StorageError> load(const std::function<Result<void>(std::string_view bytes, bool everything)>& visit) override;
  std::string load_warning() const override;
  void begin(std::string everything, Done done) override;
  void write(std::string changes, Done done) override;
  void rest(Done done) override;
  size_t room() const override;
  bool has_segments() const override { return true; }
  void begin_segment(std::string outline, std::string changes, Done done) override;
  void drop_segment() override;

  void write_state(LogIndex position, std::string part, Done done) override;
  Result<std::unique_ptr<Parts>, StorageError> read_state(LogIndex position) override;
  Result<std::unique_ptr<Parts>, StorageError> stream_state(LogIndex position) override;
  void give_up_state() override;
  std::string path_of_state(LogIndex position) const override;
  void keep_backup(LogIndex index, const BackupDone& done) override;
  void drop_states_before(LogIndex position) override;
  void drop_states_between(LogIndex after, LogIndex before) override;

 private:
  struct Disk;

  std::shared_ptr<Disk> disk_;  ///< the worker's alone, but for load() and for reading states, which never change
  Worker worker_;
  uint64_t file_bytes_;
  uint64_t reserved_ = 0;       ///< for the log that is written
  uint64_t used_ = 0;
};

/// In this folder, with a thread of its own.
Result<std::unique_ptr<Storage>, StorageError> open_storage(const std::string& path);

}  // namespace paxoscope::native
