#include "ui/app/run_owner.h"

#include <utility>

#include "base/assert.h"
#include "work/run_memo.h"

namespace paxoscope::ui {

Run* RunOwner::run() const {
  return holder_ == ScreenId::lesson ? lesson().run() : player().simulator();
}

std::string RunOwner::memo() const {
  if (run() == nullptr) return {};
  return write_run_memo(run_memo_of(*run(), holder_ == ScreenId::editor ? &editor_.draft() : nullptr));
}

void RunOwner::set_holder(ScreenId screen) {
  PAXO_ASSERT(holds_run(screen));
  PAXO_ASSERT(screen != ScreenId::lesson || lesson().started());
  PAXO_ASSERT(screen != ScreenId::editor || is_editing());
  PAXO_ASSERT(!lab_.model().borrows() || lesson().started());
  holder_ = screen;
  if (screen != ScreenId::lesson) return suspend_lesson();
  if (lesson().in_front()) return;
  lesson().run()->pause_at({});  // Breakpoints apply only in the lab.
  lesson().return_to_lesson();
}

void RunOwner::suspend_lesson() {
  if (lesson().started()) lesson().open_lab();
}

void RunOwner::put_in_lab(std::unique_ptr<Run> run, bool keeps_previous) {
  // Undo must not offer a borrowed run that the user has already left.
  if (holder_ != ScreenId::lab) lab_.loader().end_borrowing(false);
  lab_.loader().show(std::move(run), keeps_previous);
}

void RunOwner::lend_lesson_to_lab() {
  PAXO_ASSERT(lesson().started() && !is_previewing_draft());
  lab_.loader().borrow({.run = [this]() -> Run& { return *lesson().run(); },
                        .scenario = [this]() -> const Scenario& { return lesson().scenario(); },
                        .hides_future = [this] { return lesson().hides(); }});
}

void RunOwner::start_lesson(std::unique_ptr<LessonPlay> play, bool is_draft) {
  PAXO_ASSERT(!is_draft || is_editing());
  lab_.loader().end_borrowing(holder_ == ScreenId::lab);
  notice_.dismiss();
  lesson_.start(std::move(play), is_draft);
}

void RunOwner::start_editing(std::unique_ptr<Run> run, std::optional<Draft> draft) {
  lab_.loader().end_borrowing(
      false);  // A preview of the draft will replace the lesson whose run the lab may have.
  end_draft_preview();
  keeps_lab_run_ = false;
  editor_.start(std::move(run));
  if (draft) editor_.resume(std::move(*draft));
}

void RunOwner::move_editor_run_to_lab() {
  PAXO_ASSERT(is_editing());
  std::unique_ptr<Run> run = editor_.finish();
  if (!keeps_lab_run_ || lab_.player().empty()) lab_.loader().show_copy(std::move(run));
  end_draft_preview();
}

void RunOwner::discard_editor_run() {
  PAXO_ASSERT(is_editing());
  end_draft_preview();
  editor_.finish();
}

void RunOwner::end_draft_preview() {
  if (is_previewing_draft()) lesson().stop();
}

}  // namespace paxoscope::ui
