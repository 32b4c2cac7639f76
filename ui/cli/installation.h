// This program's version, and where its other files are.
#pragma once

#include <filesystem>

#include "base/result.h"

namespace paxoscope::command {

/// The version number from package.json, such as "1.2.3".
const char* program_version();

/// Returns this program's file. Symbolic links are resolved, so a link on PATH still leads to the site.
std::filesystem::path program_path();

/// Returns the directory of the built site: $PAXOSCOPE_SITE if that is set, else the site that was installed
/// with this program, else the `web` build beside this program's build directory. The error says where it
/// looked and how to get a site.
Result<std::filesystem::path> find_site();

}  // namespace paxoscope::command
