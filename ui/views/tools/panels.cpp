#include "ui/views/tools/panels.h"

#include <algorithm>

#include "kinds/kinds.h"
#include "ui/views/tools/algorithm/algorithm_panel.h"
#include "ui/views/tools/answers/answers_panel.h"
#include "ui/views/tools/causes/journey_view.h"
#include "ui/views/subjects/election/election_view.h"
#include "ui/views/recording/live/live_view.h"
#include "ui/views/tools/metrics/metrics_panel.h"
#include "ui/views/tools/inspector.h"
#include "ui/views/tools/pending/pending_panel.h"
#include "ui/views/common/task_view.h"
#include "ui/views/tools/progress/progress_panel.h"
#include "ui/views/recording/failure_panel.h"
#include "ui/views/recording/prints_panel.h"
#include "ui/views/recording/recording_panel.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/tools/script/steps.h"
#include "ui/views/tools/setup/setup_panel.h"
#include "ui/views/tools/source/source_panel.h"
#include "ui/views/timeline/lab_timeline.h"
#include "ui/views/tools/traitor/tray_view.h"

namespace paxoscope::ui {

DrawPanel draw_ballots, draw_breakpoints, draw_compare, draw_futures, draw_history, draw_history_summary,
    draw_history_plot, draw_search, draw_stores;

namespace {

std::string waiting_futures(const Observation& observation) {
  const auto count =
      std::count_if(observation.futures.begin(), observation.futures.end(), [](const FutureView& future) {
        return future.state == FutureState::pending || future.state == FutureState::accepted;
      });
  return count == 0 ? "" : count > 999 ? "999+" : std::to_string(count);
}

std::string waiting_in_tray(const Observation& observation) {
  const std::vector<TrayEntry>& tray = observation.byzantine.tray;
  const auto count = std::count_if(tray.begin(), tray.end(),
                                   [](const TrayEntry& entry) { return entry.state == TrayState::waiting; });
  return count == 0 ? "" : std::to_string(count);
}

bool has_epochs(const Frame& frame) {
  return frame.observation.has_log && !kind_of(frame.observation).has_fixed_coordinator;
}
bool has_ballot_election(const Frame& frame) {
  return frame.observation.has_ballot_election;
}
bool can_act(const Frame& frame) {
  return !frame.read_only;
}
bool is_recorded(const Frame& frame) {
  return frame.recording != nullptr;
}
bool has_failed(const Frame& frame) {
  return failed_run(frame) != nullptr;
}
bool is_simulated(const Frame& frame) {
  return !is_recorded(frame);
}
/// A client that sends its own messages needs no future at a server.
bool has_futures(const Frame& frame) {
  return is_simulated(frame) ? !frame.observation.byzantine.is_signed : frame.observation.has_shadow_log;
}
bool has_stores(const Frame& frame) {
  return frame.observation.has_log && is_simulated(frame);
}
bool is_live(const Frame& frame) {
  return frame.live != nullptr;
}
bool has_run(const Frame& frame) {
  return frame.run != nullptr;
}
bool has_task(const Frame& frame) {
  return frame.task != nullptr;
}
void draw_task_tool(Context& context, const Rect& area) {
  context.frame.task->draw_task_tool(context, area);
}
bool has_progress(const Frame& frame) {
  return frame.progress != nullptr;
}
bool has_journeys(const Frame& frame) {
  return frame.causes != nullptr && frame.observation.has_log;
}
bool has_debugger(const Frame& frame) {
  return (has_run(frame) || is_recorded(frame)) && frame.debug != nullptr;
}

constexpr auto kTab = PanelPlace::tab, kUnlisted = PanelPlace::unlisted;
constexpr auto kEachRun = PanelScope::each_run, kBothRuns = PanelScope::both_runs;

// clang-format off
constexpr Panel kPanels[] = {
    {.id = PanelId::state, .name = "State", .key = '1', .place = kTab, .scope = kEachRun, .draw = draw_state,
     .in_assignments = true},
    {.id = PanelId::algorithm, .name = "Algorithm", .place = kTab, .applies = has_algorithm,
     .draw = draw_algorithm, .size = PanelSize::one_column, .in_assignments = true},
    {.id = PanelId::pending, .name = "Pending", .key = '6', .place = kTab, .applies = can_act,
     .draw = draw_next, .in_assignments = true, .purpose = PanelPurpose::debugging},
    {.id = PanelId::setup, .name = "Setup", .place = kTab, .scope = kBothRuns, .applies = has_run,
     .draw = draw_setup, .size = PanelSize::two_wide_columns, .purpose = PanelPurpose::experiment},
    {.id = PanelId::task, .name = "Task", .place = kTab, .applies = has_task, .draw = draw_task_tool,
     .in_assignments = true, .purpose = PanelPurpose::experiment},
    {.id = PanelId::servers, .name = "Servers", .place = kTab, .applies = is_live, .draw = draw_live_servers,
     .purpose = PanelPurpose::experiment},
    {.id = PanelId::prints, .name = "Prints", .place = kTab, .applies = has_prints, .draw = draw_prints_panel,
     .lists_events = true, .purpose = PanelPurpose::debugging},
    {.id = PanelId::failure, .name = "Failure", .place = kTab, .applies = has_failed, .draw = draw_failure_panel,
     .lists_events = true, .purpose = PanelPurpose::debugging},
    {.id = PanelId::recording, .name = "Recording", .place = kTab, .applies = is_recorded,
     .draw = draw_recording_panel, .purpose = PanelPurpose::debugging},
    {.id = PanelId::script, .name = "Script", .scope = kBothRuns, .applies = has_script, .draw = draw_script,
     .purpose = PanelPurpose::experiment},
    {.id = PanelId::exam_answers, .name = "Answers", .applies = has_exam_answers, .draw = draw_exam_answers,
     .purpose = PanelPurpose::experiment},
    {.id = PanelId::traitor, .name = "Traitor", .applies = has_run, .draw = draw_traitor_panel,
     .waiting = waiting_in_tray, .purpose = PanelPurpose::experiment},
    {.id = PanelId::futures, .name = "Futures", .key = '2', .scope = kEachRun, .applies = has_futures,
     .draw = draw_futures, .waiting = waiting_futures, .in_assignments = true},
    {.id = PanelId::election, .name = "Election", .key = '9', .scope = kEachRun,
     .applies = has_ballot_election, .draw = draw_election, .figure = StepView::election,
     .in_assignments = true},
    {.id = PanelId::epochs, .key = '4', .scope = kEachRun, .applies = has_epochs, .draw = draw_ballots,
     .size = PanelSize::two_wide_columns, .in_assignments = true},
    {.id = PanelId::journey, .name = "Journey", .scope = kEachRun, .applies = has_journeys, .draw = draw_journey,
     .size = PanelSize::one_column_per_run},
    {.id = PanelId::key_value, .name = "Key-value", .key = '3', .scope = kEachRun, .applies = has_stores,
     .draw = draw_stores, .size = PanelSize::one_column_per_run, .in_assignments = true,
     .purpose = PanelPurpose::clients},
    {.id = PanelId::history, .name = "History", .key = '5', .scope = kEachRun, .draw = draw_history,
     .draw_plots = draw_history_plot, .draw_summary = draw_history_summary,
     .size = PanelSize::any, .in_assignments = true, .purpose = PanelPurpose::clients},
    {.id = PanelId::metrics, .name = "Metrics", .scope = kBothRuns, .applies = has_run, .draw = draw_metrics,
     .draw_plots = draw_metrics_plots, .draw_summary = draw_metrics_summary,
     .purpose = PanelPurpose::clients},
    {.id = PanelId::model_checker, .name = "Model checker", .short_name = "Checker", .key = '7',
     .applies = has_run, .draw = draw_search, .purpose = PanelPurpose::experiment},
    {.id = PanelId::breakpoints, .name = "Breakpoints", .applies = has_debugger, .draw = draw_breakpoints,
     .purpose = PanelPurpose::debugging},
#ifndef __EMSCRIPTEN__
    {.id = PanelId::source, .name = "Source", .applies = has_source_panel, .draw = draw_source_panel,
     .purpose = PanelPurpose::debugging},
#endif
    {.id = PanelId::differences, .name = "Differences", .draw = draw_compare,
     .purpose = PanelPurpose::debugging},
    {.id = PanelId::timeline, .name = "Timeline", .scope = kEachRun, .draw = draw_timeline_tool,
     .size = PanelSize::any, .in_assignments = true},
    {.id = PanelId::why, .name = "Why", .place = kUnlisted, .scope = kEachRun, .draw = draw_why_panel,
     .in_assignments = true},
    {.id = PanelId::invariants, .name = "Invariants", .place = kUnlisted, .scope = kEachRun,
     .draw = draw_invariants, .in_assignments = true},
    {.id = PanelId::progress, .name = "Progress", .place = kUnlisted, .scope = kEachRun, .applies = has_progress,
     .draw = draw_progress_panel},
};
// clang-format on

}  // namespace

std::span<const Panel> panels() {
  return kPanels;
}

}  // namespace paxoscope::ui
