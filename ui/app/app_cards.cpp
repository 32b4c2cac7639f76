// Cards over the views: help, an error, the empty screen. None of them blocks the picture.
#include <algorithm>
#include <cctype>
#include <cmath>

#include "base/text.h"
#include "ui/app/app.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

struct KeyLine {
  std::string keys, what;
};

const KeyLine kKeys[] = {
    {"Space", "play or pause"},
    {"\xe2\x86\x92  \xe2\x86\x90", "step forward or back"},
    {"Ctrl \xe2\x86\x92  \xe2\x86\x90", "step by a single event"},
    {"Shift \xe2\x86\x92  \xe2\x86\x90", "next or previous leader change"},
    {"Home  End", "jump to the start or end"},
    {"[  ]", "play slower or faster"},
    {"A\xe2\x80\x93I", "select a server"},
    {"W", "go to the cause of this event"},
    {"R", "run to an event or set breakpoints"},
    {"V", "mark this moment to compare"},
    {"Y", "selected server's point of view"},
    {"U", "show chosen values (global view)"},
    {"M", "filter messages"},
    {"X", "inject a fault"},
    {"L", "network settings"},
    {"J", "back to the lesson"},
    {"N  P", "next or previous lesson step"},
    {"+  -  0", "zoom the timeline in, out or to fit"},
    {"Ctrl Z", "undo the last action"},
    {"T", "dark, light or projector theme"},
    {"O", "text-only view"},
    {"/", "search"},
    {"Esc", "close or deselect"},
};

const KeyLine kLessonKeys[] = {
    {"Space", "continue, or skip the animation"},
    {"PageDown", "continue (also \xe2\x86\x92)"},
    {"PageUp", "go back (also \xe2\x86\x90)"},
    {"Shift Space", "replay the last step"},
    {"1\xe2\x80\x93" "6", "answer; in lecture mode, add a vote"},
    {"Shift 1\xe2\x80\x93" "6", "remove a vote"},
    {"J", "switch between lesson and lab"},
    {"Q", "lecture mode"},
    {"K", "QR code for this step (lecture mode)"},
    {".", "blank the screen until a key is pressed"},
    {"/", "search"},
    {"T", "dark, light or projector theme"},
    {"O", "text-only view"},
    {"Esc", "leave lecture mode, deselect a tool"},
};
constexpr std::string_view kLessonHelp =
    "The simulation pauses at each step until you continue. Choose an answer, and the run shows whether you were right. "
    "Open the lab to experiment with the same run: your changes go on a separate branch and never alter the lesson.";

constexpr std::string_view kPointerHelp =
    "Click a link to cut or heal it. Click a server to select it; right-click or long-press it to crash, restart, pause or "
    "isolate it. Drag a message along its link to deliver or delay it, or off the link to drop it. Draw a line across links "
    "to cut them (hold Shift to cut one direction only), or circle servers to partition the network. Pinch or Ctrl+scroll to "
    "zoom the cluster view and the timeline, and double-click the background to reset the zoom.";

/// What the card tells: of the lab, or of a lesson.
struct HelpWords {
  std::vector<KeyLine> keys;
  std::string_view label, words;
};

/// The keys of the panels that are there, three to a line.
std::vector<KeyLine> panel_keys(const Frame& frame) {
  std::vector<KeyLine> lines;
  size_t count = 0;
  for (const Panel& panel : panels()) {
    if (panel.key == 0 || !panel.is_there(frame)) continue;
    if (count++ % 3 == 0) lines.emplace_back();
    KeyLine& line = lines.back();
    std::string name = name_of(panel, frame.observation);
    name[0] = static_cast<char>(std::tolower(name[0]));
    line.keys += line.keys.empty() ? "" : "  ";
    line.keys += panel.key;
    line.what += concat(line.what.empty() ? "" : ", ", name);
  }
  return lines;
}

HelpWords lab_help(const Frame& frame) {
  HelpWords help{{std::begin(kKeys), std::end(kKeys)}, "Mouse and touch", kPointerHelp};
  const std::vector<KeyLine> of_panels = panel_keys(frame);
  help.keys.insert(help.keys.end() - 6, of_panels.begin(), of_panels.end());
  return help;
}

HelpWords lesson_help() { return {{std::begin(kLessonKeys), std::end(kLessonKeys)}, "How lessons work", kLessonHelp}; }

constexpr float kHelpHead = 52, kKeyRow = 24;
constexpr float kWhat = 104;  ///< from a column's left to what a key does

/// Keys in columns that are wide enough for the longest line; below them, on a phone above, what pointer and
/// fingers do.
struct HelpPlan {
  const HelpWords& help;
  int rows;             ///< of a column
  float column, width;  ///< of one, of all
  float words;          ///< height of what is said of pointer and fingers

