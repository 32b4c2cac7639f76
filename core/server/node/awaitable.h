// A result that arrives later, for callbacks and coroutines. A Driver's and a Node's requests share it.
#pragma once

#include <condition_variable>
#include <coroutine>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "base/assert.h"

namespace paxoscope {

namespace detail::asio_adapter {
template <class Executor>
class Initiation;
}

/// A handle to the result of a request that has already started. Any thread may use it. Copies refer to the
/// same result, and may outlive the driver or node whose thread completes it.
template <class Value>
class Awaitable {
  class Awaiter;

 public:
  using Callback = std::function<void(const Value&)>;

  /// Calls `callback` once: on the completing thread, or at once if the result is already there.
  void then(Callback callback) const { call_with_result(std::move(callback), shared_->callbacks); }

  /// Gives the result. The coroutine continues at once if the result is already there, and otherwise on the
  /// completing thread, after the callbacks and under their rules.
  Awaiter operator co_await() const { return Awaiter(shared_); }

  /// Makes it safe to destroy the waiting coroutines from any thread: if it returns true, they are never
  /// resumed. It returns false if none waits, or if the result has arrived, so that they may be running. The
  /// request itself continues.
  [[nodiscard]] bool detach_coroutines() const {
    const std::scoped_lock lock(shared_->mutex);
    return !shared_->result && !std::exchange(shared_->coroutines, {}).empty();
  }

 protected:
  struct SharedState {
    std::mutex mutex;
    std::condition_variable completed;
    std::optional<Value> result;  ///< Immutable once it is set.
    std::vector<Callback> observers;
    std::vector<Callback> callbacks;
    std::vector<std::coroutine_handle<>> coroutines;  ///< Suspended, in the order of their arrival.
  };

  Awaitable() = default;

  [[nodiscard]] SharedState& shared() const { return *shared_; }

  /// Must be called exactly once.
  void complete(Value result) const {
    const bool is_first = publish(std::move(result));
    PAXO_ASSERT(is_first);
    run_continuations();
  }

  /// Like then(), but `observer` runs on whichever thread publishes the result, so it must not run the
  /// application's code.
  void observe(Callback observer) const { call_with_result(std::move(observer), shared_->observers); }

  /// The first half of complete(), which any thread may call: it sets the result, and wakes the threads that
  /// wait for it. Returns false, and does nothing, if there is a result already.
  bool publish(Value result) const {
    std::unique_lock lock(shared_->mutex);
    if (shared_->result) return false;
    const Value& stored = shared_->result.emplace(std::move(result));
    const std::vector<Callback> observers = std::exchange(shared_->observers, {});
    lock.unlock();
    shared_->completed.notify_all();
    for (const Callback& observer : observers) observer(stored);
    return true;
  }

  /// The second half: it runs the callbacks and coroutines that are still waiting. Requires a result.
  void run_continuations() const {
    std::unique_lock lock(shared_->mutex);
    const std::vector<Callback> callbacks = std::exchange(shared_->callbacks, {});
    lock.unlock();
    for (const Callback& callback : callbacks) callback(*shared_->result);
    // They are taken one at a time, because each one may destroy the others.
    while (const std::coroutine_handle<> coroutine = take_coroutine()) coroutine.resume();
  }

 private:
  template <class>
  friend class Node;
  template <class>
  friend class detail::asio_adapter::Initiation;

  /// It lives in the coroutine's frame, so a coroutine that is destroyed while it waits is not resumed.
  class Awaiter {
   public:
    explicit Awaiter(std::shared_ptr<SharedState> shared) : shared_(std::move(shared)) {}
    Awaiter(Awaiter&& other) noexcept : shared_(std::move(other.shared_)) { PAXO_ASSERT(!other.suspended_); }
    Awaiter& operator=(Awaiter&&) = delete;
    ~Awaiter() {
      if (!suspended_) return;
      const std::scoped_lock lock(shared_->mutex);
      std::erase(shared_->coroutines, suspended_);
    }

    [[nodiscard]] bool await_ready() const { return false; }
    bool await_suspend(std::coroutine_handle<> coroutine) {
      // Once the lock is released, another thread may resume the coroutine, which destroys this object.
      const std::shared_ptr<SharedState> shared = shared_;
      const std::scoped_lock lock(shared->mutex);
      if (shared->result) return false;
      shared->coroutines.push_back(coroutine);
      suspended_ = coroutine;
      return true;
    }
    Value await_resume() const { return *shared_->result; }

   private:
    std::shared_ptr<SharedState> shared_;
    std::coroutine_handle<> suspended_;
  };

  /// Calls `callback` at once if there is a result, and otherwise adds it to `waiting`.
  void call_with_result(Callback callback, std::vector<Callback>& waiting) const {
    std::unique_lock lock(shared_->mutex);
    if (!shared_->result) {
      waiting.push_back(std::move(callback));
      return;
    }
    lock.unlock();
    callback(*shared_->result);
  }

  /// Returns null if no coroutine waits.
  [[nodiscard]] std::coroutine_handle<> take_coroutine() const {
    const std::scoped_lock lock(shared_->mutex);
    if (shared_->coroutines.empty()) return nullptr;
    const std::coroutine_handle<> first = shared_->coroutines.front();
    shared_->coroutines.erase(shared_->coroutines.begin());
    return first;
  }

  std::shared_ptr<SharedState> shared_ = std::make_shared<SharedState>();
};

}  // namespace paxoscope
