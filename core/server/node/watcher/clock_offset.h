// Estimates how far a server's clock is from the watcher's (Cristian's algorithm).
#pragma once

#include <cstdint>

namespace paxoscope::native {

class ClockOffset {
 public:
  /// Adds a round trip that began at `sent_us` and ended at `received_us` on the watcher's clock. In between,
  /// the server's clock showed `server_us`. The estimate comes from the round trip with the smallest error
  /// bound, which grows with its age because clocks drift.
  void add(int64_t sent_us, int64_t server_us, int64_t received_us) {
    constexpr int64_t kUsPerDriftUs = 5'000;  // 200 parts per million
    const int64_t error_us = (received_us - sent_us + 1) / 2;
    if (known_ && error_us > error_us_ + (received_us - measured_us_) / kUsPerDriftUs) return;
    // On one machine the clocks are the same, and the estimate should add no noise.
    const bool same_clock = sent_us <= server_us && server_us <= received_us;
    offset_us_ = same_clock ? 0 : server_us - sent_us - error_us;
    error_us_ = error_us;
    measured_us_ = received_us;
    known_ = true;
  }

  /// Converts a time on the server's clock to the watcher's.
  [[nodiscard]] int64_t aligned(int64_t server_us) const { return server_us - offset_us_; }

 private:
  int64_t offset_us_ = 0, error_us_ = 0, measured_us_ = 0;
  bool known_ = false;
};

}  // namespace paxoscope::native
