// How long a trial run must wait before calm or silence means anything.
#pragma once

#include <cstdint>

#include "world/world.h"

namespace paxoscope {

struct TrialPace {
  /// The election timeout, or more if retransmissions are rare or links flap slowly.
  TimeUs min_period_us = 0;
  /// The unit of a trial's lengths. It also covers the slowest round trip, with its disk write.
  TimeUs period_us = 0;
  TimeUs prompt_us = 0;  ///< An answer that needs neither a timeout nor a disk that has become slow arrives
                         ///< within this time.
  TimeUs retry_us = 0;   ///< A trial's client sends its request again after this time.
  bool flaps = false;    ///< Some link flaps.
  bool loses = false;    ///< Some link loses messages at random.
  uint64_t max_events = 0;

  /// Returns whether a leader can be deposed at any time, however long it has lasted.
  [[nodiscard]] bool is_unreliable() const { return flaps || loses; }
};

/// Considers only the servers that messages can connect to `server`, or all that run if it is 0.
TrialPace trial_pace(const World& world, ServerId server = 0);

}  // namespace paxoscope
