// The scenario panel: what this run is about, its steps with their narration, and what it expects.
#pragma once

#include <string>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether the run has narration, scripted actions or expectations for the Script tool to list.
bool has_script(const Frame& frame);
/// Returns whether the current step asks a question that the user has not answered. Until the user acts, later steps count too.
bool has_open_question(const Frame& frame);
void draw_script(Context& context, const Rect& area);

/// Position of the current step, else of the last one done, -1 before the first.
int present_step(const std::vector<LessonStep>& steps);
/// Arrows to the step before and after; `right` is their right edge.
void draw_arrows(Context& context, float right, float middle, ImVec2 css_size);
/// Draws a step's title, and its text if that fits into `area` as well.
void draw_narration(Context& context, const Rect& area, const LessonStep& step);

}  // namespace paxoscope::ui
