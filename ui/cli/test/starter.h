// `paxoscope test --init`: writes a Maelstrom node that has a message loop and timers, but no Raft.
#pragma once

#include <string>

#include "base/result.h"

namespace paxoscope::command {

/// Writes the starter's files into `directory`, which is created if necessary, and prints what to do next.
/// If one of the files exists already, it writes none.
Result<void> write_starter(const std::string& language, const std::string& directory);

}  // namespace paxoscope::command
