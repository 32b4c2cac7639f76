// The card beside the plots: figures for the whole run, and the panel's buttons.
#pragma once

#include "analysis/metrics/experiment.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the least height that the card needs, in device pixels.
float summary_card_height();
/// Draws the card for an experiment that has measured its one seed.
void draw_summary_card(Context& context, const Rect& card, const Experiment& experiment);
/// Draws the button that tests the run on all protocols.
void draw_start_sweep(Context& context, const Rect& rect);

}  // namespace paxoscope::ui
