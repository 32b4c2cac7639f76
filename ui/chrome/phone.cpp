#include "ui/chrome/phone.h"

#include <cmath>

#include "ui/chrome/navigation.h"
#include "ui/chrome/topbar.h"
#include "ui/kit/bar_button.h"
#include "ui/views/common/task_view.h"

namespace paxoscope::ui {

void draw_phone_bar(Context& context, const Rect& area, TopBarView& view) {
  NavigationBar bar(context, area, view, area.width(), TopMenu::more);
  if (button(context, "share", bar.take(44), ButtonStyle::plain, "Share", "", icon::share, true,
             view.menu == TopMenu::share))
    view.toggle(TopMenu::share);
  if (view.test_left && button(context, "back to test", bar.take(44), ButtonStyle::plain, "Back to the test run", "", icon::reply))
    ask(context, cmd::ReturnToTest{});
  if (view.lesson_left &&
      button(context, "back to lesson", bar.take(44), ButtonStyle::plain, "Back to the lesson", "", icon::book))
    ask(context, cmd::ReturnToLesson{});
  draw_scenario_picker(context, bar.remaining(), view);
}

void draw_phone_controls(Context& context, const Rect& row, PhoneSheet& sheet) {
  canvas().AddRectFilled(row.min, row.max, ink.bg1);
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  const bool playing = context.frame.playing, acts = !context.frame.read_only;
  const float gap = px(6), middle = std::round(row.middle().y);
  const float pitch = std::floor((row.width() - px(16) + gap) / (acts ? 5.0f : 4.0f));
  float x = row.min.x + px(8);
  const auto press = [&](const char* key, BarButton look) {
    const Rect rect{{x, middle - px(22)}, {x + pitch - gap, middle + px(22)}};
    x += pitch;
    if (bar_button_width(look) - px(12) > rect.width()) look.icon = nullptr;
    return bar_button(context, key, rect, look);
  };
  const auto toggle = [&](const char* word, const char* shape, PhoneSheet which) {
    if (!press(word, {.word = word, .icon = shape, .style = ButtonStyle::filled, .selected = sheet == which, .toggles = true}))
      return;
    sheet = sheet == which ? PhoneSheet::none : which;
    context.animating = true;
  };
  if (press("step back", {.word = "Back", .icon = icon::step_back, .label = "Step back"}))
    ask(context, cmd::StepBack{});
  if (press("play", {.word = playing ? "Pause" : "Play",
                     .icon = playing ? icon::pause : icon::play,
                     .style = context.frame.task != nullptr ? ButtonStyle::outline : ButtonStyle::primary,
                     .enabled = can_play_on(context.frame)}))
    playing ? ask(context, cmd::Pause{}) : ask(context, cmd::Play{});
  if (press("step", {.word = "Step", .icon = icon::step_forward, .label = "Step forward", .enabled = can_play_on(context.frame)}))
    ask(context, cmd::Step{});
  if (acts) toggle("Act", icon::bolt, PhoneSheet::actions);
  toggle("Tools", icon::bars, PhoneSheet::tools);
}

}  // namespace paxoscope::ui
