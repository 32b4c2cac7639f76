#include "ui/screens/lab/lab_export.h"

#include "analysis/story/story_slides.h"
#include "base/text.h"
#include "engine/debug/diagnosis.h"
#include "engine/export/diagrams.h"
#include "engine/export/trace.h"
#include "engine/recording/live_trace.h"
#include "engine/run/experiment_file.h"
#include "lesson/story_lesson.h"
#include "trace/text_pool.h"
#include "ui/screens/lab/lab_model.h"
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

Result<std::unique_ptr<Run>> copy_for_author(const LabModel& lab) {
  if (lab.runs.current() == nullptr) return fail("Only a simulated run can be made into a lesson.");
  RunOptions options = lab.runs.current()->options();
  options.right = RightSide{kNobody};
  return lab.runs.copy(options);
}

Result<Scenario> make_story_lesson(const LabModel& lab) {
  if (lab.runs.current() == nullptr) return fail("Only a simulated run can be made into a lesson.");
  return lab.runs.copy(current_options(*lab.runs.current())).and_then([&](const std::unique_ptr<Run>& copy) {
    return story_slides(*copy, lab.subjects.choice(), lab.comparison.names())
        .and_then([&](std::vector<ToldMoment> slides) { return story_lesson(*copy, std::move(slides)); });
  });
}

void share_from_lab(LabModel& lab, const cmd::Share& command) {
  if (command.kind == ShareKind::command_line) {
    lab.shell.notice.dismiss();
    lab.add_notice(concat("Run this in your terminal: `", traces::without_markup(command.text), "`"));
  }
  if (!command.text.empty()) return lab.shell.share({command.kind, command.text});
  if (lab.shell.bar.on_white) use_theme(ThemeName::light);  // The next frame sets its own theme again.
  const Frame frame = lab.frame();
  if (command.kind == ShareKind::logs_svg && lab.shell.bar.exports_figure)
    return lab.shell.share({command.kind, export_view(frame, lab.shell.bar.figure, lab.selection)});
  const auto text = export_text(command.kind, frame, lab.player.simulator(), lab.timeline_view,
                                lab.borrows() ? lab.runs.borrowed()->scenario() : frame.scenario);
  if (!text) return lab.shell.notice.show_error(text.error().text);
  const Run* run = lab.player.simulator();
  const bool is_own = run != nullptr && (!user_actions(*run).empty() || run->scenario().topic == kOwnTopic);
  lab.shell.share({command.kind, *text, is_own ? experiment_title(*run) : ""});
}

}  // namespace paxoscope::ui
