// The options of `serve` and `serve-register`, from the command line and from a configuration file.
#pragma once

#include "ui/cli/serve/serve_arguments.h"

namespace CLI {
class App;
}

namespace paxoscope::command {

void describe_serve(CLI::App& command, ServeArguments& to);
void describe_serve_register(CLI::App& command, ServeArguments& to);

}  // namespace paxoscope::command
