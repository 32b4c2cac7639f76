#include "ui/chrome/time_bar.h"

#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/views/common/task_view.h"
#include "ui/views/timeline/lab_timeline.h"
#include "ui/views/timeline/overview.h"

namespace paxoscope::ui {
namespace {

/// Draws Run until and the branches at the right of `row`, and returns where they begin.
float draw_run_menus(Context& context, const Rect& row, RunMenu& menu) {
  const float top = std::round(row.middle().y) - px(16), bottom = top + px(32);
  float right = row.max.x;
  if (context.frame.task != nullptr) return right - px(8);
  if (context.frame.run != nullptr) {
    const Rect branches{{right - px(row.width() >= px(760) ? 136 : 32), top}, {right, bottom}};
    draw_branch_button(context, branches, menu);
    right = branches.min.x - px(4);
  }
  const Rect until{{right - px(100), top}, {right, bottom}};
  draw_until_button(context, until, menu);
  return until.min.x - px(8);
}

/// Draws the event's number, the strip and the clock into `row`.
void draw_position(Context& context, const Rect& row, bool labelled) {
  const Frame& frame = context.frame;
  const TaskView* task = frame.task;
  const char* unit = task != nullptr ? "Move" : "Event";
  const uint64_t position = task != nullptr ? task->move : frame.observation.event.number;
  const uint64_t last = task != nullptr ? task->moves : frame.timeline.last_event;
  const float middle = std::round(row.middle().y), top = middle - px(16), bottom = middle + px(16);
  // The width follows the number of digits only, so that the strip stays still while the run plays.
  const std::string widest(std::to_string(last).size(), '0');
  const float events =
      std::ceil(text_width(Font::regular, 13, concat(unit, " ", widest, " of ", widest))) + px(2);
  text({row.min.x, middle}, Font::regular, 13, ink.text2, concat(unit, " ", position, " of ", last));
  context.semantics.add("event number", SemanticRole::text, unit, concat(position, " / ", last),
                        Rect{{row.min.x, top}, {row.min.x + events, bottom}});
  const std::string time = task != nullptr ? "" : time_label(frame.shown_us);
  const float clock =
      std::ceil(text(canvas(), {row.max.x, middle}, Align::right, Font::mono, 13, ink.accent, time));
  if (!time.empty())
    context.semantics.add("time", SemanticRole::text, "Time", time,
                          Rect{{row.max.x - clock, top}, {row.max.x, bottom}});
  const float half = px(labelled ? 12 : 5);
  const Rect strip{{row.min.x + events + px(12), middle - half}, {row.max.x - clock - px(12), middle + half}};
  if (strip.width() > px(40))
    draw_overview(context, strip, {{strip.min.x, middle - px(22)}, {strip.max.x, middle + px(22)}}, labelled);
}

}  // namespace

void draw_timeline_area(Context& context, const Rect& area, RunMenu& menu) {
  choose_timeline_order(context);
  const float split = area.min.y + px(44), middle = area.min.y + px(22);
  const Rect diagram{{area.min.x, split}, area.max};
  draw_chosen_timeline(context, diagram);
  float left = area.min.x + px(16);
  left += std::ceil(text({left, middle}, Font::semibold, 14, ink.text, "Timeline")) + px(12);
  left = draw_order_switch(context, {left, middle}) + px(16);
  // The header ends with the lab's Maximize button, or with the wider Restore.
  float right =
      draw_timeline_export(context, {area.max.x - px(area.height() > px(400) ? 138 : 44), middle}) - px(4);
  // The clocks' options take the place of the run's menus and position, unless there is room for all.
  const float options_right =
      draw_header_clock_options(context, {{left, area.min.y}, {right, split}}, diagram);
  if (std::exchange(left, options_right) != options_right && right - left < px(520)) return;
  right = draw_run_menus(context, {{left, area.min.y}, {right, split}}, menu);
  right = draw_test_toggles(context, {right, middle});
  draw_position(context, {{left, area.min.y}, {right, split}}, false);
}

void draw_scrubber(Context& context, const Rect& row, RunMenu& menu, bool offers_tool) {
  choose_timeline_order(context);
  canvas().AddRectFilled(row.min, row.max, ink.bg1);
  const float top = std::round(row.middle().y) - px(16);
  float left = row.min.x + px(16), right = row.max.x - px(16);
  if (offers_tool && !phone()) {
    const BarButton look{.word = "Timeline", .label = "Show the timeline"};
    const Rect rect{{left, top}, {left + bar_button_width(look), top + px(32)}};
    if (bar_button(context, "show timeline", rect, look)) ask(context, cmd::ShowPanel{PanelId::timeline});
    left = rect.max.x + px(12);
  }
  if (!phone()) right = draw_run_menus(context, {{left, row.min.y}, {right + px(8), row.max.y}}, menu);
  draw_position(context, {{left, row.min.y}, {right, row.max.y}}, true);
}

}  // namespace paxoscope::ui
