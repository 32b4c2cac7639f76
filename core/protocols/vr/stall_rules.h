// The rules that can stall Viewstamped Replication.
#pragma once

#include "replica/stall_rules.h"

namespace paxoscope::vr {

inline constexpr StallRule kStallRules[] = {
    {Obstacle::no_quorum, "V2", "An operation commits only once a majority has prepared it."},
    {Obstacle::full_disks, "V6", "A replica persists its view and its log before it replies."},
    {Obstacle::catching_up, "V7",
     "A replica without a disk stays out until f + 1 others, including the primary, have answered it."},
    {Obstacle::futile_leader, "V3", "A backup starts a view change only if it stops hearing the primary."},
    {Obstacle::few_connected, "V3",
     "A new primary needs DoViewChange from a majority, and a replica sends that only after hearing from a "
     "majority itself."},
    {Obstacle::unheard_leader, "V3",
     "A backup that hears no primary starts a view change, and all who hear of it join."},
    {Obstacle::late_leader, "V3", "A backup that hears a new primary too late starts another view change."},
    {Obstacle::slow_quorum, "V3", "A view change that does not finish in time gives way to the next one."},
    {Obstacle::interrupted, "V3", "A replica abandons its view as soon as it hears of a higher one."},
};

}  // namespace paxoscope::vr
