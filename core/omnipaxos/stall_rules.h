// The rules that can stall OmniPaxos.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::omnipaxos {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::catching_up, "C7",
     "A server takes part in a configuration only once it has the whole sealed log."},
    {Obstacle::no_quorum, "B1", "Only a quorum-connected server can be elected."},
    {Obstacle::no_read_quorum, "P3", "A new leader needs promises from a read quorum."},
    {Obstacle::full_disks, "P7", "An entry is decided only once a quorum has persisted it."},
    {Obstacle::unheard_leader, "B3", "A server that misses the leader's heartbeat reply raises its ballot."},
};

}  // namespace paxoscope::omnipaxos
