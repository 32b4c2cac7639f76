#include "node/files/state_files.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "base/hash.h"
#include "node/files/records.h"

namespace paxoscope::native {

namespace {

constexpr const char* kStateEnding = ".state";
constexpr const char* kBackupEnding = ".backup";
constexpr const char* kPartialBackupEnding = ".partial";
constexpr std::string_view kStateVersion = "paxoscope state 1, seed ";  ///< in a record that anybody can read, so that the file may be renamed
constexpr uint64_t kUnsyncedBytes = 4u << 20;
constexpr size_t kBackupPieceBytes = size_t{1} << 20;

class FileParts final : public Parts {
 public:
  FileParts(std::shared_ptr<Folder> folder, std::string name) : folder_(std::move(folder)), name_(std::move(name)) {
    const std::string begins = next_record(RecordKind::begins);
    const char* const seed = begins.data() + std::min(begins.size(), kStateVersion.size());
    const auto read = std::from_chars(seed, begins.data() + begins.size(), seed_, 16);
    broken_ = broken_ || begins.rfind(kStateVersion, 0) != 0 || read.ec != std::errc();
  }

  std::string next() override { return next_record(RecordKind::part); }
  bool broke_off() const override { return broken_; }
  BackupId backup_id() const override { return {seed_, name_}; }

 private:
  std::string next_record(RecordKind expected) {
    if (broken_) return {};
    size_t bytes = kRecordHeadBytes;
    for (;;) {
      const auto read = folder_->read(name_, at_, bytes);
      const FoundRecord found = read ? find_record(*read, seed_, Parts::kMostBytes) : FoundRecord{};
      if (found.state == FoundRecord::State::unfinished && read->size() == bytes) {
        bytes = found.bytes;
        continue;
      }
      const bool whole = found.state == FoundRecord::State::whole && found.record.number == number_ + 1;
      broken_ = !whole || (found.record.kind != expected && found.record.kind != RecordKind::end);
      if (broken_ || found.record.kind == RecordKind::end) return {};
      at_ += found.bytes;
      ++number_;
      return std::string(found.record.payload);
    }
  }

