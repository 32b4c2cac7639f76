// Runs independent jobs on several threads, and hands over their results in order.
#pragma once

#ifdef __linux__
#include <sched.h>
#endif

#include <algorithm>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <system_error>
#include <thread>
#include <vector>

namespace paxoscope {

/// The number of cores that this process may use. Under taskset or Slurm that is fewer than the machine has.
inline uint32_t available_cores() {
#ifdef __linux__
  if (cpu_set_t cores; ::sched_getaffinity(0, sizeof cores, &cores) == 0) return CPU_COUNT(&cores);
#endif
  return std::max(1u, std::thread::hardware_concurrency());
}

/// Computes job(0) to job(count - 1). The caller sees the same sequence of results with any number of
/// threads, and may stop early by destroying this object.
template <class Value>
class OrderedJobs {
 public:
  /// `job` must be safe to call from several threads. `threads` = 0 means one per available core.
  OrderedJobs(uint64_t count, uint32_t threads, std::function<Value(uint64_t)> job)
      : job_(std::move(job)), count_(count) {
    const uint64_t workers = std::min<uint64_t>(threads != 0 ? threads : available_cores(), count);
    if (workers < 2) return;
    max_ahead_ = workers * kMaxAheadPerWorker;
    workers_.reserve(workers);
    try {
      while (workers_.size() < workers) workers_.emplace_back([this] { work(); });
    } catch (const std::system_error&) {
      // The system allows no more threads. Those that have started, or else the caller, do all the work.
    }
  }

  /// Waits for the jobs that are running, and starts no others.
  ~OrderedJobs() {
    {
      const std::lock_guard lock(mutex_);
      count_ = 0;
    }
    may_start_.notify_all();
    for (std::thread& worker : workers_) worker.join();
  }

  /// Waits for the next job's result, or rethrows its exception. May be called `count` times.
  Value next() {
    if (workers_.empty()) return job_(taken_++);
    std::unique_lock lock(mutex_);
    started_one_.wait(lock, [this] { return taken_ < started_; });
    std::future<Value> result = std::move(results_.extract(taken_++).mapped());
    lock.unlock();
    may_start_.notify_one();
    return result.get();
  }

 private:
  /// Bounds the results that pile up while the caller waits for one slow job.
  static constexpr uint64_t kMaxAheadPerWorker = 32;

  void work() {
    std::unique_lock lock(mutex_);
    for (;;) {
      may_start_.wait(lock, [this] { return started_ >= count_ || started_ - taken_ < max_ahead_; });
      if (started_ >= count_) return;
      const uint64_t index = started_++;
      std::packaged_task<Value()> task([this, index] { return job_(index); });
      results_.emplace(index, task.get_future());
      lock.unlock();
      started_one_.notify_one();
      task();
      lock.lock();
    }
  }

  const std::function<Value(uint64_t)> job_;
  uint64_t count_;
  uint64_t max_ahead_ = 0;
  uint64_t started_ = 0;
  uint64_t taken_ = 0;
  std::map<uint64_t, std::future<Value>> results_;  ///< Jobs that have started and are not yet taken.
  std::mutex mutex_;
  std::condition_variable may_start_, started_one_;
  std::vector<std::thread> workers_;
};

}  // namespace paxoscope
