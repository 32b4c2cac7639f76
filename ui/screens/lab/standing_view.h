// Draws how far the two runs of a comparison have come.
#pragma once

#include <array>
#include <string>

#include "ui/kit/view.h"
#include "ui/screens/lab/standing.h"

namespace paxoscope::ui {

/// The height of draw_waits(), in CSS pixels.
inline constexpr float kWaitsHeight = 34;

/// Draws, on the axis of simulated time, when clients were answered promptly and when one was kept waiting.
void draw_waits(Context& context, const Rect& row, const Standing& standing);

/// Draws both sides' scores up to the current moment as pairs of bars. The pairs stand side by side in a wide
/// area, and otherwise one below the other.
void draw_standings(Context& context, const Rect& area, const std::array<Standing, 2>& standings,
                    const std::array<std::string, 2>& names);

}  // namespace paxoscope::ui
