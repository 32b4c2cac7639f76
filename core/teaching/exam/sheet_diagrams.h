// The diagrams of a printed exam sheet, as SVG. They have the layouts of the screen's diagrams.
#pragma once

#include <string>

#include "engine/run/run.h"

namespace paxoscope::exam {

/// Returns the space-time diagram of a question on logical clocks, with a line that explains it.
std::string clock_diagram_svg(const Run& run);
/// Returns the operations as lettered bars, on a lane for each server. `names_keys`: as in HistoryStyle.
std::string history_svg(const Observation& seen, bool names_keys);

}  // namespace paxoscope::exam
