// The pseudo-code section of a protocol's reference sheet.
#pragma once

#include <string_view>

#include "reference/pages.h"

namespace paxoscope::reference {

/// Returns one row per handler of `protocol` and its variants ("raft", "raft-prevote"). A row's detail names
/// the lines that only some variants have. There are no rows if the protocol has no pseudo-code.
Section code_section(std::string_view protocol);

}  // namespace paxoscope::reference
