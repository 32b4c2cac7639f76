// Reads the desktop program's command line.
#pragma once

#include <optional>

#include "ui/desktop/options.h"

namespace paxoscope::ui {

/// Fills `options`. If the program is to end instead, after --help or an error, it prints the text and
/// returns the exit code.
std::optional<int> read_command_line(int count, char** arguments, DesktopOptions& options);

}  // namespace paxoscope::ui
