// The speeds at which a run can be played.
#pragma once

#include "base/types.h"

namespace paxoscope::ui {

/// The simulated time that passes in one second at speed 1. A message with a latency of 10 ms then takes a
/// quarter of a second.
inline constexpr TimeUs kPlayedPerSecondUs = 40'000;
inline constexpr float kSpeeds[] = {0.25f, 0.5f, 1, 2, 4, 8};
inline constexpr int kSpeedCount = 6;

/// Returns the label of a position in kSpeeds, such as "0.25×".
inline const char* speed_label(int index) {
  static constexpr const char* kLabels[kSpeedCount] = {"0.25×", "0.5×", "1×", "2×", "4×", "8×"};
  return kLabels[index];
}

}  // namespace paxoscope::ui
