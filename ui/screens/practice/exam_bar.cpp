#include "ui/screens/practice/exam_bar.h"

#include <cmath>
#include <string>
#include <vector>

#include "ui/chrome/lms_package.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {

ExamBarChoice draw_exam_bar(Context& context, const Rect& area, TopBarView& view, const ExamAttempt& attempt,
                            bool offers_lab) {
  const bool is_practice = attempt.plan().practice,
             has_pass_mark = static_cast<bool>(attempt.assignment().pass_mark);
  const bool small = phone();
  const float middle = std::round((area.min.y + area.max.y) / 2), half = px(small ? 20 : 16);
  float left = area.min.x + px(52), right = area.max.x - px(small ? 12 : 16);
  if (is_practice) {
    const Rect rest = NavigationBar(context, area, view, px(720)).remaining();
    left = rest.min.x, right = rest.max.x;
  } else {  // An exam leads nowhere else.
    canvas().AddRectFilled(area.min, area.max, ink.bg1);
    hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line);
    draw_logo({area.min.x + px(28), middle});
  }
  const auto place = [&](float width) {
    const Rect rect{{right - width, middle - half}, {right, middle + half}};
    right = rect.min.x - px(8);
    return rect;
  };
  ExamBarChoice choice = ExamBarChoice::none;
  if (!small) {
    if (button(context, "help", place(px(32)), ButtonStyle::outline, "Help and shortcuts", "", icon::question,
               true, view.help_open))
      view.help_open = !view.help_open;
    if (button(context, "theme", place(px(32)), ButtonStyle::outline, next_theme_label(ink.name), "",
               next_theme_icon(ink.name)))
      ask(context, cmd::ToggleTheme{});
    if (is_practice && search_button(context, place(px(32)), ButtonStyle::outline))
      ask(context, cmd::OpenSearch{});
    if (!in_lms_package() && !has_pass_mark &&
        button(context, "share", place(px(88)), ButtonStyle::outline, "Share", "Share", icon::share, true,
               view.menu == TopMenu::share))
      view.toggle(TopMenu::share);
  }
  const BigButton lab{"exam lab",    small ? "Lab" : "Open the lab", icon::flask, 13, false, true, {},
                      "Open the lab"};
  if (offers_lab && big_button(context, place(width_of(lab, 14)), lab)) choice = ExamBarChoice::open_lab;
  const bool running = !is_practice && !attempt.asks_name() && !attempt.ended();
  const BigButton end{"exam end",
                      has_pass_mark && !running ? "Close"
                      : small                   ? "End"
                      : is_practice             ? "End practice"
                                                : "End exam",
                      nullptr, 13};
  if (big_button(context, place(width_of(end, 16)), end)) {
    if (running)
      view.toggle(TopMenu::more);
    else
      choice = ExamBarChoice::leave;
  }
  const std::string name = is_practice ? "Practice" : "Exam";
  const float used = is_practice && !small
                         ? 0
                         : text({left, middle - px(small ? 9 : 0)}, Font::semibold, 16, ink.text, name);
  const ImVec2 subject = small ? ImVec2{left, middle + px(11)} : ImVec2{left + used + px(12), middle};
  const std::string topic = attempt.subject();
  if (text_width(Font::regular, small ? 12 : 14, topic) <= right - subject.x)
    text(subject, Font::regular, small ? 12 : 14, ink.text2, topic);
  return choice;
}

ExamBarChoice draw_exam_end_menu(Context& context, const Rect& view, TopBarView& bar,
                                 const ExamAttempt& attempt) {
  std::vector<MenuEntry> entries = {{.label = "End now and show my score"}, {.label = "Continue the exam"}};
  if (!attempt.assignment().pass_mark) entries.push_back({.label = "Leave without a score"});
  const ImVec2 corner{view.max.x - px(420), navigation_area(view).max.y};
  const int chosen =
      popup_menu(context, "end exam", corner, view, "Unanswered questions count as wrong", entries);
  if (chosen != kMenuOpen) bar.menu = TopMenu::none;
  if (chosen == 0) return ExamBarChoice::end_early;
  return chosen == 2 ? ExamBarChoice::leave : ExamBarChoice::none;
}

}  // namespace paxoscope::ui
