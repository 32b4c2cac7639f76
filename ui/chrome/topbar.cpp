#include "ui/chrome/topbar.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "protocols.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/phone.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kPickerWidth = 248;

float picker_at(const Rect& bar, bool narrow) {
  return bar.min.x + px(phone() ? 8 : narrow ? 168 : 304);
}

/// A box that opens a menu.
void draw_picker(Context& context, const Rect& rect, TopBarView& view) {
  const bool over = hovered(rect), open = view.menu == TopMenu::scenarios;
  rounded_rect(canvas(), rect, px(6), ink.bg0, over || open ? ink.line2 : ink.line, px(1));
  const float middle = rect.middle().y;
  text(canvas(), {rect.min.x + px(18), middle}, Align::centre, Font::icon, 13, ink.text2, icon::map);
  const std::string& title = context.frame.scenario.title;
  const std::string off = rules_off(context.frame);
  const float left = rect.min.x + px(34), room = rect.width() - px(66);
  text({left, middle - px(off.empty() ? 0 : 7)}, Font::semibold, 13, ink.text, title.empty() ? "Choose a scenario" : title, room);
  if (!off.empty()) text({left, middle + px(7)}, Font::regular, 12, ink.danger, "Rule disabled: " + off, room);
  text(canvas(), {rect.max.x - px(16), middle}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
  if (hot_area(context, "scenario picker", rect, "Scenario", off.empty() ? title : title + ", rule disabled: " + off, SemanticRole::button, open))
    view.toggle(TopMenu::scenarios);
}

/// "Raft + both" behind another kind of Raft is "+ both".
std::string segment_words(const std::vector<std::string>& shown, const std::string& id) {
  const std::string name = protocol_name(id), first = protocol_name(shown[0]);
  const size_t kind = name.find(" + ");
  const bool again = id != shown[0] && kind != std::string::npos && name.substr(0, kind) == first.substr(0, first.find(" + "));
  return again ? name.substr(kind + 1) : name;
}

void ask_protocol(Context& context, const std::string& id) {
  if (id != context.frame.observation.protocol) context.commands.push_back({.kind = Command::Kind::set_protocol, .text = id});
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
  if (current.empty() || x + total() > right) return 0;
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
    const float aside = text_width(Font::regular, 13, place) + px(8), wanted = aside + text_width(Font::semibold, 13, name) + px(44);
    const Rect rect{{x, top}, {std::min(x + std::ceil(wanted), right), top + px(32)}};
    if (rect.width() < px(64)) return;
    const float middle = top + px(16);
    rounded_rect(canvas(), rect, px(6), ink.bg0, hovered(rect) || view.menu == opens ? ink.line2 : ink.line, px(1));
    text({x + px(12), middle}, Font::regular, 13, ink.text2, place);
    text({x + px(12) + aside, middle}, Font::semibold, 13, ink.text, name, rect.max.x - x - aside - px(36));
    text(canvas(), {rect.max.x - px(14), middle}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
    if (hot_area(context, concat("protocol ", place), rect, concat("Protocol on the ", place), name)) view.toggle(opens);
    (opens == TopMenu::beside ? view.beside_left : view.protocol_left) = x;
    x = rect.max.x + px(8);
  };
  box("left", context.frame.observation.protocol, TopMenu::protocols);
  box("right", view.beside, TopMenu::beside);
}

/// Those that the scenario was written for, then the others.
std::vector<std::string> ordered_protocols(const TopBarView& view, const Scenario& scenario, size_t* own) {
  std::vector<std::string> ids = scenario.protocols;
  *own = ids.size();
  for (const std::string& id : view.protocols)
    if (std::find(scenario.protocols.begin(), scenario.protocols.end(), id) == scenario.protocols.end()) ids.push_back(id);
  return ids;
}

void protocol_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  size_t own = 0;
  const std::vector<std::string> ids = ordered_protocols(view, context.frame.scenario, &own);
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
  const std::vector<std::string> ids = ordered_protocols(view, context.frame.scenario, &own);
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
    view.asks_beside = RightSide{chosen > count ? kNobody : ids[static_cast<size_t>(chosen)]};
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
    view.asks_beside = RightSide{context.frame.observation.protocol, {protocol->info().switches[static_cast<size_t>(chosen)].id}};
}

struct ShareKind {
  const char* id;
  const char* label;
  const char* hint;
};

constexpr ShareKind kShares[] = {
    {"link", "Copy a link to this moment", ""},  {"report", "Copy a bug report", ""},
    {"png", "Save a screenshot", "PNG"},   {"stage", "Export the cluster view", "SVG"},
    {"logs", "Export the logs", "SVG"},    {"svg", "Export the timeline", "SVG"},
    {"white", "Export on a white background", ""},          {"sheet", "Export a class handout", "HTML"},
    {"scorm", "Export an LMS package", "SCORM"},
    {"mermaid", "Export a sequence diagram", "Mermaid"}, {"shiviz", "Export the event log", "ShiViz"},
    {"trace", "Export a trace of recent events", "JSONL"}, {"toml", "Save this scenario", "TOML"},
    {"open", "Open a scenario\xe2\x80\xa6", "TOML"},
};

