#include "ui/kit/checkbox.h"

#include <cmath>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void draw_check_square(ImVec2 centre, bool checked, ImU32 outline) {
  centre = {std::round(centre.x), std::round(centre.y)};
  rounded_rect(canvas(), around(centre, px(8), px(8)), px(4), checked ? ink.accent : ink.bg0,
               checked ? ink.accent : outline, 1.5f * scale());
  if (checked) tick(canvas(), centre, ink.on_accent, 4 * scale(), 2 * scale());
}

float checkbox_width(std::string_view label) {
  return px(32) + std::ceil(text_width(Font::regular, 13, label));
}

bool checkbox(Context& context, std::string_view key, const Rect& area, std::string_view label, bool checked,
              std::string_view accessible_name) {
  draw_check_square({area.min.x + px(12), area.middle().y}, checked, ink.text2);
  text({area.min.x + px(28), area.middle().y}, Font::regular, 13, hovered(area) ? ink.text : ink.text2,
       label);
  const bool toggled = hot_area(context, key, area, accessible_name.empty() ? label : accessible_name, "",
                                SemanticRole::toggle, checked ? 1 : 0);
  context.animating |= toggled;
  return toggled;
}

}  // namespace paxoscope::ui
