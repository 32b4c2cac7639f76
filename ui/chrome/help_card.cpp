#include "ui/chrome/help_card.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kHelpHead = 52, kKeyRow = 24;
constexpr float kWhat = 104;  ///< The indent of a key's description.

/// The card's layout: keys in columns that fit the longest line, and the paragraph below them. On a phone,
/// the paragraph comes first.
struct HelpPlan {
  const HelpWords& help;
  int rows;             ///< Per column.
  float column, width;  ///< The width of one column, and of all.
  float words;          ///< The paragraph's height.

  HelpPlan(const HelpWords& what, int columns, float max_width)
      : help(what), rows((static_cast<int>(what.keys.size()) + columns - 1) / columns) {
    float longest = 0;
    for (const KeyLine& line : help.keys)
      longest = std::max(longest, text_width(Font::regular, 13, line.what));
    column = std::min(std::ceil(px(kWhat + 16) + longest), max_width);
    width = column * static_cast<float>(columns);
    words = paragraph(nullptr, {0, 0}, width - px(32), 12, 18, 0, help.words);
  }
  float keys() const { return px(kKeyRow) * static_cast<float>(rows); }
  float words_top() const { return phone() ? 0 : keys() + px(12); }
  float keys_top() const { return phone() ? words + px(12) : 0; }
  float height() const { return keys() + px(12) + words + px(16); }
};

void draw_help_words(Context& context, const HelpPlan& plan, const Scroll& scroll) {
  const float left = scroll.area().min.x, top = scroll.top() + plan.keys_top();
  const auto say = [&](std::string_view label, std::string_view value, const Rect& rect) {
    const Rect seen = scroll.clipped(rect);
    context.semantics.add(concat("help ", label), SemanticRole::text, label, value, seen);
  };
  const std::vector<KeyLine>& keys = plan.help.keys;
  for (int i = 0; i < static_cast<int>(keys.size()); ++i) {
    const int column = i / plan.rows;
    const ImVec2 at{left + plan.column * static_cast<float>(column),
                    top + px(kKeyRow) * static_cast<float>(i % plan.rows)};
    const float middle = at.y + px(kKeyRow / 2);
    text({at.x + px(16), middle}, Font::mono, 12, ink.text, keys[i].keys);
    text({at.x + px(kWhat), middle}, Font::regular, 13, ink.body, keys[i].what, plan.column - px(kWhat + 8));
    say(keys[i].what, keys[i].keys, {at, {at.x + plan.column, at.y + px(kKeyRow)}});
  }
  const ImVec2 words{left + px(16), scroll.top() + plan.words_top()};
  paragraph(&canvas(), words, plan.width - px(32), 12, 18, ink.text2, plan.help.words);
  say(plan.help.label, plan.help.words, {words, {left + plan.width - px(16), words.y + plan.words}});
}

}  // namespace

void draw_help_card(Context& context, const Rect& area, const HelpWords& what, TopBarView& bar,
                    bool& letter_keys) {
  Scroll& scroll = context.memory.of<Scroll>("help");
  const OnTop on_top;
  const float top = area.min.y + px(8), right = area.max.x - px(phone() ? 8 : 16), max_width = right - px(8);
  const float foot = control_height() + px(16), max_height = area.max.y - px(8) - top - px(kHelpHead) - foot;
  int columns = 1;
  // Two columns where one is too high; what is still too high scrolls.
  if (const HelpPlan one(what, 1, max_width); one.height() > max_height && 2 * one.column <= max_width)
    columns = 2;
  const HelpPlan plan(what, columns, max_width);
  const Rect card{{right - plan.width, top},
                  {right, top + px(kHelpHead) + std::min(plan.height(), max_height) + foot}};
  cover(card);
  register_sheet(card);
  rounded_rect(canvas(), card, px(8), ink.bg2, ink.line2, px(1));
  const float size = px(phone() ? 44 : 32), middle = card.min.y + px(kHelpHead / 2);
  text({card.min.x + px(16), middle}, Font::semibold, 14, ink.text, "Help");
  const Rect close{{card.max.x - px(8) - size, middle - size / 2}, {card.max.x - px(8), middle + size / 2}};
  const Rect letters{{close.min.x - px(200), close.min.y}, {close.min.x - px(8), close.max.y}};
  if (button(context, "letter keys", letters, ButtonStyle::outline, "Single-key shortcuts",
             letter_keys ? "Single-key shortcuts: on" : "Single-key shortcuts: off", nullptr, true,
             letter_keys))
    letter_keys = !letter_keys;
  if (button(context, "close help", close, ButtonStyle::plain, "Close help", "", icon::times))
    bar.help_open = false;
  const Rect manual{{card.min.x + px(16), card.max.y - foot + px(4)},
                    {card.min.x + px(176), card.max.y - px(12)}};
  if (button(context, "manual", manual, ButtonStyle::outline, "Open the manual", "Open the manual",
             icon::external))
    ask_share(context, ShareKind::manual, "index");
  scroll.begin(context, {{card.min.x, card.min.y + px(kHelpHead)}, {card.max.x, card.max.y - foot}});
  draw_help_words(context, plan, scroll);
  scroll.end(plan.height());
}

}  // namespace paxoscope::ui
