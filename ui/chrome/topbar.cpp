#include "ui/chrome/topbar.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "protocols.h"
#include "engine/debug/diagnosis.h"
#include "engine/run/experiment_file.h"
#include "engine/run/run.h"
#include "ui/chrome/lab_menu.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/chrome/share_menu.h"
#include "ui/kit/bar_button.h"
#include "ui/views/tools/algorithm/code_listing.h"
#include "ui/views/recording/live/live_view.h"
#include "ui/views/menus/cluster_sizes.h"
#include "ui/views/tools/script/steps.h"
#include "ui/views/tools/setup/ready_setups.h"

namespace paxoscope::ui {
namespace {

constexpr float kPickerPadding = 44;  ///< its margins and its chevron

std::string picker_title(const Frame& frame) {
  if (frame.run != nullptr && frame.scenario.steps.empty()) return experiment_title(*frame.run);
  return frame.scenario.title.empty() ? "Choose a scenario" : frame.scenario.title;
}

/// The width of the picker with its title on one line, or on two in smaller type.
float picker_width(const Frame& frame, bool wrapped) {
  const std::string off = disabled_rule_name(frame.run);
  const float title = text_width(Font::semibold, 13, picker_title(frame)) + px(2);
  if (!off.empty())
    return std::ceil(std::max(title, text_width(Font::regular, 12, "Disabled: " + off))) + px(kPickerPadding);
  return std::ceil(wrapped ? std::min(title, title / 2 + px(32)) : title) + px(kPickerPadding);
}

void ask_protocol(Context& context, const std::string& id) {
  if (id != context.frame.observation.protocol) ask(context, cmd::SetProtocol{id});
}

/// A button that opens the protocol menu of a run.
struct ProtocolButton {
  TopMenu opens;
  const char* label;
  std::string id;
  std::string word;

