// Keeps a server's storage in one append-only file: a record per write, checked by a sum and synced before it counts as
// durable (rules P1, P5, P7: log and values are one atomic write). One machine reads what it wrote; there is no compaction
// of the file.
#pragma once

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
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
#include "node/files/storage_format.h"
#include "node/files/storage_recovery.h"
#include "omnipaxos/sequence_paxos.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {

/// T is trivially copyable, or a type that the codec can write, such as a string or a struct with a `fields` function.
/// Snapshots are not kept: a storage that begins with one is refused.
template <class T>
class StorageFile {
 public:
  using StorageType = omnipaxos::Storage<T>;
  static constexpr uint32_t kMaxRecordBytes = kMaxStorageRecordBytes;
  static constexpr std::string_view kMark = "paxoscope storage 2\n";  ///< a new file begins with it

  /// Opens or creates the file and locks it for the lifetime of the result. `storage()` holds all complete records; a torn last
  /// record is truncated. Fails without changing the file if it is locked, or corrupt before its last record.
  /// A file with 32-bit member sets is rewritten atomically in the current format.
  static Result<StorageFile> open(const std::string& path) {
    StorageFile file;
    file.descriptor_ = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
    if (file.descriptor_ < 0) return fail("cannot open " + path + ": " + std::strerror(errno));
    const bool locked = ::flock(file.descriptor_, LOCK_EX | LOCK_NB) == 0;
    if (!locked && errno != EWOULDBLOCK) return fail("cannot lock " + path + ": " + std::strerror(errno));
    if (!locked || file.was_replaced(path))
      return fail(path + " is locked by another server; stop that server or use a different file");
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
    if (Result<void> done = append(Format::encode(storage, keep, storage.log.length())); !done) {
      failed_ = true;
      return done;
    }
    kept_ = storage;
    return {};
  }

 private:
  using Head = StorageRecordHeader;
  using Format = StorageFormat<T, ServerSet>;
  using NarrowFormat = StorageFormat<T, uint32_t>;
  static constexpr std::string_view kFormat1Mark = "paxoscope storage 1\n";

  StorageFile() : kept_{{}, {}, MemoryState(false), {}} {}

