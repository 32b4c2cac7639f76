#include "ui/views/common/question.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/sentence.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr uint32_t kMaxHands = 999;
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
void draw_hands(Context& context, const Rect& rect, size_t number, const OptionStyle& style, Asked& asked) {
  const float css = style.words, unit = px(css);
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

bool draw_option(Context& context, const Rect& rect, size_t number, const OptionStyle& style, Asked& asked) {
  Canvas& list = canvas();
  const bool right = asked.right == number, given = asked.given == number;
  const bool has_key = asked.numbered() && !style.is_in_tool;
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
  const float half = px(style.words * 0.81f), middle = rect.middle().y;
  const Rect box = around({rect.min.x + px(style.words * 0.7f) + half, middle}, half, half);
  if (has_key) {
    rounded_rect(list, box, px(6), asked.open ? ink.bg3 : ink.bg0, asked.open ? 0 : edge,
                 strong ? px(2.5f) : px(1));
    text(list, {box.middle().x, middle}, Align::centre, Font::semibold, style.words, ink.text,
         concat(number + 1));
  }
  const float inner = rect.max.x - px(style.words * (style.counts_hands ? kHandsRoom : 0.8f));
  draw_words({{has_key ? box.max.x + px(style.words * 0.62f) : box.min.x + px(6), rect.min.y + px(4)},
              {inner, rect.max.y - px(4)}},
             style.words, asked.open || right || given ? ink.text : ink.text2, option.words);
  if (right || wrong)
    quorum_mark(list,
                has_key            ? ImVec2{box.max.x, box.min.y}
                : style.is_in_tool ? ImVec2{rect.max.x - px(3), rect.min.y + px(3)}
                                   : ImVec2{rect.max.x - px(style.words * 1.4f), middle},
                style.words * 0.5f, right);
  if (style.counts_hands) draw_hands(context, rect, number, style, asked);
  const char* value = right && given ? "your answer, correct"
                      : wrong        ? "your answer, incorrect"
                      : right        ? "correct"
                      : given        ? "your answer"
                                     : "";
  const std::string key = concat("option ", number), label = concat("Answer: ", spoken(option.words));
  if (!asked.open && !style.is_in_tool) {
    context.semantics.add(key, SemanticRole::text, label, value, rect);
    return false;
  }
  const Rect press{rect.min, {style.counts_hands ? inner : rect.max.x, rect.max.y}};
  return hot_area(context, key, press, label, value, SemanticRole::button, 0, 10) && asked.open;
}

/// Draws the question unless `list` is null, and returns its height.
float draw_asked_words(Canvas* list, const Rect& area, const OptionStyle& style, const Asked& asked) {
  if (style.counts_hands || asked.words.empty()) return 0;
  const float css = style.words + (style.is_in_tool ? 0 : 2), margin = px(style.margin);
  return sentence(list, {area.min.x + margin, area.min.y}, area.width() - 2 * margin,
                  {css, css * 1.3f, ink.text, true, ink.line2, Align::left}, asked.words) +
         px(10);
}

/// Returns how many options stand side by side in an area that is high enough.
size_t options_across(const OptionStyle& style, const Asked& asked, float width) {
  if (!style.is_in_tool) return 1;
  float widest = 0;
  for (const Asked::Option& option : asked.options)
    widest = std::max(widest, text_width(Font::semibold, style.words, spoken(option.words)));
  const float gap = px(style.pitch - style.height), cell = widest + px(style.words * 1.5f + 8) + gap;
  const auto fitting = static_cast<size_t>((width - 2 * px(style.margin) + gap) / cell);
  return std::max<size_t>(1, std::min(fitting, asked.options.size()));
}

/// Returns the digit whose key gives `character` with Shift, or 0. Keyboards differ by country.
size_t digit_with_shift(unsigned character) {
  constexpr std::string_view kSigns[] = {"!", "@\"", "#", "$", "%", "^&"};
  if (character == 0xa7 || character == 0xa3) return 3;
  for (size_t i = 0; i < std::size(kSigns); ++i)
    if (character < 128 && kSigns[i].find(static_cast<char>(character)) != std::string_view::npos)
      return i + 1;
  return 0;
}

bool is_number_option(const Asked::Option& option) {
  return option.words.find_first_not_of("0123456789") == std::string::npos;
}

/// Returns a scenario's explanation, which may be a bare clause, as a sentence.
std::string as_sentence(std::string text) {
  const size_t word_end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz");
  // A command such as x=1 keeps its case.
  if (word_end > 0 && word_end != std::string::npos && text[word_end] == ' ') text = capital(text);
  // Other scripts have their own full stops.
  if (text.back() != '.' && text.back() != '?' && text.back() != '!' && (text.back() & 0x80) == 0)
    text += '.';
  return text;
}

}  // namespace

