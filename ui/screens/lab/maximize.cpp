#include "ui/screens/lab/maximize.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/magnified.h"

namespace paxoscope::ui {
namespace {

/// Restore has the key of the button that it replaces, so that it keeps the keyboard focus.
std::string maximize_key(LabPart part) {
  return concat("maximize ", static_cast<int>(part));
}

/// Returns the width of Restore with its margins, which is the same inside a magnified part.
float restore_room() {
  return std::round(px(phone() ? 48 : 130) / magnification());
}

/// Draws two arrows that point at `centre`. The icon font has no such symbol.
void draw_restore_symbol(ImVec2 centre) {
  for (const float unit : {-scale(), scale()}) {
    const auto at = [&](float x, float y) { return ImVec2{centre.x + x * unit, centre.y - y * unit}; };
    canvas().AddLine(at(3, 3), at(7, 7), ink.accent, px(2));
    canvas().AddTriangleFilled(at(0.5f, 0.5f), at(0.5f, 6.5f), at(6.5f, 0.5f), ink.accent);
  }
}

}  // namespace

float MaximizeButtons::draw(Context& context, LabPart part, const Rect& row, std::string_view name) const {
  if (layout.maximized != LabPart::none) {
    const bool in_corner = row.max.x == layout.stage.max.x && row.min.y == layout.stage.min.y;
    return row.max.x - (in_corner ? restore_room() : 0);
  }
  const float half = px(phone() ? 22 : 14);
  const Rect rect = around({row.max.x - half - px(phone() ? 2 : 6), std::round(row.middle().y)}, half, half);
  const std::string label = concat("Maximize ", name);
  if (bar_button(context, maximize_key(part), rect, {.icon = icon::expand, .label = label})) {
    wanted = part;
    context.animating = true;
  }
  return rect.min.x;
}

void MaximizeButtons::draw_restore(Context& context, float zoom) const {
  const float middle = layout.stage.min.y + px(22 * zoom), half = px(phone() ? 22 : 16);
  const float right = layout.stage.max.x - px(phone() ? 2 : 8);
  const Rect rect{{right - px(phone() ? 44 : 120), middle - half}, {right, middle + half}};
  rounded_rect(canvas(), rect, px(6), hovered(rect) ? ink.bg2 : ink.bg1, ink.accent, px(1));
  draw_restore_symbol({rect.min.x + px(phone() ? 22 : 16), middle});
  if (!phone()) {
    text({rect.min.x + px(28), middle}, Font::semibold, 14, ink.accent, "Restore");
    const Rect key = around({right - px(20), middle}, px(14), px(9));
    rounded_rect(canvas(), key, px(4), 0, ink.accent, px(1));
    text(canvas(), key.middle(), Align::centre, Font::regular, 11, ink.accent, "Esc");
  }
  if (!hot_area(context, maximize_key(layout.maximized), rect, "Restore", "")) return;
  wanted = LabPart::none;
  context.animating = true;
}

float MaximizeButtons::zoom(const Rect& area, ImVec2 needed) const {
  if (layout.maximized == LabPart::none || layout.phone) return 1;
  // The text keeps its size while the server picker takes some of the height.
  const float height = area.height() + layout.picker.height();
  const float fitting = std::min(area.width() / px(needed.x), height / px(needed.y));
  return std::max(std::floor(fitting * 8) / 8, 1.0f);  // Eighths keep lines sharp.
}

}  // namespace paxoscope::ui
