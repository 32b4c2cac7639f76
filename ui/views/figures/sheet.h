// A lesson on paper: a picture and a sentence for each step, the questions with boxes to tick, and the answers on a page of their
// own.
#pragma once

#include <string>

#include "engine/run/run.h"

namespace paxoscope::ui {

/// A whole HTML document that needs nothing else, light whatever the screen's theme. Fails where a step is never reached.
Result<std::string> lesson_sheet(const Scenario& lesson, const RunOptions& options);

}  // namespace paxoscope::ui
