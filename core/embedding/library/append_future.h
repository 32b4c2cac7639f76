// The future of an entry that was appended through a Driver. Unlike Async::Future, any thread can use it.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <type_traits>
#include <utility>
#include <version>
#ifdef __cpp_lib_jthread
#include <stop_token>
#endif

#include "library/job_queue.h"
#include "node/awaitable.h"
#include "omnipaxos/async.h"

namespace paxoscope::omnipaxos {

/// The outcome of an append.
struct AppendResult {
  /// Tells apart the refusals of a MachineDriver's sessions.
  enum class Cause : uint8_t {
    other,
    session_expired,  ///< The session has expired or never existed. Open a new one.
    stale_sequence,   ///< The session has already applied a later command.
  };

  /// `resolved`: the entry is decided. `cancelled`: it never will be, so a retry is safe. `refused`: this
  /// request had no effect, and a retry would be refused too. `unknown`: the driver stopped or the wait was
  /// given up first, and the entry may still be decided. `pending`: the future has not completed.
  FutureState state = FutureState::pending;
  LogIndex index = 0;                        ///< The entry's index, if it is resolved.
  CancelReason reason = CancelReason::none;  ///< Why the protocol cancelled the entry.
  std::string refusal = {};                  ///< Why the entry was not proposed, or the wait was given up.
  /// With a MachineDriver: what `apply` or the query has returned. A resolved command or read always has it.
  std::optional<std::string> reply = {};
  Cause cause = Cause::other;  ///< Why a MachineDriver has refused a command.
};

/// Returns the result of a wait that was given up.
inline AppendResult unknown_outcome(std::type_identity<AppendResult> /*type*/, const char* reason) {
  return {.state = FutureState::unknown, .refusal = reason};
}

/// A handle to an outcome. Copies refer to the same outcome, and may outlive the driver. The driver's thread
/// completes it, so then() and co_await continue there. A driver that stops completes its futures first.
class AppendFuture : public Awaitable<AppendResult> {
 public:
  /// Blocks until the future completes. Without a quorum, that lasts until the driver stops. In one of the
  /// driver's callbacks, where waiting would deadlock, it returns at once and may return `pending`.
  AppendResult wait() const {
    std::unique_lock lock(shared().mutex);
    shared().completed.wait(lock, [&] { return may_return(); });
    return shared().result.value_or(AppendResult{});
  }

  /// Like wait(), but returns `pending` after `timeout`. The entry remains proposed.
  AppendResult wait_for(std::chrono::milliseconds timeout) const {
    std::unique_lock lock(shared().mutex);
    shared().completed.wait_until(lock, after(timeout), [&] { return may_return(); });
    return shared().result.value_or(AppendResult{});
  }

  /// Returns a future with the same outcome, or with `unknown` if `deadline` comes first. The request goes
  /// on, so this future still gives its real outcome. The deadline ends wait() even while a callback blocks
  /// the driver's thread; then() and co_await continue on that thread once it is free.
  [[nodiscard]] AppendFuture until(JobQueue::Clock::time_point deadline) const {
    return limited(deadline, [](const std::function<void()>&) { return nullptr; });
  }
  /// The same for a deadline after `timeout`.
  [[nodiscard]] AppendFuture within(std::chrono::milliseconds timeout) const { return until(after(timeout)); }

#ifdef __cpp_lib_jthread
  /// These also give up when a stop is requested through `stop`.
  [[nodiscard]] AppendFuture until(JobQueue::Clock::time_point deadline, const std::stop_token& stop) const {
    return limited(deadline, [&](std::function<void()> give_up) {
      return std::make_shared<std::stop_callback<std::function<void()>>>(stop, std::move(give_up));
    });
  }
  [[nodiscard]] AppendFuture until(const std::stop_token& stop) const {
    return until(JobQueue::Clock::time_point::max(), stop);
  }
  [[nodiscard]] AppendFuture within(std::chrono::milliseconds timeout, const std::stop_token& stop) const {
    return until(after(timeout), stop);
  }
#endif

 private:
  template <class, class, class>
  friend class Driver;

  /// What can end a limited wait. It lasts until the request has completed.
  struct Limits {
    std::shared_ptr<JobQueue> deadlines;
    JobQueue::Timer timer;
    std::shared_ptr<void> stop_callback;

    ~Limits() { deadlines->cancel(timer); }
  };

  AppendFuture(std::thread::id driver, std::shared_ptr<JobQueue> queue, std::shared_ptr<JobQueue> deadlines)
      : driver_(driver), queue_(std::move(queue)), deadlines_(std::move(deadlines)) {}

  static JobQueue::Clock::time_point after(std::chrono::milliseconds timeout) {
    constexpr std::chrono::milliseconds kCentury = std::chrono::years(100);  // More would overflow the clock.
    return JobQueue::Clock::now() + std::clamp(timeout, std::chrono::milliseconds(0), kCentury);
  }

  /// `on_stop(give_up)` returns an object that calls `give_up` on a stop, for as long as it exists.
  template <class OnStop>
  [[nodiscard]] AppendFuture limited(JobQueue::Clock::time_point deadline, const OnStop& on_stop) const {
    if (const std::scoped_lock lock(shared().mutex); shared().result) return *this;
    AppendFuture future(driver_, queue_, deadlines_);
    // Callbacks and coroutines continue on the driver's thread however the wait ends. If the queue is closed,
    // they do so when the stopping driver completes the request.
    const auto give_up = [&future](const char* why) {
      return [future, why] {
        if (future.publish(unknown_outcome({}, why)))
          future.queue_->push([future] { future.run_continuations(); });
      };
    };
    const auto limits = std::make_shared<Limits>();
    limits->deadlines = deadlines_;
    limits->timer = deadlines_->push_at(deadline, give_up("the deadline has passed"));
    limits->stop_callback = on_stop(give_up("a stop was requested"));
    // This future may be limited too, and then gets its result before the driver's thread is free.
    observe([future](const AppendResult& result) { future.publish(result); });
    then([future, limits](const AppendResult& result) {
      future.publish(result);  // Another thread may not have reached the observer yet.
      future.run_continuations();
    });
    return future;
  }

  /// Requires the lock.
  bool may_return() const {
    return shared().result || std::this_thread::get_id() == driver_;
  }

  std::thread::id driver_;
  std::shared_ptr<JobQueue> queue_;      ///< The driver's thread runs its jobs.
  std::shared_ptr<JobQueue> deadlines_;  ///< Another thread runs its jobs, so no callback can delay them.
};

}  // namespace paxoscope::omnipaxos