  std::shared_ptr<Folder> folder_;
  std::string name_;
  uint64_t seed_ = 0;
  uint64_t at_ = 0;
  uint64_t number_ = 0;
  bool broken_ = false;
};

/// All that are there of this entry, the newest last.
std::vector<NumberedFile> states_of(Folder& folder, LogIndex position) {
  std::vector<NumberedFile> found;
  if (const auto files = numbered_files(folder, kStateEnding))
    for (const NumberedFile& file : *files)
      if (file.number == position) found.push_back(file);
  return found;
}

/// The caller keeps it.
std::shared_ptr<Folder> shared(Folder& folder) { return {std::shared_ptr<void>(), &folder}; }

bool is_whole(const std::shared_ptr<Folder>& folder, const std::string& name) {
  FileParts parts(folder, name);
  while (!parts.next().empty()) {
  }
  return !parts.broke_off();
}

}  // namespace

StateFiles::~StateFiles() {
  if (file_ >= 0) folder_.close(file_);
  if (has_queued_backups() && backups_.front().file >= 0) folder_.close(backups_.front().file);
}

Result<void, StorageError> StateFiles::write(LogIndex position, std::string_view part) {
  if (file_ >= 0 && name_.number != position) drop_unfinished();
  if (file_ < 0) {
    name_ = {position, folder_.draw_file_seed()};
    const auto file = folder_.create(name_.name(kStateEnding));
    if (!file) return tl::unexpected<StorageError>(file.error());
    file_ = *file;
    end_ = synced_ = records_ = 0;
    if (auto begun = append(RecordKind::begins, std::string(kStateVersion) + hex16(name_.seed)); !begun) return begun;
  }
  if (!part.empty()) return append(RecordKind::part, part);
  if (auto ended = append(RecordKind::end, {}); !ended) return ended;
  if (auto synced = folder_.sync(file_); !synced) {
    drop_unfinished();  // The page cache would make it look whole.
    return synced;
  }
  folder_.close(file_);
  file_ = -1;
  if (auto synced = folder_.sync_names(); !synced) return synced;
  // A crash may have left another file for the same index, which is torn or was never synced. Nobody can tell the second kind
  // from a durable file, so this one replaces them all, now that it is durable itself.
  const auto files = numbered_files(folder_, kStateEnding);
  if (!files) return tl::unexpected<StorageError>(files.error());
  for (const NumberedFile& other : *files)
    if (other.number == position && other.seed != name_.seed)
      if (auto removed = remove_snapshot(other.name(kStateEnding)); !removed) return removed;
  return {};
}

/// Nothing rests on a state that is not finished, so a full disk is no reason to stop.
Result<void, StorageError> StateFiles::append(RecordKind kind, std::string_view payload) {
  std::string record;
  append_record(record, kind == RecordKind::begins ? 0 : name_.seed, {++records_, kind, payload});
  auto written = folder_.write(file_, end_, record);
  end_ += record.size();
  // All at once in the end would hold up the log, which is on the same disk.
  if (written && end_ - synced_ > kUnsyncedBytes) {
    written = folder_.sync(file_);
    synced_ = end_;
  }
  if (!written) drop_unfinished();
  return written;
}

void StateFiles::queue_backup(LogIndex index, Storage::BackupDone done) {
  backups_.push_back({{index, folder_.draw_file_seed()}, state_file_of(folder_, index), std::move(done)});
}

void StateFiles::continue_backup() {
  const Result<bool, StorageError> copied = copy_piece(backups_.front());
  if (copied && !*copied) return;
  const Backup backup = std::move(backups_.front());
  backups_.pop_front();
  if (backup.file >= 0) folder_.close(backup.file);
  if (backup.is_snapshot_dropped) (void)remove_snapshot(backup.snapshot);
  const std::string partial = backup.name.name(kPartialBackupEnding), complete = backup.name.name(kBackupEnding);
  if (const auto renamed = copied.and_then([&](bool) { return folder_.rename(partial, complete); }); !renamed) {
    (void)folder_.remove(partial);
    // The server does not depend on this file, so it keeps running.
    return backup.done(tl::unexpected<StorageError>({"cannot write a backup: " + renamed.error().text, true}));
  }
  // A failure here does stop the server: the directory also names the WAL files, and a later sync may not report the error again.
  backup.done(folder_.sync_names().map([&] { return folder_.path() + "/" + complete; }));
}

/// Returns whether the copy is complete. Each piece is synced, so that no single sync delays the WAL for long.
Result<bool, StorageError> StateFiles::copy_piece(Backup& backup) {
  if (backup.snapshot.empty()) return tl::unexpected<StorageError>({"its snapshot cannot be found in " + folder_.path(), true});
  if (backup.file < 0) {
    const auto file = folder_.create(backup.name.name(kPartialBackupEnding));
    if (!file) return tl::unexpected<StorageError>(file.error());
    backup.file = *file;
  }
  const auto piece = folder_.read(backup.snapshot, backup.copied_bytes, kBackupPieceBytes);
  if (!piece) return tl::unexpected<StorageError>(piece.error());
  const auto written = folder_.write(backup.file, backup.copied_bytes, *piece).and_then([&] { return folder_.sync(backup.file); });
  backup.copied_bytes += piece->size();
  return written.map([&] { return piece->size() < kBackupPieceBytes; });
}

void StateFiles::drop_partial_backups() {
  if (const auto files = numbered_files(folder_, kPartialBackupEnding))
    for (const NumberedFile& file : *files) (void)folder_.remove(file.name(kPartialBackupEnding));
}

/// If a queued backup needs the file, it is removed when that backup ends.
Result<void, StorageError> StateFiles::remove_snapshot(const std::string& name) {
  const auto backup = std::ranges::find(backups_, name, &Backup::snapshot);
  if (backup == backups_.end()) return folder_.remove(name);
  backup->is_snapshot_dropped = true;
  return {};
}

void StateFiles::drop_unfinished() {
  if (file_ < 0) return;
  folder_.close(file_);
  file_ = -1;
  (void)folder_.remove(name_.name(kStateEnding));
}

void StateFiles::drop_range(LogIndex first, LogIndex end) {
  if (const auto files = numbered_files(folder_, kStateEnding))
    for (const NumberedFile& file : *files)
      if (file.number >= first && file.number < end) (void)remove_snapshot(file.name(kStateEnding));
}

Result<std::unique_ptr<Parts>, StorageError> read_state_file(Folder& folder, LogIndex position) {
  const std::vector<NumberedFile> files = states_of(folder, position);
  for (auto file = files.rbegin(); file != files.rend(); ++file)
    if (is_whole(shared(folder), file->name(kStateEnding))) return std::make_unique<FileParts>(shared(folder), file->name(kStateEnding));
  return tl::unexpected<StorageError>(
      {files.empty() ? "the snapshot at index " + std::to_string(position) + " is missing from " + folder.path()
                     : folder.path() + "/" + files.back().name(kStateEnding) + " is corrupt", false});
}

Result<std::unique_ptr<Parts>, StorageError> stream_state_file(Folder& folder, LogIndex position) {
  const std::vector<NumberedFile> files = states_of(folder, position);
  if (files.size() != 1) return read_state_file(folder, position);
  return std::make_unique<FileParts>(shared(folder), files.front().name(kStateEnding));
}

Result<std::unique_ptr<Parts>> open_saved_state(const std::string& path) {
  const std::filesystem::path file(path);
  const std::string parent = file.has_parent_path() ? file.parent_path().string() : ".";
  if (!std::filesystem::is_regular_file(file)) return fail(path + " does not exist or is not a file");
  auto folder = read_folder(parent);
  if (!folder) return fail(folder.error().text);
  const std::shared_ptr<Folder> kept = std::move(*folder);
  if (!is_whole(kept, file.filename())) return fail(path + " is not a snapshot, or is truncated or corrupt");
  return std::make_unique<FileParts>(kept, file.filename());
}

std::string state_file_of(Folder& folder, LogIndex position) {
  const std::vector<NumberedFile> files = states_of(folder, position);
  // Callers ask for a snapshot that they have written or read, so a single file needs no second check.
  for (const NumberedFile& file : files)
    if (files.size() == 1 || is_whole(shared(folder), file.name(kStateEnding))) return file.name(kStateEnding);
  return "";
}

}  // namespace paxoscope::native
