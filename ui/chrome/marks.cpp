#include "ui/chrome/marks.h"

#include <cmath>

namespace paxoscope::ui {

void draw_magnifier(ImVec2 centre, ImU32 colour) {
  const float unit = scale();
  canvas().AddCircle({centre.x - unit, centre.y - unit}, 4.75f * unit, colour, 0, 1.75f * unit);
  canvas().AddLine({centre.x + 2 * unit, centre.y + 2 * unit}, {centre.x + 6 * unit, centre.y + 6 * unit},
                   colour, 2 * unit);
}

float rule_chip_width(std::string_view code) {
  return 2 * std::ceil(text_width(Font::mono, 12, code) / 2) + px(12);
}

void draw_rule_chip(ImVec2 centre, std::string_view code) {
  rounded_rect(canvas(), around(centre, rule_chip_width(code) / 2, px(10)), px(4),
               mix(ink.bg1, ink.accent, 0.16f), ink.accent, px(1));
  text(canvas(), centre, Align::centre, Font::mono, 12, ink.text, code);
}

float draw_key_cap(ImVec2 right_middle, std::string_view name) {
  const float width = std::ceil(text_width(Font::mono, 12, name)) + px(12);
  const Rect cap{{right_middle.x - width, right_middle.y - px(10)},
                 {right_middle.x, right_middle.y + px(10)}};
  rounded_rect(canvas(), cap, px(4), 0, ink.line2, px(1));
  text(canvas(), cap.middle(), Align::centre, Font::mono, 12, ink.text2, name);
  return width;
}

void draw_logo(ImVec2 centre) {
  Canvas& list = canvas();
  const float s = scale();
  ImVec2 at[5];
  for (int i = 0; i < 5; ++i) {
    const float angle = (static_cast<float>(i) / 5 - 0.25f) * 6.2831853f;
    at[i] = {centre.x + 11 * s * std::cos(angle), centre.y + 11 * s * std::sin(angle)};
  }
  list.AddCircle(centre, 11 * s, ink.line2, 0, 1.5f * s);
  list.AddTriangleFilled(at[0], at[1], at[4], mix(ink.bg1, ink.accent, 0.3f));
  list.AddTriangle(at[0], at[1], at[4], ink.accent, 1.5f * s);
  for (int i = 0; i < 5; ++i) {
    const bool agrees = i == 0 || i == 1 || i == 4;
    list.AddCircleFilled(at[i], 3.8f * s, agrees ? ink.accent : ink.text2);
    if (!agrees) list.AddCircleFilled(at[i], 2.3f * s, ink.bg1);
  }
}

const char* next_theme_label(ThemeName present) {
  static constexpr const char* kNames[] = {"Dark theme", "Light theme", "Projector theme"};
  return kNames[static_cast<int>(next_theme(present))];
}
const char* next_theme_icon(ThemeName present) {
  static constexpr const char* kIcons[] = {icon::moon, icon::sun, icon::desktop};
  return kIcons[static_cast<int>(next_theme(present))];
}

bool search_button(Context& context, const Rect& rect, ButtonStyle style) {
  const bool activated = button(context, "open search", rect, style, "Search", "", nullptr);
  context.semantics.mark_starts_typing();
  draw_magnifier(rect.middle(), style == ButtonStyle::plain ? ink.text2 : ink.text);
  return activated;
}

Rect FlowLayout::place(std::string_view label, float css_padding) {
  const float width = std::ceil(text_width(Font::semibold, 13, label)) + px(css_padding), gap = px(8);
  if (next_.x + width > right_ && next_.x > left_) next_ = {left_, next_.y + height_ + gap};
  const Rect rect{next_, {next_.x + width, next_.y + height_}};
  next_.x += width + gap;
  return rect;
}

float control_height() {
  return px(phone() ? 44 : 32);
}

}  // namespace paxoscope::ui
