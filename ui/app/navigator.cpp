#include "ui/app/navigator.h"

#include "base/assert.h"
#include "ui/app/frame_schedule.h"
#include "ui/app/run_owner.h"
#include "ui/app/screens.h"
#include "ui/chrome/search/search_panel.h"

namespace paxoscope::ui {

AppScreen& Navigator::screen() const {
  return screens_.at(location().screen);
}

void Navigator::go_to(ScreenId screen) {
  if (search_.is_open()) search_.close();
  if (AppScreen& previous = this->screen(); &previous != &screens_.at(screen)) {
    previous.on_hidden();
    shell_.notice.dismiss_notice();
  }
  history_.visit({screen});
  shell_.bar.menu = TopMenu::none;
  shell_.bar.help_open = false;
  frames_.note_change();
  if (!is_page(screen)) bring_to_front(screen);
}

void Navigator::bring_to_front(ScreenId screen) {
  PAXO_ASSERT(!is_assignment(screen) ||
              (screen == ScreenId::assignment) == (screens_.assignment.mode() == AssignmentMode::student));
  if (screen != ScreenId::lab) runs_.lab().end_presentation();
  ExamScreen& exam = screens_.practice.exam();
  if (screen == ScreenId::practice) return exam.come_back();
  exam.leave();
  if (holds_run(screen))
    runs_.set_holder(screen);
  else
    runs_.suspend_lesson();
}

void Navigator::resume_at_current_run() {
  history_.resume_at(runs_.holder());
  if (runs_.holder() == ScreenId::lab && runs_.is_lab_empty()) history_.close(ScreenId::lab);
}

}  // namespace paxoscope::ui
