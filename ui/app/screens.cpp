#include "ui/app/screens.h"

#include "base/assert.h"
#include "ui/app/run_owner.h"

namespace paxoscope::ui {

Screens::Screens(Shell& shell, SearchModel& search, RunOwner& runs)
    : home(shell),
      course(shell, search),
      reference(shell),
      teachers(shell),
      recorded_history(shell),
      solve(shell),
      sweep(shell),
      work(shell),
      new_lesson(shell),
      lecture(shell),
      practice(shell),
      assignment(shell),
      runs_(runs) {}

AppScreen& Screens::at(ScreenId id) {
  switch (id) {
    case ScreenId::home:
      return home;
    case ScreenId::course:
      return course;
    case ScreenId::reference:
      return reference;
    case ScreenId::teachers:
      return teachers;
    case ScreenId::recorded_history:
      return recorded_history;
    case ScreenId::solve:
      return solve;
    case ScreenId::sweep:
      return sweep;
    case ScreenId::work:
      return work;
    case ScreenId::new_lesson:
      return new_lesson;
    case ScreenId::lecture:
      return lecture;
    case ScreenId::lab:
      return runs_.lab();
    case ScreenId::lesson:
      return runs_.lesson_host();
    case ScreenId::editor:
      return runs_.editor();
    case ScreenId::practice:
      return practice;
    case ScreenId::assignment:
    case ScreenId::assignment_preview:
      break;
  }
  PAXO_ASSERT(is_assignment(id));
  return assignment;
}

PageScreen& Screens::page(ScreenId id) {
  PAXO_ASSERT(is_page(id));
  return static_cast<PageScreen&>(at(id));
}

}  // namespace paxoscope::ui
