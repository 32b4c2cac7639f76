// Keeps a server's storage in one append-only file: a record per write, checked by a sum and synced before it counts as
// durable (rules P1, P5, P7: log and values are one atomic write). One machine reads what it wrote; there is no compaction
// of the file.
#pragma once

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/hash.h"
#include "base/result.h"
#include "node/files/storage_recovery.h"
#include "omnipaxos/sequence_paxos.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {

/// Values that are copied byte by byte, into a record and out of it.
class RecordWriter {
 public:
  template <class V>
  void put(const V& value) {
    static_assert(std::is_trivially_copyable_v<V>);
    const auto* first = reinterpret_cast<const char*>(&value);
    bytes_.insert(bytes_.end(), first, first + sizeof value);
  }
  template <class V>
  void put_all(const std::vector<V>& values) {
    put(static_cast<uint32_t>(values.size()));
    for (const V& value : values) put(value);
  }
  const std::vector<char>& bytes() const { return bytes_; }
  void clear() { bytes_.clear(); }

 private:
  std::vector<char> bytes_;
};

class RecordReader {
 public:
  RecordReader(const char* first, size_t size) : at_(first), end_(first + size) {}
  /// False: the record is shorter than what it should hold.
  template <class V>
  bool take(V& value) {
    static_assert(std::is_trivially_copyable_v<V>);
    if (static_cast<size_t>(end_ - at_) < sizeof value) return false;
    std::memcpy(&value, at_, sizeof value);
    at_ += sizeof value;
    return true;
  }
  template <class V>
  bool take_all(std::vector<V>& values) {
    uint32_t count = 0;
    if (!take(count) || static_cast<size_t>(end_ - at_) / sizeof(V) < count) return false;
    values.resize(count);
    for (V& value : values)
      if (!take(value)) return false;
    return true;
  }
  /// The number of bytes that have not been read yet.
  size_t remaining() const { return static_cast<size_t>(end_ - at_); }

 private:
  const char* at_;
  const char* end_;
};

/// T: trivially copyable entries. Snapshots are not kept: a storage that begins with one is refused.
template <class T>
class StorageFile {
 public:
  using StorageType = omnipaxos::Storage<T>;
  static constexpr uint32_t kMaxRecordBytes = 1u << 30;
  static constexpr std::string_view kMark = "paxoscope storage 1\n";  ///< a file begins with it

  /// Opens or creates the file and locks it for the lifetime of the result. `storage()` holds all complete records; a torn last
  /// record is truncated. Fails without changing the file if it is locked, or corrupt before its last record.
  static Result<StorageFile> open(const std::string& path) {
    StorageFile file;
    file.descriptor_ = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
    if (file.descriptor_ < 0) return fail("cannot open " + path + ": " + std::strerror(errno));
    if (::flock(file.descriptor_, LOCK_EX | LOCK_NB) != 0) {
      if (errno == EWOULDBLOCK) return fail(path + " is locked by another server; stop that server or use a different file");
      return fail("cannot lock " + path + ": " + std::strerror(errno));
    }
    if (Result<void> loaded = file.load(path); !loaded) return tl::unexpected<Error>(loaded.error());
    if (Result<void> named = sync_folder_of(path); !named) return tl::unexpected<Error>(named.error());
    return file;
  }
  StorageFile(StorageFile&& other) noexcept
      : descriptor_(std::exchange(other.descriptor_, -1)),
        kept_(std::move(other.kept_)),
        failed_(other.failed_),
        truncated_bytes_(other.truncated_bytes_) {}
  StorageFile& operator=(StorageFile&&) = delete;
  ~StorageFile() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

  /// What the file holds; start a server with it.
  const StorageType& storage() const { return kept_; }
  /// The size of the torn last record that `open` truncated, or 0. A host should log it.
  size_t truncated_bytes() const { return truncated_bytes_; }

