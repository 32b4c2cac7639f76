// Judges a run against claims and against its scenario's expectations.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/run/expectations.h"
#include "engine/run/run_types.h"

namespace paxoscope {

/// Returns what expectations are evaluated on. The result points into `state`.
RunFacts run_facts(const RunState& state, const Scenario& scenario, bool at_end);

/// Returns whether `claim` holds now, on the sides that it names. A run without a right side ignores them.
bool claim_holds(const Run& run, const Expectation& claim);

/// Returns the first event from `from` to `to` at which all `claims` hold on the left side. The run does not
/// move.
std::optional<uint64_t> first_event_where(const Run& run, const std::vector<Expectation>& claims,
                                          uint64_t from, uint64_t to);

/// Returns the results of the scenario's expectations, then a failure for each action that the script could
/// not perform and each limit that the run exceeded.
std::vector<ExpectationResult> expectation_results(const Run& run);

/// Returns the outcome of the run up to its current event.
RunSummary summarize(const Run& run);

}  // namespace paxoscope
