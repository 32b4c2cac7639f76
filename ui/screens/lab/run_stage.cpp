#include "ui/screens/lab/run_stage.h"

#include <algorithm>

#include "ui/kit/widgets.h"
#include "ui/screens/lab/step_bar.h"
#include "ui/views/state_area/log_area.h"

namespace paxoscope::ui {
namespace {

/// A phone's sentence needs the whole width, so its buttons stand in the cluster's heading.
Rect step_buttons_row(const RunLayout& layout) {
  const Rect &step = layout.step, &cluster = layout.cluster;
  if (phone()) return {cluster.min, {cluster.max.x - px(8), cluster.min.y + px(kStageHeading)}};
  return {{step.min.x, step.min.y + px(8)}, {step.max.x - px(16), step.min.y + px(36)}};
}

}  // namespace

void draw_run_stage(Context& context, const RunLayout& layout, const Observation& cluster, StageStyle style) {
  if (layout.step.width() > 0) {
    const float buttons_left = draw_step_bar(context, layout.step, step_buttons_row(layout));
    if (phone()) style.heading_right = buttons_left;
  }
  const auto first_command = static_cast<std::ptrdiff_t>(context.commands.size());
  if (layout.cluster.width() > 0) {
    const Frame frame = context.frame.with(cluster, context.frame.timeline);
    Context lagging = context.with(frame);
    draw_stage(lagging, layout.cluster, style);
  }
  if (const Rect& logs = layout.logs; logs.width() > 0) {
    draw_log_area(context, logs);
    const bool beside = logs.min.x >= layout.cluster.max.x;
    hairline(canvas(), logs.min, beside ? ImVec2{logs.min.x, logs.max.y} : ImVec2{logs.max.x, logs.min.y},
             ink.line);
  }
  const auto commands = context.commands.begin() + first_command, end = context.commands.end();
  if (std::any_of(commands, end, is_command<cmd::SelectServer>) &&
      std::none_of(commands, end, is_command<cmd::ShowPanel>))
    ask(context, cmd::ShowPanel{PanelId::state});
}

}  // namespace paxoscope::ui
