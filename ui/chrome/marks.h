// Small drawings and controls that the search, the reference and the top bars share.
#pragma once

#include <string_view>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void draw_magnifier(ImVec2 centre, ImU32 colour);

/// Draws five servers in a ring, of which a majority agree.
void draw_logo(ImVec2 centre);
/// These two describe the theme that follows `present`, for the button that switches to it.
const char* next_theme_label(ThemeName present);
const char* next_theme_icon(ThemeName present);

/// Draws a rule's code in a box around `centre`.
void draw_rule_chip(ImVec2 centre, std::string_view code);
float rule_chip_width(std::string_view code);

/// Draws the name of a key in a box that ends at `right_middle`. Returns the box's width.
float draw_key_cap(ImVec2 right_middle, std::string_view name);

/// Draws a button with a magnifier. Returns whether it was pressed.
bool search_button(Context& context, const Rect& rect, ButtonStyle style);

/// Places items of a fixed height from left to right, and starts a new row when one is full.
class FlowLayout {
 public:
  FlowLayout(ImVec2 top_left, float width, float item_height)
      : left_(top_left.x), right_(top_left.x + width), height_(item_height), next_(top_left) {}

  /// Returns the place of the next item, which is as wide as `label` plus `css_padding`.
  Rect place(std::string_view label, float css_padding = 24);
  /// Returns the lower edge of the last row.
  [[nodiscard]] float bottom() const { return next_.y + height_; }

 private:
  float left_, right_, height_;
  ImVec2 next_;
};

/// Returns the height of a button, which is larger on a phone.
float control_height();

}  // namespace paxoscope::ui
