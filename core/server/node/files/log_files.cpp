#include "node/files/log_files.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/words.h"
#include "node/files/records.h"
#include "replica/codec.h"

namespace paxoscope::native {

namespace {

constexpr const char* kEnding = ".log";
// The records have the same layout in all versions. Version 2 may hold log entries that a reader of version 1 would silently ignore.
// Version 3 also stores which peers have been upgraded to it. Version 4 may hold the records of multipaxos/slot_changes.h.
// Version 5 also stores a register's quorum sizes and the state of a restore, and a file may continue the one before it.
// Version 6 also stores whether the cluster has been founded, and the positions of its data directories.
constexpr std::string_view kVersion = "paxoscope log 6", kFifthLogVersion = "paxoscope log 5";
constexpr std::string_view kFourthLogVersion = "paxoscope log 4", kThirdLogVersion = "paxoscope log 3";
constexpr std::string_view kSecondLogVersion = "paxoscope log 2", kFirstLogVersion = "paxoscope log 1";
constexpr size_t kDigits = 16;
const std::string kJoinAnew =
    "Keep this directory. If the other servers have a majority, remove this one with MEMBERS REMOVE, then start it with --join and a new "
    "data directory. Otherwise, or if the protocol has fixed members, restore a backup into a new cluster";

/// A whole record that stands behind `at`, where there is none; npos: none follows.
size_t later_record(std::string_view log, size_t at, uint64_t seed) {
  for (; at + kRecordHeadBytes <= log.size(); at += 8)
    if (find_record(log.substr(at), seed).state == FoundRecord::State::whole) return at;
  return std::string_view::npos;
}

/// What a log holds, checked: the first record names the version, the second one has everything.
struct Content {
  std::vector<Record> records;
  size_t end = 0;
};
Content content_of(std::string_view log, uint64_t seed) {
  Content content;
  for (;;) {
    const FoundRecord found = find_record(log.substr(content.end), seed);
    if (found.state != FoundRecord::State::whole || found.record.number != content.records.size() + 1) return content;
    content.records.push_back(found.record);
    content.end += found.bytes;
  }
}

}  // namespace

uint64_t log_reservation(size_t everything_bytes, uint64_t file_bytes) {
  return std::max<uint64_t>(file_bytes, 2 * (record_bytes(everything_bytes) + record_bytes(64)));
}

uint64_t growing_log_reservation(size_t everything_bytes, uint64_t file_bytes) {
  // Each new log repeats the whole state, so the factor keeps that to an eighth of what is written.
  constexpr uint64_t kSmallestLogBytes = 1u << 20, kGrowthFactor = 8;
  return log_reservation(everything_bytes, std::min(file_bytes, std::max(kSmallestLogBytes, kGrowthFactor * everything_bytes)));
}

std::string NumberedFile::name(const char* ending) const { return hex16(number) + "-" + hex16(seed) + ending; }

Result<std::vector<NumberedFile>, StorageError> numbered_files(Folder& folder, const char* ending) {
  const auto names = folder.names();
  if (!names) return tl::unexpected<StorageError>(names.error());
  std::vector<NumberedFile> files;
  for (const std::string& name : *names) {
    if (name.size() != 2 * kDigits + 1 + std::string_view(ending).size()) continue;
    const auto hex_at = [&](size_t at) { return parse_integer<uint64_t>(name.substr(at, kDigits), 16).value_or(0); };
    const NumberedFile file{hex_at(0), hex_at(kDigits + 1)};
    if (file.name(ending) == name) files.push_back(file);
  }
  std::sort(files.begin(), files.end(), [](const NumberedFile& a, const NumberedFile& b) { return a.number < b.number; });
  return files;
}

LogFiles::~LogFiles() {
  if (current_.file >= 0) folder_.close(current_.file);
  if (next_.file >= 0) drop(next_);
}

/// The newest log counts that was begun to the end. One that was not has never been acknowledged, and the one before it is
/// still there. In a new folder there is none: an empty log with number 1 stands for it, which goes when the first one is whole.
Result<void, StorageError> LogFiles::load(const Visit& visit) {
  const auto logs = numbered_files(folder_, kEnding);
  if (!logs) return tl::unexpected<StorageError>(logs.error());
  if (logs->empty()) {
    if (auto complete = check_nothing_is_lost({}, 0); !complete) return complete;
    const auto empty = make(0);
    if (!empty) return tl::unexpected<StorageError>(empty.error());
    folder_.close(empty->file);
    return folder_.sync_names();
  }
  newest_ = logs->back().number;
  for (auto log = logs->rbegin(); log != logs->rend(); ++log) {
    const std::string name = log->name(kEnding);
    const auto damaged = [&](const std::string& what) {
      return tl::unexpected<StorageError>({folder_.path() + "/" + name + " is corrupt" + what + ". " + kJoinAnew, false});
    };
    const auto bytes = folder_.read(name, 0, SIZE_MAX);
    if (!bytes) return tl::unexpected<StorageError>(bytes.error());
    const Content content = content_of(*bytes, log->seed);
    if (const size_t later = later_record(*bytes, content.end, log->seed); later != std::string_view::npos)
      return damaged(" at byte " + std::to_string(content.end) + ": a valid record follows at byte " + std::to_string(later));
    if (const size_t last = bytes->find_last_not_of('\0'); last != std::string::npos && last >= content.end && load_warning_.empty())
      load_warning_ = concat("dropped an incomplete record of about ", last + 1 - content.end, " bytes at byte ", content.end, " of ",
                             folder_.path(), "/", name, ". A crash during a write leaves such a record, which was never acknowledged. "
                             "If this server did not crash, check its disk");
    if (content.records.size() < 2) continue;
    const std::string_view version = content.records[0].payload;
    if (version != kVersion && version != kFifthLogVersion && version != kFourthLogVersion &&
        version != kThirdLogVersion && version != kSecondLogVersion && version != kFirstLogVersion)
      return tl::unexpected<StorageError>({folder_.path() + "/" + name + " was written by an incompatible version of this program", false});
    // A log has its full size before its first record is written, so a crash never leaves it short. If it is, records are
    // missing, unless unused space still follows the last one.
    const auto size = folder_.size(name);
    if (!size) return tl::unexpected<StorageError>(size.error());
    const bool ends_cleanly = *size >= content.end + kRecordHeadBytes && bytes->find_first_not_of('\0', content.end) == std::string::npos;
    const auto reservation = content.records[0].payload == kFirstLogVersion ? log_reservation : growing_log_reservation;
    if (file_bytes_ != 0 && *size < reservation(content.records[1].payload.size(), file_bytes_) && !ends_cleanly)
      return damaged(": it was truncated to " + std::to_string(*size) + " bytes, so acknowledged writes may be missing");
    if (auto complete = check_nothing_is_lost(*log, content.records.size()); !complete) return complete;
    return replay(*log, content.records, *logs, visit);
  }
  if (auto complete = check_nothing_is_lost({}, 0); !complete) return complete;
  // The start that created the empty log may have been killed before it synced the name.
  if (logs->front().number == 1) return folder_.sync_names();
  return tl::unexpected<StorageError>({"the write-ahead log in " + folder_.path() + " is missing, truncated or corrupt. " + kJoinAnew, false});
}

Result<void, StorageError> LogFiles::replay(const NumberedFile& log, const std::vector<Record>& records,
                                            const std::vector<NumberedFile>& logs, const Visit& visit) {
  const auto damaged = [&](const NumberedFile& file, const std::string& what) {
    return tl::unexpected<StorageError>({folder_.path() + "/" + file.name(kEnding) + " is corrupt: " + what + ". " + kJoinAnew, false});
  };
  std::string_view first = records[1].payload;
  bool continues = false;
  if (records[1].kind == RecordKind::outline) {
    NumberedFile previous;
    uint64_t count = 0;
    Reader(first.substr(0, kLinkBytes))(previous.number, previous.seed, count);
    first.remove_prefix(std::min(first.size(), kLinkBytes));
    continues = previous.number < log.number && std::ranges::find(logs, previous) != logs.end();
    if (continues) {
      const auto bytes = folder_.read(previous.name(kEnding), 0, SIZE_MAX);
      if (!bytes) return tl::unexpected<StorageError>(bytes.error());
      const Content content = content_of(*bytes, previous.seed);
      if (content.records.size() != count || count < 2)
        return damaged(previous, concat(count, " records were synced to it, but ", content.records.size(), " are intact"));
      if (auto replayed = replay(previous, content.records, logs, visit); !replayed) return replayed;
    }
  }
  for (size_t i = continues ? 2 : 1; i < records.size(); ++i) {
    if (records[i].kind == RecordKind::rest) continue;
    if (const Result<void> taken = visit(i == 1 ? first : records[i].payload, i == 1); !taken) return damaged(log, taken.error().text);
  }
  return {};
}

Result<void, StorageError> LogFiles::check_nothing_is_lost(const NumberedFile& log, uint64_t records) {
  const auto marks = numbered_files(folder_, SyncMark::kEnding);
  if (!marks) return tl::unexpected<StorageError>(marks.error());
  if (marks->empty() || marks->back().number < log.number) return {};
  const NumberedFile& newest = marks->back();
  const std::string path = folder_.path() + "/" + newest.name(kEnding);
  if (newest.number != log.number || newest.seed != log.seed)
    return tl::unexpected<StorageError>({"the write-ahead log " + path + " is missing, truncated or corrupt. " + kJoinAnew, false});
  const auto synced = SyncMark::read(folder_, newest);
  if (!synced) return tl::unexpected<StorageError>(synced.error());
  if (*synced <= records) return {};
  return tl::unexpected<StorageError>(
      {concat(path, " is corrupt: ", *synced, " records were synced to it, but only the first ", records,
              " are intact, so acknowledged writes are missing. ", kJoinAnew, ". If it is the only server of its cluster, you can instead delete ",
              newest.name(SyncMark::kEnding), " to continue without those writes"),
       false});
}

Result<LogFiles::Open, StorageError> LogFiles::make(uint64_t reserve) {
  Open log{{++newest_, folder_.draw_file_seed()}, -1, reserve};
  const auto file = folder_.create(log.name.name(kEnding));
  if (!file) return tl::unexpected<StorageError>(file.error());
  log.file = *file;
  if (reserve == 0) return log;
  if (const auto reserved = folder_.reserve(log.file, reserve); !reserved) {
    drop(log);
    return tl::unexpected<StorageError>(reserved.error());
  }
  return log;
}

void LogFiles::drop(const Open& log) {
  folder_.close(log.file);
  (void)folder_.remove(log.name.name(kEnding));  // otherwise it stays, without a whole record, until the next begin()
}

void LogFiles::prepare(uint64_t reserve) {
  if (next_.file >= 0) return;
  if (auto made = make(reserve)) next_ = *made;
}

Result<void, StorageError> LogFiles::begin(std::string_view everything, uint64_t reserve) {
  if (auto opened = open_next({2, RecordKind::everything, everything}, reserve); !opened) return opened;
  segments_.clear();
  if (auto removed = remove_older(kEnding); !removed) return removed;
  return remove_older(SyncMark::kEnding);
}

Result<void, StorageError> LogFiles::begin_segment(std::string_view outline, uint64_t reserve) {
  if (failure_) return tl::unexpected<StorageError>({failure_->text, false});
  const NumberedFile previous = current_.name;
  ByteWriter link;
  link(previous.number, previous.seed, records_);
  if (auto opened = open_next({2, RecordKind::outline, link.take().append(outline)}, reserve); !opened) return opened;
  segments_.push_back(previous);
  return remove_older(SyncMark::kEnding);
}

/// A segment that stays, or returns after a power loss, does no harm: it is read again, or ignored if its successor has gone.
void LogFiles::drop_segment() {
  PAXO_ASSERT(!segments_.empty());
  (void)folder_.remove(segments_.front().name(kEnding));
  segments_.pop_front();
}

Result<void, StorageError> LogFiles::open_next(const Record& first, uint64_t reserve) {
  if (next_.file < 0) {
    auto made = make(reserve);
    if (!made) return tl::unexpected<StorageError>(made.error());
    next_ = *made;
  }
  if (next_.reserved < reserve) {
    if (const auto reserved = folder_.reserve(next_.file, reserve); !reserved) return reserved;
    next_.reserved = reserve;
  }
  if (current_.file >= 0) folder_.close(current_.file);
  current_ = std::exchange(next_, {});
  end_ = 0;
  records_ = 2;
  rests_ = false;
  failure_.reset();
  std::string records;
  append_record(records, current_.name.seed, {1, RecordKind::begins, kVersion});
  append_record(records, current_.name.seed, first);
  if (const auto written = append(records); !written) return written;
  if (const auto synced = folder_.sync_names(); !synced) return synced;
  mark_.begin(current_.name);
  mark_.advance(records_);
  return {};
}

Result<void, StorageError> LogFiles::remove_older(const char* ending) {
  const auto files = numbered_files(folder_, ending);
  if (!files) return tl::unexpected<StorageError>(files.error());
  for (const NumberedFile& file : *files)
    if (file.number < current_.name.number)
      if (const auto removed = folder_.remove(file.name(ending)); !removed) return removed;
  return {};
}

Result<void, StorageError> LogFiles::write(std::string_view changes) {
  std::string record;
  append_record(record, current_.name.seed, {++records_, RecordKind::changes, changes});
  rests_ = false;
  auto written = append(record);
  if (written) mark_.advance(records_);
  return written;
}

Result<void, StorageError> LogFiles::rest() {
  if (rests_ || failure_ || current_.file < 0 || end_ + record_bytes(0) > current_.reserved) return {};
  std::string record;
  append_record(record, current_.name.seed, {++records_, RecordKind::rest, {}});
  rests_ = true;
  return append(record);
}

/// A write may have been queued before the previous one failed. Its record would follow a gap, and load() would find the log corrupt.
Result<void, StorageError> LogFiles::append(const std::string& records) {
  if (failure_) return tl::unexpected<StorageError>({failure_->text, false});
  auto written = folder_.write(current_.file, end_, records);
  if (!written) written.error().full = false;  // some of it may be there
  if (written) written = folder_.sync(current_.file);
  if (!written) failure_ = written.error();
  end_ += records.size();
  return written;
}

}  // namespace paxoscope::native
