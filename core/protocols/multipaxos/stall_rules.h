// The rules that can stall Multi-Paxos.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::multipaxos {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::no_quorum, "S5", "An entry is chosen only once a quorum has accepted it."},
    {Obstacle::no_read_quorum, "S3", "A new leader needs promises from a read quorum."},
    {Obstacle::full_disks, "S4", "An acceptor persists a proposal before it replies."},
    {Obstacle::futile_leader, "M5",
     "A follower runs for leader only if heartbeats stop, whoever sends them."},
    {Obstacle::unheard_leader, "M5",
     "A follower that hears no heartbeats runs for leader with a higher ballot."},
    {Obstacle::late_leader, "M5",
     "A follower that hears a new leader too late runs for leader with a higher ballot."},
    {Obstacle::slow_quorum, "M5",
     "A candidate starts over with a higher ballot if its promises do not arrive in time."},
    {Obstacle::interrupted, "S2", "An acceptor that has promised a higher ballot refuses a lower one."},
};

}  // namespace paxoscope::multipaxos
