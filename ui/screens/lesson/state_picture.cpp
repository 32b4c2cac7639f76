#include "ui/screens/lesson/state_picture.h"

#include <algorithm>

#include "ui/views/logs/state_table/state_table.h"

namespace paxoscope::ui {

void draw_lesson_state(Context& context, const Rect& area, LessonLook& look) {
  // Without the cluster, a task's tools are used on the rows of the logs. The table cannot emphasize entries.
  if (one_value(look.seen) || !has_state_table(look.seen) || look.no_stage || look.emphasis != nullptr)
    return draw_lesson_logs(context, area, look);
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const float margin = std::max(0.0f, area.width() - px(720)) / 2;
  draw_state_table(of_look, {{area.min.x + margin, area.min.y}, {area.max.x - margin, area.max.y}});
}

}  // namespace paxoscope::ui
