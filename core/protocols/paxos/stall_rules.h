// The rules that can stall single-decree Paxos.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::paxos {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::no_quorum, "S5", "A value is chosen only once a quorum has accepted it."},
    {Obstacle::no_read_quorum, "S3", "A proposer needs promises from a read quorum."},
    {Obstacle::full_disks, "S4", "An acceptor persists a proposal before it replies."},
    {Obstacle::duel, "S4", "An acceptor refuses an Accept once it has promised a higher ballot."},
};

}  // namespace paxoscope::paxos
