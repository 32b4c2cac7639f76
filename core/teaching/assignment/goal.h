// The claims that can be part of an assignment's goal, and their wording.
#pragma once

#include <string>
#include <vector>

#include "engine/file/scenario.h"
#include "replica/protocol_info.h"

namespace paxoscope::assignment {

/// Reads a claim in the syntax of scenario files. It accepts only those that are cheap to judge after every
/// move: violation, decided at least, role, committed, chosen, holds, lacks and nowhere.
Result<Expectation> parse_goal_claim(std::string_view text, const ProtocolInfo& protocol, uint32_t servers);

/// Returns a clause such as "C is a leader", or an empty text if a goal cannot use the claim.
std::string describe_goal_claim(const Expectation& claim, const ProtocolInfo& protocol);

struct GoalChoice {
  std::string label;
  std::string claim;
};
/// Returns the goals that violate one of the protocol's invariants.
std::vector<GoalChoice> violation_goals(const ProtocolInfo& protocol);
/// Returns the goals that need no disabled rule.
std::vector<GoalChoice> progress_goals(const ProtocolInfo& protocol, uint32_t servers);

}  // namespace paxoscope::assignment
