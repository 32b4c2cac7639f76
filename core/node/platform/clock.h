// The time that servers go by.
#pragma once

#include <cstdint>
#include <ctime>

#include "node/platform/system_calls.h"

namespace paxoscope::native {

/// Since the machine was started. It goes on while the machine sleeps, so that nobody's lease outlives the night.
inline int64_t now_ms() {
  timespec now{};
  ::clock_gettime(platform::kBootClock, &now);
  return int64_t{now.tv_sec} * 1000 + now.tv_nsec / 1'000'000;
}

/// The same clock in microseconds.
inline int64_t now_us() {
  timespec now{};
  ::clock_gettime(platform::kBootClock, &now);
  return int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1'000;
}

/// Returns the calendar time in milliseconds since 1970. It can jump, so no timeout depends on it.
inline uint64_t unix_time_ms() {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME, &now);
  return static_cast<uint64_t>(now.tv_sec) * 1000 + static_cast<uint64_t>(now.tv_nsec) / 1'000'000;
}

}  // namespace paxoscope::native
