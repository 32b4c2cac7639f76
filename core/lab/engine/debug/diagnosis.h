// Explains a counterexample: which invariant it violates, and which disabled line let that happen.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/run/run_types.h"
#include "view/pseudo_code.h"

namespace paxoscope {

/// The `topic` of a scenario that the search for a counterexample has written.
inline constexpr std::string_view kCounterexampleTopic = "Counterexamples";

struct Diagnosis {
  std::string invariant;           ///< The title of the first violated invariant; empty if all hold.
  std::string missed_expectation;  ///< If all hold: the first expectation that the run does not meet, if any.
  uint64_t last_event = 0;         ///< The event of the violation, or else the last event of the run.
  /// The id of the disabled line that last changed an outcome, up to `last_event`; empty if there is none.
  std::string guilty_line;
  uint64_t guilty_event = 0;
  /// A sentence about the first harm that a user of the cluster could notice, such as two different decided
  /// entries or a stale read; empty if the run shows none soon after `last_event`.
  std::string damage;
  uint64_t damage_event = 0;  ///< At or after `last_event`.
};

/// Plays `run` from its start to its first violation or to its end, and leaves it there.
Diagnosis diagnose(Run& run);

/// Returns a scenario that repeats `run`, which must stand at or after its first violation, with a titled
/// step for every event that matters. `origin` says where the run comes from. The scenario expects the
/// violation and any damage that follows, but leaves disabling the rules to the options of whoever runs it.
Scenario narrate_violation(Run& run, const std::string& origin);

/// Returns the switches that the scenario or the options of `run` disable, in the protocol's order.
std::vector<std::string> disabled_switches(const Run& run);

/// Returns the published name of an invariant, such as "Leader Completeness", or `check_id` if it is unknown.
std::string invariant_title(std::string_view check_id, const std::string& protocol);

/// Returns where a line stands, as in "line 10 of “RequestVote handler”", or `line_id` if it is unknown.
std::string line_location(const PseudoCode& code, std::string_view line_id);

}  // namespace paxoscope
