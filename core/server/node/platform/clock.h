// The time that servers go by.
#pragma once

#include <cstdint>
#include <ctime>

#include "node/platform/system_calls.h"

namespace paxoscope::native {

inline int64_t read_clock_us(clockid_t clock) {
  timespec now{};
  ::clock_gettime(clock, &now);
  return int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1'000;
}

/// Since the machine was started. It goes on while the machine sleeps, so that nobody's lease outlives the night.
inline int64_t now_ms() { return read_clock_us(platform::kBootClock) / 1000; }
/// The same clock in microseconds.
inline int64_t now_us() { return read_clock_us(platform::kBootClock); }

/// Returns the calendar time in milliseconds since 1970. It can jump, so no timeout depends on it.
inline uint64_t unix_time_ms() { return static_cast<uint64_t>(read_clock_us(CLOCK_REALTIME) / 1000); }
/// The same clock in microseconds.
inline int64_t unix_time_us() { return read_clock_us(CLOCK_REALTIME); }

}  // namespace paxoscope::native
