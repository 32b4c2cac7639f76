#include "ui/app/run_opener.h"

#include <utility>

#include "base/text.h"
#include "engine/recording/recording.h"
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "ui/app/authoring.h"
#include "ui/app/navigator.h"
#include "ui/app/run_owner.h"
#include "ui/app/screens.h"

namespace paxoscope::ui {
namespace {

Result<std::unique_ptr<Run>> create_builtin_run(std::string_view id) {
  const BuiltinScenario* found = find_builtin(id);
  if (found == nullptr) return fail(concat("There is no scenario named ", id, "."));
  const auto scenario = load_scenario({found->toml, found->size}, found->id);
  if (!scenario) return fail(scenario.error().text);
  return Run::create(*scenario, {});
}

/// Returns null unless `run` is an untouched lesson with the protocols that its text was written for.
std::unique_ptr<LessonPlay> create_lesson_play(const Run& run) {
  if (!run.scenario().lesson || run.event() != 0 || !run.journal().empty() || !has_narrated_protocols(run))
    return nullptr;
  auto play = LessonPlay::create(run.scenario(), run.options());
  return play ? std::move(*play) : nullptr;
}

}  // namespace

bool RunOpener::continues_lesson(const cmd::LoadScenario& command) const {
  const LessonScreen& lesson = runs_.lesson();
  return lesson.started() && lesson.scenario().id == command.id && lesson.step() > 0 &&
         command.step == lesson.step();
}

Result<void> RunOpener::choose(const cmd::LoadScenario& command) {
  prefers_lab_ = false;  // A user who chooses a lesson wants to see it.
  if (exam::names_plan(command.id)) return open_exam(command.id);
  if (continues_lesson(command)) {  // Not reopening it keeps its answers and branches.
    navigator_.go_to(ScreenId::lesson);
    if (std::exchange(next_.presents, false)) runs_.lesson().set_lecture(true);
    return {};
  }
  next_.step = command.step;
  // The platform may take a while, and what it opens takes over from the run that is shown.
  const std::optional<ScreenId> covered = navigator_.history().resume_target();
  if (navigator_.is_at_page() && !navigator_.is_at(ScreenId::home) && covered && holds_run(*covered))
    navigator_.go_to(*covered);
  if (shell_.platform.open_scenario && shell_.platform.open_scenario(command.id)) return {};
  return create_builtin_run(command.id).map([this](std::unique_ptr<Run> run) { open(std::move(run)); });
}

void RunOpener::teach(std::unique_ptr<LessonPlay> play) {
  if (screens_.practice.is_graded()) screens_.practice.exam().stop();
  runs_.start_lesson(std::move(play), /*is_draft=*/false);
  navigator_.go_to(ScreenId::lesson);
}

void RunOpener::open(std::unique_ptr<Run> run) {
  if (screens_.practice.is_graded()) screens_.practice.exam().stop();
  const OpenOptions options = std::exchange(next_, {});
  std::unique_ptr<LessonPlay> play = run ? create_lesson_play(*run) : nullptr;
  if (!play) {
    load(std::move(run));
    if (options.presents) runs_.lab().apply(cmd::TogglePresenter{});
    return;
  }
  if (options.step) play->go_to(*options.step);
  teach(std::move(play));
  if (options.presents) runs_.lesson().set_lecture(true);
  if (prefers_lab_) move_lesson_to_lab();
}

Result<void> RunOpener::open_lesson_text(const std::string& toml, bool presents) {
  prefers_lab_ = false;
  next_.presents = presents;
  if (!shell_.platform.open_text)
    return start_run(toml, {}).map([this](std::unique_ptr<Run> run) { open(std::move(run)); });
  shell_.platform.open_text(toml);
  return {};
}

Result<void> RunOpener::open_exam(std::string_view id) {
  const auto assignment = grading::read_assignment(id);
  if (!assignment) return tl::unexpected<Error>(assignment.error());
  runs_.lesson_host().end_presentation();
  shell_.notice.dismiss();
  screens_.practice.start(*assignment);
  navigator_.go_to(ScreenId::practice);
  return {};
}

Result<void> RunOpener::open_assignment(std::string_view text, std::string_view code, AssignmentMode mode) {
  Result<void> opened = screens_.assignment.open(text, code, mode);
  if (opened)
    navigator_.go_to(mode == AssignmentMode::student ? ScreenId::assignment : ScreenId::assignment_preview);
  return opened;
}

void RunOpener::load(std::unique_ptr<Run> run, bool keeps_previous) {
  const bool is_generated = navigator_.is_at(ScreenId::practice);  // An exam's scenarios need no warnings.
  authoring_.finish();
  runs_.put_in_lab(std::move(run), keeps_previous);
  navigator_.go_to(ScreenId::lab);
  if (!is_generated) runs_.lab().model().show_warnings();
  if (!runs_.is_lab_empty()) return;
  navigator_.go_to(ScreenId::home);
  navigator_.resume_at_current_run();
}

Result<void> RunOpener::load_builtin(std::string_view id) {
  return create_builtin_run(id).map([this](std::unique_ptr<Run> run) { load(std::move(run)); });
}

void RunOpener::load_source(std::unique_ptr<RunSource> source) {
  load(nullptr);
  navigator_.go_to(ScreenId::lab);  // This comes first, because changing the screen dismisses notices.
  runs_.lab().loader().show_source(std::move(source));
}

Result<void> RunOpener::load_live(const std::string& header) {
  const NamedText file{"Live cluster", header};
  auto recording = Recording::open({&file, 1});
  if (!recording) return tl::unexpected<Error>(recording.error());
  load(nullptr);
  runs_.lab().loader().show_live(std::move(*recording), header);
  navigator_.go_to(ScreenId::lab);
  return {};
}

void RunOpener::load_still(StillFrame still) {
  load(nullptr);
  runs_.lesson().stop();
  runs_.lab().loader().show_still(std::move(still));
  navigator_.go_to(ScreenId::lab);
}

void RunOpener::load_solution_run(std::string_view claim) {
  std::unique_ptr<Run> run = screens_.solve.start_run(claim);
  if (!run) return;
  load(std::move(run));
  runs_.lab().transport().replay_actions();
}

void RunOpener::load_sweep_run(const cmd::WatchSweepRun& command) {
  auto run = std::move(*Run::create(screens_.sweep.plan().scenario, {command.protocol, command.seed, {}}));
  run->seek(command.event);
  const PanelId explanation = run->violated() ? PanelId::invariants : PanelId::progress;
  const Run* shown = runs_.lab().player().simulator();
  const bool replaces_own_run =
      shown != nullptr && shown->scenario().edited_source != run->scenario().edited_source;
  load(std::move(run), replaces_own_run);
  runs_.lab().apply(cmd::ShowPanel{explanation});
  shell_.notice.add_notice(concat("This is the end of seed ", command.seed, ", the worst."));
  shell_.notice.offer("Back to the results", cmd::ReturnToSweep{});
}

void RunOpener::move_lesson_to_lab() {
  if (!runs_.lesson().started()) return;
  if (runs_.is_previewing_draft()) return authoring_.end_preview();
  authoring_.finish();
  navigator_.go_to(ScreenId::lab);
  runs_.lend_lesson_to_lab();
  runs_.lab().model().show_warnings();
}

}  // namespace paxoscope::ui
