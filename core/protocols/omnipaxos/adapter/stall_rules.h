// The rules that can stall OmniPaxos.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::omnipaxos {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::catching_up, "C7",
     "A server takes part in a configuration only once it has the whole sealed log."},
    {Obstacle::missed_configuration, "C3",
     "A new member learns of its configuration only from a server that has decided the stop-sign."},
    {Obstacle::no_quorum, "B1", "Only a quorum-connected server can be elected."},
    {Obstacle::no_read_quorum, "P3", "A new leader needs promises from a read quorum."},
    {Obstacle::full_disks, "P7", "An entry is decided only once a quorum has persisted it."},
    {Obstacle::unheard_leader, "B3", "A server that misses the leader's heartbeat reply raises its ballot."},
    {Obstacle::late_leader, "B3",
     "A heartbeat reply that misses its round counts as lost, so its receiver raises its ballot."},
    {Obstacle::slow_quorum, "B1",
     "Only the heartbeat replies that arrive within their round make a server quorum-connected."},
};

}  // namespace paxoscope::omnipaxos
