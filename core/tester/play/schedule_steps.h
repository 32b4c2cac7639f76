// The conditions and steps from which schedules are put together.
#pragma once

#include <vector>

#include "play/strike.h"

namespace paxoscope::testing::steps {

using Steps = std::vector<ScheduleStep>;
using Condition = decltype(ScheduleStep::until);

bool has_type(const Message* message, RaftType type);
bool carries_entries(const Message* message);
bool is_granted_vote(const Message* message);

/// Returns the append that `reply` accepts, or null if it is anything else.
const Message* accepted_append(const Strike& strike, const Message* reply);

void do_nothing(Strike& strike);
Condition quarters_of_a_timeout(uint32_t quarters);

/// Holds once the server in `role` leads a term after Strike::term, which becomes that term.
Condition elected(ServerId Strike::*role);

/// Holds once another server than Strike::leader leads a later term. That server becomes the rival.
bool rival_elected(Strike& s, const Message* sent);

/// Sends commands to the server in `role`, and waits until it has applied that many entries.
ScheduleStep commit_at(ServerId Strike::*role, uint32_t commands);

/// Cuts off the server in `deposed`, and lets only the one in `successor` ask for votes. Among nodes, a third
/// server that has become the leader takes the role of `deposed` first.
ScheduleStep replace_leader(ServerId Strike::*deposed, ServerId Strike::*successor);

/// Leaves the leader in a minority with uncommitted entries, and waits for the majority to elect a rival.
ScheduleStep strand_leader(uint32_t commands);

Steps joined(Steps first, const Steps& second);

}  // namespace paxoscope::testing::steps