  BarButton look() const { return {.word = word, .label = label, .opens_menu = true, .bold = true}; }
};

/// Returns one button for a single run, two for a comparison, and none for a recording.
std::vector<ProtocolButton> protocol_buttons(const Frame& frame, const TopBarView& view, bool brief) {
  const std::string& id = frame.observation.protocol;
  if (frame.read_only || id.empty()) return {};
  if (!view.beside.empty())
    return {{TopMenu::protocols, "Protocol on the left", id, brief ? "Left" : short_protocol_name(id)},
            {TopMenu::beside, "Protocol on the right", view.beside,
             brief ? "Right" : "vs. " + short_protocol_name(view.beside)}};
  const std::string servers = brief ? "" : ", " + quantity(server_count(frame.observation), "server");
  return {{TopMenu::protocols, "Protocol", id, protocol_name(id) + servers}};
}

float protocol_buttons_width(const std::vector<ProtocolButton>& buttons) {
  float width = 0;
  for (const ProtocolButton& one : buttons) width += bar_button_width(one.look()) + px(8);
  return width;
}

void draw_protocol_buttons(Context& context, ImVec2 at, const std::vector<ProtocolButton>& buttons,
                           TopBarView& view) {
  for (const ProtocolButton& one : buttons) {
    const std::string name = protocol_name(one.id);
    BarButton look = one.look();
    look.value = name;
    look.selected = view.menu == one.opens;
    const Rect rect{at, {at.x + bar_button_width(look), at.y + px(32)}};
    if (bar_button(context, one.label, rect, look)) view.toggle(one.opens);
    (one.opens == TopMenu::beside ? view.beside_left : view.protocol_left) = at.x;
    at.x = rect.max.x + px(8);
  }
}

/// Those that the scenario was written for, then the others.
std::vector<std::string> ordered_protocols(const Scenario& scenario, size_t* own) {
  std::vector<std::string> ids = scenario.protocols;
  *own = ids.size();
  for (const std::string& id : known_protocols())
    if (std::find(scenario.protocols.begin(), scenario.protocols.end(), id) == scenario.protocols.end())
      ids.push_back(id);
  return ids;
}

void ask_comparison(Context& context, RightSide right) {
  ask(context, cmd::CompareWith{std::move(right)});
}

void protocol_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  size_t own = 0;
  const std::vector<std::string> ids = ordered_protocols(context.frame.scenario, &own);
  std::vector<MenuEntry> entries;
  const std::vector<ScenarioStep>& steps = context.frame.scenario.steps;
  const bool is_narrated = own > 0 && std::any_of(steps.begin(), steps.end(), [](const ScenarioStep& step) {
                             return !step.title.empty();
                           });
  for (const std::string& id : ids)
    entries.push_back({.label = protocol_name(id),
                       .hint = is_narrated && entries.size() >= own ? "texts may not fit" : "",
                       .checked = id == context.frame.observation.protocol,
                       .separator_above = entries.size() == own && own > 0});
  bool& replays = context.memory.of<bool>(kReplaysActions);
  if (context.frame.run != nullptr && !user_actions(*context.frame.run).empty())
    entries.push_back(
        {.label = "Replay my actions after switching", .checked = replays, .separator_above = true});
  const size_t first_size = entries.size();
  const auto sizes = usual_sizes(context.frame.observation.protocol);
  for (const uint32_t size : sizes)
    entries.push_back({.label = quantity(size, "server"),
                       .checked = size == server_count(context.frame.observation),
                       .separator_above = size == sizes[0]});
  entries.push_back({.label = "Another size\u2026"});
  const bool alone = view.beside.empty();
  entries.push_back({.label = alone ? "Compare side by side\u2026" : "Right side\u2026",
                     .hint = alone ? "" : protocol_name(view.beside),
                     .icon = icon::columns,
                     .separator_above = true});
  const int chosen =
      popup_protocol_menu(context, {view.protocol_left, top}, whole, alone ? "" : "Left side", ids, entries);
  if (chosen == kMenuOpen) return;
  view.menu = TopMenu::none;
  context.animating = true;
  if (chosen == kMenuClosed) return;
  const auto entry = static_cast<size_t>(chosen);
  if (entry < ids.size()) {
    ask_protocol(context, ids[entry]);
  } else if (entry < first_size) {
    replays = !replays;
    view.menu = TopMenu::protocols;
  } else if (entry < first_size + sizes.size()) {
    if (!entries[entry].checked) ask(context, cmd::SetServers{sizes[entry - first_size]});
  } else if (entry + 1 < entries.size()) {
    view.run_page = RunMenu::Page::servers;
  } else {
    if (alone) view.beside_left = view.protocol_left;
    view.menu = TopMenu::beside;
  }
}

/// What stands on the right: another protocol, or the same without a rule.
void beside_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  size_t own = 0;
  const std::vector<std::string> ids = ordered_protocols(context.frame.scenario, &own);
  std::vector<MenuEntry> entries;
  for (const std::string& id : ids)
    entries.push_back({.label = protocol_name(id),
                       .checked = id == view.beside && view.beside_off.empty(),
                       .separator_above = entries.size() == own && own > 0});
  entries.push_back({.label = "Same protocol, one rule disabled\u2026",
                     .checked = !view.beside_off.empty(),
                     .separator_above = true});
  entries.push_back({.label = "Close the comparison", .enabled = !view.beside.empty()});
  entries.front().separator_above = true;
  entries.insert(entries.begin(),
                 {.label = kStartSweep, .icon = icon::flask, .enabled = can_sweep(context.frame)});
  const int entry =
      popup_menu(context, "beside", {view.beside_left, top}, whole, "Compare with", entries, 208);
  if (entry == kMenuOpen) return;
  view.menu = TopMenu::none;
  if (entry == 0) return ask(context, cmd::StartSweep{});
  const int count = static_cast<int>(ids.size()), chosen = entry - 1;
  if (chosen == count) {
    view.menu = TopMenu::rules;
    context.animating = true;
  } else if (chosen >= 0) {
    ask_comparison(context, {chosen > count ? kNobody : ids[static_cast<size_t>(chosen)]});
  }
}

/// The same protocol without one of its rules, by what happens then.
void rules_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  const auto* protocol = find_protocol(context.frame.observation.protocol);
  if (protocol == nullptr) return void(view.menu = TopMenu::none);
  std::vector<MenuEntry> entries;
  const std::vector<std::string>& off = view.beside_off;
  for (const SwitchInfo& rule : protocol->info().switches)
    entries.push_back(
        {.label = rule.text, .checked = std::find(off.begin(), off.end(), rule.id) != off.end()});
  const int chosen = popup_menu(context, "rules", {view.beside_left, top}, whole,
                                "Disable a rule on the right", entries, 208);
  if (chosen == kMenuOpen) return;
  view.menu = TopMenu::none;
  if (chosen >= 0)
    ask_comparison(context, {context.frame.observation.protocol,
                             {protocol->info().switches[static_cast<size_t>(chosen)].id}});
}

