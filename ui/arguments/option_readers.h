// How every subcommand reads the same kind of value.
#pragma once

#include <CLI/CLI.hpp>

namespace paxoscope::command {

/// Makes the numbers of all subcommands decimal, and their protocols' names independent of case. Call it once
/// the subcommands have their options.
void use_shared_readers(CLI::App& app);

}  // namespace paxoscope::command
