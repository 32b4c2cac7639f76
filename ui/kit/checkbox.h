// Checkboxes.
#pragma once

#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws only the square, 16 CSS pixels wide. `outline` is its colour while it is not checked.
void draw_check_square(ImVec2 centre, bool checked, ImU32 outline);

/// Returns the width that checkbox() needs for `label`.
float checkbox_width(std::string_view label);

/// Draws a square and its label from the left of `area`. Returns true when the user toggles it.
/// `accessible_name` replaces the label for screen readers unless it is empty.
bool checkbox(Context& context, std::string_view key, const Rect& area, std::string_view label, bool checked,
              std::string_view accessible_name = {});

}  // namespace paxoscope::ui