void Asked::read(const Question& question) {
  words = question.words;
  about = question.about;
  entry = question.entry;
  options.resize(question.answers.size());
  for (size_t i = 0; i < options.size(); ++i) options[i].words = question.answers[i].words;
}

std::string Asked::verdict() const {
  if (open || !right) return !open && given ? "This run does not answer the question." : "";
  std::string said =
      given == right ? "**Correct.**"
                     : concat(given ? "**Not quite.** " : "", "The answer is: ", options[*right].words, ".");
  if (!because.empty()) append_item(said, " ", as_sentence(because));
  return said;
}

bool Asked::numbered() const {
  return std::none_of(options.begin(), options.end(), is_number_option);
}

size_t Asked::option_of(unsigned character) const {
  for (size_t i = 0; i < options.size(); ++i)
    if (options[i].words.size() == 1 && options[i].words[0] == static_cast<char>(character)) return i;
  const size_t place = character - '1';
  return place < options.size() && !is_number_option(options[place]) ? place : SIZE_MAX;
}

uint32_t Asked::all_hands() const {
  uint32_t sum = 0;
  for (const Option& option : options) sum += option.hands;
  return sum;
}

void Asked::vote(size_t option, bool more) {
  if (!open || option >= options.size()) return;
  uint32_t& hands = options[option].hands;
  hands = more ? std::min(hands + 1, kMaxHands) : std::max(hands, 1U) - 1;
}

bool Asked::take_vote_key(unsigned character) {
  if (const size_t digit = digit_with_shift(character); digit != 0)
    vote(option_of('0' + digit), false);
  else if (character < '0' || character > '9')
    return false;
  else if (typing == SIZE_MAX)
    vote(option_of(character), true);
  else if (const uint32_t typed = options[typing].hands * 10 + character - '0'; typed <= kMaxHands)
    options[typing].hands = typed;
  return true;
}

void Asked::take_typing_keys() {
  if (typing != SIZE_MAX && key_pressed(ImGuiKey_Backspace)) options[typing].hands /= 10;
  if (key_pressed(ImGuiKey_Enter)) stop_typing();
}

float options_height(const OptionStyle& style, const Asked& asked, float width) {
  const size_t across = options_across(style, asked, width),
               rows = (asked.options.size() + across - 1) / across;
  return draw_asked_words(nullptr, {{0, 0}, {width, 0}}, style, asked) +
         px(style.pitch) * static_cast<float>(rows);
}

std::optional<size_t> draw_options(Context& context, const Rect& area, const OptionStyle& style,
                                   Asked& asked) {
  const float margin = px(style.margin);
  std::optional<size_t> pressed;
  float y = area.min.y + draw_asked_words(&canvas(), area, style, asked);
  if (y > area.min.y)
    context.semantics.add("lesson question", SemanticRole::text, spoken(asked.words), "", area.min,
                          {area.max.x, y});
  // In a low picture they are lower, then two stand in a row; in a wide and low one all of them do.
  const size_t count = asked.options.size();
  const float gap = px(style.pitch - style.height), width = area.width() - 2 * margin;
  float pitch = std::min(px(style.pitch), (area.max.y + gap - y) / static_cast<float>(count));
  const bool one_row = width > px(1000) || (width > px(480) && area.max.y - y < px(style.pitch) * 1.2f);
  const size_t across = style.is_in_tool                  ? options_across(style, asked, area.width())
                        : one_row                         ? count
                        : pitch < px(style.pitch) * 0.72f ? 2
                                                          : 1;
  const size_t rows = (count + across - 1) / across;
  if (across > 1) pitch = std::min(px(style.pitch), (area.max.y + gap - y) / static_cast<float>(rows));
  const float cell = (width - gap * static_cast<float>(across - 1)) / static_cast<float>(across);
  for (size_t i = 0; i < count; ++i) {
    const float left = std::round(area.min.x + margin + (cell + gap) * static_cast<float>(i % across));
    const Rect rect{{left, std::round(y)}, {std::round(left + cell), std::round(y + pitch - gap)}};
    if (draw_option(context, rect, i, style, asked)) pressed = i;
    if (i % across == across - 1) y += pitch;
  }
  return pressed;
}

std::optional<size_t> draw_option_row(Context& context, const Rect& row, const OptionStyle& style,
                                      Asked& asked) {
  const size_t count = asked.options.size();
  const float css = style.words, gap = px(10), frame = px(css * (kNumberRoom + kHandsRoom)) + px(3);
  std::vector<float> widths;
  widths.reserve(asked.options.size());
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
    if (draw_option(context, {{std::round(x), row.min.y}, {std::round(x + width), row.max.y}}, i, style,
                    asked))
      pressed = i;
    x += width + gap;
  }
  return pressed;
}

}  // namespace paxoscope::ui
