// The verdict on progress as a word with a shape, and the numbers that tie its explanation to the cluster.
#pragma once

#include "analysis/availability/run_outcome.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws the verdict's shape: a tick, a clock, a triangle or a pause sign. A dashed ring stands for a verdict
/// that is being checked.
void draw_verdict_shape(const ProgressWatch& progress, ImVec2 centre, float css_radius);
void draw_verdict_shape(ProgressVerdict verdict, ImVec2 centre, float css_radius, ImU32 colour);
/// Draws the shape in a frame, and the word too if it fits.
void draw_verdict_chip(const ProgressWatch& progress, const Rect& rect, float css_size, bool lit);
/// Draws the number of one of the explanation's three parts in a disc.
void draw_part_number(ImVec2 centre, int number, float css_radius);

}  // namespace paxoscope::ui
