// The two bars of the lab's step-by-step views: their tabs, and the strip of stages.
#pragma once

#include <optional>
#include <span>

#include "scenarios/analysis/subjects/milestone_text.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws a tab for each subject, and one for Everything, which is open if `open` is empty. If they do not
/// fit, a menu takes their place.
void draw_subject_tabs(Context& context, const Rect& row, const SubjectCatalogue& catalogue,
                       std::optional<Subject> open);
/// Draws that menu while it is open. Call it after everything that the menu covers.
void draw_subject_menu(Context& context, const Rect& view, const SubjectCatalogue& catalogue,
                       std::optional<Subject> open);
/// A click on a stage that has been passed returns to it. A phone labels only the latest one.
void draw_stage_strip(Context& context, const Rect& row, std::span<const StripItem> strip);

}  // namespace paxoscope::ui
