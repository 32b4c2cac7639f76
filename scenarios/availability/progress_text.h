// Puts a verdict on progress, its explanation and its repair into words.
#pragma once

#include <string>
#include <vector>

#include "scenarios/availability/repair_search.h"
#include "scenarios/availability/stall_causes.h"
#include "scenarios/run/simulation.h"

namespace paxoscope {

/// One part of the explanation. Its headline is empty if there is nothing to say.
struct ProgressPart {
  std::string headline;
  std::string detail = {};
  ServerSet servers = 0;  ///< Those that the headline is about.
  std::string rule = {};  ///< The ID of the rule that the headline states, if it states one.

  /// Returns the headline and the detail.
  [[nodiscard]] std::string text() const;
};

struct ProgressText {
  ProgressPart verdict;
  ProgressPart network;  ///< What the network allows.
  ProgressPart beliefs;  ///< What the servers believe.
  /// Which rules keep them there. A stuck or unstable cluster has at least one part, which may say that the
  /// cause is not known.
  std::vector<ProgressPart> causes;
};

/// Returns "Available", "Recovering", "Unstable" or "Stuck". Before the first election, a cluster that is
/// recovering is "Starting".
const char* verdict_word(const Simulation& simulation, const ProgressReport& report);
/// Returns the verdict alone, which is cheaper than the whole explanation.
ProgressPart describe_verdict(const Simulation& simulation, const ProgressReport& report);
/// The network and the beliefs are those of the simulation's current event.
ProgressText explain_progress(const Simulation& simulation, const ProgressReport& report);
/// The headline is a command, such as "Heal A–C".
ProgressPart describe_repair(const Repair& repair, const std::vector<std::string>& names);

/// Returns "0.32 s", or "4 ms" for less than 10 ms.
std::string rounded_seconds(TimeUs time_us);

}  // namespace paxoscope
