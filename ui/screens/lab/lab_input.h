// Decides which part of the lab takes a key.
#pragma once

#include "ui/screens/lab/lab_model.h"

namespace paxoscope::ui {

/// Handles this frame's keys, mostly by issuing commands.
void handle_lab_input(Context& context, LabModel& lab, AppScreen& screen);

}  // namespace paxoscope::ui
