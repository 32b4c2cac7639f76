#include "ui/screens/lab/lab_loader.h"

#include <algorithm>
#include <utility>

#include "analysis/story/demonstrations.h"
#include "base/overloaded.h"
#include "engine/file/setup_edit.h"
#include "engine/recording/recording.h"
#include "engine/run/experiment_file.h"
#include "ui/chrome/lab_menu.h"
#include "ui/views/menus/cluster_sizes.h"
#include "ui/views/timeline/clock_timeline.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// Returns the cluster size that comes with choosing `protocol`, or 0 if the size stays.
uint32_t size_after_choosing(const std::string& protocol, const Run& run) {
  const Scenario& scenario = run.scenario();
  // An untouched empty lab takes a size at which the protocol has no server to spare.
  const auto sizes = usual_sizes(protocol);
  if (scenario.id == kEmptyLab && scenario.edited_source.empty() && run.options().servers == 0 &&
      std::find(sizes.begin(), sizes.end(), scenario.world.servers.size()) == sizes.end())
    return sizes.front();
  return size_for_protocol(scenario.world, protocol);
}

}  // namespace

void LabLoader::show(std::unique_ptr<Run> run, bool keeps_previous) {
  keeps_previous ? lab_.runs.replace_undoably(std::move(run)) : lab_.runs.replace(std::move(run));
  lab_.workspace.reset();
  lab_.subjects.attach(nullptr);  // This closes the subject without reading the old run, which may be gone.
  show_current();
  lab_.tested.reset();
  // A ready-made comparison opens at its first step.
  if (const Run* shown = lab_.runs.current();
      shown != nullptr && shown->event() == 0 && is_ready_made_comparison(*shown)) {
    lab_.subjects.open(Subject::logs);
    lab_.presses = 1;
  }
}

void LabLoader::show_source(std::unique_ptr<RunSource> source) {
  lab_.runs.replace(nullptr);
  lab_.workspace.reset();
  lab_.subjects.attach(nullptr);
  const Recording* recording = source ? source->recording() : nullptr;
  start(std::move(source));
  lab_.tested.reset();
  if (const TestedRun* test = recording != nullptr ? recording->tested_run() : nullptr;
      test != nullptr && !test->passed()) {
    lab_.workspace.choose_panel(PanelId::failure);
    lab_.workspace.sheet = PhoneSheet::tools;  // Only a phone keeps it.
  }
  if (recording != nullptr && recording->truncated()) lab_.add_notice(recording->warnings().front());
}

void LabLoader::show_live(std::unique_ptr<Recording> recording, std::string trace) {
  Recording& shown = *recording;
  show_source(std::move(recording));
  lab_.live.emplace(shown, std::move(trace));
}

void LabLoader::show_still(StillFrame still) {
  show(nullptr);
  if (still.view_from_us >= 0) {
    lab_.timeline_view.from_us = still.view_from_us;
    lab_.timeline_view.to_us = still.view_to_us;
  }
  lab_.followed_us = still.shown_us;
  if (!still.observation.servers.empty()) lab_.selection.server = still.observation.servers.front().id;
  lab_.player.show_still(std::move(still));
}

void LabLoader::show_copy(std::unique_ptr<Run> run) {
  lab_.runs.replace_with_copy(std::move(run));
  show_current();
}

void LabLoader::restart_in_place() {
  const ServerId selected = lab_.selection.server;
  const std::optional<Stop> watched = lab_.debugger.state().watched;
  show_current();
  if (server_of(lab_.player.observation(), selected) != nullptr) lab_.selection.server = selected;
  if (watched) lab_.debugger.apply(cmd::Watch{format_stop(*watched)});
}

void LabLoader::show_edited(std::unique_ptr<Run> run, bool is_undoable) {
  is_undoable ? lab_.runs.replace_with_edited(std::move(run)) : lab_.runs.set(std::move(run));
  restart_in_place();
}

void LabLoader::show_renamed(std::unique_ptr<Run> run) {
  lab_.runs.set(std::move(run));
  restart_in_place();
}

void LabLoader::show_reloaded(std::unique_ptr<Run> run, const std::string& notice) {
  lab_.runs.replace_undoably(std::move(run));
  restart_in_place();
  lab_.add_brief_notice(notice);
  lab_.show_warnings();
}

void LabLoader::borrow(BorrowedRun lesson) {
  lab_.runs.borrow(std::move(lesson));
  lab_.workspace.reset();
  lab_.subjects.attach(nullptr);
  show_current();
}

void LabLoader::end_borrowing(bool keep_actions) {
  if (!lab_.borrows()) return;
  lab_.runs.end_borrowing(keep_actions);
  show_current();
}

void LabLoader::start(std::unique_ptr<RunSource> source) {
  if (source) source->pause_at(lab_.run_menu.pauses);
  const Recording* shown =
      lab_.player.source() != nullptr && !lab_.live ? lab_.player.source()->recording() : nullptr;
  if (shown != nullptr && shown->tested_run() != nullptr) lab_.tested = lab_.player.take_source();
  lab_.live.reset();
  Run* run = source ? source->simulator() : nullptr;
  if (const Demonstration* demonstration = run != nullptr ? find_demonstration(run->scenario()) : nullptr) {
    lab_.workspace.choose_panel(PanelId::state);  // Its script has no narration.
    if (lab_.view() && run->event() == 0 && run->journal().empty()) run->seek_time(demonstration->opens_us);
  }
  lab_.player.show(std::move(source));
  lab_.subjects.attach(lab_.player.source());
  screen_.reset_views();
  lab_.debugger.reset();
  screen_.dismiss_cards();
  lab_.shell.bar.menu = TopMenu::none;
  lab_.run_menu.page = RunMenu::Page::closed;
  lab_.comparison = {};
  lab_.analysis = {};
  lab_.predictions = {};
  lab_.marked.clear();
  lab_.announcer = {};
  lab_.presses = 0;
  if (const auto& servers = lab_.player.observation().servers; !servers.empty())
    lab_.selection.server = servers.front().id;
}

