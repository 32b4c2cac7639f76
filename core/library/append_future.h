// The future of an entry that was appended through a Driver. Unlike Async::Future, any thread can use it.
#pragma once

#include <chrono>
#include <condition_variable>
#include <coroutine>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "omnipaxos/async.h"

namespace paxoscope::omnipaxos {

/// The outcome of an append.
struct AppendResult {
  /// `resolved`: the entry is decided. `cancelled`: it never will be, so a retry is safe. `refused`: it was
  /// not appended, and a retry would be refused too. `unknown`: the driver stopped first, and the entry may
  /// still be decided. `pending`: the future has not completed.
  FutureState state = FutureState::pending;
  LogIndex index = 0;                        ///< The entry's index, if it is resolved.
  CancelReason reason = CancelReason::none;  ///< Why the protocol cancelled the entry.
  std::string refusal = {};                  ///< Why the entry was not proposed.
};

/// A handle to an outcome. Copies refer to the same outcome, and may outlive the driver.
class AppendFuture {
  class Awaiter;

 public:
  using Callback = std::function<void(const AppendResult&)>;

  /// Blocks until the future completes. Without a quorum, that lasts until the driver stops. In one of the
  /// driver's callbacks, where waiting would deadlock, it returns at once and may return `pending`.
  AppendResult wait() const {
    std::unique_lock lock(shared_->mutex);
    shared_->completed.wait(lock, [&] { return shared_->may_return(); });
    return shared_->result;
  }

  /// Like wait(), but returns `pending` after `timeout`. The entry remains proposed.
  AppendResult wait_for(std::chrono::milliseconds timeout) const {
    std::unique_lock lock(shared_->mutex);
    shared_->completed.wait_for(lock, timeout, [&] { return shared_->may_return(); });
    return shared_->result;
  }

  /// Calls `callback` once: on the driver's thread when the future completes, or at once if it already has.
  void then(Callback callback) const {
    std::unique_lock lock(shared_->mutex);
    if (shared_->result.state == FutureState::pending) {
      shared_->callbacks.push_back(std::move(callback));
      return;
    }
    lock.unlock();
    callback(shared_->result);
  }

  /// Lets a coroutine wait for the result. It continues at once if the future has completed, and otherwise on
  /// the driver's thread, under the rules for callbacks. A driver that stops completes its futures first.
  Awaiter operator co_await() const { return Awaiter(shared_); }

 private:
  template <class, class, class>
  friend class Driver;

  struct SharedState {
    std::mutex mutex;
    std::condition_variable completed;
    AppendResult result;  ///< Immutable once it is not `pending`.
    std::vector<Callback> callbacks;
    std::thread::id driver;

    bool may_return() const {
      return result.state != FutureState::pending || std::this_thread::get_id() == driver;
    }
  };

  /// It lives in the coroutine's frame, so a coroutine that is destroyed while it waits is not resumed.
  class Awaiter {
   public:
    explicit Awaiter(std::shared_ptr<SharedState> shared) : shared_(std::move(shared)) {}
    Awaiter(Awaiter&&) = default;
    Awaiter& operator=(Awaiter&&) = delete;
    ~Awaiter() {
      if (!waiting_) return;
      const std::scoped_lock lock(shared_->mutex);
      *waiting_ = nullptr;
    }

    [[nodiscard]] bool await_ready() const { return false; }
    bool await_suspend(std::coroutine_handle<> coroutine) {
      // Once the lock is released, the driver may resume the coroutine, which destroys this object.
      const std::shared_ptr<SharedState> shared = shared_;
      const std::scoped_lock lock(shared->mutex);
      if (shared->result.state != FutureState::pending) return false;
      waiting_ = std::make_shared<std::coroutine_handle<>>(coroutine);
      shared->callbacks.emplace_back([&mutex = shared->mutex, waiting = waiting_](const AppendResult&) {
        std::unique_lock held(mutex);
        const std::coroutine_handle<> resumed = std::exchange(*waiting, nullptr);
        held.unlock();
        if (resumed) resumed.resume();
      });
      return true;
    }
    AppendResult await_resume() const { return shared_->result; }

   private:
    std::shared_ptr<SharedState> shared_;
    std::shared_ptr<std::coroutine_handle<>> waiting_;  ///< Guarded by the shared state's mutex.
  };

  explicit AppendFuture(std::thread::id driver) : shared_(std::make_shared<SharedState>()) {
    shared_->driver = driver;
  }

  void complete(AppendResult result) const {
    std::unique_lock lock(shared_->mutex);
    shared_->result = std::move(result);
    const std::vector<Callback> callbacks = std::exchange(shared_->callbacks, {});
    lock.unlock();
    shared_->completed.notify_all();
    for (const Callback& callback : callbacks) callback(shared_->result);
  }

  std::shared_ptr<SharedState> shared_;
};

}  // namespace paxoscope::omnipaxos
