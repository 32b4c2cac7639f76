#include "ui/screens/common/page_screen.h"

#include <algorithm>

#include "ui/chrome/lms_package.h"
#include "ui/chrome/navigation.h"
#include "ui/chrome/search/search_field.h"
#include "ui/kit/open_menu.h"

namespace paxoscope::ui {

Frame PageScreen::page_frame() const {
  static const Scenario kNoScenario;
  static const std::vector<LessonStep> kNoSteps;
  static const Observation kNoObservation;
  static const Timeline kNoTimeline;
  const FrameSetting setting{.scenario = kNoScenario,
                             .lesson = kNoSteps,
                             .reduced_motion = shell_.reduced_motion,
                             .now_s = shell_.now_s};
  return {setting, kNoObservation, kNoTimeline};
}

bool PageScreen::draw() {
  const Rect& view = shell_.view;
  use_phone(view.width() < px(600));
  const Frame frame = page_frame();
  bool animating = false;
  Context context = begin_frame(frame, animating);
  const Rect bar = navigation_area(view), page{{view.min.x, bar.max.y}, view.max};
  if (shell_.searching && phone()) {  // The search takes the whole screen.
    canvas().AddRectFilled(bar.min, bar.max, ink.bg1);
    search_box_ = {{bar.min.x + px(12), bar.min.y + px(6)}, {bar.max.x - px(80), bar.max.y - px(6)}};
    return animating;
  }
  if (!shell_.searching) handle_keys();
  const bool has_bar = presentation_scale() == 0 || shell_.searching;
  if (has_bar) draw_bar(context, bar);
  draw_page(context, has_bar ? page : view);
  if (!shell_.searching) end_frame(context, page);
  return animating;
}

void PageScreen::handle_keys() {
  if (shell_.bar.menu != TopMenu::none || menu_is_open()) return;
  if (key_pressed(ImGuiKey_Escape) && !dismiss_cards() && !take_escape() && section() != Section::home)
    send(cmd::LeaveScreen{});
  for (const unsigned character : typed_shortcuts()) handle_common_key(character);
}

void PageScreen::draw_bar(Context& context, const Rect& area) {
  NavigationBar bar(context, area, shell_.bar, px(phone() ? 52 : 200) + px(closable() ? 44 : 0));
  if (closable() &&
      button(context, "close course", bar.take(phone() ? 44 : 32),
             phone() ? ButtonStyle::plain : ButtonStyle::outline, "Close this page", "", icon::times))
    ask(context, cmd::LeaveScreen{});
  bar.add_help_and_theme();
  // A phone has these in its menu. Elsewhere they lose their words before they leave the bar.
  const auto add_section = [&](Section target, const char* name, const char* shape, float width,
                               float needed) {
    const float room = bar.remaining().width();
    if (phone() || in_lms_package() || room < px(72)) return;
    const bool has_word = room >= px(needed);
    if (button(context, name, bar.take(has_word ? width : 32), ButtonStyle::outline, name,
               has_word ? name : "", shape, true, section() == target))
      navigate(context, target);
  };
  add_section(Section::teachers, "For teachers", icon::graduate, 132, 290);
  add_section(Section::work, "My work", icon::folder, 104, 150);
  const Rect rest = bar.remaining();
  search_box_ = {{std::max(rest.max.x - px(328), area.min.x + px(8)), rest.min.y}, rest.max};
  if (shell_.searching) return;
  if (phone() || rest.width() < px(200))
    bar.add_search_button();
  else if (SearchField::draw_idle(context, bar.take(200)))
    ask(context, cmd::OpenSearch{});
}

HelpWords PageScreen::help(const Frame& /*frame*/) const {
  return {{{"↑  ↓", "scroll"},
           {"Home  End", "scroll to the top or bottom"},
           {"/", "search"},
           {"Esc", "return to the open run"}},
          "Getting around",
          "The course has short lessons, the lab lets you inject faults into a cluster, practice asks "
          "exam-style questions, and Solve answers those that you type. Each section keeps your place when "
          "you switch to another."};
}

void open_teachers_page(Context& context) {
  navigate(context, Section::teachers);
}

}  // namespace paxoscope::ui
