// Arranges a host's next round, with at most one posted job and one timer.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <utility>

#include "node/host/common/deadline.h"
#include "node/host/common/ports.h"

namespace paxoscope::native {

class RoundScheduler {
 public:
  RoundScheduler(HostRuntime& runtime, std::function<void()> round)
      : runtime_(runtime), round_(std::move(round)) {}

  /// Runs a round after the inputs that are ready now, so that one round handles them all.
  void wake() {
    if (std::exchange(posted_, true)) return;
    runtime_.post([this] {
      posted_ = false;
      round_();
    });
  }
  /// Runs a round at `deadline_ms` or earlier.
  void wake_at(int64_t deadline_ms) {
    if (deadline_ms == kImmediately) return wake();
    if (deadline_ms >= timer_ms_) return;
    timer_ms_ = deadline_ms;
    runtime_.set_timer(std::max<int64_t>(deadline_ms - runtime_.now_ms(), 1));
  }
  void timer_expired() {
    timer_ms_ = kNoDeadline;
    wake();
  }

 private:
  HostRuntime& runtime_;
  std::function<void()> round_;
  bool posted_ = false;
  int64_t timer_ms_ = kNoDeadline;
};

}  // namespace paxoscope::native
