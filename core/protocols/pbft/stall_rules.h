// The rules that can stall PBFT.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::pbft {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::no_quorum, "Z3", "A request is prepared only once a quorum has voted for it."},
    {Obstacle::full_disks, "Z3", "A server persists its certificate before it sends Commit."},
    {Obstacle::few_connected, "Z4",
     "A commit needs Commits from a quorum, and a server sends one only after hearing from a quorum itself."},
    {Obstacle::abandoned_view, "Z7", "A server that has asked for a new view stops voting in the old one."},
    {Obstacle::unheard_leader, "Z9", "A backup whose request is not executed in time asks for a new view."},
    {Obstacle::slow_quorum, "Z9", "A view change that does not finish in time gives way to the next one."},
};

}  // namespace paxoscope::pbft
