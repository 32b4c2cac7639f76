#include "node/files/file_storage.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "node/files/log_files.h"
#include "node/files/records.h"
#include "node/files/state_files.h"

namespace paxoscope::native {

struct FileStorage::Disk : std::enable_shared_from_this<Disk> {
  Disk(std::unique_ptr<Folder> own, uint64_t file_bytes) : folder(std::move(own)), logs(*folder, file_bytes), states(*folder) {}

  /// Each piece of a backup is a job of its own, so that WAL writes run in between.
  void continue_backups() {
    states.continue_backup();
    const std::lock_guard lock(worker_mutex);
    if (states.has_queued_backups() && worker != nullptr) (*worker)([disk = shared_from_this()] { disk->continue_backups(); });
  }

  std::unique_ptr<Folder> folder;
  LogFiles logs;
  StateFiles states;
  std::recursive_mutex worker_mutex;  ///< Guards `worker`, which may run a job at once.
  const Worker* worker = nullptr;     ///< Null once the storage is being destroyed. A job must not own the thread that runs it.
};

FileStorage::FileStorage(std::unique_ptr<Folder> folder, Worker worker, uint64_t file_bytes)
    : disk_(std::make_shared<Disk>(std::move(folder), file_bytes)), worker_(std::move(worker)), file_bytes_(file_bytes) {
  disk_->worker = &worker_;
}

FileStorage::~FileStorage() {
  const std::lock_guard lock(disk_->worker_mutex);
  disk_->worker = nullptr;
}

Result<void, StorageError> FileStorage::load(const std::function<Result<void>(std::string_view, bool)>& visit) {
  disk_->states.drop_partial_backups();
  return disk_->logs.load(visit);
}

std::string FileStorage::load_warning() const { return disk_->logs.load_warning(); }

void FileStorage::begin(std::string everything, Done done) {
  used_ = record_bytes(everything.size()) + record_bytes(64);
  reserved_ = growing_log_reservation(everything.size(), file_bytes_);
  worker_([disk = disk_, everything = std::move(everything), done = std::move(done), reserve = reserved_, usual = std::min(reserved_, file_bytes_)] {
    done(disk->logs.begin(everything, reserve));
    disk->logs.prepare(usual);
  });
}

void FileStorage::begin_segment(std::string outline, std::string changes, Done done) {
  const size_t bytes = LogFiles::kLinkBytes + outline.size() + record_bytes(changes.size());
  used_ = record_bytes(bytes) + record_bytes(64);
  reserved_ = log_reservation(bytes, file_bytes_);
  worker_([disk = disk_, outline = std::move(outline), changes = std::move(changes), done = std::move(done), reserve = reserved_, usual = file_bytes_] {
    done(disk->logs.begin_segment(outline, reserve).and_then([&] { return disk->logs.write(changes); }));
    disk->logs.prepare(usual);
  });
}

void FileStorage::drop_segment() {
  worker_([disk = disk_] { disk->logs.drop_segment(); });
}

void FileStorage::write(std::string changes, Done done) {
  used_ += record_bytes(changes.size());
  worker_([disk = disk_, changes = std::move(changes), done = std::move(done)] { done(disk->logs.write(changes)); });
}

void FileStorage::rest(Done done) {
  used_ += record_bytes(0);
  worker_([disk = disk_, done = std::move(done)] { done(disk->logs.rest()); });
}

size_t FileStorage::room() const {
  const uint64_t needed = used_ + record_bytes(0) * 2;
  return needed < reserved_ ? reserved_ - needed : 0;
}

void FileStorage::write_state(LogIndex position, std::string part, Done done) {
  worker_([disk = disk_, position, part = std::move(part), done = std::move(done)] { done(disk->states.write(position, part)); });
}

Result<std::unique_ptr<Parts>, StorageError> FileStorage::read_state(LogIndex position) {
  return read_state_file(*disk_->folder, position);
}

Result<std::unique_ptr<Parts>, StorageError> FileStorage::stream_state(LogIndex position) {
  return stream_state_file(*disk_->folder, position);
}

void FileStorage::give_up_state() {
  worker_([disk = disk_] { disk->states.drop_unfinished(); });
}

std::string FileStorage::path_of_state(LogIndex position) const {
  const std::string name = state_file_of(*disk_->folder, position);
  return name.empty() ? name : disk_->folder->path() + "/" + name;
}

void FileStorage::keep_backup(LogIndex index, const BackupDone& done) {
  worker_([disk = disk_, index, done] {
    const bool is_copying = disk->states.has_queued_backups();
    disk->states.queue_backup(index, done);
    if (!is_copying) disk->continue_backups();
  });
}

void FileStorage::drop_states_before(LogIndex position) {
  worker_([disk = disk_, position] { disk->states.drop_before(position); });
}

void FileStorage::drop_states_between(LogIndex after, LogIndex before) {
  worker_([disk = disk_, after, before] { disk->states.drop_range(after + 1, before); });
}

}  // namespace paxoscope::native
