// paxoscope fuzz --target server
#pragma once

#include "ui/cli/command.h"

namespace paxoscope::command {

/// Tests whole servers in the simulator, or replays one saved case.
int fuzz_server(const FuzzArguments& arguments);

}  // namespace paxoscope::command
