#include "ui/app/authoring.h"

#include <string>
#include <utility>

#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "ui/app/navigator.h"
#include "ui/app/run_owner.h"
#include "ui/app/work_keeper.h"
#include "ui/screens/lab/lab_export.h"
#include "work/saved_run.h"

namespace paxoscope::ui {
namespace {

/// Returns the saved draft from which exactly `lesson` is made, with its run.
std::optional<OpenedRun> find_draft_of(const Scenario& lesson, const WorkLibrary& library) {
  const std::string text = write_scenario(lesson).value_or("");
  for (const WorkLibrary::Entry* entry : library.list()) {
    const auto& summary = entry->summary;
    if (!summary || summary->kind != WorkKind::lesson || summary->name != lesson.title) continue;
    Result<OpenedRun> opened = read_work_item(entry->text).and_then(open_saved_run);
    if (opened && saved_lesson_text(*opened) == text) return std::move(*opened);
  }
  return std::nullopt;
}

}  // namespace

void Authoring::edit(std::unique_ptr<Run> run, std::optional<Draft> draft) {
  runs_.start_editing(std::move(run), std::move(draft));
  keeper_.begin_lesson();
  navigator_.go_to(ScreenId::editor);
}

Result<void> Authoring::edit_lab_run() {
  if (runs_.lab().model().view()) {
    const Result<Scenario> lesson = make_story_lesson(runs_.lab().model());
    if (!lesson)
      return fail(concat("This story cannot be made into a lesson: ", lesson.error().text,
                         ". In Everything, you can choose the steps yourself."));
    return edit_scenario(*lesson, {.protocol = {}, .seed = lesson->seed, .switches_off = {}}).map([&] {
      runs_.keep_lab_run();
    });
  }
  auto copy = copy_for_author(runs_.lab().model());
  if (!copy) return fail(copy.error().text);
  edit(std::move(*copy));
  return {};
}

Result<void> Authoring::edit_scenario(const Scenario& scenario, const RunOptions& options) {
  auto run = Run::create(scenario, options);
  if (!run) return fail(run.error().text);
  if (scenario.lesson) play_to_step(**run, 0);
  edit(std::move(*run));
  return {};
}

Result<void> Authoring::edit_new_lesson(const cmd::StartLesson& command) {
  const Result<Scenario> scenario = load_edited_scenario(command.toml, "lesson");
  if (!scenario) return fail(scenario.error().text);
  if (Result<void> opened = edit_scenario(*scenario, {}); !opened) return opened;
  if (!command.title.empty()) runs_.editor().resume({.title = command.title, .cards = {}});
  if (const Result<std::string> key = keeper_.keep_lesson(); !key) return fail(key.error().text);
  return {};
}

Result<void> Authoring::edit_shown_lesson() {
  const Scenario scenario = runs_.lesson().scenario();  // A copy, because editing may close the lesson.
  if (std::optional<OpenedRun> saved = find_draft_of(scenario, shell_.work)) {
    edit(std::move(saved->run), std::move(saved->draft));
    return {};
  }
  RunOptions options = runs_.lesson().options();
  if (!tells_story(scenario)) options.right = RightSide{kNobody};
  return edit_scenario(scenario, options);
}

Result<void> Authoring::start_preview() {
  auto play = runs_.editor().play_draft();
  if (!play) return fail(play.error().text);
  runs_.start_lesson(std::move(*play), /*is_draft=*/true);
  navigator_.go_to(ScreenId::lesson);
  return {};
}

void Authoring::end_preview() {
  runs_.end_draft_preview();
  navigator_.go_to(ScreenId::editor);
}

void Authoring::finish() {
  if (!runs_.is_editing()) return;
  runs_.move_editor_run_to_lab();
  navigator_.go_to(ScreenId::lab);
}

void Authoring::finish_with_notice() {
  finish();
  if (!keeper_.has_saved_lesson()) return;
  shell_.notice.add_notice("Your lesson is in My work.");
  shell_.notice.offer("Show My work", cmd::Navigate{Section::work});
  shell_.notice.expire_after_reading(shell_.now_s);
}

}  // namespace paxoscope::ui
