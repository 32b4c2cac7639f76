#include "testing/storage/watched_files.h"

#ifdef __linux__
#include <sys/inotify.h>
#include <unistd.h>
#endif

#include <algorithm>
#include <cstring>
#include <fstream>
#include <iterator>
#include <stdexcept>

#include "base/assert.h"

namespace paxoscope::storage_model {

namespace fs = std::filesystem;

void WatchedFiles::begin_write() {
  roots_.clear();
  for (const std::string& path : paths_) {
    const fs::path root = fs::weakly_canonical(fs::absolute(path));
    roots_.push_back(root.has_filename() ? root : root.parent_path());
    if (!fs::is_directory(root)) watch(roots_.back().parent_path());
  }
  for (const fs::path& path : list())
    if (fs::is_directory(path)) watch(path);
  take_events();
  before_ = read();
}

ObservedWrite WatchedFiles::end_write() {
  ObservedWrite write{std::move(before_), read(), take_events()};
  // A file such as "data-journal" beside a named "data" belongs to the storage, so its events count.
  std::erase_if(write.events, [this](const FileEvent& event) {
    return std::ranges::none_of(roots_,
                                [&](const fs::path& root) { return event.path.starts_with(root.string()); });
  });
  return write;
}

void WatchedFiles::restore(const FileImage& image) const {
  const FileImage found = read();
  // Removing a file first leaves its other hard links unchanged.
  for (const auto& [path, bytes] : found)
    if (!image.contains(path) || image.at(path) != bytes) fs::remove(path);
  for (const auto& [path, bytes] : image) {
    PAXO_ASSERT(is_named(path));
    if (found.contains(path) && found.at(path) == bytes) continue;
    if (fs::weakly_canonical(path) != path || fs::is_symlink(path))
      throw std::runtime_error("the test cannot restore " + path + ", which has become a symbolic link");
    fs::create_directories(fs::path(path).parent_path());
    std::ofstream file(path, std::ios::binary);
    if (!(file << bytes << std::flush)) throw std::runtime_error("the test cannot write " + path);
  }
}

std::vector<fs::path> WatchedFiles::list() const {
  std::vector<fs::path> paths;
  for (const fs::path& root : roots_) {
    if (fs::is_symlink(root)) continue;
    paths.push_back(root);
    if (!fs::is_directory(root)) continue;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(root))
      if (!entry.is_symlink()) paths.push_back(entry.path());
  }
  return paths;
}

FileImage WatchedFiles::read() const {
  FileImage image;
  for (const fs::path& path : list()) {
    if (!fs::is_regular_file(path)) continue;
    std::ifstream file(path, std::ios::binary);
    if (!file) throw std::runtime_error("the test cannot read " + path.string());
    image[path.string()].assign(std::istreambuf_iterator<char>(file), {});
  }
  return image;
}

bool WatchedFiles::is_named(const std::string& path) const {
  return std::ranges::any_of(roots_, [&](const fs::path& root) {
    return path == root.string() || path.starts_with((root / "").string());
  });
}

#ifdef __linux__

WatchedFiles::WatchedFiles(std::vector<std::string> paths)
    : paths_(std::move(paths)), descriptor_(paths_.empty() ? -1 : inotify_init1(IN_NONBLOCK | IN_CLOEXEC)) {}

WatchedFiles::~WatchedFiles() {
  if (is_available()) ::close(descriptor_);
}

void WatchedFiles::watch(const fs::path& directory) {
  // Changes in a directory that cannot be watched have no events, so they are not torn.
  const int number =
      inotify_add_watch(descriptor_, directory.c_str(), IN_CREATE | IN_MODIFY | IN_DELETE | IN_MOVE);
  if (number >= 0) directories_[number] = directory;
}

std::vector<FileEvent> WatchedFiles::take_events() {
  std::string bytes;
  char buffer[4096];
  for (ssize_t size = 0; (size = ::read(descriptor_, buffer, sizeof buffer)) > 0;)
    bytes.append(buffer, static_cast<size_t>(size));
  std::vector<FileEvent> events;
  std::map<uint32_t, std::string> sources;  // By the cookie that both halves of a rename share.
  inotify_event event{};
  for (size_t at = 0; at < bytes.size(); at += sizeof event + event.len) {
    std::memcpy(&event, &bytes[at], sizeof event);
    if (event.mask & IN_Q_OVERFLOW) return {};
    if (event.mask & IN_IGNORED) directories_.erase(event.wd);
    if (event.len == 0 || !directories_.contains(event.wd)) continue;
    const std::string path = (directories_[event.wd] / &bytes[at + sizeof event]).string();
    using Kind = FileEvent::Kind;
    if (event.mask & IN_MOVED_FROM)
      sources[event.cookie] = path;
    else if (event.mask & IN_MOVED_TO)
      events.push_back({Kind::renamed, path, sources[event.cookie], is_named(sources[event.cookie])});
    else
      events.push_back({event.mask & IN_CREATE   ? Kind::created
                        : event.mask & IN_DELETE ? Kind::removed
                                                 : Kind::modified,
                        path});
  }
  return events;
}

#else

WatchedFiles::WatchedFiles(std::vector<std::string> paths) : paths_(std::move(paths)) {}
WatchedFiles::~WatchedFiles() = default;
void WatchedFiles::watch(const fs::path& /*directory*/) {}
std::vector<FileEvent> WatchedFiles::take_events() {
  return {};
}

#endif

}  // namespace paxoscope::storage_model
