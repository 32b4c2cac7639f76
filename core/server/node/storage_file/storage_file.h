// Keeps a server's storage in one file: a record per write, with a checksum, and synced before it counts as durable (rules P1,
// P5, P7: log and values are one atomic write). After a trim or a snapshot, the file is rewritten to reclaim the space.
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
#include "omnipaxos/log/storage_changes.h"
#include "node/storage_file/storage_format.h"
#include "node/storage_file/storage_prelude.h"
#include "node/storage_file/storage_recovery.h"
#include "omnipaxos/sequence_paxos/sequence_paxos.h"
#include "node/platform/private_file.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {

/// T is a type that the codec can write, such as a string or a struct with a `fields` function. Any other trivially copyable type
/// is stored as it lies in memory, in format 6. The file is private to its owner.
/// Calls may come from different threads, but must not overlap.
template <class T>
class StorageFile {
 public:
  using StorageType = omnipaxos::Storage<T>;
  static constexpr uint32_t kMaxRecordBytes = kMaxStorageRecordBytes;
  static constexpr EntryEncoding kEncoding = is_encodable<T>() ? EntryEncoding::codec : kEarlierEncoding<T>;
  /// A new file begins with it.
  static constexpr std::string_view kMark = kEncoding == EntryEncoding::codec ? "paxoscope storage 5\n" : "paxoscope storage 6\n";

  /// Creates the file for a server's first start, and locks it for the lifetime of the result. Fails if the file exists. It
  /// appears whole or not at all, so after a crash either open() or create() succeeds. `cluster` is as for open().
  static Result<StorageFile> create(const std::string& path, const std::string& cluster = {}) {
    StorageFile file;
    file.cluster_ = cluster;
    std::error_code error;
    const std::filesystem::path absolute = std::filesystem::absolute(path, error);
    if (!error) file.path_ = (std::filesystem::canonical(absolute.parent_path(), error) / absolute.filename()).string();
    if (error) return fail("cannot create " + path + ": " + error.message());
    const auto exists = [&] { return std::filesystem::exists(std::filesystem::symlink_status(file.path_, error)); };
    const auto refusal = fail(path + " already exists; restart its server with StorageFile::open");
    if (exists()) return refusal;
    if (Result<void> begun = file.begin(file.temporary_path()); !begun)
      return fail("cannot create " + path + ": " + begun.error().text);
    // Another process may have created the file before this one locked the temporary file. None can do so now.
    if (exists()) return refusal;
    if (platform::sync_data(file.descriptor_) != 0 || ::rename(file.temporary_path().c_str(), file.path_.c_str()) != 0)
      return fail("cannot create " + path + ": " + std::strerror(errno));
    if (Result<void> named = sync_folder_of(file.path_); !named) return tl::unexpected<Error>(named.error());
    return file;
  }

  /// Opens the file for a restart, and locks it for the lifetime of the result. `storage()` holds all complete records; a torn last
  /// record is truncated. Fails without changing the file's content if it is missing, locked, or corrupt before its last record.
  /// A file in an earlier format is rewritten atomically by the first write, or at once if it has 32-bit member sets.
  /// `cluster`, if not empty, is recorded with the next write, and a file that records another name is refused.
  static Result<StorageFile> open(const std::string& path, const std::string& cluster = {}) {
    StorageFile file;
    file.cluster_ = cluster;
    file.descriptor_ = ::open(path.c_str(), O_RDWR | O_CLOEXEC);
    if (file.descriptor_ < 0 && errno == ENOENT) return fail(path + " does not exist; check the path and the working directory. " + kLostFileAdvice);
    if (file.descriptor_ < 0) return fail("cannot open " + path + ": " + std::strerror(errno));
    const bool locked = ::flock(file.descriptor_, LOCK_EX | LOCK_NB) == 0;
    if (!locked && errno != EWOULDBLOCK) return fail("cannot lock " + path + ": " + std::strerror(errno));
    if (!locked || file.was_replaced(path))
      return fail(path + " is locked by another server; stop that server or use a different file");
    std::error_code error;
    file.path_ = std::filesystem::canonical(path, error).string();
    if (error) return fail("cannot open " + path + ": " + error.message());
    if (Result<void> loaded = file.load(path); !loaded) return tl::unexpected<Error>(loaded.error());
    ::unlink(file.temporary_path().c_str());  // A crash during a rewrite leaves this file.
    if (Result<void> named = sync_folder_of(file.path_); !named) return tl::unexpected<Error>(named.error());
    return file;
  }
  StorageFile(StorageFile&& other) noexcept
      : descriptor_(std::exchange(other.descriptor_, -1)),
        path_(std::move(other.path_)),
        cluster_(std::move(other.cluster_)),
        recorded_cluster_(std::move(other.recorded_cluster_)),
        kept_(std::move(other.kept_)),
        retired_(std::move(other.retired_)),
        lent_(other.lent_),
        current_format_(other.current_format_),
        failed_(other.failed_),
        appended_bytes_(other.appended_bytes_),
        rewritten_bytes_(other.rewritten_bytes_),
        rewritten_from_(other.rewritten_from_),
        truncated_bytes_(other.truncated_bytes_) {}
  StorageFile& operator=(StorageFile&&) = delete;
  ~StorageFile() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

