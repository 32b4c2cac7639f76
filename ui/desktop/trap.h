// Stops the program in an attached debugger.
#pragma once

#include <string>

#include "engine/run/run_types.h"

namespace paxoscope::ui {

/// Prints `reason` to stderr and raises SIGTRAP, at which gdb and lldb stop. Without a debugger it returns at
/// once.
void trap_into_debugger(const std::string& reason);

/// Runs the current event again on a copy, and stops the debugger at one of its source_lines(). Fails if
/// there is no such line or no debugger.
Result<void> debug_event(const Run& run, size_t position);

}  // namespace paxoscope::ui
