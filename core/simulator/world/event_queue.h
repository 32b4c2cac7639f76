// The simulator's virtual clock and the events that are scheduled on it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <vector>

#include "base/assert.h"
#include "base/types.h"

namespace paxoscope {

/// An event that will happen unless its owner has cancelled it.
struct ScheduledEvent {
  enum class Kind : uint8_t { delivery, timer, client, disk };

  TimeUs time_us;
  uint64_t order;  ///< Events with the same time happen in the order in which they were scheduled.
  Kind kind;
  uint32_t position;    ///< The message's slot, or the position of the host or client.
  uint64_t generation;  ///< The message's ID, the timer's or client's generation, or the write's number.

  /// Compares by time and then by order. It has no branch, because a heap would mispredict one.
  bool operator>(const ScheduledEvent& other) const {
    return time_us + (order > other.order ? 1 : 0) > other.time_us;
  }
};

/// A priority queue of events, with the current time and the number of the current event. Time never goes
/// back.
///
/// Cancellation is lazy: an event stays in the queue, and its owner recognizes it as stale by its generation
/// once it is the next one.
class EventQueue {
 public:
  TimeUs now_us() const { return now_us_; }
  /// Returns the number of the current event. The first event has the number 1.
  uint64_t event() const { return event_; }
  bool empty() const { return heap_.empty(); }
  /// Returns the earliest event, which may be stale. The queue must not be empty.
  const ScheduledEvent& next() const { return heap_.front(); }

  void schedule(TimeUs time_us, ScheduledEvent::Kind kind, uint32_t position, uint64_t generation) {
    heap_.push_back({time_us, next_order_++, kind, position, generation});
    std::push_heap(heap_.begin(), heap_.end(), std::greater<>{});
  }
  /// Removes next() without advancing the clock.
  void discard_next() {
    std::pop_heap(heap_.begin(), heap_.end(), std::greater<>{});
    heap_.pop_back();
  }
  /// Removes next(), advances the clock to it and makes it the current event.
  ScheduledEvent begin_next() {
    const ScheduledEvent event = next();
    discard_next();
    advance_to(event.time_us);
    ++event_;
    return event;
  }
  /// Begins an event that was not scheduled, such as a user's action, at the current time.
  void begin_unscheduled() { ++event_; }

  void advance_to(TimeUs time_us) {
    PAXO_ASSERT(time_us >= now_us_);
    now_us_ = time_us;
  }
  /// Advances the clock by `duration_us`, and postpones every event by as much.
  void postpone(TimeUs duration_us) {
    advance_to(now_us_ + duration_us);
    for (ScheduledEvent& event : heap_) event.time_us += duration_us;
  }

 private:
  TimeUs now_us_ = 0;
  uint64_t event_ = 0;
  uint64_t next_order_ = 1;
  std::vector<ScheduledEvent> heap_;
};

}  // namespace paxoscope
