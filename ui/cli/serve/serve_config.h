// The configuration file of `serve` and `serve-register`.
#pragma once

#include <string>

#include "base/result.h"

namespace CLI {
class App;
}

namespace paxoscope::command {

/// Gives each option of `command` that the command line left out its value from the file. Values pass the
/// same checks as flags. An error names the file and the line.
Result<void> apply_config_file(CLI::App& command, const std::string& path);

}  // namespace paxoscope::command
