// Where `paxoscope test` saves cases and traces, and how it reads a case back.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "base/result.h"
#include "play/case_file.h"

namespace paxoscope::testing {

/// Returns the current directory as an empty path, unless it lies in the tree of the solution in
/// `raft_directory`. Nothing is written there without --out, so it then returns paxoscope/test in the user's
/// cache directory.
std::filesystem::path default_output_directory(const std::filesystem::path& raft_directory);

Result<SavedCase> load_case(const std::string& path);

/// Returns `path` as one argument of a shell command.
std::string shell_argument(const std::string& path);
std::string shell_command(const std::vector<std::string>& words);

}  // namespace paxoscope::testing
