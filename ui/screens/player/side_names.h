// What the two sides of a comparison are called.
#pragma once

#include "analysis/story/comparison_outcome.h"

namespace paxoscope::ui {

/// Returns each side's protocol, and what tells it from the other: "Raft, without Election restriction".
/// `run` must have a right side.
SideNames names_of_sides(const Run& run);

}  // namespace paxoscope::ui
