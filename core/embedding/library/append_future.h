// The future of an entry that was appended through a Driver. Unlike Async::Future, any thread can use it.
#pragma once

#include <chrono>
#include <mutex>
#include <string>
#include <thread>

#include "node/awaitable.h"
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
    shared().completed.wait_for(lock, timeout, [&] { return may_return(); });
    return shared().result.value_or(AppendResult{});
  }

 private:
  template <class, class, class>
  friend class Driver;

  explicit AppendFuture(std::thread::id driver) : driver_(driver) {}

  /// Requires the lock.
  bool may_return() const { return shared().result || std::this_thread::get_id() == driver_; }

  std::thread::id driver_;
};

}  // namespace paxoscope::omnipaxos
