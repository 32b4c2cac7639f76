// Asks the user for files. GLFW has no dialogs, so this runs the desktop's own.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"

namespace paxoscope::ui {

/// Blocks until the user has chosen. Returns no paths if they cancel, and fails if the desktop has no dialog
/// program.
Result<std::vector<std::string>> ask_for_files();

}  // namespace paxoscope::ui
