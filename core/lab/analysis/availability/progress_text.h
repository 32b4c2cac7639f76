// Puts the explanation of a verdict on progress, and its repair, into words.
#pragma once

#include <string>
#include <vector>

#include "analysis/availability/repair_search.h"
#include "analysis/availability/verdict_text.h"
#include "engine/run/simulation.h"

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
  VerdictText verdict;
  ProgressPart network;  ///< What the network allows.
  ProgressPart beliefs;  ///< What the servers believe.
  /// Which rules keep them there. A stuck or unstable cluster has at least one part, which may say that the
  /// cause is not known.
  std::vector<ProgressPart> causes;
};

/// The network and the beliefs are those of the simulation's current event.
ProgressText explain_progress(const Simulation& simulation, const ProgressReport& report);
/// Returns "restart B and heal A–C".
std::string repair_commands(const Repair& repair, const std::vector<std::string>& names);
/// The headline is a command, such as "Heal A–C", or says that no repair was found.
ProgressPart describe_repair(const Repair& repair, const std::vector<std::string>& names);
/// Returns that headline and its detail as whole sentences.
std::string repair_sentences(const Repair& repair, const std::vector<std::string>& names);

}  // namespace paxoscope
