#include "ui/screens/lab/lab_model.h"

#include "base/text.h"
#include "engine/link/link.h"
#include "engine/run/place_text.h"
#include "ui/views/common/server_following.h"
#include "ui/views/log_column/log_area.h"
#include "ui/views/tools/script/steps.h"
#include "ui/views/tools/setup/setup_panel.h"

namespace paxoscope::ui {

bool LabModel::compares() const {
  return player.simulator() != nullptr && player.simulator()->beside() != nullptr;
}

Layout LabModel::layout() const {
  if (subjects.subject()) return subjects.layout(shell.view, workspace.presenting);
  return workspace.layout(shell.view, compares(), subjects.has_subjects());
}

Frame LabModel::frame() const {
  Frame frame = player.frame(shell);
  frame.hidden = &run_menu.hidden;
  frame.debug = &debugger.state();
  if (frame.run != nullptr) frame.answers = &predictions.answers();
  marked.add_to(frame);
  analysis.add_to(frame);
  if (live) live->add_to(frame);
  return frame;
}

bool LabModel::has_unsaved_work() {
  return has_unapplied_setup(memory) || subjects.vote().has_pending_votes();
}

void LabModel::refresh() {
  const bool read = player.refresh([&](const Observation& last) { return log_area_window(memory, last); });
  const Run* run = player.simulator();
  if (compares()) comparison.refresh(*run, player.observation(), read);
  if (!read) return;
  marked.refresh(*player.source());
  if (run != nullptr) predictions.refresh(*run);
  if (!borrows() || !runs.borrowed()->hides_future()) return;
  for (LessonStep& step : player.narration()) {
    if (step.state != LessonState::to_come) continue;
    step.title = "…";
    step.text.clear();
  }
}

bool LabModel::analyse(const Layout& layout) {
  const Run* run = player.simulator();
  if (const Recording* recording = player.source() != nullptr ? player.source()->recording() : nullptr)
    analysis.update(*recording);
  if (run == nullptr) return false;
  const bool shows_verdict = !(borrows() && runs.borrowed()->hides_future()) && !has_open_question(frame()) &&
                             !subjects.vote().is_open();
  const bool playing = player.playback().playing();
  const bool wants_repair = (workspace.shows_tool(layout) && workspace.shows_panel(PanelId::progress)) ||
                            (view() && subjects.view().told().wants_repair);
  const bool is_busy = analysis.update(run->simulation(), playing, shows_verdict, wants_repair);
  return (compares() &&
          comparison.analysis().update(run->beside()->simulation(), playing, shows_verdict, wants_repair)) ||
         is_busy;
}

bool LabModel::intercept(const Command& command) {
  debugger.observe(command);
  return live && live->apply(command, player);
}

void LabModel::add_notice(const std::string& message) {
  if (message.empty()) return;
  shell.notice.add_notice(message);
  announcer.skip(player.source()->event());
}

void LabModel::add_brief_notice(const std::string& message) {
  add_notice(message);
  shell.notice.expire_after_reading(shell.now_s);
}

void LabModel::show_warnings() {
  if (const Run* run = player.simulator()) add_notice(run_warnings(*run));
}

void LabModel::report_skipped_on_right(size_t known) {
  const Run& run = *player.simulator();
  if (const std::vector<SkippedAction> skipped = run.skipped_actions(true); skipped.size() > known)
    add_notice("On the right, " +
               failure_sentence(skipped[known].action, skipped[known].reason, run.names()));
}

void LabModel::select_server(ServerId id) {
  selection.server = id;
  stop_following_servers(memory);
  workspace.choose_panel(PanelId::state);
}

void LabModel::show_linked_view(Subject view) {
  if (subjects.has(view)) return subjects.open(view);
  add_notice(concat("The link names the view “", view_name(view), "”, which this run does not have."));
}

void LabModel::show_marked_moment() {
  if (!marked.is_set()) return;
  subjects.open(std::nullopt);
  workspace.choose_panel(PanelId::differences);
  if (workspace.maximized != LabPart::none) workspace.show_panel(PanelId::differences);
  player.invalidate();
}

void LabModel::unmark() {
  marked.clear();
  workspace.close_panel(PanelId::differences);
}

}  // namespace paxoscope::ui
