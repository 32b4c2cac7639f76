#include "ui/chrome/navigation.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/marks.h"

namespace paxoscope::ui {
namespace {

struct SectionTab {
  Section section;
  const char* title;
  const char* icon;
};
constexpr SectionTab kSectionTabs[] = {{Section::course, "Course", icon::book},
                                       {Section::lab, "Lab", icon::flask},
                                       {Section::practice, "Practice", icon::checked_box},
                                       {Section::solve, "Solve", icon::lightbulb},
                                       {Section::reference, "Reference", icon::map}};
/// Pages have buttons for these, and the other screens have them in their menus.
constexpr SectionTab kOwnSections[] = {{Section::work, "My work", icon::folder},
                                       {Section::teachers, "For teachers", icon::graduate}};
constexpr float kLogoWidth = 52, kSectionsLeft = 158, kMenuButtonWidth = 60;

const SectionTab& section_tab_at(size_t entry) {
  return entry < std::size(kSectionTabs) ? kSectionTabs[entry]
                                         : kOwnSections[entry - std::size(kSectionTabs)];
}

float section_tab_width(const SectionTab& tab) {
  return std::ceil(text_width(Font::semibold, 14, tab.title)) + px(20);
}

/// Breaks `title` at spaces into lines that are at most `width` wide, except for single long words.
std::vector<std::string_view> title_lines(std::string_view title, float css_size, float width) {
  std::vector<std::string_view> lines;
  while (!title.empty()) {
    size_t end = title.size();
    while (text_width(Font::semibold, css_size, title.substr(0, end)) > width) {
      const size_t space = title.rfind(' ', end - 1);
      if (space == std::string_view::npos || space == 0) break;
      end = space;
    }
    lines.push_back(title.substr(0, end));
    title.remove_prefix(std::min(end + 1, title.size()));
  }
  return lines;
}

}  // namespace

Rect navigation_area(const Rect& view) {
  return {view.min, {view.max.x, view.min.y + px(phone() ? 56 : 48)}};
}

float NavigationBar::room_beside_sections(const Rect& area) {
  float room = area.width() - px(kSectionsLeft + 12 + 16);
  for (const SectionTab& tab : kSectionTabs) room -= section_tab_width(tab);
  return room;
}

NavigationBar::NavigationBar(Context& context, const Rect& area, TopBarView& view, float content_width,
                             TopMenu menu)
    : context_(context), view_(view) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);
  const float middle = std::round(area.middle().y), half = control_height() / 2;
  free_ = {{area.min.x + px(kLogoWidth), middle - half}, {area.max.x - px(phone() ? 6 : 16), middle + half}};
  const bool has_room = content_width <= room_beside_sections(area);
  draw_home_link(area, phone() ? content_width + px(232) <= area.width() : has_room);
  if (phone()) {
    draw_menu_button(take(kMenuButtonWidth), menu);
  } else if (in_lms_package()) {
    return;  // A package is one assignment, so it does not lead elsewhere.
  } else if (has_room) {
    draw_sections(area);
  } else if (menu == TopMenu::sections) {
    const Rect rect{free_.min, {free_.min.x + px(kMenuButtonWidth), free_.max.y}};
    draw_menu_button(rect, menu);
    free_.min.x = rect.max.x + px(8);
  }
}

void NavigationBar::draw_home_link(const Rect& area, bool with_name) {
  const float middle = free_.middle().y;
  draw_logo({area.min.x + px(28), middle});
  Rect link{{area.min.x + px(4), free_.min.y}, {area.min.x + px(48), free_.max.y}};
  if (with_name) {
    link.max.x = free_.min.x + text({free_.min.x, middle}, Font::semibold, 16, ink.text, "Paxoscope") + px(8);
    free_.min.x = area.min.x + px(kSectionsLeft);
  }
  if (!in_lms_package() && hot_area(context_, "home", link, "Home", "")) navigate(context_, Section::home);
}

void NavigationBar::draw_sections(const Rect& area) {
  for (const SectionTab& entry : kSectionTabs) {
    const Rect tab{{free_.min.x, area.min.y}, {free_.min.x + section_tab_width(entry), area.max.y}};
    const bool current = entry.section == view_.section;
    text(canvas(), tab.middle(), Align::centre, current ? Font::semibold : Font::regular, 14,
         current || hovered(tab) ? ink.text : ink.text2, entry.title);
    if (current)
      canvas().AddRectFilled({tab.min.x + px(6), tab.max.y - px(2)}, {tab.max.x - px(6), tab.max.y},
                             ink.accent);
    if (hot_area(context_, concat("section tab ", entry.title), tab, concat("Show: ", entry.title), "",
                 SemanticRole::tab, current ? 1 : 0))
      navigate(context_, entry.section);
    free_.min.x = tab.max.x;
  }
  free_.min.x += px(12);
}

void NavigationBar::draw_menu_button(const Rect& rect, TopMenu opens) {
  if (button(context_, "menu", rect, ButtonStyle::filled, "Menu", "Menu", nullptr, true, view_.menu == opens))
    view_.toggle(opens);
}

