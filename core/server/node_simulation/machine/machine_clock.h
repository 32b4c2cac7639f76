// The clocks of one simulated machine.
#pragma once

#include <cstdint>

#include "base/types.h"

namespace paxoscope::native::sim {

/// Converts between the simulation's time and a monotonic clock that has its own origin and rate.
class MachineClock {
 public:
  static constexpr int64_t kMillion = 1'000'000;

  /// The clock reads `origin_us` at time 0, and gains `drift_ppm` microseconds per second.
  MachineClock(int64_t origin_us, int64_t drift_ppm) : reading_us_(origin_us), drift_ppm_(drift_ppm) {}

  [[nodiscard]] int64_t read_us(TimeUs now) const {
    return reading_us_ + (now - since_) * (kMillion + drift_ppm_) / kMillion;
  }
  /// Returns how long it takes from `now` until the clock reads at least `reading_us`, at the current rate.
  [[nodiscard]] TimeUs time_until(int64_t reading_us, TimeUs now) const {
    const int64_t rate = kMillion + drift_ppm_;
    const TimeUs time = since_ + ((reading_us - reading_us_) * kMillion + rate - 1) / rate;
    return time > now ? time - now : 0;
  }
  /// Changes the rate without making the clock jump.
  void set_drift(int64_t drift_ppm, TimeUs now) {
    reading_us_ = read_us(now);
    since_ = now;
    drift_ppm_ = drift_ppm;
  }

  /// Returns the wall clock, in milliseconds since 1970.
  [[nodiscard]] uint64_t wall_ms(TimeUs now) const { return kFirstWallMs + wall_error_ms_ + now / 1'000; }
  void set_wall_error(int64_t milliseconds) { wall_error_ms_ = milliseconds; }

 private:
  static constexpr int64_t kFirstWallMs = 1'800'000'000'000;

  TimeUs since_ = 0;
  int64_t reading_us_;  ///< At `since_`.
  int64_t drift_ppm_;
  int64_t wall_error_ms_ = 0;
};

}  // namespace paxoscope::native::sim
