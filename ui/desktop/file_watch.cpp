#include "ui/desktop/file_watch.h"

#include <chrono>
#include <utility>

namespace paxoscope::ui {
namespace {

using FileTime = std::filesystem::file_time_type;

/// Returns FileTime::min() if there is no such file.
FileTime modification_time(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::last_write_time(path, ignored);
}

}  // namespace

FileWatch::FileWatch(std::filesystem::path path, std::function<void()> wake)
    : path_(std::move(path)),
      wake_(std::move(wake)),
      thread_(&FileWatch::poll, this, modification_time(path_)) {}

FileWatch::~FileWatch() {
  {
    const std::scoped_lock lock(mutex_);
    stopped_ = true;
  }
  stopping_.notify_one();
  thread_.join();
}

void FileWatch::poll(FileTime reported) {
  constexpr std::chrono::milliseconds kInterval(200);
  std::unique_lock lock(mutex_);
  for (FileTime previous = reported; !stopping_.wait_for(lock, kInterval, [this] { return stopped_; });) {
    const FileTime now = modification_time(path_);
    if (std::exchange(previous, now) != now || now == reported || now == FileTime::min()) continue;
    reported = now;
    changed_ = true;
    wake_();
  }
}

}  // namespace paxoscope::ui