Rect NavigationBar::take(float css_width) {
  const Rect rect{{free_.max.x - px(css_width), free_.min.y}, free_.max};
  free_.max.x = rect.min.x - px(phone() ? 2 : 8);
  return rect;
}

void NavigationBar::add_help_and_theme() {
  if (phone()) return;
  if (button(context_, "help", take(32), ButtonStyle::outline, "Help and shortcuts", "", icon::question, true,
             view_.help_open))
    view_.help_open = !view_.help_open;
  if (button(context_, "theme", take(32), ButtonStyle::outline, next_theme_label(ink.name), "",
             next_theme_icon(ink.name)))
    ask(context_, cmd::ToggleTheme{});
}

void NavigationBar::add_search_button() {
  if (search_button(context_, take(phone() ? 44 : 32), phone() ? ButtonStyle::plain : ButtonStyle::outline))
    ask(context_, cmd::OpenSearch{});
}

std::vector<MenuEntry> section_entries(Section current) {
  std::vector<MenuEntry> entries;
  for (size_t entry = 0; entry < std::size(kSectionTabs) + std::size(kOwnSections); ++entry) {
    const SectionTab& tab = section_tab_at(entry);
    entries.push_back({.label = tab.title,
                       .icon = tab.icon,
                       .enabled = !in_lms_package(),
                       .checked = tab.section == current});
  }
  return entries;
}

Section section_at(size_t entry) {
  return section_tab_at(entry).section;
}

bool has_book_page(const Frame& frame) {
  return frame.scenario.lesson && find_builtin(frame.scenario.id) != nullptr && !in_lms_package();
}

void draw_sections_menu(Context& context, const Rect& whole, float top, TopBarView& view) {
  std::vector<MenuEntry> entries = section_entries(view.section);
  const size_t sections = entries.size();
  if (has_book_page(context.frame)) entries.push_back({.label = "Read this lesson", .icon = icon::external});
  const size_t destinations = entries.size();
  if (phone()) {
    entries.push_back(
        {.label = next_theme_label(ink.name), .icon = next_theme_icon(ink.name), .separator_above = true});
    entries.push_back({.label = "Help and shortcuts", .icon = icon::question});
  }
  const ImVec2 at{phone() ? whole.max.x : whole.min.x + px(kLogoWidth), top};
  const int chosen = popup_menu(context, "sections", at, whole, "", entries, 208);
  if (chosen == kMenuOpen) return;
  view.menu = TopMenu::none;
  if (chosen == kMenuClosed) return;
  const auto entry = static_cast<size_t>(chosen);
  if (entry < sections) navigate(context, section_at(entry));
  if (entry >= sections && entry < destinations)
    ask_share(context, ShareKind::book, context.frame.scenario.id);
  if (entry == destinations) ask(context, cmd::ToggleTheme{});
  if (entry > destinations) view.help_open = true;
}

void draw_bar_title(const Rect& box, std::string_view title, std::string_view note, ImU32 note_colour) {
  constexpr float kSizes[] = {16, 13, 12, 11};
  const float width = box.width() + px(1);  // Rounding must not wrap a title that just fits.
  std::vector<std::string_view> lines;
  float size = 0, pitch = 0;
  for (const float candidate : kSizes) {
    if (candidate > 13 && !phone()) continue;
    size = candidate;
    pitch = px(size + (size > 13 ? 4 : 2));
    lines = title_lines(title, size, width);
    if (size > 13 ? lines.size() <= 1 : pitch * static_cast<float>(lines.size()) <= box.height() + px(1))
      break;
  }
  const size_t shown =
      std::min(lines.size(), std::max<size_t>(static_cast<size_t>((box.height() + px(1)) / pitch), 1));
  const bool has_note = !note.empty() && pitch * static_cast<float>(shown + 1) <= box.height() + px(1) &&
                        text_width(Font::regular, 12, note) <= width;
  float y = std::round(box.middle().y - pitch * (static_cast<float>(shown) - (has_note ? 0.0f : 1.0f)) / 2);
  for (size_t i = 0; i < shown; ++i, y += pitch) {
    // The last line takes the whole rest, so that a title that still does not fit ends in an ellipsis.
    const std::string_view rest = title.substr(static_cast<size_t>(lines[i].data() - title.data()));
    text({box.min.x, y}, Font::semibold, size, ink.text, i + 1 == shown ? rest : lines[i], width);
  }
  if (has_note) text({box.min.x, y}, Font::regular, 12, note_colour, note);
  if (hovered(box) && (shown < lines.size() || (!note.empty() && !has_note)))
    tooltip(concat(title, note.empty() ? "" : ". ", note));
}

void navigate(Context& context, Section section) {
  ask(context, cmd::Navigate{section});
}

void ask_share(Context& context, ShareKind kind, std::string text) {
  ask(context, cmd::Share{kind, std::move(text)});
}

}  // namespace paxoscope::ui
