// The rules that can stall the quorum register.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::quorum_register {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::no_quorum, "A2", "A write must query a quorum, and then store its value on one."},
    {Obstacle::no_read_quorum, "A2", "A write begins by querying a read quorum."},
    {Obstacle::full_disks, "A2", "A server persists a value before it acknowledges it."},
};

}  // namespace paxoscope::quorum_register
