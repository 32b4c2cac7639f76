#include "ui/chrome/tabs.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

bool epoch_in_sight(const Observation& observation, const Epoch& epoch) {
  for (const ServerView& server : observation.servers) {
    if (server.epoch == epoch || server.leads == epoch) return true;
    for (const LogCell& cell : server.cells)
      if (cell.epoch == epoch) return true;
  }
  return false;
}

/// Chips of the ballots in sight, newest on the right.
void draw_epochs(Context& context, const Rect& area, float least_x) {
  const Timeline& timeline = context.frame.timeline;
  float x = area.max.x - px(16);
  const float middle = area.min.y + px(20);
  std::string spoken;
  for (auto epoch = timeline.epochs.rbegin(); epoch != timeline.epochs.rend(); ++epoch) {
    if (!epoch_in_sight(context.frame.observation, *epoch)) continue;
    const float width = epoch_chip(nullptr, 0, 0, *epoch, timeline);
    if (x - width < least_x + px(64)) break;
    epoch_chip(&canvas(), x - width, middle, *epoch, timeline);
    x -= width + px(8);
    spoken = epoch_label(*epoch) + (spoken.empty() ? "" : ", ") + spoken;
  }
  if (spoken.empty()) return;
  text(canvas(), {x, middle}, Align::right, Font::regular, 12, ink.text2, capital(context.frame.observation.words.epoch));
  context.semantics.add("ballots", SemanticRole::text, concat(capital(context.frame.observation.words.epoch), "s shown"), spoken, {x - px(48), area.min.y},
                        {area.max.x, area.min.y + px(kTabBar)});
}

void draw_overflow(Context& context, const Rect& area, const std::vector<const Panel*>& hidden) {
  bool& open = context.memory.of<bool>("more tabs");
  const Rect rect{{area.max.x - px(48), area.min.y + px(phone() ? -4 : 4)}, {area.max.x - px(4), area.min.y + px(phone() ? 40 : 36)}};
  if (button(context, "more tabs", rect, ButtonStyle::plain, "More tabs", "", icon::ellipsis, true, open)) open = !open;
  if (!open) return;
  std::vector<MenuEntry> entries;
  for (const Panel* panel : hidden) entries.push_back({.label = name_of(*panel, context.frame.observation)});
  const int chosen = popup_menu(context, "more tabs", {rect.max.x - px(176), rect.max.y}, {{0, 0}, ImGui::GetIO().DisplaySize}, "", entries, 176);
  open = chosen == kMenuOpen;
  if (chosen >= 0) ask(context, cmd::ShowPanel{position_of(*hidden[static_cast<size_t>(chosen)])});
}

}  // namespace

