// The narrated steps of a run's scenario, and the answers to their questions.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "engine/run/run_types.h"

namespace paxoscope {

/// Returns the scenario's steps that have a title, and how far the run has come among them.
std::vector<LessonStep> narrated_steps(const Run& run);

/// Returns the right answers to the question of narrated step `step`, by playing a copy of the run to where
/// it is judged. They are the answers whose condition holds or, if none does, those without a condition. The
/// result is empty if the step asks nothing or has not been reached.
std::vector<size_t> right_answers(const Run& run, size_t step);

/// Returns the first of right_answers().
std::optional<size_t> right_answer(const Run& run, size_t step);

}  // namespace paxoscope
