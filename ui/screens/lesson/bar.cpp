#include <algorithm>
#include <cmath>

#include "ui/chrome/marks.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {
namespace {

/// Name and track, and the menu of all others behind them.
void draw_name(Context& context, const Rect& rect, const std::string& track, TopBarView& bar) {
  const std::string& title = context.frame.scenario.title;
  const bool open = bar.menu == TopMenu::scenarios;
  rounded_rect(canvas(), rect, px(6), ink.bg0, ink.line2, px(1));
  const float middle = rect.middle().y;
  text(canvas(), {rect.min.x + px(18), middle}, Align::centre, Font::icon, 13, ink.text2, icon::book);
  const float used = text({rect.min.x + px(34), middle}, Font::semibold, 13, ink.text, title, rect.width() - px(66));
  const float room = rect.width() - px(34 + 10 + 32) - used;
  if (room > px(40)) text({rect.min.x + px(44) + used, middle}, Font::regular, 13, ink.text2, track, room);
  text(canvas(), {rect.max.x - px(18), middle}, Align::centre, Font::icon, 11, ink.text2, icon::chevron_down);
  if (hot_area(context, "scenario picker", rect, "Lesson", title, SemanticRole::button, open)) bar.toggle(TopMenu::scenarios);
}

BarPress draw_phone_lesson_bar(Context& context, const Rect& area, const std::string& track, TopBarView& bar) {
  const float middle = std::round(area.middle().y);
  draw_logo({area.min.x + px(28), middle});
  const BigButton lab{"lesson lab", "Lab", icon::flask, 14, false, true, {}, "Open the lab"};
  const Rect place{{area.max.x - px(88), middle - px(18)}, {area.max.x - px(12), middle + px(18)}};
  const std::string& title = context.frame.scenario.title;
  const Rect search{{place.min.x - px(48), middle - px(22)}, {place.min.x - px(4), middle + px(22)}};
  const Rect spot{{area.min.x + px(4), middle - px(22)}, {search.min.x, middle + px(22)}};
  const float left = area.min.x + px(52), room = spot.max.x - left;
  // A long title takes the track's line as well.
  const SentenceStyle wrapped{13, 17, ink.text, true, 0, Align::left};
  const float height = text_width(Font::semibold, 16, title) > room ? sentence(nullptr, {0, 0}, room, wrapped, title) : 0;
  if (height > 0 && height < px(40)) {
    sentence(&canvas(), {left, middle - height / 2}, room, wrapped, title);
  } else {
    text({left, middle - px(8)}, Font::semibold, 16, ink.text, title, room);
    text({left, middle + px(12)}, Font::regular, 12, ink.text2, track, room);
  }
  if (hot_area(context, "scenario picker", spot, "Lesson", title, SemanticRole::button, bar.menu == TopMenu::scenarios))
    bar.toggle(TopMenu::scenarios);
  if (search_button(context, search, ButtonStyle::plain)) ask(context, Command::Kind::open_search);
  return big_button(context, place, lab) ? BarPress::lab : BarPress::none;
}

}  // namespace

BarPress draw_lesson_bar(Context& context, const Rect& area, const LessonLook& look, const std::string& track,
                         TopBarView& bar) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);
  if (look.form == LessonForm::phone) return draw_phone_lesson_bar(context, area, track, bar);
  const float middle = area.min.y + px(24), top = area.min.y + px(8);
  draw_logo({area.min.x + px(28), area.min.y + 24.5f * scale()});
  text({area.min.x + px(52), middle}, Font::semibold, 16, ink.text, "Paxoscope");
  float right = area.max.x - px(16);
  const auto place = [&](float width) {
    const Rect rect{{right - width, top}, {right, top + px(32)}};
    right = rect.min.x - px(8);
    return rect;
  };
  if (button(context, "help", place(px(32)), ButtonStyle::outline, "Help and shortcuts", "", icon::question, true, bar.help_open))
    bar.help_open = !bar.help_open;
  if (button(context, "theme", place(px(32)), ButtonStyle::outline, next_theme_label(ink.name), "", next_theme_icon(ink.name)))
    ask(context, Command::Kind::toggle_theme);
  if (search_button(context, place(px(32)), ButtonStyle::outline)) ask(context, Command::Kind::open_search);
  BarPress press = BarPress::none;
  const BigButton lab{"lesson lab", "Open the lab", icon::flask, 13}, lecture{"lesson lecture", "Lecture", icon::desktop, 13};
  if (big_button(context, place(width_of(lab, 16)), lab)) press = BarPress::lab;
  if (big_button(context, place(width_of(lecture, 16)), lecture)) press = BarPress::lecture;
  const float left = area.min.x + px(area.width() < px(1200) ? 168 : 304);
  draw_name(context, {{left, top}, {std::min(left + px(520), right - px(8)), top + px(32)}}, track, bar);
  return press;
}

}  // namespace paxoscope::ui
