// Hands work from any thread to the one thread that owns a replica.
#pragma once

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace paxoscope {

/// A first-in, first-out queue with many producers and one consumer.
class JobQueue {
 public:
  using Job = std::function<void()>;
  using Clock = std::chrono::steady_clock;
  /// Identifies a job that waits for its time.
  using Timer = std::pair<Clock::time_point, uint64_t>;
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

  /// Queues `job` at `time`, unless the timer is cancelled or the last batch has been taken by then.
  Timer push_at(Clock::time_point time, Job job) {
    const std::lock_guard lock(mutex_);
    const auto added = timers_.emplace(Timer{time, ++timer_count_}, std::move(job)).first;
    if (added == timers_.begin()) changed_.notify_one();
    return added->first;
  }
  void cancel(const Timer& timer) {
    const std::lock_guard lock(mutex_);
    timers_.erase(timer);
  }

  /// Refuses further jobs. Queued jobs can still be taken.
  void close() {
    const std::lock_guard lock(mutex_);
    closed_ = true;
    changed_.notify_one();
  }

  /// Takes all queued jobs, waiting until there is one, the queue is closed or `deadline` passes.
  Batch take(Clock::time_point deadline) {
    std::unique_lock lock(mutex_);
    while (!closed_ && jobs_.empty()) {
      const Clock::time_point end =
          timers_.empty() ? deadline : std::min(deadline, timers_.begin()->first.first);
      if (changed_.wait_until(lock, end) == std::cv_status::timeout) break;
    }
    while (!timers_.empty() && timers_.begin()->first.first <= Clock::now())
      jobs_.push_back(std::move(timers_.extract(timers_.begin()).mapped()));
    return {std::exchange(jobs_, {}), closed_};
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<Job> jobs_;
  std::map<Timer, Job> timers_;
  uint64_t timer_count_ = 0;
  bool closed_ = false;
};

/// Runs a queue's jobs on a thread of its own. Its destructor closes the queue and waits for that thread.
class JobThread {
 public:
  explicit JobThread(std::shared_ptr<JobQueue> queue)
      : queue_(std::move(queue)), thread_([this] { run(); }) {}
  JobThread(const JobThread&) = delete;
  JobThread& operator=(const JobThread&) = delete;
  ~JobThread() {
    queue_->close();
    thread_.join();
  }

 private:
  void run() {
    for (bool is_last = false; !is_last;) {
      const JobQueue::Batch batch = queue_->take(JobQueue::Clock::now() + std::chrono::hours(1));
      for (const JobQueue::Job& job : batch.jobs) job();
      is_last = batch.last;
    }
  }

  std::shared_ptr<JobQueue> queue_;
  std::thread thread_;
};

}  // namespace paxoscope
