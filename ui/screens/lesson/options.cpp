// A question's options: picked by one person, or counted by hands.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {
namespace {

constexpr uint32_t kMostHands = 999;
/// The space beside an option's text, as multiples of the text size: for its number, and for its count of
/// hands.
constexpr float kNumberRoom = 2.95f, kHandsRoom = 2.7f;

/// Words in as few lines as the option has room for, smaller where they are long.
void draw_words(const Rect& room, float css_size, ImU32 colour, std::string_view words) {
  SentenceStyle style{css_size, css_size * 1.25f, colour, false, 0, Align::left};
  const std::string bold = concat("**", words, "**");
  float height = 0;
  for (int i = 0; i < 5; ++i) {
    height = sentence(nullptr, room.min, room.width(), style, bold);
    if (height <= room.height()) break;
    style.css_size *= 0.9f, style.css_line *= 0.9f;
  }
  sentence(&canvas(), {room.min.x, (room.min.y + room.max.y - height) / 2}, room.width(), style, bold);
}

/// A hand and its count, or a dashed box while nobody is counted.
void draw_hands(Context& context, const Rect& rect, size_t number, const LessonLook& look, Asked& asked) {
  const float css = look.sizes.option_words, unit = px(css);
  const uint32_t hands = asked.options[number].hands;
  const bool typing = asked.typing == number;
  const Rect count = around({rect.max.x - unit * 1.4f, rect.middle().y}, unit * 0.95f, unit * 0.85f);
  if (asked.open)
    dashed_rect(canvas(), count, px(6), typing ? ink.accent : ink.line2, px(1.5f), px(5), px(4));
  if (hands > 0 || typing || (!asked.open && asked.all_hands() > 0))
    text(canvas(), count.middle(), Align::centre, Font::mono, hands > 99 ? css * 0.9f : css,
         asked.open ? ink.text : ink.text2, concat(hands));
  else if (asked.open)
    text(canvas(), count.middle(), Align::centre, Font::icon, css * 0.88f, ink.line2, icon::hand);
  const std::string key = concat("hands ", number), label = concat("Votes for ", asked.options[number].words);
  if (!asked.open && asked.all_hands() > 0)
    context.semantics.add(key, SemanticRole::text, label, concat(hands), count);
  if (asked.open && hot_area(context, key, count, label, concat(hands), SemanticRole::button, typing))
    asked.typing = typing ? SIZE_MAX : number;
}

bool draw_option(Context& context, const Rect& rect, size_t number, const LessonLook& look, Asked& asked) {
  Canvas& list = canvas();
  const bool lecture = look.form == LessonForm::lecture, right = asked.right == number,
             given = asked.given == number;
  const bool wrong = given && asked.right && !right, over = asked.open && hovered(rect),
             typing = asked.typing == number;
  const Asked::Option& option = asked.options[number];
  const ImU32 edge = right ? ink.ok : wrong ? ink.danger : given || typing ? ink.accent : ink.line2;
  const bool strong = right || wrong || given || typing;
  rounded_rect(list, rect, px(10), over || typing ? mix(ink.bg0, ink.accent, 0.08f) : ink.bg0, 0, 0);
  if (!asked.open && asked.all_hands() > 0) {
    const float share = static_cast<float>(option.hands) / static_cast<float>(asked.all_hands());
    list.PushClipRect(rect.min, {rect.min.x + rect.width() * share, rect.max.y}, true);
    list.AddRectFilled(rect.min, rect.max, right ? mix(ink.bg0, ink.ok, 0.25f) : ink.bg3, px(10));
    list.PopClipRect();
  }
  rounded_rect(list, rect, px(10), 0, edge, strong ? px(3) : line_width(1));
  const float half = px(look.sizes.option_words * 0.81f), middle = rect.middle().y;
  const Rect box = around({rect.min.x + px(look.sizes.option_words * 0.7f) + half, middle}, half, half);
  if (asked.numbered()) {
    rounded_rect(list, box, px(6), asked.open ? ink.bg3 : ink.bg0, asked.open ? 0 : edge,
                 strong ? px(2.5f) : px(1));
    text(list, {box.middle().x, middle}, Align::centre, Font::semibold, look.sizes.option_words, ink.text,
         concat(number + 1));
  }
  const float inner = rect.max.x - px(look.sizes.option_words * (lecture ? kHandsRoom : 0.8f));
  draw_words({{asked.numbered() ? box.max.x + px(look.sizes.option_words * 0.62f) : box.min.x + px(6),
               rect.min.y + px(4)},
              {inner, rect.max.y - px(4)}},
             look.sizes.option_words, asked.open || right || given ? ink.text : ink.text2, option.words);
  if (right || wrong)
    quorum_mark(list,
                asked.numbered() ? ImVec2{box.max.x, box.min.y}
                                 : ImVec2{rect.max.x - px(look.sizes.option_words * 1.4f), middle},
                look.sizes.option_words * 0.5f, right);
  if (lecture) draw_hands(context, rect, number, look, asked);
  const char* value = right && given ? "your answer, correct"
                      : wrong        ? "your answer, incorrect"
                      : right        ? "correct"
                                     : "";
  const std::string key = concat("option ", number), label = concat("Answer: ", spoken(option.words));
  if (!asked.open) {
    context.semantics.add(key, SemanticRole::text, label, value, rect);
    return false;
  }
  const Rect press{rect.min, {lecture ? inner : rect.max.x, rect.max.y}};
  return hot_area(context, key, press, label, value, SemanticRole::button, 0, 10);
}

float margin_of(const LessonLook& look) {
  return look.form == LessonForm::phone ? px(16) : 0;
}

/// Draws the question unless `list` is null; returns its height.
float question(Canvas* list, const Rect& area, const LessonLook& look, const Asked& asked) {
  if (look.form == LessonForm::lecture || asked.words.empty()) return 0;
  const float css = look.sizes.option_words + 2;
  const SentenceStyle style{css, css * 1.3f, ink.text, true, ink.line2, Align::left};
  return sentence(list, {area.min.x + margin_of(look), area.min.y}, area.width() - 2 * margin_of(look), style,
                  asked.words) +
         px(10);
}

}  // namespace

