// Virtual time in nanoseconds since the start of the run, and the kernel's formats for it.
#pragma once

#include <sys/time.h>

#include <algorithm>
#include <cstdint>
#include <ctime>

namespace paxoscope::testing::supervisor {

using Nanos = int64_t;

inline constexpr Nanos kMicrosecond = 1000;
inline constexpr Nanos kMillisecond = 1'000'000;
inline constexpr Nanos kSecond = 1'000'000'000;
inline constexpr Nanos kNever = INT64_MAX;

/// Limits a node's value to about 120 years, so that two of them can be added.
inline Nanos to_nanos(const timespec& time) {
  constexpr int64_t kMaxSeconds = 4'000'000'000;
  return std::clamp<int64_t>(time.tv_sec, 0, kMaxSeconds) * kSecond +
         std::clamp<int64_t>(time.tv_nsec, 0, kSecond);
}

inline Nanos to_nanos(const timeval& time) {
  return to_nanos(timespec{time.tv_sec, 0}) + std::clamp<int64_t>(time.tv_usec, 0, INT32_MAX) * kMicrosecond;
}

inline timespec to_timespec(Nanos time) {
  return {time / kSecond, time % kSecond};
}

inline timeval to_timeval(Nanos time) {
  return {time / kSecond, time % kSecond / kMicrosecond};
}

}  // namespace paxoscope::testing::supervisor
