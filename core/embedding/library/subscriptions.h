// Lets several parts of a program follow a Driver's decided entries, each from an index of its own.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "library/decided.h"

namespace paxoscope::omnipaxos {

namespace detail {

struct SubscriptionState {
  std::recursive_mutex mutex;  ///< Held during the callback, which may cancel its own subscription.
  bool is_active = true;
};

}  // namespace detail

/// Ends a subscription when it is destroyed. It may outlive the driver.
class [[nodiscard]] Subscription {
 public:
  Subscription() = default;
  explicit Subscription(std::shared_ptr<detail::SubscriptionState> state) : state_(std::move(state)) {}
  Subscription(Subscription&&) noexcept = default;
  Subscription& operator=(Subscription&& other) noexcept {
    const Subscription replaced(std::exchange(state_, std::move(other.state_)));
    return *this;
  }
  ~Subscription() { cancel(); }

  /// Waits for a callback that is running on another thread. None begins afterwards.
  void cancel() {
    if (const auto state = std::move(state_)) {
      const std::scoped_lock lock(state->mutex);
      state->is_active = false;
    }
  }

 private:
  std::shared_ptr<detail::SubscriptionState> state_;
};

namespace detail {

/// A driver's subscribers. It belongs to the driver's thread.
template <class T>
class Subscribers {
 public:
  struct Subscriber {
    std::shared_ptr<SubscriptionState> state;
    std::function<void(const Decided<T>&)> callback;
    LogIndex received = 0;  ///< It has everything up to this index.
  };

  void add(Subscriber subscriber) { subscribers_.push_back(std::move(subscriber)); }

  /// Gives each subscriber what it lacks of the entries up to `delivered`, as far as `storage` has them.
  template <class StorageType>
  void catch_up(const StorageType& storage, LogIndex delivered) {
    std::erase_if(subscribers_, [](const Subscriber& one) {
      const std::scoped_lock lock(one.state->mutex);
      return !one.state->is_active;
    });
    if (storage.log.trimmed_to() > delivered) return;  // Its snapshot is still to be delivered.
    for (Subscriber& subscriber : subscribers_) {
      if (subscriber.received >= delivered) continue;
      std::vector<Decided<T>> missed;
      LogIndex cursor = subscriber.received;
      collect_decided<T>(storage, cursor, missed);
      for (const Decided<T>& entry : missed)
        if (decided_index_of(entry) <= delivered) pass_on(subscriber, entry);
    }
  }

  /// Gives `entry` to those that have everything up to `previous`, the index that was delivered before it.
  void deliver(const Decided<T>& entry, LogIndex previous) {
    for (Subscriber& subscriber : subscribers_)
      if (subscriber.received >= previous && subscriber.received < decided_index_of(entry))
        pass_on(subscriber, entry);
  }

 private:
  static void pass_on(Subscriber& subscriber, const Decided<T>& entry) {
    subscriber.received = decided_index_of(entry);
    const std::scoped_lock lock(subscriber.state->mutex);
    if (subscriber.state->is_active) subscriber.callback(entry);
  }

  std::vector<Subscriber> subscribers_;
};

}  // namespace detail
}  // namespace paxoscope::omnipaxos
