// Plain text that wraps instead of being cut short, with search matches underlined.
#pragma once

#include <string_view>
#include <vector>

#include "reference/text_match.h"
#include "ui/kit/canvas.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

/// Sizes are in CSS pixels.
struct TextStyle {
  Font face = Font::regular;
  float size = 13;
  float line_height = 20;
  ImU32 colour = 0;
};

/// Draws `content` within `width` and returns its height, which is 0 for empty text. If `list` is null, it
/// only measures. The byte ranges in `matches` are drawn in the accent colour and underlined.
float wrapped_text(Canvas* list, ImVec2 top_left, float width, const TextStyle& style,
                   std::string_view content, const std::vector<reference::TextRange>& matches = {});

}  // namespace paxoscope::ui
