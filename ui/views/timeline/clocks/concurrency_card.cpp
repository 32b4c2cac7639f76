#include "ui/views/timeline/clocks/concurrency_card.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/reveal.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/clocks/clock_diagram.h"

namespace paxoscope::ui {
namespace {

constexpr float kNarrowClockCard = 560;

}  // namespace

float concurrency_card_height(float width, float zoom) {
  return px(width >= px(kNarrowClockCard) ? 56 * zoom : phone() ? 96 : 84);
}

ConcurrencyCard::ConcurrencyCard(Context& context, const Rect& area, float zoom)
    : context_(context),
      inner_{{area.min.x + px(12 * zoom), area.min.y}, {area.max.x - px(12 * zoom), area.max.y}},
      zoom_(zoom),
      is_low_(area.height() < px(48)),
      is_narrow_(!is_low_ && area.width() < px(kNarrowClockCard)),
      heading_y_(is_low_ ? area.middle().y
                         : area.min.y + px(phone()      ? 26
                                           : is_narrow_ ? 20
                                                        : 18 * zoom)) {
  const float middle = std::round(is_narrow_ ? heading_y_ : area.middle().y);
  const float half = px(phone() ? 22 : 14 * zoom);
  buttons_ = {{inner_.min.x, middle - half}, {is_low_ ? area.max.x : inner_.max.x, middle + half}};
  rounded_rect(canvas(), area, px(8), ink.bg0, ink.line, px(1));
}

float ConcurrencyCard::draw_detail(Font face, float css_size, ImU32 colour, const std::string& words,
                                   float heading_right, float right) const {
  const ImVec2 at = is_low_      ? ImVec2{heading_right + px(12), heading_y_}
                    : is_narrow_ ? ImVec2{inner_.min.x, buttons_.max.y + px(13)}
                                 : ImVec2{inner_.min.x, heading_y_ + px(21 * zoom_)};
  const float room = (is_narrow_ ? inner_.max.x : right) - at.x;
  return at.x + elided_text(at, face, fitting_size(face, std::round(css_size), 11, words, room), colour,
                            words, room);
}

void ConcurrencyCard::draw_question(const std::string& event, const std::string& answer, bool& revealed) {
  const std::string question = concat(kConcurrencyQuestion, event, "?");
  const bool was_revealed = revealed;
  context_.semantics.add("clock question", SemanticRole::text, question, revealed ? answer : "", inner_);
  const float right = reveal_button(context_, "reveal concurrency", buttons_, question, revealed,
                                    std::max(13.0f, std::round(11 * zoom_))) -
                      px(8);
  const float size = fitting_size(Font::semibold, std::round(15 * zoom_), 11, question, right - inner_.min.x);
  float x = inner_.min.x;
  x += text({x, heading_y_}, Font::semibold, size, ink.text, kConcurrencyQuestion);
  x += text({x, heading_y_}, Font::semibold, size, ink.accent, event);
  x += text({x, heading_y_}, Font::semibold, size, ink.text, "?");
  if (!was_revealed) {
    draw_detail(
        Font::regular, std::max(12.0f, 9.5f * zoom_), ink.text2,
        concat("The answer is hidden. ", phone() ? "Tap" : "Click", " another event to ask about it."), x,
        right);
    return;
  }
  const float answer_right = draw_detail(Font::semibold, 14 * zoom_, ink.ok, answer, x, right);
  const float legend_zoom = std::max(1.0f, zoom_ * 0.72f), left = right - px(320 * legend_zoom);
  if (is_narrow_)
    draw_causal_legend(context_, {{inner_.min.x, inner_.max.y - px(28)}, inner_.max}, event, 1);
  else if (left > std::max(x, answer_right) + px(8))
    draw_causal_legend(context_, {{left, inner_.min.y}, {right, inner_.max.y}}, event, legend_zoom);
}

bool ConcurrencyCard::draw_start(const char* heading, bool offers_example) {
  const char* hint = offers_example ? "Press Step or Play, or start from an example." : "Press Step or Play.";
  const float size = std::max(13.0f, std::round(11 * zoom_));
  const Rect rect{{buttons_.max.x - px(10.5f * size), buttons_.min.y}, buttons_.max};
  const float left = inner_.min.x, right = offers_example ? rect.min.x - px(8) : inner_.max.x;
  const float width =
      elided_text({left, heading_y_}, Font::semibold,
                  fitting_size(Font::semibold, std::round(15 * zoom_), 11, heading, right - left), ink.text,
                  heading, right - left);
  draw_detail(Font::regular, std::max(12.0f, 9.5f * zoom_), ink.text2, hint, left + width, right);
  context_.semantics.add("no clock events", SemanticRole::text, heading, hint, inner_);
  if (!offers_example) return false;
  rounded_rect(canvas(), rect, px(6), mix(ink.accent, ink.text, hovered(rect) ? 0.12f : 0), 0, 0);
  text(canvas(), rect.middle(), Align::centre, Font::semibold, size, ink.on_accent, "Show an example");
  return hot_area(context_, "clock example", rect, "Show an example", "");
}

}  // namespace paxoscope::ui
