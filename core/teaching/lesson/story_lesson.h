// Makes a lesson of the slides of a run's story.
#pragma once

#include <vector>

#include "engine/run/played.h"

namespace paxoscope {

/// Returns a lesson that plays the same run, and stops at each of `slides`. Their texts have no marks yet.
Result<Scenario> story_lesson(const Run& run, std::vector<ToldMoment> slides);

}  // namespace paxoscope
