// Sets a lesson's or a question's text in as few lines as fit.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/draw.h"

namespace paxoscope::ui {

/// Wrapped words with **bold** and `code`, in lines of even length.
struct SentenceStyle {
  float css_size, css_line;
  ImU32 colour;
  bool title = false;  ///< all bold; code is a log cell, framed in `frame`
  ImU32 frame = 0;
  Align align = Align::centre;
  bool stale = false;  ///< the run moves on from where they were true
};
/// Where a word of a sentence stands: its letters, without what follows them.
struct WordSpot {
  std::string word;  ///< in lower case
  Rect rect;
};
/// Returns the height used. `list` may be null to measure; then `spots` stays as it is.
float sentence(Canvas* list, ImVec2 top_left, float width, const SentenceStyle& style, std::string_view words,
               std::vector<WordSpot>* spots = nullptr);
/// Returns `style`, made smaller if necessary (by at most a third) so that `words` are at most `max_height`
/// high.
SentenceStyle fitted(SentenceStyle style, float width, float max_height, std::string_view words);
/// What readers hear: the words without their marks.
std::string spoken(std::string_view words);

}  // namespace paxoscope::ui
