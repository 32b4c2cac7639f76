// Puts a verdict on progress, and the three facts behind it, into words.
#pragma once

#include <string>

#include "analysis/availability/progress_check.h"
#include "engine/run/simulation.h"

namespace paxoscope {

/// Each member is one or more sentences, or empty if there is nothing to say.
struct VerdictText {
  std::string headline;
  std::string history;   ///< What has been happening in the run itself.
  std::string forecast;  ///< What happens if nobody acts.
  std::string requests;  ///< Where a single request would be answered.
  std::string caveat;    ///< How certain the verdict is.

  /// Returns all of them.
  [[nodiscard]] std::string text() const;
};

/// Returns "Available", "Recovering", "Unstable" or "Stuck". Before the first election, a cluster that is
/// recovering is "Starting".
const char* verdict_word(const Simulation& simulation, const ProgressReport& report);
/// Returns the headline, the requests and the caveat.
std::string summarize_verdict(const Simulation& simulation, const ProgressReport& report);
/// The history is that of the simulation's current event.
VerdictText describe_verdict(const Simulation& simulation, const ProgressReport& report);

/// Returns "0.32 s", or "4 ms" for less than 10 ms.
std::string rounded_seconds(TimeUs time_us);

}  // namespace paxoscope
