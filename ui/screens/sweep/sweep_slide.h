// A sweep's network and results on one slide.
#pragma once

#include <string>

#include "ui/screens/sweep/sweep_screen.h"

namespace paxoscope::ui {

/// Returns an SVG document with the rows that are ticked, of which there must be at least one.
std::string sweep_slide_svg(const SweepScreen& screen);

}  // namespace paxoscope::ui
