#include "node/files/folder.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <map>
#include <mutex>

#include "node/files/zero_fill.h"
#include "node/platform/file_size_limit.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {

namespace {

bool is_out_of_descriptors(int error) { return error == EMFILE || error == ENFILE; }

tl::unexpected<StorageError> failed(const std::string& what) {
  const int error = errno;
  const bool full = error == ENOSPC || error == EDQUOT || error == EFBIG || is_out_of_descriptors(error);
  return tl::unexpected<StorageError>({"cannot " + what + ": " + platform::describe_file_error(error), full});
}

/// Opens files in a directory even when connections have used up the process's file descriptors, by holding a few in reserve.
/// It may be used from any thread.
class DescriptorReserve {
 public:
  explicit DescriptorReserve(int directory) : directory_(directory) { refill(); }
  DescriptorReserve(const DescriptorReserve&) = delete;
  DescriptorReserve& operator=(const DescriptorReserve&) = delete;
  ~DescriptorReserve() {
    for (const int spare : spares_) ::close(spare);
  }

  /// Like openat(): returns -1 and sets errno on failure.
  int open(const char* name, int flags) {
    const std::lock_guard lock(mutex_);
    for (;; spares_.pop_back()) {
      const int file = ::openat(directory_, name, flags | O_CLOEXEC, 0600);
      if (file >= 0 || !is_out_of_descriptors(errno) || spares_.empty()) return file;
      ::close(spares_.back());
    }
  }
  /// Call this after closing a file.
  void refill() {
    const std::lock_guard lock(mutex_);
    while (spares_.size() < kSpares) {
      const int spare = ::fcntl(directory_, F_DUPFD_CLOEXEC, 0);
      if (spare < 0) return;
      spares_.push_back(spare);
    }
  }

 private:
  static constexpr size_t kSpares = 8;  ///< Two logs, a sync mark, a backup, a snapshot being written, one being read, and two listings.

  int directory_;
  std::mutex mutex_;
  std::vector<int> spares_;
};

class RealFolder final : public Folder {
 public:
  RealFolder(std::string path, int descriptor) : path_(std::move(path)), descriptor_(descriptor), reserve_(descriptor) {}
  RealFolder(const RealFolder&) = delete;
  RealFolder& operator=(const RealFolder&) = delete;
  ~RealFolder() override { ::close(descriptor_); }

  const std::string& path() const override { return path_; }

  Outcome<std::vector<std::string>> names() override {
    const int listing = reserve_.open(".", O_RDONLY | O_DIRECTORY);
    if (listing < 0) return failed("list the directory " + path_);
    DIR* folder = ::fdopendir(listing);
    if (folder == nullptr) return close_failed(listing, ".");
    std::vector<std::string> names;
    while (const dirent* entry = ::readdir(folder)) names.emplace_back(entry->d_name);
    ::closedir(folder);
    reserve_.refill();
    return names;
  }
  Outcome<void> sync_names() override {
    if (platform::sync_directory(descriptor_) != 0) return failed("sync the directory " + path_);
    return {};
  }
  Outcome<void> remove(const std::string& name) override {
    if (::unlinkat(descriptor_, name.c_str(), 0) != 0) return failed("remove " + path_of(name));
    return {};
  }
  Outcome<void> rename(const std::string& name, const std::string& new_name) override {
    if (::renameat(descriptor_, name.c_str(), descriptor_, new_name.c_str()) != 0) return failed("rename " + path_of(name));
    return {};
  }

