// The lab's pictures for a lesson step, which has its own text and so needs no milestone.
#pragma once

#include "analysis/subjects/subject_picture.h"
#include "engine/run/simulation.h"

namespace paxoscope {

/// Returns the picture of StepView::configurations or StepView::leader_change. `seen` describes the
/// simulation's current event, and `emphasis` may be null. The protocol must have a catalogue of subjects.
/// While a question is open, `hides_counts` leaves out the counts and comparisons that could answer it.
SubjectPicture step_picture(const Simulation& simulation, const Observation& seen, StepView view,
                            const Emphasis* emphasis, bool hides_counts);

}  // namespace paxoscope