  /// Writes what changed since the last write, and waits until it is on the disk. After one failure every later write is
  /// refused: nobody knows what the disk kept of the failed one, so a record behind it might be cut off at the next start.
  /// The server must stop; opened again, the file holds what was written whole.
  Result<void> write(const StorageType& storage) {
    if (failed_) return fail("an earlier write to the storage file failed; stop this server and start it again");
    if (storage.snapshot) return fail("a storage file cannot hold snapshots; do not compact the log");
    const PaxosValues& now = storage.state.values();
    const PaxosValues& before = kept_.state.values();
    // Within one accepted ballot a log only grows; otherwise everything that is not decided may differ.
    const bool grows = now.accepted == before.accepted && now.configuration == before.configuration;
    const LogIndex keep = std::min(grows ? kept_.log.length() : before.decided, storage.log.length());
    record_.clear();
    put_values(now);
    record_.put(keep);
    record_.put(storage.log.length() - keep);
    for (LogIndex i = keep + 1; i <= storage.log.length(); ++i) record_.put(storage.log.at(i));
    std::vector<omnipaxos::AttemptRun> runs;
    storage.attempts.each(keep + 1, storage.log.length() + 1, [&](const omnipaxos::AttemptRun& run) { runs.push_back(run); });
    record_.put_all(runs);
    if (Result<void> done = append(); !done) {
      failed_ = true;
      return done;
    }
    kept_ = storage;
    return {};
  }

 private:
  using Head = StorageRecordHeader;

  StorageFile() : kept_{{}, {}, MemoryState(false), {}} {}

  static uint64_t sum_of(const char* first, size_t bytes) {
    Hasher hasher;
    hasher.add(std::string_view(first, bytes));
    return hasher.value();
  }

  void put_values(const PaxosValues& values) {
    record_.put(values.promised);
    record_.put(values.accepted);
    record_.put(values.named);
    record_.put(values.decided);
    record_.put(values.incarnation);
    record_.put(values.configuration);
    record_.put(values.members);
    record_.put_all(values.sealed);
    record_.put(static_cast<uint32_t>(values.stop ? 1 : 0));
    if (!values.stop) return;
    record_.put(values.stop->next);
    record_.put(values.stop->members);
    record_.put(values.stop->named);
    record_.put_all(std::vector<char>(values.stop->metadata.begin(), values.stop->metadata.end()));
  }

  static bool take_values(RecordReader& reader, PaxosValues& values) {
    uint32_t stops = 0;
    if (!(reader.take(values.promised) && reader.take(values.accepted) && reader.take(values.named) &&
          reader.take(values.decided) && reader.take(values.incarnation) && reader.take(values.configuration) &&
          reader.take(values.members) && reader.take_all(values.sealed) && reader.take(stops)))
      return false;
    values.stop = nullptr;
    if (stops == 0) return true;
    auto stop = std::make_shared<StopSign>();
    std::vector<char> metadata;
    if (!(reader.take(stop->next) && reader.take(stop->members) && reader.take(stop->named) && reader.take_all(metadata)))
      return false;
    stop->metadata.assign(metadata.begin(), metadata.end());
    values.stop = std::move(stop);
    return true;
  }

  /// A new file survives a crash only once its name does.
  static Result<void> sync_folder_of(const std::string& path) {
    const std::string folder = std::filesystem::path(path).parent_path().string();
    const int descriptor = ::open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool synced = descriptor >= 0 && platform::sync_directory(descriptor) == 0;
    const int error = errno;
    if (descriptor >= 0) ::close(descriptor);
    if (!synced) return fail("cannot sync the directory of " + path + ": " + std::strerror(error));
    return {};
  }

  /// False: not a record that `write` makes.
  bool replay(const char* first, size_t bytes) {
    RecordReader reader(first, bytes);
    LogIndex keep = 0, count = 0;
    if (!take_values(reader, kept_.state.edit()) || !reader.take(keep) || !reader.take(count)) return false;
    if (keep > kept_.log.length() || count > bytes / sizeof(T)) return false;
    kept_.log.truncate(keep);
    kept_.attempts.truncate(keep);
    for (; count > 0; --count) {
      T entry;
      if (!reader.take(entry)) return false;
      kept_.log.append(entry);
    }
    std::vector<omnipaxos::AttemptRun> runs;
    if (!reader.take_all(runs)) return false;
    for (const omnipaxos::AttemptRun& run : runs) {
      if (run.first != kept_.attempts.length() + 1) return false;
      kept_.attempts.append(run);
    }
    return kept_.attempts.length() == kept_.log.length();
  }