  Outcome<File> create(const std::string& name) override {
    const int file = reserve_.open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL);
    if (file < 0) return failed("create " + path_of(name));
    const std::lock_guard lock(fills_mutex_);
    fills_[file] = {};
    return file;
  }
  Outcome<void> reserve(File file, uint64_t bytes) override {
    if (!platform::is_within_file_size_limit(bytes) || platform::preallocate(file, static_cast<off_t>(bytes)) != 0) {
      return failed("reserve " + std::to_string(bytes >> 20) + " MiB in " + path_);
    }
    if (platform::overwrites_in_place(file)) {
      const std::lock_guard lock(fills_mutex_);
      if (const auto fill = fills_.find(file); fill != fills_.end()) fill->second.reserve(bytes);
    }
    return {};
  }
  Outcome<void> write(File file, uint64_t at, std::string_view bytes) override {
    if (!platform::is_within_file_size_limit(at + bytes.size())) return failed("write to a file in " + path_);
    const ZeroFill::Range zeros = zeros_after_write(file, at, bytes.size());
    while (!bytes.empty()) {
      const ssize_t wrote = ::pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(at));
      if (wrote < 0 && errno == EINTR) continue;
      if (wrote <= 0) return failed("write to a file in " + path_);
      bytes.remove_prefix(static_cast<size_t>(wrote));
      at += static_cast<uint64_t>(wrote);
    }
    write_zeros(file, zeros);
    return {};
  }
  Outcome<void> sync(File file) override {
    if (platform::sync_data(file) != 0) return failed("sync a file in " + path_);
    return {};
  }
  void close(File file) override {
    {
      const std::lock_guard lock(fills_mutex_);
      fills_.erase(file);
    }
    ::close(file);
    reserve_.refill();
  }

  Outcome<std::string> read(const std::string& name, uint64_t at, size_t bytes) override {
    const int file = reserve_.open(name.c_str(), O_RDONLY);
    if (file < 0) return failed("open " + path_of(name));
    const off_t end = end_of_data(file);
    if (end < 0) return close_failed(file, name);
    const uint64_t left = static_cast<uint64_t>(end) > at ? static_cast<uint64_t>(end) - at : 0;
    std::string content(left < bytes ? left : bytes, '\0');
    for (size_t got = 0; got < content.size();) {
      const ssize_t more = ::pread(file, content.data() + got, content.size() - got, static_cast<off_t>(at + got));
      if (more < 0 && errno == EINTR) continue;
      if (more < 0) return close_failed(file, name);
      if (more == 0) content.resize(got);
      got += static_cast<size_t>(more);
    }
    close(file);
    return content;
  }
  Outcome<uint64_t> size(const std::string& name) override {
    struct stat status {};
    if (::fstatat(descriptor_, name.c_str(), &status, 0) != 0) return failed("read " + path_of(name));
    return static_cast<uint64_t>(status.st_size);
  }

 private:
  /// What is only reserved holds nothing: of a log's 64 MiB that is most, and a start need not read it. −1: it failed.
  static off_t end_of_data(int file) {
    for (off_t end = 0;;) {
      const off_t data = ::lseek(file, end, SEEK_DATA);
      if (data < 0) return errno == ENXIO ? end : -1;
      end = ::lseek(file, data, SEEK_HOLE);
      if (end < 0) return -1;
    }
  }
  ZeroFill::Range zeros_after_write(File file, uint64_t at, uint64_t bytes) {
    const std::lock_guard lock(fills_mutex_);
    const auto fill = fills_.find(file);
    return fill == fills_.end() ? ZeroFill::Range{} : fill->second.after_write(at, bytes);
  }
  /// A failure only makes later syncs slower. Small writes keep the page cache's units small, and with them the work of each sync.
  static void write_zeros(File file, ZeroFill::Range range) {
    static constexpr char kZeros[16 << 10] = {};
    while (range.begin < range.end) {
      const uint64_t bytes = std::min<uint64_t>(range.end - range.begin, sizeof kZeros - range.begin % sizeof kZeros);
      const ssize_t wrote = ::pwrite(file, kZeros, bytes, static_cast<off_t>(range.begin));
      if (wrote <= 0) return;
      range.begin += static_cast<uint64_t>(wrote);
    }
  }
  std::string path_of(const std::string& name) const { return path_ + "/" + name; }
  tl::unexpected<StorageError> close_failed(int file, const std::string& name) {
    auto error = failed("read " + path_of(name));
    close(file);
    return error;
  }

  std::string path_;
  int descriptor_;
  DescriptorReserve reserve_;
  std::mutex fills_mutex_;
  std::map<File, ZeroFill> fills_;  ///< For each file that is open for writing.
};

}  // namespace

Result<std::unique_ptr<Folder>, StorageError> read_folder(const std::string& path) {
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return failed("open the directory " + path);
  return std::make_unique<RealFolder>(path, descriptor);
}

Result<std::unique_ptr<Folder>, StorageError> open_folder(const std::string& path) {
  const bool made = ::mkdir(path.c_str(), 0700) == 0;
  if (!made && errno != EEXIST) return failed("create the data directory " + path);
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return failed("open the directory " + path);
  if (made) {  // its own name must survive, too
    const int parent = ::openat(descriptor, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool synced = parent >= 0 && platform::sync_directory(parent) == 0;
    if (parent >= 0) ::close(parent);
    if (!synced) return failed("sync the parent directory of " + path);
  }
  if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0) {
    ::close(descriptor);
    return tl::unexpected<StorageError>({"the data directory " + path + " is in use by another server", false});
  }
  return std::make_unique<RealFolder>(path, descriptor);
}

}  // namespace paxoscope::native
