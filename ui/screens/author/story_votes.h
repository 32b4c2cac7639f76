// Chooses the steps at which a lesson that was made from a story reveals its votes.
#pragma once

#include "engine/run/run.h"

namespace paxoscope::ui {

/// Lets each question that the story has offered be judged at the step that shows its answer. A step can give
/// only one verdict, so a second one moves to the next free step, or at the lesson's end to an earlier one.
/// Any other lesson stays as it is.
void postpone_answers(Scenario& lesson, const RunOptions& options);

}  // namespace paxoscope::ui
