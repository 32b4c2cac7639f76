// What a run has left undone, so that nobody mistakes part of a scenario for all of it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/file/scenario.h"
#include "engine/run/run_state.h"
#include "engine/run/run_types.h"

namespace paxoscope {

class Run;

/// Returns whether the run has reached the limit on events with some of its scenario still to play.
bool is_cut_short(const RunState& state, const Scenario& scenario);

/// Returns a failed result for each limit that keeps the scenario's expectations from being judged.
std::vector<ExpectationResult> exceeded_limits(const RunState& state, const Scenario& scenario);

/// Returns the steps of the script that `state` has not reached. Each waits for the one before it.
std::vector<UnreachedStep> unreached_steps(const RunState& state, const Scenario& scenario);

/// Returns a failed result if `run` has ended without reaching an action of its script, so that its
/// expectations were not put to the test. A violation or the user's own actions excuse that.
std::optional<ExpectationResult> missed_actions(const Run& run, const RunSummary& summary);

}  // namespace paxoscope
