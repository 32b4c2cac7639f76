// A `partition` action also heals the links within each group. Stored runs rely on that, but a user who
// separates servers does not expect it.
#pragma once

#include "view/observation.h"
#include "world/action.h"

namespace paxoscope {

/// Returns `action`, unless it is a partition into two groups that would heal one of the links in `seen`.
/// Then it returns a `cut` of the links between the groups.
Action without_healing(const Observation& seen, const Action& action);

}  // namespace paxoscope
