#include "ui/screens/lecture/part_row.h"

#include "base/text.h"
#include "ui/screens/lecture/lecture_parts.h"

namespace paxoscope::ui {

float part_row_height() {
  return px(phone() ? 56 : 36);
}

bool draw_part_row(Context& context, Form& form, const Rect& row, const LecturePart& part, size_t position,
                   bool is_selected) {
  const Rect card{row.min, {row.max.x, row.max.y - px(4)}};
  const bool is_slide = part.kind == LecturePart::Kind::slide;
  const std::string key = concat("lecture part ", position), caption = part_caption(part);
  rounded_rect(canvas(), card, px(6),
               hovered(card) ? ink.bg2
               : is_slide    ? 0
                             : ink.bg1,
               is_selected ? ink.accent
               : is_slide  ? 0
                           : ink.line,
               px(is_selected ? 2 : 1));
  const float left = card.min.x + px(38), middle = phone() ? card.min.y + px(17) : card.middle().y;
  text(canvas(), {left - px(10), middle}, Align::right, Font::regular, 14, ink.text2, concat(position + 1));
  float right = card.max.x - px(12);
  if (phone())
    elided_text({left, middle + px(19)}, Font::regular, 12, ink.text2, caption, right - left);
  else
    right -= px(12) + text(canvas(), {right, middle}, Align::right, Font::regular, 13, ink.text2, caption);
  elided_text({left, middle}, is_slide ? Font::semibold : Font::regular, 15, ink.text, part.title,
              right - left);
  form.follow_focus(key, card);
  return hot_area(context, key, card, concat("Part ", position + 1, ": ", part.title), caption,
                  SemanticRole::button, is_selected ? 1 : 0);
}

}  // namespace paxoscope::ui
