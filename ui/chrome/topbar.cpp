#include "ui/chrome/topbar.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "base/text.h"
#include "protocols.h"
#include "scenarios/run/run.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/chrome/phone.h"
#include "ui/kit/widgets.h"
#include "ui/views/live/live_view.h"

namespace paxoscope::ui {
namespace {

constexpr float kPickerPadding = 62;  ///< its icon and its arrow

std::string picker_title(const Frame& frame) { return frame.scenario.title.empty() ? "Choose a scenario" : frame.scenario.title; }

/// The width of the picker with its title on one line, or on two in smaller type.
float picker_width(const Frame& frame, bool wrapped) {
  const std::string off = rules_off(frame);
  const float title = text_width(Font::semibold, 13, picker_title(frame));
  if (!off.empty()) return std::ceil(std::max(title, text_width(Font::regular, 12, "Rule disabled: " + off))) + px(kPickerPadding);
  return std::ceil(wrapped ? std::min(title, title / 2 + px(32)) : title) + px(kPickerPadding);
}

float protocol_box_width(const char* place, const std::string& id) {
  return std::ceil((*place != 0 ? text_width(Font::regular, 13, place) + px(8) : 0) + text_width(Font::semibold, 13, protocol_name(id))) + px(44);
}

/// "Raft + both" behind another kind of Raft is "+ both".
std::string segment_words(const std::vector<std::string>& shown, const std::string& id) {
  const std::string name = protocol_name(id), first = protocol_name(shown[0]);
  const size_t kind = name.find(" + ");
  const bool again = id != shown[0] && kind != std::string::npos && name.substr(0, kind) == first.substr(0, first.find(" + "));
  return again ? name.substr(kind + 1) : name;
}

void ask_protocol(Context& context, const std::string& id) {
  if (id != context.frame.observation.protocol) ask(context, cmd::SetProtocol{id});
}

/// One segment; the last of them opens the menu.
bool draw_segment(Context& context, const Rect& segment, const std::string& key, const std::string& label,
                  const std::string& words, bool lit, bool opens) {
  if (lit) canvas().AddRectFilled(segment.min, segment.max, ink.bg3, px(4));
  const float middle = segment.middle().y;
  text({segment.min.x + px(12), middle}, lit ? Font::semibold : Font::regular, 13, lit ? ink.text : ink.text2, words);
  if (opens)
    text(canvas(), {segment.max.x - px(14), middle}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
  return hot_area(context, key, segment, label, opens ? words : "", opens ? SemanticRole::button : SemanticRole::tab,
                  lit, 4);
}

/// The scenario's protocols as segments and the others behind a menu; all of them behind it where there is no room.
/// Returns the left edge of what opens the menu.
float draw_protocols(Context& context, float x, float right, float top, TopBarView& view) {
  const std::string& current = context.frame.observation.protocol;
  std::vector<std::string> shown = view.narrow ? std::vector<std::string>{} : context.frame.scenario.protocols;
  const auto width_of = [](const std::string& words) { return std::ceil(text_width(Font::semibold, 13, words)) + px(24); };
  const auto last_words = [&] {
    return std::find(shown.begin(), shown.end(), current) == shown.end() ? protocol_name(current) : "Others";
  };
  const auto total = [&] {
    float sum = px(4 + 16) + width_of(last_words());
    for (const std::string& id : shown) sum += width_of(segment_words(shown, id));
    return sum;
  };
  if (x + total() > right) shown.clear();
  if (current.empty() || x + total() > right + px(2)) return x;
  rounded_rect(canvas(), {x, top}, {x + total(), top + px(32)}, px(6), ink.bg0, ink.line, px(1));
  x += px(2);
  const auto place = [&](float width) {
    const Rect segment{{x, top + px(2)}, {x + width, top + px(30)}};
    x += width;
    return segment;
  };
  for (const std::string& id : shown)
    if (draw_segment(context, place(width_of(segment_words(shown, id))), "protocol " + id, protocol_name(id),
                     segment_words(shown, id), id == current, false))
      ask_protocol(context, id);
  const std::string last = last_words();
  const bool off = last != "Others";
  if (draw_segment(context, place(width_of(last) + px(16)), "protocols", "Protocol", last, off, true))
    view.toggle(TopMenu::protocols);
  return x - width_of(last) - px(18);
}

/// Of two runs: a box for the protocol of each, which opens its menu.
void draw_both_protocols(Context& context, float x, float right, float top, TopBarView& view) {
  const auto box = [&](const char* place, const std::string& id, TopMenu opens) {
    const std::string name = protocol_name(id);
    const float aside = text_width(Font::regular, 13, place) + px(8);
    const Rect rect{{x, top}, {std::min(x + protocol_box_width(place, id), right), top + px(32)}};
    if (rect.width() < px(64)) return;
    const float middle = top + px(16);
    rounded_rect(canvas(), rect, px(6), ink.bg0, hovered(rect) || view.menu == opens ? ink.line2 : ink.line, px(1));
    text({x + px(12), middle}, Font::regular, 13, ink.text2, place);
    text({x + px(12) + aside, middle}, Font::semibold, 13, ink.text, name, rect.max.x - x - aside - px(34));
    text(canvas(), {rect.max.x - px(14), middle}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
    if (hot_area(context, concat("protocol ", place), rect, concat("Protocol on the ", place), name)) view.toggle(opens);
    (opens == TopMenu::beside ? view.beside_left : view.protocol_left) = x;
    x = rect.max.x + px(8);
  };
  box("left", context.frame.observation.protocol, TopMenu::protocols);
  box("right", view.beside, TopMenu::beside);
}

/// Those that the scenario was written for, then the others.
std::vector<std::string> ordered_protocols(const Scenario& scenario, size_t* own) {
  std::vector<std::string> ids = scenario.protocols;
  *own = ids.size();
  for (const std::string& id : known_protocols())
    if (std::find(scenario.protocols.begin(), scenario.protocols.end(), id) == scenario.protocols.end()) ids.push_back(id);
  return ids;
}

void ask_comparison(Context& context, RightSide right) {
  ask(context, cmd::CompareWith{std::move(right)});
}

void protocol_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  size_t own = 0;
  const std::vector<std::string> ids = ordered_protocols(context.frame.scenario, &own);
  std::vector<MenuEntry> entries;
  const bool scripted = own > 0 && !context.frame.scenario.steps.empty();
  for (const std::string& id : ids)
    entries.push_back({.label = protocol_name(id),
                       .hint = scripted && entries.size() >= own ? "not scripted" : "",
                       .checked = id == context.frame.observation.protocol,
                       .separator_above = entries.size() == own && own > 0});
  const bool alone = view.beside.empty();
  entries.push_back({.label = alone ? "Compare side by side\u2026" : "Right side\u2026", .hint = alone ? "" : protocol_name(view.beside),
                     .icon = icon::columns, .separator_above = true});
  const int chosen = popup_menu(context, "protocol", {view.protocol_left, top}, whole, alone ? "" : "Left side", entries, 208);
  if (chosen == kMenuOpen) return;
  view.menu = TopMenu::none;
  if (chosen == static_cast<int>(ids.size())) {
    if (alone) view.beside_left = view.protocol_left;
    view.menu = TopMenu::beside;
    context.animating = true;
  } else if (chosen >= 0) {
    ask_protocol(context, ids[static_cast<size_t>(chosen)]);
  }
}

/// What stands on the right: another protocol, or the same without a rule.
void beside_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  size_t own = 0;
  const std::vector<std::string> ids = ordered_protocols(context.frame.scenario, &own);
  std::vector<MenuEntry> entries;
  for (const std::string& id : ids)
    entries.push_back({.label = protocol_name(id), .checked = id == view.beside && view.beside_off.empty(),
                       .separator_above = entries.size() == own && own > 0});
  entries.push_back({.label = "Same protocol, one rule disabled\u2026", .checked = !view.beside_off.empty(), .separator_above = true});
  entries.push_back({.label = "Close the comparison", .enabled = !view.beside.empty()});
  const int chosen = popup_menu(context, "beside", {view.beside_left, top}, whole, "Compare with", entries, 208);
  if (chosen == kMenuOpen) return;
  view.menu = TopMenu::none;
  const int count = static_cast<int>(ids.size());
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
    entries.push_back({.label = rule.text, .hint = rule.id, .checked = std::find(off.begin(), off.end(), rule.id) != off.end()});
  const int chosen = popup_menu(context, "rules", {view.beside_left, top}, whole, "Disable a rule on the right", entries, 208);
  if (chosen == kMenuOpen) return;
  view.menu = TopMenu::none;
  if (chosen >= 0)
    ask_comparison(context, {context.frame.observation.protocol, {protocol->info().switches[static_cast<size_t>(chosen)].id}});
}

struct ShareRow {
  std::optional<ShareKind> kind;  ///< none: the switch for a white background
  const char* label;
  const char* hint;
  bool needs_simulator = true;
};

constexpr ShareRow kShares[] = {
    {ShareKind::link, "Copy a link to this moment", ""},
    {ShareKind::bug_report, "Copy a bug report", ""},
    {ShareKind::screenshot, "Save a screenshot", "PNG", false},
    {ShareKind::cluster_svg, "Export the cluster view", "SVG", false},
    {ShareKind::logs_svg, "Export the logs", "SVG", false},
    {ShareKind::timeline_svg, "Export the timeline", "SVG", false},
    {std::nullopt, "Export on a white background", "", false},
    {ShareKind::handout, "Export a class handout", "HTML"},
    {ShareKind::lms_package, "Export an LMS package", "SCORM"},
    {ShareKind::mermaid, "Export a sequence diagram", "Mermaid"},
    {ShareKind::shiviz, "Export the event log", "ShiViz"},
    {ShareKind::trace, "Export a trace of recent events", "JSONL"},
    {ShareKind::scenario_file, "Save this scenario", "TOML"},
    {ShareKind::open_file, "Open a scenario\xe2\x80\xa6", "TOML", false},
};

void share_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  std::vector<MenuEntry> entries;
  std::vector<std::optional<ShareKind>> kinds;
  for (const auto& [kind, label, hint, needs_simulator] : kShares) {
    if (needs_simulator && context.frame.read_only) continue;
    kinds.push_back(kind);
    const bool begins_group = kind == ShareKind::screenshot || kind == ShareKind::mermaid || kind == ShareKind::scenario_file;
    entries.push_back({.label = kind == ShareKind::logs_svg ? concat("Export the ", kStepViewNames[static_cast<size_t>(view.figure)]) : label,
                       .hint = hint,
                       .enabled = (kind != ShareKind::handout && kind != ShareKind::lms_package) || context.frame.scenario.lesson.has_value(),
                       .checked = !kind && view.on_white,
                       .separator_above = begins_group && !entries.empty()});
  }
  entries.push_back({.label = "Open a trace or history\u2026"});
  const int chosen = popup_menu(context, "share", {whole.max.x - px(phone() ? 16 : 320), top}, whole, "", entries, 232);
  if (chosen == kMenuOpen) return;
  if (chosen == static_cast<int>(kinds.size())) return view.menu = TopMenu::none, ask(context, cmd::ChooseFiles{});
  if (chosen >= 0 && !kinds[static_cast<size_t>(chosen)]) return void(view.on_white = !view.on_white);  // the menu stays, for what is to be drawn
  view.menu = TopMenu::none;
  if (chosen >= 0) ask_share(context, *kinds[static_cast<size_t>(chosen)]);
}

/// A button with only an icon, which its tooltip explains.
bool bar_icon_button(Context& context, const char* key, const Rect& rect, const char* label, const char* shape, bool selected = false) {
  if (hovered(rect)) tooltip(label);
  return button(context, key, rect, ButtonStyle::outline, label, "", shape, true, selected);
}

}  // namespace

