// Turns a run's story into slides: one for each step, with its view, headline and reason.
#pragma once

#include <vector>

#include "analysis/story/comparison_outcome.h"
#include "analysis/story/story_player.h"
#include "engine/run/played.h"

namespace paxoscope {

/// Returns a slide in plain text wherever Next stops. In a comparison, each tells both sides by their
/// `names`. A demonstration that has an introduction begins with that, at the step at which the lab opens it.
/// It moves and may extend `run`, whose protocols must have subjects.
Result<std::vector<ToldMoment>> story_slides(Run& run, const StepChoice& choice, const SideNames& names);

}  // namespace paxoscope
