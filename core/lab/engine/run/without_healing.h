// A `partition` action also heals the links within each group. Stored runs rely on that, but a user who
// separates servers does not expect it.
#pragma once

#include <optional>

#include "world/action.h"

namespace paxoscope {

class Run;
class World;

/// Returns whether `action` is a partition into two groups, one of which has a link that is cut.
bool heals_within_group(const World& world, const Action& action);
/// Returns a `cut` of the links between the groups, if `action` is a partition into two.
std::optional<Action> cut_between_groups(const World& world, const Action& action);
/// Returns that cut if `action` would heal a link in `run` or in the run beside it. Otherwise, or if `run` is
/// null, it returns `action`.
Action without_healing(const Run* run, const Action& action);

}  // namespace paxoscope
