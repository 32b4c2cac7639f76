// The labelled buttons of the lab's bars and headings.
#pragma once

#include <string_view>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

struct BarButton {
  std::string_view word = {};
  const char* icon = nullptr;
  std::string_view label = {};  ///< The accessible name; empty if it is `word`.
  std::string_view value = {};
  ButtonStyle style = ButtonStyle::outline;
  bool opens_menu = false;  ///< A chevron follows the word.
  bool bold = false;
  bool enabled = true;
  bool selected = false;
  bool toggles = false;  ///< Screen readers say whether it is `selected`.
};

/// Returns the width that fits the button's icon, word and chevron, in device pixels.
float bar_button_width(const BarButton& look);
/// Draws the button and returns true when it is pressed. One without a word shows its label as a tooltip.
bool bar_button(Context& context, std::string_view key, const Rect& rect, const BarButton& look);

/// Draws a chevron that points down.
void draw_chevron(ImVec2 centre, ImU32 colour);

}  // namespace paxoscope::ui
