// Explains how a follower's true log came to lose acknowledged entries.
#pragma once

#include <vector>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// `now` is the state event that shows the loss. `lost` lists at least one acknowledged command.
Failure describe_entry_loss(const Moment& now, const std::vector<int64_t>& lost);

}  // namespace paxoscope::testing::checks
