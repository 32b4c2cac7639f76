// Ranges of events in a question about clocks, such as "e1..e4".
#pragma once

#include <vector>

#include "notation/tokens.h"

namespace paxoscope::solve::clocks {

/// Replaces "e1..e4" and "a, …, d" with the events that they stand for. It refuses "e1 - e4" unless something
/// shows that the dash only draws the process's line.
Result<void> expand_ranges(std::vector<notation::Line>& lines);

}  // namespace paxoscope::solve::clocks
