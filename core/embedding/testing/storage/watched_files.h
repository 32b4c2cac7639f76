// Observes how a write changes the files that the user has named, and puts them into another state.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "testing/storage/torn_write.h"

namespace paxoscope::storage_model {

/// It reads and changes only regular files that are named, or lie under a named directory. It follows no
/// symbolic link that it finds there. Its members throw if the file system fails.
class WatchedFiles {
 public:
  explicit WatchedFiles(std::vector<std::string> paths);
  WatchedFiles(const WatchedFiles&) = delete;
  WatchedFiles& operator=(const WatchedFiles&) = delete;
  ~WatchedFiles();

  /// Returns false if the system does not report changes to files. That needs Linux's inotify.
  [[nodiscard]] bool is_available() const { return descriptor_ >= 0; }
  void begin_write();
  /// Returns what has happened since begin_write().
  ObservedWrite end_write();
  void restore(const FileImage& image) const;

 private:
  /// Returns everything that is named, apart from symbolic links.
  [[nodiscard]] std::vector<std::filesystem::path> list() const;
  [[nodiscard]] FileImage read() const;
  [[nodiscard]] bool is_named(const std::string& path) const;
  void watch(const std::filesystem::path& directory);
  std::vector<FileEvent> take_events();

  std::vector<std::string> paths_;
  std::vector<std::filesystem::path> roots_;  ///< `paths_`, as they resolved when the write began.
  int descriptor_ = -1;
  std::map<int, std::filesystem::path> directories_;  ///< By watch descriptor.
  FileImage before_;
};

}  // namespace paxoscope::storage_model