  HelpPlan(const HelpWords& what, int columns, float most_width)
      : help(what), rows((static_cast<int>(what.keys.size()) + columns - 1) / columns) {
    float longest = 0;
    for (const KeyLine& line : help.keys) longest = std::max(longest, text_width(Font::regular, 13, line.what));
    column = std::min(std::ceil(px(kWhat + 16) + longest), most_width);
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
    const ImVec2 at{left + plan.column * static_cast<float>(i / plan.rows),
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

void App::draw_help(Context& context, const Layout& layout) {
  Scroll& scroll = memory_.of<Scroll>("help");
  if (!top_bar_.help_open) return scroll.to_top();
  const OnTop on_top;
  const float top = layout.top_bar.max.y + px(8), right = layout.view.max.x - px(phone() ? 8 : 16),
              most_width = right - px(8);
  const float most = layout.view.max.y - px(8) - top - px(kHelpHead);
  const HelpWords what = lesson_screen_.in_front() ? lesson_help() : lab_help(context.frame);
  int columns = 1;
  // Two columns where one is too high; what is still too high scrolls.
  if (const HelpPlan one(what, 1, most_width); one.height() > most && 2 * one.column <= most_width) columns = 2;
  const HelpPlan plan(what, columns, most_width);
  const Rect card{{right - plan.width, top}, {right, top + px(kHelpHead) + std::min(plan.height(), most)}};
  cover(card);
  rounded_rect(canvas(), card, px(8), ink.bg2, ink.line2, px(1));
  const float size = px(phone() ? 44 : 32), middle = card.min.y + px(kHelpHead / 2);
  text({card.min.x + px(16), middle}, Font::semibold, 14, ink.text, "Help");
  const Rect close{{card.max.x - px(8) - size, middle - size / 2}, {card.max.x - px(8), middle + size / 2}};
  const Rect letters{{close.min.x - px(200), close.min.y}, {close.min.x - px(8), close.max.y}};
  if (button(context, "letter keys", letters, ButtonStyle::outline, "Single-key shortcuts",
             letter_keys_ ? "Single-key shortcuts: on" : "Single-key shortcuts: off", nullptr, true, letter_keys_))
    letter_keys_ = !letter_keys_;
  if (button(context, "close help", close, ButtonStyle::plain, "Close help", "", icon::times))
    top_bar_.help_open = false;
  scroll.begin(context, {{card.min.x, card.min.y + px(kHelpHead)}, {card.max.x, card.max.y - px(1)}});
  draw_help_words(context, plan, scroll);
  scroll.end(plan.height());
}

void App::draw_error(Context& context, const Layout& layout) {
  if (error_.empty()) return;
  const OnTop on_top;
  const Rect& stage = layout.stage.width() > 0 ? layout.stage : layout.view;  // a phone may show another page
  const float width = std::min(px(480), stage.width() - px(32)), inner = width - px(16 + 24 + 48);
  const float words = paragraph(nullptr, {0, 0}, inner, 13, 20, ink.body, error_);
  const float left = std::round((stage.min.x + stage.max.x - width) / 2), top = stage.min.y + px(16);
  const Rect card{{left, top}, {left + width, top + words + px(24)}};
  cover(card);
  rounded_rect(overlay(), card, px(8), ink.bg2, error_is_notice_ ? ink.accent : ink.danger, px(1));
  if (error_is_notice_) text(overlay(), {card.min.x + px(24), card.min.y + px(22)}, Align::centre, Font::icon, 13, ink.accent, icon::lightbulb);
  else quorum_mark(overlay(), {card.min.x + px(24), card.min.y + px(22)}, 7, false);
  paragraph(&overlay(), {card.min.x + px(40), card.min.y + px(12)}, inner, 13, 20, ink.text, error_);
  context.semantics.add("error", SemanticRole::text, error_is_notice_ ? "Notice" : "Error", error_, card);
  const Rect close{{card.max.x - px(40), card.min.y + px(6)}, {card.max.x - px(8), card.min.y + px(38)}};
  if (button(context, "close error", close, ButtonStyle::plain, error_is_notice_ ? "Dismiss the notice" : "Dismiss the error", "", icon::times))
    error_.clear();
}

void App::draw_empty(const Layout& layout) {
  const ImVec2 middle = layout.view.middle();
  text(canvas(), middle, Align::centre, Font::semibold, 16, ink.text, "No run is open");
  text(canvas(), {middle.x, middle.y + px(28)}, Align::centre, Font::regular, 13, ink.text2,
       "Choose a scenario from the top bar.");
}

}  // namespace paxoscope::ui
