// A node's interval timers, POSIX timers and timerfds. It makes no system calls.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>

#include "supervisor/nanos.h"
#include "supervisor/tasks.h"

namespace paxoscope::testing::supervisor {

struct TimerKey {
  enum class Kind : uint8_t { alarm, posix, descriptor };
  TaskId process = 0;
  Kind kind = Kind::alarm;
  int number = 0;  ///< The timer's ID, or its descriptor.

  bool operator<(const TimerKey& other) const {
    return std::tie(process, kind, number) < std::tie(other.process, other.kind, other.number);
  }
};

struct VirtualTimer {
  int clock = CLOCK_MONOTONIC;
  int signal = 0;     ///< 0 if it sends none.
  TaskId thread = 0;  ///< The signal's target; 0 for the whole process.
  uint64_t value = 0;
  Nanos deadline = kNever;
  Nanos interval = 0;
};

struct TimerExpiry {
  TimerKey key;
  VirtualTimer timer;
  uint64_t count = 1;  ///< More than 1 if several intervals have passed.
};

class TimerTable {
 public:
  VirtualTimer& add(const TimerKey& key) { return timers_[key]; }
  VirtualTimer* find(const TimerKey& key);
  bool remove(const TimerKey& key) { return timers_.erase(key) != 0; }
  void remove_all(TaskId process, TimerKey::Kind kind);

  [[nodiscard]] Nanos next_deadline() const;
  /// Returns a timer that is due, and sets it for its next interval, if any.
  std::optional<TimerExpiry> take_expired(Nanos now);

 private:
  std::map<TimerKey, VirtualTimer> timers_;
};

}  // namespace paxoscope::testing::supervisor
