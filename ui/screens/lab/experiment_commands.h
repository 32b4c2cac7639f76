// Carries out the edits of the lab's experiment. Each plays a new run, and Undo returns to the earlier one.
#pragma once

#include "ui/screens/lab/lab_loader.h"

namespace paxoscope::ui {

/// The list of actions must be open.
void edit_experiment(LabModel& lab, LabLoader& loader, const cmd::EditExperiment& edit);
/// Lets the action take the place of the one that is being changed, or inserts it before the user's later
/// actions. Returns false, and does nothing, if it only has to be performed.
bool edit_with_action(LabModel& lab, LabLoader& loader, const cmd::Perform& command);

}  // namespace paxoscope::ui
