// A node's command line, made to work in any directory.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "process/node_runner.h"

namespace paxoscope::testing {

/// Each server of each run has a working directory of its own, so that it finds only the files that it has
/// written. To keep relative paths working, that directory has links to the code and the configuration in the
/// user's directory, but to nothing that could be a node's saved state.
class NodeCommand {
 public:
  /// `directory` is absolute. An error is a sentence that says why the program cannot be started.
  static Result<NodeCommand> prepare(const std::vector<std::string>& command,
                                     const std::filesystem::path& directory);

  /// Creates a server's working directory, and returns how to start the node in it.
  [[nodiscard]] Result<NodeLaunch> set_up(const std::filesystem::path& working_directory) const;

  /// Returns the name of the script, or else of the executable.
  [[nodiscard]] const std::string& name() const { return name_; }
  /// Returns an argument that looks like a script but names no file. It may explain a failed start.
  [[nodiscard]] const std::optional<std::string>& missing_script() const { return missing_script_; }

 private:
  std::vector<std::string> arguments_;
  std::vector<std::filesystem::path> linked_;
  std::string name_;
  std::optional<std::string> missing_script_;
};

}  // namespace paxoscope::testing
