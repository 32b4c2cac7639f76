// Reads the logs or acceptors that a user types into Setup or Solve.
#pragma once

#include <string_view>

#include "notation/log_reader.h"

namespace paxoscope {

/// Reads `text` line by line, in the notation for `protocol`.
ParsedLogs parse_typed_state(std::string_view text, const ProtocolInfo& protocol, LogReading& reading);

}  // namespace paxoscope