/// The buttons at the right end of the lab's bar.
class BarTools {
 public:
  BarTools(const Frame& frame, const TopBarView& view, bool words)
      : has_compare_(!frame.read_only), has_lesson_(view.lesson_left), has_test_(view.test_left) {
    const auto word = [&](const char* text) { return words ? text : ""; };
    const bool alone = view.beside.empty();
    menu_ = {.word = "Menu", .opens_menu = true, .selected = view.menu == TopMenu::more};
    share_ = {.word = word("Share"),
              .icon = icon::share,
              .label = "Share",
              .selected = view.menu == TopMenu::share};
    present_ = {.word = word("Lecture"), .icon = icon::desktop, .label = "Lecture mode"};
    compare_ = {.word = word("Compare"),
                .icon = icon::columns,
                .label = alone ? "Compare side by side" : "Close the comparison",
                .selected = !alone};
    lesson_ = {.word = word("Lesson"), .icon = icon::book, .label = "Back to the lesson"};
    test_ = {.word = "Test run", .icon = icon::reply, .label = "Back to the test run"};
  }

  float width() const {
    const auto place = [](const BarButton& look) { return bar_button_width(look) + px(8); };
    return place(menu_) + px(40) + place(share_) + place(present_) + (has_compare_ ? place(compare_) : 0) +
           (has_lesson_ ? place(lesson_) : 0) + (has_test_ ? place(test_) : 0);
  }

  void draw(Context& context, NavigationBar& bar, TopBarView& view) const {
    const auto take = [&](const BarButton& look) { return bar.take(bar_button_width(look) / scale()); };
    if (bar_button(context, "menu", take(menu_), menu_)) view.toggle(TopMenu::more);
    const Rect search = bar.take(32);
    if (bar_button(context, "open search", search, {.label = "Search"})) ask(context, cmd::OpenSearch{});
    context.semantics.mark_starts_typing();
    draw_magnifier(search.middle(), ink.text);
    if (bar_button(context, "share", take(share_), share_)) view.toggle(TopMenu::share);
    if (bar_button(context, "present", take(present_), present_)) ask(context, cmd::TogglePresenter{});
    if (has_compare_) {
      const Rect rect = take(compare_);
      if (bar_button(context, "beside", rect, compare_)) {
        if (!view.beside.empty())
          ask_comparison(context, {kNobody});
        else
          view.toggle(TopMenu::beside), view.beside_left = rect.min.x;
      }
    }
    if (has_lesson_ && bar_button(context, "back to lesson", take(lesson_), lesson_))
      ask(context, cmd::ReturnToLesson{});
    if (has_test_ && bar_button(context, "back to test", take(test_), test_))
      ask(context, cmd::ReturnToTest{});
  }

 private:
  bool has_compare_, has_lesson_, has_test_;
  BarButton menu_, share_, present_, compare_, lesson_, test_;
};

}  // namespace

void draw_scenario_picker(Context& context, const Rect& rect, TopBarView& view) {
  const Frame& frame = context.frame;
  const std::string off = disabled_rule_name(frame.run), protocol = protocol_name(frame.observation.protocol);
  const float middle = rect.middle().y;
  if (phone()) {
    draw_bar_title(rect, picker_title(frame), off.empty() ? protocol : protocol + " without " + off,
                   off.empty() ? ink.text2 : ink.danger);
  } else {
    rounded_rect(canvas(), rect, px(6), hovered(rect) ? ink.bg2 : 0, off.empty() ? ink.line2 : ink.danger,
                 px(1));
    draw_bar_title({{rect.min.x + px(12), rect.min.y}, {rect.max.x - px(kPickerPadding - 12), rect.max.y}},
                   picker_title(frame), off.empty() ? "" : "Disabled: " + off, ink.danger);
    draw_chevron({rect.max.x - px(17), middle}, ink.text2);
  }
  view.scenario_left = rect.min.x;
  if (hot_area(context, "scenario picker", rect, "Scenario",
               picker_title(frame) + (off.empty() ? "" : ", disabled: " + off)))
    view.toggle(TopMenu::scenarios);
}

