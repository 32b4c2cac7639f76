#include "ui/app/router.h"

#include "analysis/story/demonstrations.h"
#include "ui/app/authoring.h"
#include "ui/app/navigator.h"
#include "ui/app/run_opener.h"
#include "ui/app/run_owner.h"
#include "ui/app/screens.h"

namespace paxoscope::ui {

void Router::go_to_section(Section section) {
  opener_.set_presents_next(false);
  switch (section) {
    case Section::home:
      return navigator_.go_to(ScreenId::home);
    case Section::course:
      return go_to_course(CoursePage::lessons);
    case Section::lab:
      return go_to_lab();
    case Section::reference:
      return navigator_.go_to(ScreenId::reference);
    case Section::solve:
      return navigator_.go_to(ScreenId::solve);
    case Section::teachers:
      return navigator_.go_to(ScreenId::teachers);
    case Section::work:
      shell_.work.retry();
      return navigator_.go_to(ScreenId::work);
    case Section::practice:
      if (screens_.practice.exam().started() && !navigator_.is_at(ScreenId::practice))
        return navigator_.go_to(ScreenId::practice);
      return go_to_course(CoursePage::practice);
  }
}

void Router::go_to_course(CoursePage page) {
  screens_.course.open(page);
  navigator_.go_to(ScreenId::course);
}

void Router::go_to_lab() {
  if (navigator_.history().resume_target() == ScreenId::assignment && !screens_.assignment.is_finished())
    return navigator_.go_to(ScreenId::assignment);
  if (navigator_.is_at(ScreenId::lab)) return go_to_course(CoursePage::experiments);
  if (runs_.is_lab_empty()) {
    opener_.open(start_demonstration(demonstrations().front(), {}));
    return runs_.lab().apply(cmd::ShowSubject{demonstrations().front().subject});
  }
  if (runs_.is_editing()) runs_.discard_editor_run();
  // The lesson may have moved on since the lab borrowed its run.
  if (runs_.lab().model().borrows() && runs_.holder() != ScreenId::lab) return opener_.move_lesson_to_lab();
  navigator_.go_to(ScreenId::lab);
}

void Router::leave_screen() {
  opener_.set_presents_next(false);
  const ScreenId screen = navigator_.location().screen;
  if (is_page(screen)) {
    navigator_.go_to(navigator_.history().resume_target().value_or(ScreenId::home));
  } else if (is_assignment(screen)) {
    navigator_.go_to(ScreenId::teachers);
  } else if (screen == ScreenId::editor) {
    authoring_.finish_with_notice();
  } else if (screen == ScreenId::lesson && runs_.is_previewing_draft()) {
    authoring_.end_preview();
  } else if (screen == ScreenId::practice) {
    screens_.practice.exam().stop();
    go_to_course(CoursePage::practice);
    navigator_.resume_at_current_run();
  }
}

void Router::continue_in_lab() {
  if (navigator_.is_at(ScreenId::practice))
    return opener_.load(exam::open(screens_.practice.exam().moment()));
  if (navigator_.is_at(ScreenId::home)) return opener_.load(screens_.home.take_run());
  const std::optional<Subject> subject = runs_.lesson().subject();
  opener_.set_prefers_lab(true);
  opener_.move_lesson_to_lab();
  if (subject && navigator_.is_at(ScreenId::lab)) runs_.lab().apply(cmd::ShowSubject{subject});
}

void Router::return_to_lesson() {
  const bool has_lesson = runs_.lesson().started();
  const bool saw_exam_last = navigator_.history().is_more_recent(ScreenId::practice, ScreenId::lesson);
  if (screens_.practice.exam().started() && (saw_exam_last || !has_lesson))
    return navigator_.go_to(ScreenId::practice);
  if (!has_lesson) return;
  opener_.set_prefers_lab(false);
  navigator_.go_to(ScreenId::lesson);
}

void Router::choose_lecture() {
  go_to_section(Section::course);
  opener_.set_presents_next(true);
  shell_.notice.add_notice("Choose a lesson. It opens in lecture mode.");
  shell_.notice.expire_after_reading(shell_.now_s);
}

void Router::go_to_rule(const std::string& code) {
  const std::string& protocol = runs_.player().observation().protocol;
  if (!reference::pages().empty() && reference::find_page(protocol) == nullptr)
    return shell_.notice.add_notice("The reference has no sheet for this protocol.");
  screens_.reference.open(protocol, code);
  navigator_.go_to(ScreenId::reference);
}

}  // namespace paxoscope::ui
