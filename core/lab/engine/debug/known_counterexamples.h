// The runs of scenarios/counterexamples and scenarios/broken, which the build embeds.
#pragma once

#include <span>
#include <string_view>

namespace paxoscope {

/// One entry of scenarios/counterexamples: a short run that violates an invariant.
struct CounterexampleScript {
  std::string_view switches;   ///< The switches that must be disabled, separated by spaces.
  std::string_view protocols;  ///< The protocols for which it is written, separated by spaces.
  std::string_view settings;   ///< Lines of TOML with dotted keys, such as `cluster.servers = 5`.
  std::string_view steps;      ///< One step per event, separated by semicolons.
};

/// Returns all scripts. At most one is written for any protocol and set of switches.
std::span<const CounterexampleScript> counterexample_scripts();

/// Returns the text of the regression scenario for this switch, or an empty string if there is none.
std::string_view known_counterexample(std::string_view switch_id);

}  // namespace paxoscope
