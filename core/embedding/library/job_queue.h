// Hands work from any thread to the one thread that owns a replica.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <utility>
#include <vector>

namespace paxoscope {

/// A first-in, first-out queue with many producers and one consumer.
class JobQueue {
 public:
  using Job = std::function<void()>;
  struct Batch {
    std::vector<Job> jobs;
    bool last = false;  ///< The queue is closed, so no job follows.
  };

  /// Returns false, and drops the job, if the queue is closed or already holds `limit` jobs.
  bool push(Job job, size_t limit = SIZE_MAX) {
    const std::lock_guard lock(mutex_);
    if (closed_ || jobs_.size() >= limit) return false;
    jobs_.push_back(std::move(job));
    changed_.notify_one();
    return true;
  }

  /// Refuses further jobs. Queued jobs can still be taken.
  void close() {
    const std::lock_guard lock(mutex_);
    closed_ = true;
    changed_.notify_one();
  }

  /// Takes all queued jobs, waiting until there is one, the queue is closed or `deadline` passes.
  Batch take(std::chrono::steady_clock::time_point deadline) {
    std::unique_lock lock(mutex_);
    changed_.wait_until(lock, deadline, [&] { return closed_ || !jobs_.empty(); });
    return {std::exchange(jobs_, {}), closed_};
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<Job> jobs_;
  bool closed_ = false;
};

}  // namespace paxoscope
