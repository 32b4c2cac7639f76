// Puts a leader change into words. None of the phrases ends with a full stop.
#pragma once

#include <string>

#include "analysis/causes/leader_history.h"

namespace paxoscope {

struct LeaderChangeText {
  std::string cause;       ///< "E crashes"
  std::string effect;      ///< "The leader, E, stopped"
  std::string supporters;  ///< "Elected by A, B, C"
  std::string log;         ///< "Adopted the log held by C: 5 entries (D had 4)"
  std::string gap;         ///< "At 4.42 s, after a gap of 1.02 s"
  std::string futures;     ///< "Open futures: z=3 resolved"
};

/// Describes the change at `position` in `history`. The futures' outcomes are those at the last computed
/// event, or at the current one if `hides_later_events` is set.
LeaderChangeText describe_leader_change(LeaderHistory& history, size_t position, bool hides_later_events);

}  // namespace paxoscope
