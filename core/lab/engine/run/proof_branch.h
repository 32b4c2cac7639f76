// Turns a claim about a run's current moment into moves that can be played as a branch of that run.
#pragma once

#include <string_view>

#include "engine/answers/proofs.h"
#include "engine/run/simulation.h"

namespace paxoscope {

/// Returns moves for Branches::play() that prove `claim`, such as "A can win". They have been played on a
/// copy of the run, together with its script. `answers` must be those of the current moment.
Result<Moves> proof_for_run(const Simulation& simulation, const ExamAnswers& answers, std::string_view claim);

}  // namespace paxoscope
