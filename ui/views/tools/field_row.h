// One row of the inspector: a name, a value, and the value that the current event replaced.
#pragma once

#include <string>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Where values begin, in CSS pixels from the inspector's left edge.
inline constexpr float kFieldValueAt = 152;

/// Returns the field's name in the paper, or else its description.
inline const std::string& shown_name(const Field& field) {
  return field.variable.empty() ? field.name : field.variable;
}

/// Returns the height in CSS pixels that `field` needs in an inspector as wide as `area`.
float field_row_height(const Context& context, const Rect& area, const Field& field);
void draw_field_row(Context& context, const Rect& area, const Rect& row, const Field& field);

}  // namespace paxoscope::ui
