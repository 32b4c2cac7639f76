// paxoscope open
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace paxoscope::command {

struct OpenArguments {
  /// A built-in scenario's id, a link, a scenario or history file, or trace files. Empty: the start page.
  std::vector<std::string> targets;
  std::optional<uint16_t> port;  ///< Unset: the first free port from 8080. 0: any free port.
  bool no_browser = false;
};

/// Serves the site on loopback and shows the target in a browser. Returns on SIGINT or SIGTERM.
int open_visualizer(const OpenArguments& arguments);

}  // namespace paxoscope::command
