// The navigation bar, which is at the top of every screen except presentations and exams.
#pragma once

#include <string_view>
#include <vector>

#include "ui/chrome/top_bar_view.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// Returns the place of the bar in `view`.
Rect navigation_area(const Rect& view);

/// Draws the logo and the sections, and hands out the rest of the bar to the screen's own controls.
class NavigationBar {
 public:
  /// The sections move into a Menu button if they would leave less than `content_width` for the screen.
  /// On a phone they always do. That button opens `menu`. A screen that passes another menu than the
  /// sections' adds the button itself, except on a phone.
  NavigationBar(Context& context, const Rect& area, TopBarView& view, float content_width,
                TopMenu menu = TopMenu::sections);

  /// Returns the width that a bar in `area` has for the screen's controls while it shows the sections.
  static float room_beside_sections(const Rect& area);

  /// Returns the place for one control, from right to left.
  Rect take(float css_width);
  /// Adds the buttons for help and the theme. A phone has them in its menu instead.
  void add_help_and_theme();
  void add_search_button();
  /// Returns what is left between the sections and the controls.
  [[nodiscard]] Rect remaining() const { return free_; }

 private:
  void draw_home_link(const Rect& area, bool with_name);
  void draw_sections(const Rect& area);
  void draw_menu_button(const Rect& rect, TopMenu opens);

  Context& context_;
  TopBarView& view_;
  Rect free_;
};

/// Returns one menu entry per section, in the order of section_at().
std::vector<MenuEntry> section_entries(Section current);
Section section_at(size_t entry);
/// Draws the menu that the Menu button opens.
void draw_sections_menu(Context& context, const Rect& whole, float top, TopBarView& view);

/// Draws a title in `box`, with `note` under it if there is room. A long title is set smaller and wraps.
void draw_bar_title(const Rect& box, std::string_view title, std::string_view note, ImU32 note_colour);

/// Returns whether the book has a page for the frame's scenario, and is within reach.
bool has_book_page(const Frame& frame);

void navigate(Context& context, Section section);
/// Asks the current screen to hand something to the platform.
void ask_share(Context& context, ShareKind kind, std::string text = {});

}  // namespace paxoscope::ui
