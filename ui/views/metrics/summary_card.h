// The card beside the plots: figures for the whole run or for many seeds, and the panel's buttons.
#pragma once

#include "scenarios/metrics/experiment.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the least height that the card needs, in device pixels.
float summary_card_height();
/// Draws the card for an experiment that has measured at least one seed. Its buttons change the number of
/// seeds.
void draw_summary_card(Context& context, const Rect& card, Experiment& experiment);
/// Draws the button that opens the partial-connectivity table.
void draw_connectivity_link(Context& context, const Rect& rect);

}  // namespace paxoscope::ui