void draw_top_bar(Context& context, const Rect& area, TopBarView& view) {
  const Frame& frame = context.frame;
  // As room runs out, the protocol loses its size or else the buttons their words, the title wraps, and the
  // sections fold into Menu.
  const float live = frame.live != nullptr ? px(kLiveBarWidth + 8) : 0, title = picker_width(frame, true);
  const float widest = area.width() - px(52 + 16) - live - title;
  std::vector<ProtocolButton> protocols = protocol_buttons(frame, view, false);
  const float beside_sections = NavigationBar::room_beside_sections(area) - live - title;
  const auto fits = [&](bool words, float room) {
    return BarTools(frame, view, words).width() + protocol_buttons_width(protocols) <= room;
  };
  const float unwrapped =
      (fits(false, beside_sections) ? beside_sections : widest) + title - picker_width(frame, false);
  if (!fits(true, unwrapped) && view.beside.empty()) {
    const std::vector<ProtocolButton> whole = std::exchange(protocols, protocol_buttons(frame, view, true));
    if (!fits(true, unwrapped)) protocols = whole;
  }
  const BarTools tools(frame, view, fits(true, unwrapped));
  if (tools.width() + protocol_buttons_width(protocols) > widest)
    protocols = protocol_buttons(frame, view, true);
  const float after_title = live + protocol_buttons_width(protocols),
              content = tools.width() + after_title + title;
  view.sections_folded = content > NavigationBar::room_beside_sections(area);
  NavigationBar bar(context, area, view, content, TopMenu::more);
  tools.draw(context, bar, view);

  const Rect rest = bar.remaining();
  const float right =
      rest.min.x + std::min(picker_width(frame, false), std::max(rest.width() - after_title, px(120)));
  draw_scenario_picker(context, {rest.min, {right, rest.max.y}}, view);
  if (frame.live != nullptr) draw_live_bar(context, {{right + px(8), rest.min.y}, rest.max});
  draw_protocol_buttons(context, {right + px(8), rest.min.y}, protocols, view);
}

void draw_presenter_bar(Context& context, const Rect& area, bool* panel_open, bool offers_subjects,
                        bool script_shown, bool offers_vote) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);
  const float middle = std::round(area.middle().y);
  float right = area.max.x - px(16);
  const auto press = [&](const char* key, const BarButton& look) {
    const Rect rect{{right - bar_button_width(look), middle - px(16)}, {right, middle + px(16)}};
    right = rect.min.x - px(8);
    return bar_button(context, key, rect, look);
  };
  if (press("present", {.word = "Exit", .icon = icon::times, .label = "Exit lecture mode"}))
    ask(context, cmd::TogglePresenter{});
  if (panel_open != nullptr &&
      press("presenter panel", {.word = "Panel",
                                .icon = icon::columns,
                                .label = *panel_open ? "Hide the panel" : "Show the panel",
                                .selected = *panel_open}))
    *panel_open = !*panel_open;
  if (offers_subjects && press("presenter views", {.word = "Views", .label = "Step-by-step views"}))
    ask(context, cmd::ShowSubject{Subject::logs});
  if (offers_vote &&
      press("presenter vote", {.word = "Ask the class (K)", .icon = icon::hand, .label = "Ask the class"}))
    ask(context, cmd::AskClass{});
  const Frame& frame = context.frame;
  const std::string off = disabled_rule_name(frame.run);
  const std::string note = panel_open == nullptr ? ""
                                                 : concat(protocol_name(frame.observation.protocol),
                                                          off.empty() ? "" : " without ", off);
  Rect title{{area.min.x + px(16), middle - px(20)}, {right - px(8), middle + px(20)}};
  const int step = present_step(frame.lesson);
  if (!frame.lesson.empty()) {
    // The open Script tool has these arrows too, under the same keys.
    if (!script_shown) draw_arrows(context, right, middle, {32, 32});
    title.max.x -= px(72);
  }
  if (step >= 0 && !script_shown) {
    const float split = title.min.x + std::min(picker_width(frame, true), title.width() * 0.3f);
    draw_narration(context, {{split + px(8), area.min.y + px(2)}, {title.max.x, area.max.y - px(3)}},
                   frame.lesson[static_cast<size_t>(step)]);
    title.max.x = split;
  }
  draw_bar_title(title, picker_title(frame), note, off.empty() ? ink.text2 : ink.danger);
  context.semantics.add("presenter title", SemanticRole::heading, picker_title(frame), note, title);
}

void draw_top_menu(Context& context, const Rect& whole, const Rect& bar, TopBarView& view) {
  const float top = bar.max.y - px(4);
  if (view.menu != TopMenu::share) reset_share_menu(context.memory);
  switch (view.menu) {
    case TopMenu::none:
      return;
    case TopMenu::sections:
      return draw_sections_menu(context, whole, top, view);
    case TopMenu::protocols:
      return protocol_menu(context, whole, top, view);
    case TopMenu::beside:
      return beside_menu(context, whole, top, view);
    case TopMenu::rules:
      return rules_menu(context, whole, top, view);
    case TopMenu::scenarios:
      return draw_scenario_menu(context, whole, top, view);
    case TopMenu::more:
      return draw_lab_menu(context, whole, top, view);
    case TopMenu::speeds:
      return draw_speed_menu(context, whole, top, view);
    case TopMenu::naming:
      return draw_naming_card(context, top, view);
    case TopMenu::share:
      return draw_share_menu(context, whole, top, view);
  }
}

}  // namespace paxoscope::ui
