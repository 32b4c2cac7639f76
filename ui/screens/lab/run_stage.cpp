#include "ui/screens/lab/run_stage.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/magnified.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/step_bar.h"
#include "ui/views/log_column/log_area.h"

namespace paxoscope::ui {
namespace {

Rect heading_of(const Rect& part) {
  return {part.min, {part.max.x, part.min.y + px(kStageHeading)}};
}

/// A tall step has room for larger text, and has its buttons at its foot.
void draw_step(Context& context, const Rect& step, bool is_lecture) {
  constexpr float kLectureZoom = 1.25f;
  const bool tall = step.height() > px(200);
  const Magnified magnified(tall         ? std::max(std::floor(step.width() / px(32)) / 8, 1.0f)
                            : is_lecture ? kLectureZoom
                                         : 1);
  const float top = tall ? step.max.y - px(40) : step.min.y + px(8);
  const Rect row{{step.min.x, top}, {step.max.x - px(16), top + px(28)}};
  draw_step_bar(context, tall ? Rect{{step.min.x, step.min.y + px(6)}, {step.max.x, top}} : step, row);
}

}  // namespace

float draw_run_stage(Context& context, const RunLayout& layout, const Observation& cluster, StageStyle style,
                     const MaximizeButtons& buttons) {
  const bool maximized = buttons.layout.maximized != LabPart::none, has_cluster = layout.cluster.width() > 0;
  const auto servers = static_cast<float>(cluster.servers.size());
  const float zoom = has_cluster ? buttons.zoom(layout.cluster, {400, servers > 7 ? 480.0f : 400.0f})
                                 : buttons.zoom(layout.logs, {420, std::max(320.0f, 110 + 42 * servers)});
  if (const Rect& step = layout.step; step.width() > 0 && !phone()) {
    draw_step(context, step, buttons.layout.is_lecture);
    const bool beside = step.max.x == layout.cluster.min.x;
    if (maximized)
      hairline(canvas(), beside ? layout.cluster.min : step.min,
               {step.max.x, beside ? step.max.y : step.min.y}, ink.line);
  }
  const Magnified magnified(zoom);
  const Rect heading = heading_of(layout.cluster);
  if (has_cluster) style.heading_right = buttons.draw(context, LabPart::cluster, heading, "the cluster");
  // A phone's sentence needs the whole width, so its buttons stand in the cluster's heading.
  if (layout.step.width() > 0 && phone()) {
    const float right = (has_cluster ? style.heading_right : heading.max.x) - px(4);
    style.heading_right = draw_step_bar(context, layout.step, {heading.min, {right, heading.max.y}});
  }
  const auto first_command = static_cast<std::ptrdiff_t>(context.commands.size());
  if (has_cluster) {
    const Frame frame = context.frame.with(cluster, context.frame.timeline);
    Context lagging = context.with(frame);
    draw_stage(lagging, layout.cluster, style);
  }
  if (const Rect& logs = layout.logs; logs.width() > 0) {
    draw_log_area(context, logs, buttons.draw(context, LabPart::logs, heading_of(logs), "the logs"),
                  maximized ? style.name : "");
    const bool beside = logs.min.x >= layout.cluster.max.x;
    if (!maximized)
      hairline(canvas(), logs.min, beside ? ImVec2{logs.min.x, logs.max.y} : ImVec2{logs.max.x, logs.min.y},
               ink.line);
  }
  const auto commands = context.commands.begin() + first_command, end = context.commands.end();
  if (!maximized && std::any_of(commands, end, is_command<cmd::SelectServer>) &&
      std::none_of(commands, end, is_command<cmd::ShowPanel>))
    ask(context, cmd::ShowPanel{PanelId::state});
  return magnification();
}

}  // namespace paxoscope::ui
