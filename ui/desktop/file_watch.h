// Notices that a file has been saved.
#pragma once

#include <atomic>
#include <condition_variable>
#include <filesystem>
#include <functional>
#include <mutex>
#include <thread>

namespace paxoscope::ui {

/// Polls the file on a thread of its own, so that an idle window draws no frames. Polling also follows
/// editors and linkers that replace the file.
class FileWatch {
 public:
  /// `wake` is called on that thread, once the file has changed and then stayed the same for a moment.
  FileWatch(std::filesystem::path path, std::function<void()> wake);
  ~FileWatch();
  FileWatch(const FileWatch&) = delete;
  FileWatch& operator=(const FileWatch&) = delete;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  /// Returns whether the file has changed since the last call.
  bool take_change() { return changed_.exchange(false); }

 private:
  void poll(std::filesystem::file_time_type reported);

  std::filesystem::path path_;
  std::function<void()> wake_;
  std::atomic<bool> changed_ = false;
  std::mutex mutex_;
  std::condition_variable stopping_;
  bool stopped_ = false;
  std::thread thread_;
};

}  // namespace paxoscope::ui
