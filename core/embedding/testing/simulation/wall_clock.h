// Gives the user's code a simulated wall clock. A whole run takes less than a second of real time, so all
// replicas would otherwise read the same time, and a state machine that depends on it would pass.
#pragma once

#include <cstdint>

namespace paxoscope::simulation {

/// While it exists, time(), gettimeofday(), timespec_get(), clock_gettime() and std::chrono::system_clock
/// give this thread the time `unix_us`. That works on 64-bit Linux, and has no effect elsewhere.
///
/// The clock is stopped, so that a call is repeatable. For code that waits, it runs at the real clock's rate:
/// from a timed wait on, or once the code has been reading it for 10 ms.
class SimulatedWallClock {
 public:
  explicit SimulatedWallClock(int64_t unix_us);
  SimulatedWallClock(const SimulatedWallClock&) = delete;
  SimulatedWallClock& operator=(const SimulatedWallClock&) = delete;
  ~SimulatedWallClock();

  /// Returns whether this thread has a simulated clock.
  static bool is_active();
  /// Makes this thread's simulated clock run.
  static void let_run();
};

}  // namespace paxoscope::simulation