/// What a keyboard gives for Shift and a digit differs by country.
int digit_with_shift(unsigned character) {
  constexpr std::string_view kSigns[] = {"!", "@\"", "#", "$", "%", "^&"};
  if (character == 0xa7 || character == 0xa3) return 3;
  for (size_t i = 0; i < std::size(kSigns); ++i)
    if (character < 128 && kSigns[i].find(static_cast<char>(character)) != std::string_view::npos)
      return static_cast<int>(i) + 1;
  return 0;
}

void Asked::vote(size_t option, bool more) {
  if (!open || option >= options.size()) return;
  uint32_t& hands = options[option].hands;
  hands = more ? std::min(hands + 1, kMostHands) : std::max(hands, 1U) - 1;
}

void Asked::type_digit(unsigned digit) {
  uint32_t& hands = options[typing].hands;
  if (const uint32_t typed = hands * 10 + digit; typed <= kMostHands) hands = typed;
}

float options_height(const LessonLook& look, const Asked& asked, float width) {
  return question(nullptr, {{0, 0}, {width, 0}}, look, asked) +
         px(look.sizes.option_pitch) * static_cast<float>(asked.options.size());
}

std::optional<size_t> draw_options(Context& context, const Rect& area, const LessonLook& look, Asked& asked) {
  const LessonSizes& s = look.sizes;
  const float margin = margin_of(look);
  std::optional<size_t> pressed;
  float y = area.min.y + question(&canvas(), area, look, asked);
  if (y > area.min.y)
    context.semantics.add("lesson question", SemanticRole::text, spoken(asked.words), "", area.min,
                          {area.max.x, y});
  // In a low picture they are lower, then two stand in a row; in a wide and low one all of them do.
  const size_t count = asked.options.size();
  const float gap = px(s.option_pitch - s.option), width = area.width() - 2 * margin;
  float pitch = std::min(px(s.option_pitch), (area.max.y + gap - y) / static_cast<float>(count));
  const bool one_row = width > px(1000) || (width > px(480) && area.max.y - y < px(s.option_pitch) * 1.2f);
  const size_t across = one_row ? count : pitch < px(s.option_pitch) * 0.72f ? 2 : 1;
  if (across > 1)
    pitch = std::min(px(s.option_pitch),
                     (area.max.y + gap - y) / static_cast<float>((count + across - 1) / across));
  const float cell = (width - gap * static_cast<float>(across - 1)) / static_cast<float>(across);
  for (size_t i = 0; i < count; ++i) {
    const float left = std::round(area.min.x + margin + (cell + gap) * static_cast<float>(i % across));
    const Rect rect{{left, std::round(y)}, {std::round(left + cell), std::round(y + pitch - gap)}};
    if (draw_option(context, rect, i, look, asked)) pressed = i;
    if (i % across == across - 1) y += pitch;
  }
  return pressed;
}

std::optional<size_t> draw_option_row(Context& context, const Rect& row, const LessonLook& look,
                                      Asked& asked) {
  const size_t count = asked.options.size();
  const float css = look.sizes.option_words, gap = px(10),
              frame = px(css * (kNumberRoom + kHandsRoom)) + px(3);
  std::vector<float> widths;
  for (const Asked::Option& option : asked.options)
    widths.push_back(text_width(Font::semibold, css, spoken(option.words)));
  // Short texts get their whole width. Longer ones share what is left, and wrap.
  float room = row.width() + gap - (frame + gap) * static_cast<float>(count);
  std::vector<float> ascending = widths;
  std::sort(ascending.begin(), ascending.end());
  float widest = 0;
  for (size_t i = 0; i < count; ++i) {
    widest = std::min(ascending[i], room / static_cast<float>(count - i));
    room -= widest;
  }
  std::optional<size_t> pressed;
  float x = row.min.x;
  for (size_t i = 0; i < count; ++i) {
    const float width = frame + std::min(widths[i], widest) + room / static_cast<float>(count);
    if (draw_option(context, {{std::round(x), row.min.y}, {std::round(x + width), row.max.y}}, i, look,
                    asked))
      pressed = i;
    x += width + gap;
  }
  return pressed;
}

}  // namespace paxoscope::ui
