#include "ui/kit/bar_button.h"

#include <algorithm>
#include <cmath>

namespace paxoscope::ui {
namespace {

constexpr float kBarButtonText = 14, kBarButtonIcon = 20, kBarButtonChevron = 18, kBarButtonPadding = 10;

Font bar_button_face(const BarButton& look) {
  return look.bold || look.style == ButtonStyle::primary ? Font::semibold : Font::regular;
}

float bar_button_content_width(const BarButton& look) {
  return std::ceil(text_width(bar_button_face(look), kBarButtonText, look.word)) +
         px(look.icon != nullptr ? kBarButtonIcon : 0) + px(look.opens_menu ? kBarButtonChevron : 0);
}

/// Draws the button's background and outline, and returns the colour of its content.
ImU32 draw_bar_button_frame(const Rect& rect, const BarButton& look) {
  const bool hot = look.enabled && hovered(rect);
  if (look.style == ButtonStyle::primary && look.enabled) {
    rounded_rect(canvas(), rect, px(6), hot ? mix(ink.accent, ink.text, 0.15f) : ink.accent, 0, 0);
    return ink.on_accent;
  }
  const bool filled = look.style == ButtonStyle::filled, plain = look.style == ButtonStyle::plain;
  const ImU32 fill = look.selected || (hot && filled) ? ink.bg3 : hot || filled ? ink.bg2 : 0;
  const ImU32 stroke = plain ? 0 : look.selected ? ink.accent : look.enabled ? ink.line2 : ink.line;
  rounded_rect(canvas(), rect, px(6), fill, stroke, px(1));
  if (!look.enabled) return ink.text3;
  return plain && !hot && !look.selected ? ink.text2 : ink.text;
}

}  // namespace

void draw_chevron(ImVec2 centre, ImU32 colour) {
  const float unit = scale();
  const ImVec2 points[] = {{centre.x - 4 * unit, centre.y - 2 * unit},
                           {centre.x, centre.y + 2 * unit},
                           {centre.x + 4 * unit, centre.y - 2 * unit}};
  canvas().AddPolyline(points, 3, colour, ImDrawFlags_None, 1.75f * unit);
}

float bar_button_width(const BarButton& look) {
  const float least = px(phone() ? 44 : 32);
  if (look.word.empty()) return least;
  return std::max(least, bar_button_content_width(look) + px(2 * kBarButtonPadding));
}

bool bar_button(Context& context, std::string_view key, const Rect& rect, const BarButton& look) {
  const ImU32 colour = draw_bar_button_frame(rect, look);
  const std::string_view label = look.label.empty() ? look.word : look.label;
  const ImVec2 middle = rect.middle();
  if (look.word.empty()) {
    if (look.icon != nullptr) text(canvas(), middle, Align::centre, Font::icon, 13, colour, look.icon);
    if (hovered(rect)) tooltip(label);
  } else {
    float x = std::round(middle.x - bar_button_content_width(look) / 2);
    if (look.icon != nullptr) {
      text(canvas(), {x + px(7), middle.y}, Align::centre, Font::icon, 13, colour, look.icon);
      x += px(kBarButtonIcon);
    }
    x += text({x, middle.y}, bar_button_face(look), kBarButtonText, colour, look.word);
    if (look.opens_menu) draw_chevron({std::round(x + px(11)), middle.y}, look.enabled ? ink.text2 : colour);
  }
  if (!look.enabled) {
    context.semantics.add(key, SemanticRole::text, label, "unavailable", rect);
    return false;
  }
  const SemanticRole role = look.toggles ? SemanticRole::toggle : SemanticRole::button;
  return hot_area(context, key, rect, label, look.value, role, look.selected ? 1 : 0);
}

}  // namespace paxoscope::ui
