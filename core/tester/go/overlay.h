// The files that `go build -overlay` sees in place of, or in addition to, those on disk.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>

#include "base/result.h"
#include "go/lab_solution.h"

namespace paxoscope::testing {

/// The text of each file, by its absolute path. An empty text hides the file.
using GoOverlay = std::map<std::filesystem::path, std::string>;

/// The main package, below the Raft directory. The names of all added files and directories start with
/// "paxoscope".
inline constexpr const char* kGoMainDirectory = "paxoscope_main";

/// Connects the solution to the adapter, and removes the course's tester except for its declarations of
/// `tester_names`, which some solutions use.
Result<GoOverlay> solution_overlay(const LabSolution& solution, const std::set<std::string>& tester_names);

/// Writes the files to `directory`, and returns the path of the JSON file that lists them.
Result<std::filesystem::path> write_go_overlay(const GoOverlay& overlay,
                                               const std::filesystem::path& directory);

/// Returns a line of the compiler's output with each file that write_go_overlay() has put into `directory`
/// replaced by its original's path, relative to `base`.
std::string with_original_paths(std::string line, const GoOverlay& overlay,
                                const std::filesystem::path& directory, const std::filesystem::path& base);

Result<void> write_build_file(const std::filesystem::path& path, const std::string& text);

}  // namespace paxoscope::testing