void share_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  std::vector<MenuEntry> entries;
  for (const ShareKind& kind : kShares) {
    const std::string_view id = kind.id;
    entries.push_back({.label = kind.label,
                       .hint = kind.hint,
                       .enabled = (id != "sheet" && id != "scorm") || context.frame.scenario.lesson.has_value(),
                       .checked = id == "white" && view.on_white,
                       .separator_above = id == "png" || id == "mermaid" || id == "toml"});
  }
  const int chosen = popup_menu(context, "share", {whole.max.x - px(phone() ? 16 : 320), top}, whole, "", entries, 232);
  if (chosen == kMenuOpen) return;
  const std::string_view what = chosen >= 0 ? kShares[chosen].id : "";
  if (what == "white") return void(view.on_white = !view.on_white);  // the menu stays, for what is to be drawn
  view.menu = TopMenu::none;
  if (chosen >= 0) context.commands.push_back({.kind = Command::Kind::share, .text = std::string(what)});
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

std::string protocol_name(const std::string& id) {
  const auto* protocol = find_protocol(id);
  return protocol != nullptr ? protocol->info().name : id;
}

void draw_top_bar(Context& context, const Rect& area, TopBarView& view) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);
  draw_logo({area.min.x + px(28), area.min.y + 24.5f * scale()});
  const float middle = area.min.y + px(24), top = area.min.y + px(8);
  text({area.min.x + px(52), middle}, Font::semibold, 16, ink.text, "Paxoscope");

  float right = area.max.x - px(16);
  const auto place = [&](float css_width) {
    const Rect rect{{right - px(css_width), top}, {right, top + px(32)}};
    right = rect.min.x - px(8);
    return rect;
  };
  if (button(context, "help", place(32), ButtonStyle::outline, "Help and shortcuts", "", icon::question, true, view.help_open))
    view.help_open = !view.help_open;
  if (button(context, "theme", place(32), ButtonStyle::outline, next_theme_label(ink.name), "", next_theme_icon(ink.name)))
    ask(context, Command::Kind::toggle_theme);
  if (search_button(context, place(32), ButtonStyle::outline)) ask(context, Command::Kind::open_search);
  if (button(context, "share", place(view.narrow ? 32 : 88), ButtonStyle::filled, "Share", view.narrow ? "" : "Share", icon::share, true,
             view.menu == TopMenu::share))
    view.toggle(TopMenu::share);
  if (!view.narrow) {
    if (button(context, "make lesson", place(32), ButtonStyle::outline, "Create a lesson from this run", "", icon::pencil)) ask(context, Command::Kind::make_lesson);
    const Rect beside = place(32);
    const bool alone = view.beside.empty();
    if (button(context, "beside", beside, ButtonStyle::outline, alone ? "Compare side by side" : "Close the comparison", "", icon::columns, true, !alone)) {
      if (!alone) view.asks_beside = RightSide{kNobody};
      else view.toggle(TopMenu::beside), view.beside_left = beside.min.x;
    }
  }
  if (view.lesson_left && button(context, "back to lesson", place(view.narrow ? 32 : 144), ButtonStyle::outline, "Back to the lesson",
                                 view.narrow ? "" : "Back to the lesson", icon::book))
    ask(context, Command::Kind::return_to_lesson);
  const bool tight = area.width() < px(840);  // the protocols' menu needs the room of the word
  if (view.narrow && button(context, "inspector drawer", place(tight ? 32 : 104), ButtonStyle::outline,
                            view.drawer_open ? "Hide inspector" : "Show inspector", tight ? "" : "Inspector", icon::bars, true, view.drawer_open))
    view.drawer_open = !view.drawer_open;
  const float left = picker_at(area, view.narrow);
  const Rect picker{{left, top}, {std::min(left + px(kPickerWidth), right), top + px(32)}};
  draw_picker(context, picker, view);
  const float protocols = picker.max.x + px(view.narrow ? 8 : 16);
  if (view.beside.empty()) view.protocol_left = draw_protocols(context, protocols, right, top, view);
  else draw_both_protocols(context, protocols, right, top, view);
}

void draw_top_menu(Context& context, const Rect& whole, const Rect& bar, TopBarView& view) {
  const float top = bar.max.y - px(4);
  switch (view.menu) {
    case TopMenu::none:
    case TopMenu::scenarios: return;  // the course map fills the view
    case TopMenu::protocols: return protocol_menu(context, whole, top, view);
    case TopMenu::beside: return beside_menu(context, whole, top, view);
    case TopMenu::rules: return rules_menu(context, whole, top, view);
    case TopMenu::more:
    case TopMenu::speeds: return draw_phone_menu(context, whole, top, view);
    case TopMenu::share: return share_menu(context, whole, top, view);
  }
}

}  // namespace paxoscope::ui
