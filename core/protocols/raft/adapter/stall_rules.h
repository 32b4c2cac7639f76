// The rules that can stall Raft.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::raft {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::missed_configuration, "R7",
     "A server acts on the newest configuration in its own log, and cannot be elected with an outdated one."},
    {Obstacle::no_quorum, "R5", "A leader commits an entry only once a majority has stored it."},
    {Obstacle::full_disks, "R4", "A server acknowledges an entry only once it has persisted it."},
    {Obstacle::removed_server, "R1",
     "A removed server gets no more heartbeats. Unless it knows of its removal, it starts elections, and its "
     "higher term deposes the leader."},
    {Obstacle::futile_leader, "R9",
     "A follower that hears a leader never times out. Without CheckQuorum, that leader never steps down."},
    {Obstacle::outdated_log, "R2",
     "A server votes only for a candidate whose log is at least as up-to-date as its own."},
    {Obstacle::loyal_voters, "R8", "A server that hears a leader rejects every PreVote."},
    {Obstacle::unheard_leader, "R1",
     "A server that hears no leader starts an election, and its higher term deposes the leader."},
    {Obstacle::late_leader, "R1",
     "A server that hears a new leader too late starts an election, and its higher term deposes the leader."},
    {Obstacle::slow_quorum, "R1",
     "A candidate starts over if its votes do not arrive before its election timeout."},
    {Obstacle::interrupted, "R1",
     "A higher term ends any candidacy, and a server votes only once in each term."},
};

}  // namespace paxoscope::raft
