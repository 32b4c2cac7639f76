// Runs that start from empty servers and end in a typed state.
#pragma once

#include "base/result.h"
#include "engine/answers/trial.h"
#include "engine/file/scenario.h"

namespace paxoscope {

/// A run that is ready to play: Branches::play() takes the moves at the scenario's first moment.
struct ProofRun {
  Scenario scenario;
  Moves moves;
};

// Each takes a scenario with one protocol and with initial logs that judge_initial_logs() finds possible. The
// result's scenario has the same servers and names, but nothing stored; for a single value it may add a
// proposer. Its moves have been played on the real replicas, and end with every typed log, term, vote and
// promise in place and the servers typed as down crashed. They fail with the reason if the verdict lacks a
// run, if the run would be too long for a journal or need too many servers, or if the replicas do not follow
// it.

/// For a protocol whose new leader starts from one whole log.
Result<ProofRun> find_log_origin(const Scenario& typed);
/// For a protocol whose new leader settles each slot, or its single value, separately.
Result<ProofRun> find_slot_origin(const Scenario& typed);

}  // namespace paxoscope
