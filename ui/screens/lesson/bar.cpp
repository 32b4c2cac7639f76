#include <algorithm>
#include <cmath>

#include "ui/chrome/navigation.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {
namespace {

constexpr float kNamePadding = 66;  ///< its icon and its arrow

/// Name and track, and the menu of all others behind them.
void draw_name(Context& context, const Rect& rect, const std::string& track) {
  const std::string& title = context.frame.scenario.title;
  if (phone()) {
    draw_bar_title(rect, title, track, ink.text2);
  } else {
    rounded_rect(canvas(), rect, px(6), ink.bg0, ink.line2, px(1));
    const float middle = rect.middle().y;
    text(canvas(), {rect.min.x + px(18), middle}, Align::centre, Font::icon, 13, ink.text2, icon::book);
    const Rect words{{rect.min.x + px(34), rect.min.y}, {rect.max.x - px(kNamePadding - 34), rect.max.y}};
    draw_bar_title(words, title, "", 0);
    const float after = words.min.x + text_width(Font::semibold, 13, title) + px(10);
    if (after + text_width(Font::regular, 13, track) <= words.max.x) text({after, middle}, Font::regular, 13, ink.text2, track);
    text(canvas(), {rect.max.x - px(18), middle}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
  }
  if (hot_area(context, "scenario picker", rect, "Lesson", title)) navigate(context, Section::course);
}

}  // namespace

BarPress draw_lesson_bar(Context& context, const Rect& area, const std::string& track, TopBarView& view) {
  const bool is_draft = view.editing == LessonEditing::draft, is_own = view.editing == LessonEditing::own;
  const char *way_out = is_draft ? "Back to the editor" : "Open the lab", *way_out_icon = is_draft ? icon::reply : icon::flask;
  if (phone()) {
    NavigationBar bar(context, area, view, area.width());
    const bool lab = button(context, "lesson lab", bar.take(44), ButtonStyle::plain, way_out, "", way_out_icon);
    bar.add_search_button();
    draw_name(context, bar.remaining(), track);
    return lab ? BarPress::lab : BarPress::none;
  }
  const BigButton lab{"lesson lab", way_out, way_out_icon, 13, is_draft}, lecture{"lesson lecture", "Lecture", icon::desktop, 13};
  const BigButton edit{"lesson edit", "Edit", icon::pencil, 13};
  const float title = std::ceil(text_width(Font::semibold, 13, context.frame.scenario.title)) + px(kNamePadding);
  const bool has_page = has_book_page(context.frame);
  NavigationBar bar(context, area, view, px(4 * 40 + 16 + (has_page ? 40 : 0)) + width_of(lab, 16) + width_of(lecture, 16) +
                    (is_own ? width_of(edit, 16) + px(8) : 0) + title);
  bar.add_help_and_theme();
  bar.add_search_button();
  if (button(context, "lesson figure", bar.take(32), ButtonStyle::outline, "Export a figure", "", icon::camera, true, view.menu == TopMenu::share))
    view.toggle(TopMenu::share);
  if (has_page && button(context, "lesson book", bar.take(32), ButtonStyle::outline, "Read this lesson", "", icon::book))
    ask_share(context, ShareKind::book, context.frame.scenario.id);
  BarPress press = BarPress::none;
  if (big_button(context, bar.take(width_of(lab, 16) / scale()), lab)) press = BarPress::lab;
  if (big_button(context, bar.take(width_of(lecture, 16) / scale()), lecture)) press = BarPress::lecture;
  if (is_own && big_button(context, bar.take(width_of(edit, 16) / scale()), edit)) ask(context, cmd::EditLesson{});
  const Rect rest = bar.remaining();
  draw_name(context, {rest.min, {std::min(rest.min.x + title + std::ceil(text_width(Font::regular, 13, track)) + px(12), rest.max.x), rest.max.y}}, track);
  return press;
}

}  // namespace paxoscope::ui