void draw_tabs(Context& context, const Rect& area, const Panel& shown, bool side_column) {
  struct Tab {
    const Panel* panel;
    std::string name, waiting;
    float word = 0, badge = 0;  ///< widths
    std::string drawn = {};
  };
  const Observation& observation = context.frame.observation;
  std::vector<Tab> tabs;
  float words = 0;
  for (const Panel& panel : panels()) {
    if (!applies(panel, context.frame) || (phone() && panel.page != shown.page) || (side_column && panel.place == PanelPlace::side)) continue;
    Tab tab{&panel, name_of(panel, observation), panel.waiting != nullptr ? panel.waiting(observation) : ""};
    tab.word = text_width(tab.panel == &shown ? Font::semibold : Font::regular, 14, tab.name);
    if (!tab.waiting.empty()) tab.badge = std::max(text_width(Font::regular, 12, tab.waiting) + px(12), px(20)) + px(6);
    words += tab.word + tab.badge;
    tabs.push_back(std::move(tab));
  }
  // Where the row is too narrow, a name of several words is drawn as its last word: "Checker".
  const bool tight = words + px(24) + px(12) * static_cast<float>(tabs.size()) > area.width();
  const float size = phone() && tabs.size() > 6 ? 12 : 14;
  for (Tab& tab : tabs) {
    tab.drawn = tight ? capital(tab.name.substr(tab.name.rfind(' ') + 1)) : tab.name;
    if (tab.drawn == "Log") tab.drawn = tab.name.substr(0, tab.name.find(' '));  // It would be confused with "Logs".
    const float width = text_width(tab.panel == &shown ? Font::semibold : Font::regular, size, tab.drawn);
    words += width - std::exchange(tab.word, width);
  }
  std::vector<const Panel*> overflow;
  const auto fits = [&] { return words + px(16) + px(8) * static_cast<float>(tabs.size()) + px(overflow.empty() ? 0 : 48) <= area.width(); };
  while (tabs.size() > 1 && !fits()) {
    const auto last = tabs.end() - (tabs.back().panel == &shown ? 2 : 1);
    words -= last->word + last->badge;
    overflow.insert(overflow.begin(), last->panel);
    tabs.erase(last);
  }
  if (!overflow.empty()) words += px(48);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  hairline(canvas(), {area.min.x, area.min.y + px(kTabBar)}, {area.max.x, area.min.y + px(kTabBar)}, ink.line);
  const float middle = area.min.y + px(20);
  // On a phone the names move closer together.
  const float gap = std::clamp(std::floor((area.width() - px(24) - words) / static_cast<float>(tabs.size())), px(8), px(28));
  float x = area.min.x + (gap < px(28) ? px(12) : px(16));
  for (const Tab& tab : tabs) {
    const bool selected = tab.panel == &shown;
    const float width = tab.word + tab.badge, around = std::min(gap / 2, px(phone() ? 12 : 8));
    const Rect spot{{x - around, area.min.y - (phone() ? px(4) : 0)}, {x + width + around, area.min.y + px(kTabBar)}};
    const ImU32 colour = selected || hovered(spot) ? ink.text : ink.text2;
    text({x, middle}, selected ? Font::semibold : Font::regular, size, colour, tab.drawn);
    if (tab.badge > 0) {
      canvas().AddRectFilled({x + tab.word + px(6), middle - px(10)}, {x + width, middle + px(10)}, ink.bg3, px(10));
      text(canvas(), {x + tab.word + (tab.badge + px(6)) / 2, middle}, Align::centre, Font::regular, 12, ink.text, tab.waiting);
    }
    if (selected)
      canvas().AddRectFilled({x, area.min.y + px(kTabBar - 2)}, {x + width, area.min.y + px(kTabBar)}, ink.accent);
    // A phone's page is called like its first panel, and leads to it from elsewhere.
    const bool doubled = phone() && tab.panel == first_panel(context.frame, shown.page);
    if (hot_area(context, concat("tab ", tab.name), spot, doubled ? concat(tab.name, " view") : tab.name,
                 tab.waiting.empty() ? "" : concat(tab.waiting, " pending"), SemanticRole::tab, selected)) {
      ask(context, cmd::ShowPanel{position_of(*tab.panel)});
    }
    x += width + gap;
  }
  if (!overflow.empty()) draw_overflow(context, area, overflow);
  else if (!phone()) draw_epochs(context, area, x);
}

const Panel* draw_side_tabs(Context& context, const Rect& area, const Panel* shown) {
  std::vector<const Panel*> tabs;
  if (context.frame.recording == nullptr) tabs.push_back(nullptr);
  for (const Panel& panel : panels())
    if (panel.place == PanelPlace::side && applies(panel, context.frame)) tabs.push_back(&panel);
  const float bottom = area.min.y + px(kTabBar);
  hairline(canvas(), {area.min.x, bottom}, {area.max.x, bottom}, ink.line);
  float x = area.min.x + px(6);
  const Panel* next = shown;
  for (const Panel* panel : tabs) {
    const std::string name = panel != nullptr ? name_of(*panel, context.frame.observation) : "Script";
    const Rect spot{{x, area.min.y}, {x + std::ceil(text_width(Font::semibold, 14, name)) + px(20), bottom}};
    const bool selected = panel == shown;
    text(canvas(), spot.middle(), Align::centre, selected ? Font::semibold : Font::regular, 14, selected || hovered(spot) ? ink.text : ink.text2, name);
    if (selected) canvas().AddRectFilled({spot.min.x + px(10), bottom - px(2)}, {spot.max.x - px(10), bottom}, ink.accent);
    if (hot_area(context, concat("tab ", name), spot, name, "", SemanticRole::tab, selected)) next = panel;
    x = spot.max.x;
  }
  return next;
}

}  // namespace paxoscope::ui
