#include "ui/screens/lab/lab_export.h"

#include "engine/debug/diagnosis.h"
#include "engine/export/diagrams.h"
#include "engine/export/trace.h"
#include "engine/recording/live_trace.h"
#include "engine/run/experiment_file.h"
#include "ui/screens/lesson/host/handout.h"
#include "ui/views/figures/figure.h"
#include "ui/views/figures/focus_figure.h"
#include "ui/views/figures/pictures.h"
#include "ui/views/log_column/future_selection.h"
#include "ui/views/recording/tested_frame.h"

namespace paxoscope::ui {
namespace {

Result<std::string> export_simulation(ShareKind kind, Run& run, const TimelineView& sight,
                                      const Scenario& lesson) {
  switch (kind) {
    case ShareKind::mermaid:
      return mermaid_diagram(run, sight.from_us, sight.to_us);
    case ShareKind::shiviz:
      return shiviz_log(run);
    case ShareKind::state_trace:
      return latest_live_trace(run);
    case ShareKind::trace:
      return latest_trace(run);
    case ShareKind::bug_report:
      return problem_report(run);
    case ShareKind::scenario_file:
      return experiment_file(run);
    case ShareKind::lms_package:
      return run.scenario().title;
    case ShareKind::handout: {
      RunOptions options;
      options.seed = run.options().seed;
      return lesson_sheet(lesson, options);
    }
    default:
      return std::string();
  }
}

}  // namespace

Result<std::string> export_text(ShareKind kind, const Frame& frame, Run* run, const TimelineView& sight,
                                const Scenario& lesson) {
  if (kind == ShareKind::cluster_svg) return stage_svg(frame);
  if (kind == ShareKind::logs_svg) return logs_svg(frame);
  if (kind == ShareKind::timeline_svg && tested_run(frame) != nullptr)
    return figure_svg(frame, timeline_figure(frame, sight));
  if (kind == ShareKind::timeline_svg)
    return timeline_svg(frame.observation, frame.timeline, frame.scenario.title, sight);
  if (run == nullptr) return std::string();
  return export_simulation(kind, *run, sight, lesson);
}

std::string export_view(const Frame& frame, StepView view, const Selection& selection) {
  const FutureLife* life = selected_life(frame.observation, selection);
  return figure_svg(frame, focus_figure(frame, {.focus = {view, life != nullptr ? life->id : ""}}));
}

}  // namespace paxoscope::ui
