#include "ui/screens/lesson/task_attempt.h"

#include "base/quantity.h"
#include "base/text.h"
#include "ui/screens/lesson/traitor_tools.h"

namespace paxoscope::ui {

void TaskAttempt::read(const LessonPlay& play, const Observation& seen) {
  tools_.has_down_server = false;
  tools_.links_cut = false;
  if (play.place() != LessonPlace::task) {
    hints_ = 0;
    solution_shown_ = false;
    tools_.picker.cancel();
    return tools_.tools.clear();
  }
  if (!play.can_undo()) solution_shown_ = false;
  lacked_ = play.lacked();
  tools_.tools = play.tools();
  tools_.budget = play.budget_left();
  tools_.stations = play.stations();
  tools_.hints_left = play.lesson().task->hints.size() - hints_;
  for (const ServerView& server : seen.servers) tools_.has_down_server |= server.status == ServerStatus::down;
  // A goal may name a value, and the student cannot type one. So the solution's values are proposed, in
  // order.
  int earlier = 0;
  tools_.picker.set_write({});
  for (const JournalEntry& entry : play.run().journal())
    earlier += entry.action.kind == ActionKind::propose ? 1 : 0;
  for (const TaskMove& move : play.lesson().task->solution)
    if (move.action && move.action->kind == ActionKind::propose && earlier-- == 0)
      tools_.picker.set_write(move.action->text);
  for (const LinkView& link : seen.links) tools_.links_cut |= !link.up;
}

TaskEffect TaskAttempt::pick(LessonPlay& play, const Item& item, const Observation& seen) {
  if (!tools_.picker.waits()) return TaskEffect::none;
  const auto picked = tools_.picker.pick(item, seen);
  if (!picked) refusal_ = picked.error().text;
  return picked && *picked ? use(play, **picked) : TaskEffect::jump;
}

TaskEffect TaskAttempt::use(LessonPlay& play, const Action& action) {
  const auto used = play.use(action);
  refusal_ = used ? "" : used.error().text;
  return TaskEffect::jump;
}

TaskEffect TaskAttempt::use(LessonPlay& play, FreeAct act) {
  switch (act) {
    case FreeAct::none:
      return TaskEffect::none;
    case FreeAct::join_links:
      return use(play, Action{.kind = ActionKind::heal_all});
    case FreeAct::restart:
      tools_.picker.toggle(PickableAction::restart);
      return TaskEffect::none;
    case FreeAct::wait:
      return play.wait() ? TaskEffect::play : TaskEffect::jump;
    case FreeAct::hint:
      ++hints_;
      break;
    case FreeAct::show_one_way:
      play.show_one_way();
      solution_shown_ = true;
      return TaskEffect::play;
    case FreeAct::leave:
      play.leave_task();
      break;
  }
  return TaskEffect::jump;
}

void TaskAttempt::dismiss() {
  refusal_.clear();
  tools_.picker.cancel();
}

std::string TaskAttempt::solved_text(const LessonPlay& play) const {
  const LessonTask& task = *play.lesson().task;
  const uint32_t moves = task.budget - play.budget_left();
  const bool traitor = uses_tray(tools_), has_free_moves = play.run().journal().size() > moves;
  const std::string count =
      traitor ? traitor_tally(play.run().journal())
              : concat(quantity(moves, "move"), has_free_moves ? ", not counting heals and restarts" : "");
  const std::string outcome = solution_shown_ ? concat("This solution takes ", count)
                              : moves == 0 && !has_free_moves
                                  ? "Solved without any moves"
                                  : concat(traitor ? "Solved with " : "Solved in ", count);
  return concat("**", outcome, ".**", task.solved.empty() ? "" : " ", task.solved);
}

std::string TaskAttempt::status(const LessonPlay& play, const Observation& seen, bool moving) const {
  if (!refusal_.empty()) return concat("That is not possible: ", refusal_, ".");
  if (moving) return "Running…";
  const LessonPlay::Judged judged = play.judged();
  if (judged == LessonPlay::Judged::reached) return solved_text(play);
  if (judged == LessonPlay::Judged::missed)
    return concat("**Not solved yet.** ", lacked_, lacked_.empty() ? "" : " ", retry_advice(seen));
  const std::vector<std::string>& hints = play.lesson().task->hints;
  if (hints_ > 0) return concat("**Hint ", hints_, " of ", hints.size(), ":** ", hints[hints_ - 1]);
  return uses_tray(tools_) ? tray_instruction(seen)
                           : "The simulation is paused. Make your moves, then let it run.";
}

}  // namespace paxoscope::ui
