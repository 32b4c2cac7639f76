// Reads the JSON file in which release 0.0.1 stored its one register.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "node/store/register_requests.h"
#include "quorum_register/messages.h"

namespace paxoscope::native {

using KeyedRegisterValues = quorum_register::RegisterValues<std::string, std::string>;

/// Parses the content of a paxoscope-register-ID.json file. The result has at most one cell.
Result<KeyedRegisterValues> parse_register_file(std::string_view text);

}  // namespace paxoscope::native