void draw_logo(ImVec2 centre) {
  Canvas& list = canvas();
  const float s = scale();
  ImVec2 at[5];
  for (int i = 0; i < 5; ++i) {
    const float angle = (static_cast<float>(i) / 5 - 0.25f) * 6.2831853f;
    at[i] = {centre.x + 11 * s * std::cos(angle), centre.y + 11 * s * std::sin(angle)};
  }
  list.AddCircle(centre, 11 * s, ink.line2, 0, 1.5f * s);
  list.AddTriangleFilled(at[0], at[1], at[4], mix(ink.bg1, ink.accent, 0.3f));
  list.AddTriangle(at[0], at[1], at[4], ink.accent, 1.5f * s);
  for (int i = 0; i < 5; ++i) {
    const bool agrees = i == 0 || i == 1 || i == 4;
    list.AddCircleFilled(at[i], 3.8f * s, agrees ? ink.accent : ink.text2);
    if (!agrees) list.AddCircleFilled(at[i], 2.3f * s, ink.bg1);
  }
}

const char* next_theme_label(ThemeName present) {
  static constexpr const char* kNames[] = {"Dark theme", "Light theme", "Projector theme"};
  return kNames[static_cast<int>(next_theme(present))];
}
const char* next_theme_icon(ThemeName present) {
  static constexpr const char* kIcons[] = {icon::moon, icon::sun, icon::desktop};
  return kIcons[static_cast<int>(next_theme(present))];
}

