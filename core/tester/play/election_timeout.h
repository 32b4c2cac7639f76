// Measures the election timeout of the program under test.
#pragma once

#include "play/player.h"

namespace paxoscope::testing {

/// Returns the program's typical election timeout, from a run in which no message arrives. A program that
/// never stands for election gets a default, and its seeds then report the stall.
Result<TimeUs> measure_election_timeout(const ClusterFactory& make_cluster);

/// Returns `plan` with the subject's front end and election timeout, and with whether it speaks Raft.
Result<TestPlan> calibrate(TestPlan plan, const Subject& subject);

}  // namespace paxoscope::testing
