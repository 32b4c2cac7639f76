// Decides when the process of one run has used too much processor time or memory.
#pragma once

#include <cstdint>
#include <optional>

#include "model/transcript.h"
#include "process/subprocess.h"

namespace paxoscope::testing {

/// It measures the child's own processor time, so a loaded machine causes no false alarm.
class Watchdog {
 public:
  static constexpr int kIntervalMs = 25;

  /// The child has answered a request.
  void end_step() { step_ended_ = true; }
  /// Takes a sample, at most once per kIntervalMs. Returns the limit that the child has exceeded, if any.
  std::optional<Abort> check(const Subprocess& child, TimeUs now_us);

 private:
  bool step_ended_ = true;
  TimeUs step_start_us_ = 0;
  int64_t step_start_user_ms_ = 0;
  int64_t last_total_ms_ = 0;
  // The samples since the child last used processor time, by whether it was blocked or ready to run.
  int idle_samples_ = 0, starved_samples_ = 0;
};

}  // namespace paxoscope::testing
