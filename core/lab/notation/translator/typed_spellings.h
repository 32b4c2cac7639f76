// The spellings that Solve and Setup know, but that a stored scenario may use with another meaning.
#pragma once

#include "notation/translator/log_layout.h"

namespace paxoscope::log_syntax {

/// Rewrites the rows, so that "S1 (down): 1" and "accepted 3 down" are crashes, "index 1 2 4" skips a slot,
/// and "N = 3" is the number of servers.
void apply_typed_spellings(Layout& layout);

}  // namespace paxoscope::log_syntax
