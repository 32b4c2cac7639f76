// A lesson on paper: the text and the picture of each step, the questions, and the answers on their own page.
#pragma once

#include <string>

#include "engine/run/run.h"

namespace paxoscope::ui {

/// Returns a self-contained HTML document in the light theme. Fails if a step is never reached.
Result<std::string> lesson_sheet(const Scenario& lesson, const RunOptions& options);

}  // namespace paxoscope::ui
