// Decides whether a run of a single-value protocol could have left its acceptors in the typed states.
#pragma once

#include "feasibility/ballot_feasibility.h"

namespace paxoscope {

/// A promise that was not typed may be as high as the states need it to be. The verdict on a possible state
/// tells the ballots that lead to it.
ballots::Plan plan_initial_acceptors(const WorldConfig& config);

inline LogVerdict judge_initial_acceptors(const WorldConfig& config) {
  return plan_initial_acceptors(config).verdict;
}

}  // namespace paxoscope