// --- Changing the simulation

void LabLoader::apply(const SimulationCommand& command) {
  Run& run = *lab_.player.simulator();
  lab_.shell.notice.dismiss_notice();
  RunOptions options = current_options(run);
  const TimelineView view_before = lab_.timeline_view;
  std::visit(Overloaded{
                 [&](const cmd::Answer& answer) {
                   const std::string verdict = lab_.predictions.answer(run, answer.step, answer.choice);
                   if (!verdict.empty()) lab_.shell.semantics.say(verdict);
                 },
                 [&](const cmd::MarkBranch& mark) {
                   lab_.marked.mark_branch(run, mark.branch);
                   lab_.show_marked_moment();
                 },
                 [&](const cmd::CompareWith& compare) { compare_with(compare.right); },
                 [&](const cmd::RestoreRun&) {
                   if (!lab_.runs.restore_previous()) return;
                   show_current();
                   const Demonstration* restored = find_demonstration(lab_.runs.current()->scenario());
                   if (restored != nullptr && lab_.view()) lab_.subjects.open(restored->subject);
                 },
                 [&](const cmd::Demonstrate& chosen) { demonstrate(chosen.position); },
                 [&](const cmd::StartOver&) { start_over(options, false); },
                 [&](const cmd::ApplySetup& setup) {
                   const WorldConfig before = run.scenario().world;
                   const auto notice = lab_.runs.apply_setup(setup.toml);
                   if (!notice) return lab_.shell.notice.show_error(notice.error().text);
                   show_current();
                   if (has_new_logs(before, lab_.player.simulator()->scenario().world))
                     lab_.workspace.choose_panel(PanelId::exam_answers);
                   lab_.add_brief_notice(*notice);
                   lab_.show_warnings();
                 },
                 [&](const cmd::ExtendRun&) {
                   if (extend_run()) lab_.player.play(true);
                 },
                 [&](const cmd::SetProtocol& protocol) {
                   options.protocol = protocol.id;
                   if (const uint32_t size = size_after_choosing(protocol.id, run)) options.servers = size;
                   const bool replay =
                       lab_.memory.of<bool>(kReplaysActions) || lab_.subjects.experiment().is_open();
                   start_over(options, replay);
                   if (!replay) lab_.show_warnings();
                 },
                 [&](const cmd::SetServers& servers) {
                   options.servers = servers.count;
                   start_over(options, true);
                 },
             },
             command);
  keep_clock_mode(view_before, lab_.timeline_view);
}

bool LabLoader::own_run() {
  if (!lab_.borrows()) return true;
  auto copy = lab_.runs.copy(lab_.runs.current()->options());
  if (copy)
    show_copy(std::move(*copy));
  else
    lab_.shell.notice.show_error(copy.error().text);
  return copy.has_value();
}

bool LabLoader::extend_run() {
  if (!own_run()) return false;
  const Result<void> extended = lab_.player.simulator()->extend();
  if (!extended) lab_.shell.notice.show_error(extended.error().text);
  lab_.player.invalidate();
  return extended.has_value();
}

void LabLoader::demonstrate(size_t position) {
  const Demonstration& demonstration = lab_.subjects.demonstrations()[position];
  const Run& current = *lab_.player.simulator();
  RunOptions options;
  if (lab_.subjects.has(demonstration.subject)) {
    options = {current.options().protocol, current.options().seed, current.options().switches_off};
    if (current.scenario().topic == kDemonstrationTopic)
      options.servers = static_cast<uint32_t>(current.scenario().world.servers.size());
  }
  show(start_demonstration(demonstration, options), true);
  lab_.subjects.open(demonstration.subject);
}

void LabLoader::start_over(const RunOptions& options, bool replay) {
  const auto notice = lab_.runs.start_over(options, replay);
  if (!notice) return lab_.shell.notice.show_error(notice.error().text);
  show_current();
  lab_.add_brief_notice(*notice);
  if (replay) lab_.show_warnings();
}

void LabLoader::compare_with(const RightSide& right, bool expects_clients) {
  if (!own_run()) return;
  lab_.shell.notice.dismiss();
  const Run* before = lab_.runs.current();
  const bool is_new = !lab_.compares();
  if (right.protocol == kNobody) lab_.runs.current()->stand_alone();
  const Result<std::string> notice =
      right.protocol == kNobody ? std::string() : lab_.runs.compare_with(right, expects_clients);
  if (lab_.runs.current() != before) restart_in_place();
  lab_.comparison = {};
  lab_.unmark();
  lab_.subjects.attach(lab_.player.source());
  lab_.player.follow_run();
  if (!notice) return lab_.shell.notice.show_error(notice.error().text);
  if (!lab_.compares()) return;
  lab_.add_brief_notice(*notice);
  lab_.report_skipped_on_right(0);
  lab_.show_warnings();
  // Somebody who is looking at the plots wants the other protocol in them.
  if (is_new && !lab_.view() && !lab_.workspace.shows_panel(PanelId::metrics))
    lab_.subjects.open(Subject::logs);
}

}  // namespace paxoscope::ui