  /// What the file holds; start a server with it. Copies of the result stay safe to use while another thread writes.
  const StorageType& storage() const {
    retired_.reset();
    lent_ = true;
    return kept_;
  }
  /// The size of the torn last record that `open` truncated, or 0. A host should log it.
  size_t truncated_bytes() const { return truncated_bytes_; }

  /// Writes what changed since the last write, and waits until it is on the disk. After one failure every later write is
  /// refused: nobody knows what the disk kept of the failed one, so a record behind it might be cut off at the next start.
  /// The server must stop; opened again, the file holds what was written whole.
  Result<void> write(const StorageType& storage) {
    return write_after(omnipaxos::WritePosition(kept_).unchanged_to(storage), storage);
  }

  /// The same for a thread other than the replica's, which must not touch the replica's storage. The file must receive every
  /// write, in order.
  Result<void> write(const omnipaxos::StorageChanges<T>& changes) {
    StorageType next = lent_ ? deep_copy(kept_) : kept_;
    Result<void> done = changes.apply_to(next);
    if (done) done = write_after(changes.keep, next);
    if (!done) failed_ = true;  // Later changes would build on the ones that were refused.
    return done;
  }

 private:
  using Head = StorageRecordHeader;
  using Format = PreludeFormat<T, kEncoding>;
  using Format3 = PreludeFormat<T, kEarlierEncoding<T>>;
  using WideFormat = StorageFormat<T, ServerSet, kEarlierEncoding<T>>;
  using NarrowFormat = StorageFormat<T, uint32_t, kEarlierEncoding<T>>;
  static constexpr std::string_view kFormat1Mark = "paxoscope storage 1\n";
  static constexpr std::string_view kFormat2Mark = "paxoscope storage 2\n";
  static constexpr std::string_view kFormat3Mark = "paxoscope storage 3\n";
  static constexpr std::string_view kFormat4Mark = "paxoscope storage 4\n";
  static constexpr std::string_view kFormat5Mark = "paxoscope storage 5\n";
  static constexpr std::string_view kFormat6Mark = "paxoscope storage 6\n";
  static constexpr const char* kLostFileAdvice =
      "Call StorageFile::create only for a server's first start. A server that has lost its file has forgotten its promises, so "
      "replace it with a new one through a reconfiguration";
  /// A rewrite splits the log into records of about this size.
  static constexpr size_t kRewriteRecordBytes = 16 << 20;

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
    const std::string_view content(all.data(), all.size());
    const std::string_view mark_stem = kMark.substr(0, kMark.rfind(' ') + 1);
    // create() never leaves a part of the mark, so such a file may have been truncated.
    if (content.size() < kMark.size() && mark_stem.starts_with(content.substr(0, mark_stem.size())))
      return fail(path + " is empty or cut off, so it must be deleted. " + kLostFileAdvice);
    const bool format1 = content.starts_with(kFormat1Mark);
    // Formats 5 and 6 have the layouts of formats 4 and 3.
    const bool format3 = content.starts_with(kFormat3Mark) || (content.starts_with(kFormat6Mark) && std::is_trivially_copyable_v<T>);
    const bool by_fields = content.starts_with(kFormat4Mark) || content.starts_with(kFormat5Mark);
    current_format_ = content.starts_with(kMark);
    if (!(by_fields && kEncoding == EntryEncoding::codec) && !format1 && !format3 && !content.starts_with(kFormat2Mark)) {
      if (content.starts_with(kFormat6Mark))
        return fail(path + " holds entries as they lay in memory, but this entry type is not trivially copyable; it was left unchanged");
      if (by_fields)
        return fail(path + " holds entries that a `fields` function wrote, but this entry type has none; it was left unchanged");
      if (content.starts_with(mark_stem))
        return fail(path + " has a storage format that this version of Paxoscope does not recognize; it was left unchanged");
      return fail(path + " is not a Paxoscope storage file; it was left unchanged");
    }
    if (!platform::restrict_to_owner(descriptor_))
      return fail("cannot make " + path + " private: " + std::strerror(errno) + "; run the server as the file's owner");
    std::vector<std::string_view> payloads;
    size_t at = kMark.size();
    while (const std::optional<Head> head = Head::read(content.substr(at))) {
      const std::string_view payload = content.substr(at + sizeof(Head));
      if (!head->matches(payload, head->payload_bytes)) break;
      payloads.push_back(payload.substr(0, head->payload_bytes));
      at += sizeof(Head) + head->payload_bytes;
    }
    // Format 1 has two layouts under one mark. The counts in a record add up to its size only in the right one.
    const bool narrow = format1 && !std::all_of(payloads.begin(), payloads.end(), WideFormat::fits);
    for (const std::string_view payload : payloads)
      if (!(by_fields       ? Format::decode(payload, kept_, recorded_cluster_)
            : format3       ? Format3::decode(payload, kept_, recorded_cluster_)
            : narrow        ? NarrowFormat::decode(payload, kept_)
                            : WideFormat::decode(payload, kept_)))
        return fail(path + ": the record at byte " + std::to_string(payload.data() - sizeof(Head) - content.data()) +
                    " cannot be decoded; the file may have been written with a different entry type");
    if (cluster_.empty()) cluster_ = recorded_cluster_;
    if (!recorded_cluster_.empty() && recorded_cluster_ != cluster_)
      return fail(path + " belongs to the cluster " + quote(recorded_cluster_) + ", not to " + quote(cluster_) +
                  "; it was left unchanged");
    const bool may_be_narrow = narrow || (format1 && payloads.empty());
    const auto layout_of = by_fields ? Format::layout_of : format3 ? Format3::layout_of : WideFormat::layout_of;
    if ((!narrow && !is_torn_write(content.substr(at), layout_of)) ||
        (may_be_narrow && !is_torn_write(content.substr(at), NarrowFormat::layout_of)))
      return fail(path + " is corrupt: the record at byte " + std::to_string(at) +
                  " is damaged. The file was left unchanged, because truncating it would lose promises and accepted entries. "
                  "Replace this server through a reconfiguration");
    truncated_bytes_ = all.size() - at;
    if (may_be_narrow) return upgrade(kept_);
    if (::ftruncate(descriptor_, static_cast<off_t>(at)) != 0 || ::lseek(descriptor_, 0, SEEK_END) < 0)
      return fail("cannot truncate the torn last record of " + path + ": " + std::strerror(errno));
    // A process that was killed before its sync leaves a record that is readable but not yet durable.
    if (platform::sync_data(descriptor_) != 0) return fail("cannot sync " + path + ": " + std::strerror(errno));
    return {};
  }

  /// Whether another server replaced or moved the file between our open and our lock.
  bool was_replaced(const std::string& path) const {
    struct stat opened = {}, named = {};
    return ::fstat(descriptor_, &opened) == 0 && (::stat(path.c_str(), &named) != 0 || opened.st_ino != named.st_ino);
  }

  Result<void> write_after(LogIndex keep, const StorageType& storage) {
    if (failed_) return fail("an earlier write to the storage file failed; stop this server and start it again");
    const ServerId recorded = kept_.owner.server;
    const ServerId owner = storage.owner.server != 0 ? storage.owner.server : recorded;
    if (recorded != 0 && owner != recorded)
      return fail(concat(path_, " belongs to server ", recorded, ", so server ", owner, " cannot write to it"));
    if (storage.log.trimmed_to() < kept_.log.trimmed_to())
      return fail(path_ + " holds a later snapshot than this storage; start the replica from the file's storage()");
    if (omnipaxos::is_older(storage.state.values(), kept_.state.values()))
      return fail(path_ + " holds promises or decided entries that this storage lacks; start the replica from the file's storage()");
    StorageType next{storage.log, storage.attempts, MemoryState(false), storage.snapshot, {owner, true}};
    next.state.edit() = storage.state.values();
    if (Result<void> done = persist(keep, next); !done) {
      failed_ = true;
      return done;
    }
    if (std::exchange(lent_, false)) retired_.emplace(std::move(kept_));
    kept_ = std::move(next);
    recorded_cluster_ = cluster_;
    return {};
  }

  Result<void> persist(LogIndex keep, const StorageType& storage) {
    if (!current_format_) return upgrade(storage);
    const bool compacted = omnipaxos::WritePosition(kept_).has_new_snapshot(storage);
    // If the rewrite fails, the file is intact and takes the snapshot as a record. The next compaction tries again.
    if (compacted && is_worth_rewriting(storage) && rewrite(storage)) return sync_folder_of(path_);
    Result<std::string> prelude = std::string();
    if (compacted || storage.owner.server != kept_.owner.server || cluster_ != recorded_cluster_)
      prelude = Format::prelude(storage.owner.server, cluster_, compacted ? storage.snapshot : nullptr);
    if (!prelude) return tl::unexpected<Error>(prelude.error());
    return append(Format::encode(*prelude, storage, keep, storage.log.length()));
  }

  /// Whether the file has doubled, or half of its entries are obsolete. Frequent small trims of a long log therefore do not
  /// copy that log each time.
  bool is_worth_rewriting(const StorageType& storage) const {
    const LogIndex trimmed = storage.log.trimmed_to();
    return appended_bytes_ >= rewritten_bytes_ || trimmed - rewritten_from_ >= storage.log.length() - trimmed;
  }

  Result<void> upgrade(const StorageType& storage) {
    if (Result<void> done = rewrite(storage); !done)
      return fail("cannot upgrade " + path_ + " to the current format, so it was left unchanged: " + done.error().text);
    recorded_cluster_ = cluster_;
    return sync_folder_of(path_);
  }

  std::string temporary_path() const { return path_ + ".upgrade"; }

  /// Replaces the file by one that holds only `storage`. A crash leaves one or the other, and a failure leaves the old one. The
  /// caller must sync the directory.
  Result<void> rewrite(const StorageType& storage) {
    const std::string temporary = temporary_path();
    StorageFile fresh;
    const auto failure = [&](const std::string& reason) {
      if (fresh.descriptor_ >= 0) ::unlink(temporary.c_str());
      return fail(reason);
    };
    Result<std::string> prelude = Format::prelude(storage.owner.server, cluster_, storage.snapshot);
    if (!prelude) return failure(prelude.error().text);
    if (Result<void> done = fresh.begin(temporary); !done) return failure(done.error().text);
    // The last record holds neither entries nor the snapshot, so that later damage to them is never mistaken for a torn write.
    for (LogIndex keep = storage.log.trimmed_to();;) {
      LogIndex last = keep;
      for (size_t bytes = prelude->size(); bytes < kRewriteRecordBytes && last < storage.log.length();)
        bytes += StorageFormat<T, ServerSet, kEncoding>::entry_bytes(storage.log.at(++last)) + sizeof(omnipaxos::AttemptRun);
      if (Result<void> done = fresh.append(Format::encode(*prelude, storage, keep, last)); !done) return failure(done.error().text);
      if (last == keep && prelude->empty()) break;
      prelude->clear();
      keep = last;
    }
    if (::rename(temporary.c_str(), path_.c_str()) != 0) return failure(std::strerror(errno));
    std::swap(descriptor_, fresh.descriptor_);
    current_format_ = true;
    appended_bytes_ = 0;
    rewritten_bytes_ = fresh.appended_bytes_;
    rewritten_from_ = storage.log.trimmed_to();
    return {};
  }

  /// Locks `temporary`, and replaces its content by the mark.
  Result<void> begin(const std::string& temporary) {
    descriptor_ = platform::open_private(temporary, O_RDWR | O_CREAT | O_NOFOLLOW);
    if (descriptor_ < 0 || ::flock(descriptor_, LOCK_EX | LOCK_NB) != 0) return fail(temporary + ": " + std::strerror(errno));
    // The process that held the lock may have renamed the file into place, and then it must not be truncated.
    if (was_replaced(temporary)) return fail(temporary + " was in use by another server");
    if (::ftruncate(descriptor_, 0) != 0 || ::write(descriptor_, kMark.data(), kMark.size()) != static_cast<ssize_t>(kMark.size()))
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
    appended_bytes_ += whole.size();
    return {};
  }

  int descriptor_ = -1;
  std::string path_;  ///< Absolute, and without symbolic links.
  std::string cluster_;
  std::string recorded_cluster_;
  StorageType kept_;
  /// An earlier `kept_` that the caller of storage() may have copied. Copies share reference counts that are not atomic, so a
  /// write, which may run on another thread, must not release it.
  mutable std::optional<StorageType> retired_;
  mutable bool lent_ = false;  ///< storage() has returned the present `kept_`.
  bool current_format_ = true;
  bool failed_ = false;
  uint64_t appended_bytes_ = 0;   ///< Since the last rewrite.
  uint64_t rewritten_bytes_ = 0;  ///< The size of the last rewrite, or 0 if there has been none since open().
  LogIndex rewritten_from_ = 0;   ///< The last rewrite holds the entries after this index.
  size_t truncated_bytes_ = 0;
};

}  // namespace paxoscope::native
