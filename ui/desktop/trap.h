// Stops the program in an attached debugger.
#pragma once

#include <string>

namespace paxoscope::ui {

/// Prints `reason` to stderr and raises SIGTRAP, at which gdb and lldb stop. Without a debugger it returns at
/// once.
void trap_into_debugger(const std::string& reason);

}  // namespace paxoscope::ui
