// Decides whether a run of a protocol that settles each slot separately could have produced the typed logs.
#pragma once

#include "feasibility/ballot_feasibility.h"

namespace paxoscope {

/// An entry's number is the ballot in which its server accepted it, unless InitialLog::accepted names that
/// ballot. Different numbers at one index are different values. The verdict is unknown if each slot is
/// possible by itself, but no quorums were found that serve them all.
ballots::Plan plan_initial_slots(const WorldConfig& config);

inline LogVerdict judge_initial_slots(const WorldConfig& config, const ProtocolInfo&) {
  return plan_initial_slots(config).verdict;
}

}  // namespace paxoscope
