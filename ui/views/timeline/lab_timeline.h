// The lab's timeline, which is by phases, in event order or in simulated time, and the controls that it
// shares between its places.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// A simulation or a tested run is shown in event order until it is first played or the user chooses. Call
/// this before drawing. A protocol that names its phases is shown by phases until the user chooses.
void choose_timeline_order(Context& context);
/// Draws the switch between the modes from `left_middle` on, and returns its right edge.
float draw_order_switch(Context& context, ImVec2 left_middle);
/// Draws the clocks' options into the header's `row` if `diagram` shows clocks and is large. Returns where
/// the rest of the row begins.
float draw_header_clock_options(Context& context, const Rect& row, const Rect& diagram);
/// Draws the button that exports the diagram up to `right_middle`, and returns its left edge.
float draw_timeline_export(Context& context, ImVec2 right_middle);

/// Draws a tested run's checkboxes for prints and heartbeats up to `right_middle`, and returns their left
/// edge.
float draw_test_toggles(Context& context, ImVec2 right_middle);

/// Draws the diagram in the chosen order, running to the right. It grows with a large `area`.
void draw_chosen_timeline(Context& context, const Rect& area);
/// Draws the Timeline tool, in which events run downwards.
void draw_timeline_tool(Context& context, const Rect& area);

}  // namespace paxoscope::ui
