// The layout of --help.
#pragma once

namespace CLI {
class App;
}

namespace paxoscope::command {

/// Gives `app`, and the subcommands that are added later, the same --help with every version of CLI11.
/// The man page and the manual's lists of flags are made from that text.
void use_fixed_help_layout(CLI::App& app);

}  // namespace paxoscope::command