void draw_scenario_picker(Context& context, const Rect& rect) {
  const Frame& frame = context.frame;
  const std::string off = rules_off(frame), protocol = protocol_name(frame.observation.protocol);
  const float middle = rect.middle().y;
  if (phone()) {
    draw_bar_title(rect, picker_title(frame), off.empty() ? protocol : protocol + " without " + off, off.empty() ? ink.text2 : ink.danger);
  } else {
    rounded_rect(canvas(), rect, px(6), ink.bg0, hovered(rect) ? ink.line2 : ink.line, px(1));
    text(canvas(), {rect.min.x + px(18), middle}, Align::centre, Font::icon, 13, off.empty() ? ink.text2 : ink.danger, icon::map);
    draw_bar_title({{rect.min.x + px(34), rect.min.y}, {rect.max.x - px(kPickerPadding - 34), rect.max.y}}, picker_title(frame),
                   off.empty() ? "" : "Rule disabled: " + off, ink.danger);
    text(canvas(), {rect.max.x - px(16), middle}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
  }
  if (hot_area(context, "scenario picker", rect, "Scenario", off.empty() ? frame.scenario.title : frame.scenario.title + ", rule disabled: " + off))
    navigate(context, Section::course);
}

void draw_top_bar(Context& context, const Rect& area, TopBarView& view) {
  const Frame& frame = context.frame;
  const bool alone = view.beside.empty(), tools = !view.narrow && !frame.read_only;
  const std::string& protocol = frame.observation.protocol;
  const float protocols = frame.live != nullptr ? px(kLiveBarWidth + 8)
                          : frame.read_only ? 0
                          : alone         ? protocol_box_width("", protocol) + px(8)
                                          : protocol_box_width("left", protocol) + protocol_box_width("right", view.beside) + px(16);
  // The title is never cut: first the buttons lose their words, then it wraps, and then the sections fold into a menu.
  const float icons = px(40) * static_cast<float>(5 + (tools ? 2 : 0) + (view.lesson_left ? 1 : 0) + (view.narrow && alone ? 1 : 0));
  NavigationBar bar(context, area, view, icons + protocols + picker_width(frame, true));
  float spare = bar.remaining().width() - icons - protocols - picker_width(frame, false);
  const auto word_fits = [&](float css_width) { return px(css_width - 32) <= spare ? (spare -= px(css_width - 32), true) : false; };
  const bool back_word = view.lesson_left && word_fits(152), share_word = word_fits(88), drawer_word = view.narrow && alone && word_fits(104);

  bar.add_help_and_theme();
  if (button(context, "share", bar.take(share_word ? 88 : 32), ButtonStyle::filled, "Share", share_word ? "Share" : "", icon::share, true,
             view.menu == TopMenu::share))
    view.toggle(TopMenu::share);
  bar.add_search_button();
  if (bar_icon_button(context, "present", bar.take(32), "Presenter mode", icon::expand)) ask(context, cmd::TogglePresenter{});
  if (tools) {
    if (bar_icon_button(context, "make lesson", bar.take(32), "Create a lesson from this run", icon::pencil)) ask(context, cmd::MakeLesson{});
    const Rect beside = bar.take(32);
    if (bar_icon_button(context, "beside", beside, alone ? "Compare side by side" : "Close the comparison", icon::columns, !alone)) {
      if (!alone) ask_comparison(context, {kNobody});
      else view.toggle(TopMenu::beside), view.beside_left = beside.min.x;
    }
  }
  if (view.lesson_left && button(context, "back to lesson", bar.take(back_word ? 152 : 32), ButtonStyle::outline, "Back to the lesson",
                                 back_word ? "Back to the lesson" : "", icon::book))
    ask(context, cmd::ReturnToLesson{});
  if (view.narrow && alone && button(context, "inspector drawer", bar.take(drawer_word ? 104 : 32), ButtonStyle::outline,
                                     view.drawer_open ? "Hide inspector" : "Show inspector", drawer_word ? "Inspector" : "", icon::bars, true, view.drawer_open))
    view.drawer_open = !view.drawer_open;
  const Rect rest = bar.remaining();
  const float width = std::min(picker_width(frame, false), std::max(rest.width() - protocols, px(120)));
  draw_scenario_picker(context, {rest.min, {rest.min.x + width, rest.max.y}});
  if (frame.live != nullptr) draw_live_bar(context, {{rest.min.x + width + px(8), rest.min.y}, rest.max});
  if (frame.read_only) return;
  if (alone) view.protocol_left = draw_protocols(context, rest.min.x + width + px(8), rest.max.x, rest.min.y, view);
  else draw_both_protocols(context, rest.min.x + width + px(8), rest.max.x, rest.min.y, view);
}

void draw_presenter_bar(Context& context, const Rect& area, bool* panel_open) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);
  const float middle = std::round(area.middle().y);
  const Rect exit{{area.max.x - px(112), middle - px(16)}, {area.max.x - px(8), middle + px(16)}};
  if (button(context, "present", exit, ButtonStyle::outline, "Exit presenter mode", "Exit (Esc)", icon::times)) ask(context, cmd::TogglePresenter{});
  const Rect panel{{exit.min.x - px(88), exit.min.y}, {exit.min.x - px(8), exit.max.y}};
  if (panel_open != nullptr &&
      button(context, "presenter panel", panel, ButtonStyle::outline, *panel_open ? "Hide the panel" : "Show the panel", "Panel", icon::columns, true, *panel_open))
    *panel_open = !*panel_open;
  const std::string off = rules_off(context.frame);
  const std::string note = panel_open == nullptr ? "" : concat(protocol_name(context.frame.observation.protocol), off.empty() ? "" : " without ", off);
  const Rect title{{area.min.x + px(16), exit.min.y}, {panel.min.x - px(8), exit.max.y}};
  // The narration below repeats the title.
  if (panel_open != nullptr && !context.frame.lesson.empty()) text({title.min.x, middle}, Font::semibold, 14, off.empty() ? ink.text : ink.danger, note, title.width());
  else draw_bar_title(title, context.frame.scenario.title, note, off.empty() ? ink.text2 : ink.danger);
  context.semantics.add("presenter title", SemanticRole::heading, picker_title(context.frame), note, title);
}

void draw_top_menu(Context& context, const Rect& whole, const Rect& bar, TopBarView& view) {
  const float top = bar.max.y - px(4);
  switch (view.menu) {
    case TopMenu::none: return;
    case TopMenu::sections: return draw_sections_menu(context, whole, top, view);
    case TopMenu::protocols: return protocol_menu(context, whole, top, view);
    case TopMenu::beside: return beside_menu(context, whole, top, view);
    case TopMenu::rules: return rules_menu(context, whole, top, view);
    case TopMenu::more:
    case TopMenu::speeds: return draw_phone_menu(context, whole, top, view);
    case TopMenu::share: return share_menu(context, whole, top, view);
  }
}

}  // namespace paxoscope::ui
