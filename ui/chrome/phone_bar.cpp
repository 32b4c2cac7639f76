// The phone's title, and the menu with what its bars have no room for.
#include "scenarios/run/run.h"
#include "ui/chrome/navigation.h"
#include "ui/chrome/phone.h"
#include "ui/chrome/transport.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

enum Entry : int { kProtocol, kUntil, kBranches, kStart, kEnd, kSpeed, kTheme, kSearch, kLegend, kHelp, kEntries };

std::vector<MenuEntry> menu_entries(const Frame& frame, const TopBarView& view) {
  std::vector<MenuEntry> entries(kEntries);
  const auto set = [&](Entry which, const char* label, const char* shape, std::string hint = {}) {
    entries[which].label = label;
    entries[which].icon = shape;
    entries[which].hint = std::move(hint);
  };
  set(kProtocol, "Protocol\xe2\x80\xa6", nullptr, protocol_name(frame.observation.protocol));
  set(kUntil, "Run until\xe2\x80\xa6", icon::flag);
  set(kBranches, "Branches", icon::fork, frame.run == nullptr ? "" : frame.run->branches()[frame.run->branch()].name);
  entries[kBranches].enabled = frame.run != nullptr;
  set(kStart, "Jump to start", icon::fast_back);
  set(kEnd, "Jump to end", icon::fast_forward);
  set(kSpeed, "Speed\xe2\x80\xa6", icon::clock, speed_label(view.speed_index));
  set(kTheme, next_theme_label(ink.name), next_theme_icon(ink.name));
  set(kSearch, "Search", icon::book);
  set(kLegend, "Legend", icon::question_circle);
  set(kHelp, "Help and shortcuts", icon::question);
  entries[kProtocol].separator_above = entries[kUntil].separator_above = entries[kStart].separator_above = entries[kTheme].separator_above = true;
  return entries;
}

void speed_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  std::vector<MenuEntry> entries(kSpeedCount);
  for (int i = 0; i < kSpeedCount; ++i) {
    entries[static_cast<size_t>(i)].label = std::string("Speed ") + speed_label(i);
    entries[static_cast<size_t>(i)].checked = i == view.speed_index;
  }
  const int chosen = popup_menu(context, "speed", {whole.max.x, top}, whole, "", entries, 208);
  if (chosen == kMenuOpen) return;
  view.menu = TopMenu::none;
  if (chosen >= 0) ask(context, cmd::SetSpeed{kSpeeds[chosen]});
}

}  // namespace

void draw_phone_bar(Context& context, const Rect& area, TopBarView& view) {
  NavigationBar bar(context, area, view, area.width(), TopMenu::more);
  if (button(context, "share", bar.take(44), ButtonStyle::plain, "Share", "", icon::share, true, view.menu == TopMenu::share))
    view.toggle(TopMenu::share);
  if (view.lesson_left && button(context, "back to lesson", bar.take(44), ButtonStyle::plain, "Back to the lesson", "", icon::book))
    ask(context, cmd::ReturnToLesson{});
  draw_scenario_picker(context, bar.remaining());
}

void draw_phone_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  if (view.menu == TopMenu::speeds) return speed_menu(context, whole, top, view);
  std::vector<MenuEntry> entries = section_entries(view.section);
  const auto sections = static_cast<int>(entries.size());
  std::vector<int> offered;
  const std::vector<MenuEntry> tools = menu_entries(context.frame, view);
  for (int tool = 0; tool < kEntries; ++tool) {
    if (context.frame.read_only && (tool == kProtocol || tool == kBranches)) continue;
    offered.push_back(tool);
    entries.push_back(tools[static_cast<size_t>(tool)]);
  }
  const int entry = popup_menu(context, "more", {whole.max.x, top}, whole, "", entries, 208);
  if (entry == kMenuOpen) return;
  if (entry >= 0 && entry < sections) navigate(context, section_at(static_cast<size_t>(entry)));
  const int chosen = entry >= sections ? offered[static_cast<size_t>(entry - sections)] : kMenuClosed;
  view.menu = chosen == kProtocol ? TopMenu::protocols : chosen == kSpeed ? TopMenu::speeds : TopMenu::none;
  context.animating = true;
  view.protocol_left = whole.max.x;
  if (chosen == kUntil) view.run_page = RunMenu::Page::until;
  if (chosen == kBranches) view.run_page = RunMenu::Page::branches;
  if (chosen == kStart) ask(context, cmd::ToStart{});
  if (chosen == kEnd) ask(context, cmd::ToEnd{});
  if (chosen == kTheme) ask(context, cmd::ToggleTheme{});
  if (chosen == kSearch) ask(context, cmd::OpenSearch{});
  if (chosen == kLegend) context.selection.legend = 1;
  if (chosen == kHelp) view.help_open = true;
}

}  // namespace paxoscope::ui
