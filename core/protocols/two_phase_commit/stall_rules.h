// The rules that can stall two-phase and three-phase commit.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::two_phase_commit {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::in_doubt, "T4",
     "A participant that has voted Yes keeps its locks until someone tells it the outcome."},
    {Obstacle::no_quorum, "T2", "The coordinator commits only if every participant votes Yes."},
    {Obstacle::full_disks, "T1", "A participant votes Yes only once the transaction is on its disk."},
};

inline constexpr StallRule kThreePhaseStallRules[] = {
    {Obstacle::in_doubt, "N5",
     "A server that has restarted without an outcome can only ask the others for it."},
    {Obstacle::no_quorum, "N1", "The coordinator needs a Yes from every participant."},
    {Obstacle::full_disks, "N1", "A participant votes Yes only once the transaction is on its disk."},
};

}  // namespace paxoscope::two_phase_commit