  /// Follows the counts in a payload without reading its entries. Returns nothing if they are implausible or cut off.
  static std::optional<StoragePayloadLayout> layout_of(std::string_view payload) {
    RecordReader reader(payload.data(), payload.size());
    PaxosValues values;
    LogIndex keep = 0, count = 0;
    if (!take_values(reader, values) || !reader.take(keep) || !reader.take(count) || count > kMaxRecordBytes / sizeof(T))
      return std::nullopt;
    const size_t entries_end = payload.size() - reader.remaining() + count * sizeof(T);
    uint32_t runs = 0;
    const size_t runs_begin = entries_end + sizeof runs;
    constexpr size_t kRunBytes = sizeof(omnipaxos::AttemptRun);
    if (runs_begin > payload.size()) return StoragePayloadLayout{entries_end, runs_begin, runs_begin + count * kRunBytes};
    std::memcpy(&runs, payload.data() + entries_end, sizeof runs);
    return StoragePayloadLayout{entries_end, runs_begin + runs * kRunBytes, runs_begin + runs * kRunBytes};
  }

  Result<void> load(const std::string& path) {
    std::vector<char> all;
    char part[1 << 16];
    for (ssize_t got; (got = ::read(descriptor_, part, sizeof part)) != 0;) {
      if (got < 0) return fail("cannot read " + path + ": " + std::strerror(errno));
      all.insert(all.end(), part, part + got);
    }
    // A file of something else is left alone; the beginning of our own mark is a crash right after the file was made.
    const size_t seen = std::min(all.size(), kMark.size());
    if (std::string_view(all.data(), seen) != kMark.substr(0, seen))
      return fail(path + " is not a Paxoscope storage file; it was left unchanged");
    if (seen < kMark.size()) return begin();
    size_t at = kMark.size();
    const std::string_view content(all.data(), all.size());
    while (const std::optional<Head> head = Head::read(content.substr(at))) {
      const std::string_view payload = content.substr(at + sizeof(Head));
      if (!head->matches(payload, head->payload_bytes)) break;
      if (!replay(payload.data(), head->payload_bytes))
        return fail(path + ": the record at byte " + std::to_string(at) +
                    " cannot be decoded; the file may have been written with a different entry type");
      at += sizeof(Head) + head->payload_bytes;
    }
    if (!is_torn_write(content.substr(at), layout_of))
      return fail(path + " is corrupt: the record at byte " + std::to_string(at) +
                  " is damaged. The file was left unchanged, because truncating it would lose promises and accepted entries. "
                  "Replace this server through a reconfiguration");
    truncated_bytes_ = all.size() - at;
    if (::ftruncate(descriptor_, static_cast<off_t>(at)) != 0 || ::lseek(descriptor_, 0, SEEK_END) < 0)
      return fail("cannot truncate the torn last record of " + path + ": " + std::strerror(errno));
    // A process that was killed before its sync leaves a record that is readable but not yet durable.
    if (platform::sync_data(descriptor_) != 0) return fail("cannot sync " + path + ": " + std::strerror(errno));
    return {};
  }

  Result<void> begin() {
    if (::lseek(descriptor_, 0, SEEK_SET) < 0 || ::write(descriptor_, kMark.data(), kMark.size()) != static_cast<ssize_t>(kMark.size()))
      return fail(std::string("cannot write the storage file: ") + std::strerror(errno));
    return {};
  }

  Result<void> append() {
    const std::vector<char>& bytes = record_.bytes();
    if (bytes.size() > kMaxRecordBytes) return fail("a single write to a storage file is limited to 1 GiB");
    const Head head{static_cast<uint32_t>(bytes.size()), 0, sum_of(bytes.data(), bytes.size())};
    std::vector<char> whole(sizeof head + bytes.size());
    std::memcpy(whole.data(), &head, sizeof head);
    std::memcpy(whole.data() + sizeof head, bytes.data(), bytes.size());
    for (size_t at = 0; at < whole.size();) {
      const ssize_t wrote = ::write(descriptor_, whole.data() + at, whole.size() - at);
      if (wrote < 0) return fail(std::string("cannot write the storage file: ") + std::strerror(errno));
      at += static_cast<size_t>(wrote);
    }
    if (platform::sync_data(descriptor_) != 0) return fail(std::string("cannot sync the storage file: ") + std::strerror(errno));
    return {};
  }

  int descriptor_ = -1;
  StorageType kept_;
  RecordWriter record_;
  bool failed_ = false;
  size_t truncated_bytes_ = 0;
};

}  // namespace paxoscope::native
