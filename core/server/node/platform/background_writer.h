// Writes lines on a thread of its own, so that a reader who stops reading cannot stop a server.
//
// The alternative, O_NONBLOCK, would also change the descriptor for every other process that shares it.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>

namespace paxoscope::native {

class BackgroundWriter {
 public:
  struct Options {
    /// Returns a descriptor, which the writer then owns, or -1. It runs on the writer's thread, so it may
    /// block, as opening a named pipe does.
    std::function<int()> open;
    /// Beyond this size the oldest lines are dropped, so that a server's last lines survive.
    size_t max_queued_bytes = SIZE_MAX;
    /// Returns the line that stands in for this many dropped ones. Optional.
    std::function<std::string(uint64_t lines)> drop_notice = {};
    /// The destructor's argument for flush().
    std::chrono::milliseconds exit_patience{1'000};
  };

  explicit BackgroundWriter(Options options);
  BackgroundWriter(const BackgroundWriter&) = delete;
  BackgroundWriter& operator=(const BackgroundWriter&) = delete;
  /// Flushes. If that fails, the thread is left behind and ends with the process.
  ~BackgroundWriter();

  /// Queues whole lines, each with its line break. It never waits for the reader. Any thread may call it.
  void write(std::string lines);
  /// Waits until the queue is empty, and returns true. Gives up once the reader has taken nothing for
  /// `patience`, or after five times as long in all.
  bool flush(std::chrono::milliseconds patience);

  /// Returns the size of the lines that have been neither written nor dropped.
  [[nodiscard]] size_t queued_bytes() const;
  /// Returns how many lines did not fit into the queue or could not be written.
  [[nodiscard]] uint64_t dropped_lines() const;

 private:
  struct Queue;

  std::shared_ptr<Queue> queue_;  ///< The thread shares it, and may outlive this object.
  std::thread thread_;
};

}  // namespace paxoscope::native
