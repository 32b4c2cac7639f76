// Passes each of the lab's commands to the part that carries it out.
#pragma once

#include "ui/screens/lab/lab_transport.h"

namespace paxoscope::ui {

/// `command` must not be an AppCommand.
void apply_lab_command(LabModel& lab, LabLoader& loader, LabTransport& transport, const Command& command);

}  // namespace paxoscope::ui
