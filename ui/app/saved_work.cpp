#include "ui/app/saved_work.h"

#include <optional>
#include <string>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/run/placed_actions.h"
#include "ui/app/authoring.h"
#include "ui/app/lecturer.h"
#include "ui/app/navigator.h"
#include "ui/app/run_opener.h"
#include "ui/app/run_owner.h"
#include "ui/app/screens.h"
#include "ui/app/work_keeper.h"
#include "work/run_memo.h"
#include "work/saved_run.h"
#include "work/work_file.h"

namespace paxoscope::ui {
namespace {

void seek_first_user_action(Run& run) {
  for (const PlacedAction& placed : place_actions(run.simulation())) {
    if (placed.step.author != StepAuthor::user || placed.step.is_off || !placed.failure.empty()) continue;
    run.seek(placed.after_event + 1);
    return;
  }
}

}  // namespace

Result<void> SavedWork::open(const cmd::OpenWork& command) {
  const Result<WorkItem> item = shell_.work.read(command.key);
  if (!item) return fail(item.error().text);
  if (item->summary.kind == WorkKind::assignment) return open_assignment(*item, command.use);
  const bool presents = command.use == WorkUse::present, is_part = navigator_.is_at(ScreenId::lecture);
  if (item->summary.kind == WorkKind::lecture) return lecturer_.open_item(command.key, presents);
  Result<OpenedRun> opened = open_saved_run(*item);
  if (!opened) return fail(opened.error().text);
  const auto follow_if_part = [&] {
    if (is_part) lecturer_.follow_edits(keeper_.autosave(item->summary.kind == WorkKind::lesson));
  };
  if (!opened->draft) {
    // A lecture tells the experiment from its first action.
    if (presents) seek_first_user_action(*opened->run);
    opener_.load(std::move(opened->run));
    keeper_.open_experiment(presents);
    if (presents) runs_.lab().apply(cmd::TogglePresenter{});
    follow_if_part();
    return {};
  }
  const Result<std::string> lesson = saved_lesson_text(*opened);
  const std::optional<DraftGap> omission = opened->draft->first_omission(*opened->run);
  if (command.use != WorkUse::edit && lesson && !omission) return opener_.open_lesson_text(*lesson, presents);
  authoring_.edit(std::move(opened->run), std::move(opened->draft));
  follow_if_part();
  if (command.use == WorkUse::edit) return {};
  if (lesson && omission) return fail(concat("This lesson cannot be played yet. ", omission->advice));
  return fail(concat("This lesson cannot be played yet: ", lesson.error().text, "."));
}

Result<void> SavedWork::open_assignment(const WorkItem& item, WorkUse use) {
  Result<AssignmentForm> form = open_saved_assignment(item);
  if (!form) return fail(form.error().text);
  // The designer gets the assignment for every use, because the preview leads back to it.
  screens_.teachers.design_assignment(std::move(*form));
  navigator_.go_to(ScreenId::teachers);
  if (use == WorkUse::edit) return {};
  const assignment::Assignment* task = screens_.teachers.assignment_setup().current();
  if (task == nullptr)
    return fail("This assignment is not finished yet. The end of the form says what it lacks.");
  Result<void> opened = opener_.open_assignment(format_assignment(*task), {}, AssignmentMode::preview);
  if (opened && use == WorkUse::present) screens_.assignment.present();
  return opened;
}

Result<void> SavedWork::name_experiment(const std::string& name) {
  if (trim_spaces(name).empty()) return fail("A name cannot be blank.");
  const Result<std::string> key = keeper_.keep_experiment();
  if (!key) return fail(key.error().text);
  const Result<std::string> renamed = screens_.work.edits().rename(*key, name);
  if (!renamed) return fail(renamed.error().text);
  if (*renamed != *key) keeper_.follow_rename(*key, *renamed);
  shell_.notice.add_notice("Saved in My work.");
  shell_.notice.expire_after_reading(shell_.now_s);
  return {};
}

Result<void> SavedWork::import_file(std::string_view text) {
  const Result<ImportedWork> imported = import_work(text, shell_.work);
  if (!imported) return fail(imported.error().text);
  navigator_.go_to(ScreenId::work);
  screens_.work.show_all();
  std::string outcome = concat("Imported ", quantity(imported->added, "item"), ".");
  if (imported->known > 0)
    outcome += concat(" Skipped ", quantity(imported->known, "item"), " that you have already.");
  shell_.notice.dismiss();
  if (imported->unreadable == 0) {
    shell_.notice.add_notice(outcome);
  } else {
    const char* cause = imported->has_other_encoding
                            ? "The file is not UTF-8, so it was probably saved again in another encoding. "
                              "Import the original, or save this copy as UTF-8."
                            : "The file is damaged or incomplete, was saved again in another encoding, or is "
                              "partly from a newer version.";
    shell_.notice.show_error(
        concat(outcome, " Could not read ", quantity(imported->unreadable, "item"), ". ", cause));
  }
  return {};
}

void SavedWork::restore_memo(std::string_view text) {
  std::optional<RunMemo> memo = read_run_memo(text);
  if (!memo || runs_.run() == nullptr || is_assignment(navigator_.location().screen)) return;
  // A link without actions has opened its lesson, possibly at the opening scene, which is another run.
  if (runs_.holder() == ScreenId::lesson || runs_.lab().model().borrows()) {
    if (runs_.run()->event() != memo->event || memo->event == 0) runs_.lesson().go_to(1);
    opener_.move_lesson_to_lab();
    runs_.run()->seek(memo->event);
  }
  if (memo->draft) {
    if (const Result<void> opened = authoring_.edit_lab_run(); !opened)
      shell_.notice.show_error(opened.error().text);
  }
  const bool is_in_editor = runs_.holder() == ScreenId::editor;
  if (memo->draft && is_in_editor) {
    memo->draft->reattach(*runs_.run());
    runs_.editor().resume(std::move(*memo->draft));
  }
  runs_.run()->branches().restore(std::move(memo->branches), memo->branch);
  runs_.player().follow_run();
  is_in_editor ? keeper_.begin_lesson() : keeper_.begin_experiment();
}

}  // namespace paxoscope::ui