  static uint64_t sum_of(const char* first, size_t bytes) {
    Hasher hasher;
    hasher.add(std::string_view(first, bytes));
    return hasher.value();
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

  Result<void> load(const std::string& path) {
    std::vector<char> all;
    char part[1 << 16];
    for (ssize_t got; (got = ::read(descriptor_, part, sizeof part)) != 0;) {
      if (got < 0) return fail("cannot read " + path + ": " + std::strerror(errno));
      all.insert(all.end(), part, part + got);
    }
    // A file of something else is left alone; the beginning of our own mark is a crash right after the file was made.
    const std::string_view content(all.data(), all.size());
    if (content.size() < kMark.size() && (kMark.starts_with(content) || kFormat1Mark.starts_with(content))) return begin();
    const bool format1 = content.starts_with(kFormat1Mark);
    if (!format1 && content.starts_with(kMark.substr(0, kMark.rfind(' ') + 1)) && !content.starts_with(kMark))
      return fail(path + " has a storage format that this version of Paxoscope does not recognize; it was left unchanged");
    if (!format1 && !content.starts_with(kMark)) return fail(path + " is not a Paxoscope storage file; it was left unchanged");
    std::vector<std::string_view> payloads;
    size_t at = kMark.size();
    while (const std::optional<Head> head = Head::read(content.substr(at))) {
      const std::string_view payload = content.substr(at + sizeof(Head));
      if (!head->matches(payload, head->payload_bytes)) break;
      payloads.push_back(payload.substr(0, head->payload_bytes));
      at += sizeof(Head) + head->payload_bytes;
    }
    // Format 1 has two layouts under one mark. The counts in a record add up to its size only in the right one.
    const bool narrow = format1 && !std::all_of(payloads.begin(), payloads.end(), Format::fits);
    for (const std::string_view payload : payloads)
      if (!(narrow ? NarrowFormat::decode(payload, kept_) : Format::decode(payload, kept_)))
        return fail(path + ": the record at byte " + std::to_string(payload.data() - sizeof(Head) - content.data()) +
                    " cannot be decoded; the file may have been written with a different entry type");
    const bool may_be_narrow = narrow || (format1 && payloads.empty());
    if ((!narrow && !is_torn_write(content.substr(at), Format::layout_of)) ||
        (may_be_narrow && !is_torn_write(content.substr(at), NarrowFormat::layout_of)))
      return fail(path + " is corrupt: the record at byte " + std::to_string(at) +
                  " is damaged. The file was left unchanged, because truncating it would lose promises and accepted entries. "
                  "Replace this server through a reconfiguration");
    truncated_bytes_ = all.size() - at;
    if (may_be_narrow) return upgrade(path);
    if (::ftruncate(descriptor_, static_cast<off_t>(at)) != 0 || ::lseek(descriptor_, 0, SEEK_END) < 0)
      return fail("cannot truncate the torn last record of " + path + ": " + std::strerror(errno));
    // A process that was killed before its sync leaves a record that is readable but not yet durable.
    if (platform::sync_data(descriptor_) != 0) return fail("cannot sync " + path + ": " + std::strerror(errno));
    return {};
  }

  /// Whether another server upgraded the file between our open and our lock.
  bool was_replaced(const std::string& path) const {
    struct stat opened = {}, named = {};
    return ::fstat(descriptor_, &opened) == 0 && ::stat(path.c_str(), &named) == 0 && opened.st_ino != named.st_ino;
  }

  /// Replaces the file by one that holds `kept_` in the current format. A crash leaves one or the other.
  Result<void> upgrade(const std::string& path) {
    std::error_code error;
    const std::string target = std::filesystem::canonical(path, error).string();
    const std::string temporary = target + ".upgrade";
    StorageFile upgraded;
    const auto failure = [&](const std::string& reason) {
      if (upgraded.descriptor_ >= 0) ::unlink(temporary.c_str());
      return fail("cannot upgrade " + path + " to the current format, so it was left unchanged: " + reason);
    };
    if (error) return failure(error.message());
    struct stat original = {};
    upgraded.descriptor_ = ::open(temporary.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (upgraded.descriptor_ < 0 || ::flock(upgraded.descriptor_, LOCK_EX | LOCK_NB) != 0 ||
        ::fstat(descriptor_, &original) != 0 || ::fchmod(upgraded.descriptor_, original.st_mode & 0777) != 0)
      return failure(std::strerror(errno));
    if (Result<void> done = upgraded.begin(); !done) return failure(done.error().text);
    // The last record holds no entries, so that later damage to them is never mistaken for a torn write.
    const LogIndex per_record = std::max<LogIndex>(1, (kMaxRecordBytes / 16) / (sizeof(T) + sizeof(omnipaxos::AttemptRun)));
    for (LogIndex keep = 0;;) {
      const LogIndex last = std::min(keep + per_record, kept_.log.length());
      if (Result<void> done = upgraded.append(Format::encode(kept_, keep, last)); !done) return failure(done.error().text);
      if (last == keep) break;
      keep = last;
    }
    if (::rename(temporary.c_str(), target.c_str()) != 0) return failure(std::strerror(errno));
    std::swap(descriptor_, upgraded.descriptor_);
    return sync_folder_of(target);
  }

  Result<void> begin() {
    if (::lseek(descriptor_, 0, SEEK_SET) < 0 || ::write(descriptor_, kMark.data(), kMark.size()) != static_cast<ssize_t>(kMark.size()))
      return fail(std::string("cannot write the storage file: ") + std::strerror(errno));
    return {};
  }

  Result<void> append(const RecordWriter& record) {
    const std::vector<char>& bytes = record.bytes();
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
  bool failed_ = false;
  size_t truncated_bytes_ = 0;
};

}  // namespace paxoscope::native
