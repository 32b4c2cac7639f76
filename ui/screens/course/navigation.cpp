#include "ui/screens/course/navigation.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/search/search_field.h"
#include "ui/chrome/topbar.h"

namespace paxoscope::ui {
namespace {

float title_row_height() {
  return px(phone() ? 56 : 48);
}

bool tabs_have_own_row(const Rect& view) {
  return view.width() < px(860);
}

void draw_section_tabs(Context& context, const Rect& row, NavigationState& state) {
  constexpr const char* kTitles[] = {"Course", "Lab", "Practice", "Reference"};
  const size_t count = std::size(kTitles) - (state.allows_lookup ? 0 : 1);
  float x = row.min.x;
  for (size_t i = 0; i < count; ++i) {
    const auto section = static_cast<CourseSection>(i);
    const bool current = section == state.section;
    const float width = phone() ? std::floor(row.width() / static_cast<float>(count))
                                : std::ceil(text_width(Font::semibold, 14, kTitles[i])) + px(28);
    const Rect tab{{x, row.min.y}, {x + width, row.max.y}};
    text(canvas(), tab.middle(), Align::centre, current ? Font::semibold : Font::regular, 14,
         current || hovered(tab) ? ink.text : ink.text2, kTitles[i]);
    if (current)
      canvas().AddRectFilled({tab.min.x + px(10), tab.max.y - px(2)}, {tab.max.x - px(10), tab.max.y},
                             ink.accent);
    if (hot_area(context, concat("section tab ", kTitles[i]), tab, concat("Show: ", kTitles[i]), "",
                 SemanticRole::tab, current ? 1 : 0))
      state.section = section;
    x += width;
  }
}

}  // namespace

float navigation_height(const Rect& view) {
  return title_row_height() + (tabs_have_own_row(view) ? px(44) : 0);
}

Rect search_field_rect(const Rect& view) {
  const float top = view.min.y + (title_row_height() - control_height()) / 2, bottom = top + control_height();
  if (phone()) return {{view.min.x + px(12), top}, {view.max.x - px(80), bottom}};
  const float right = view.max.x - px(96), first_free = view.min.x + px(tabs_have_own_row(view) ? 168 : 500);
  return {{std::max(first_free, right - px(328)), top}, {right, bottom}};
}

NavigationRequest draw_navigation(Context& context, const Rect& view, NavigationState& state) {
  const Rect bar{view.min, {view.max.x, view.min.y + navigation_height(view)}};
  canvas().AddRectFilled(bar.min, bar.max, ink.bg1);
  if (state.searching && phone()) return NavigationRequest::none;  // The search takes the whole screen.
  hairline(canvas(), {bar.min.x, bar.max.y - px(1)}, {bar.max.x, bar.max.y - px(1)}, ink.line);
  const float middle = std::round(bar.min.y + title_row_height() / 2), size = control_height();
  draw_logo({bar.min.x + px(28), middle});
  text({bar.min.x + px(52), middle}, Font::semibold, 16, ink.text, "Paxoscope");
  const Rect tabs = tabs_have_own_row(view) ? Rect{{bar.min.x + px(8), bar.min.y + title_row_height()},
                                                   {bar.max.x - px(8), bar.max.y}}
                                            : Rect{{bar.min.x + px(168), bar.min.y}, bar.max};
  draw_section_tabs(context, tabs, state);

  const auto square_from_right = [&](float position) {
    const float right = bar.max.x - px(phone() ? 6 : 16) - position * (size + px(phone() ? 4 : 8));
    return Rect{{right - size, middle - size / 2}, {right, middle + size / 2}};
  };
  const ButtonStyle style = phone() ? ButtonStyle::plain : ButtonStyle::outline;
  NavigationRequest request = NavigationRequest::none;
  if (state.allows_lookup && !state.searching &&
      (phone() ? search_button(context, square_from_right(2), style)
               : SearchField::draw_idle(context, search_field_rect(view))))
    request = NavigationRequest::search;
  if (button(context, "theme", square_from_right(1), style, next_theme_label(ink.name), "",
             next_theme_icon(ink.name)))
    ask(context, Command::Kind::toggle_theme);
  if (button(context, "close course", square_from_right(0), style, "Close the map", "", icon::times))
    request = NavigationRequest::close;
  return request;
}

}  // namespace paxoscope::ui
