// The student's attempt at a lesson's task: the tools that are left, hints, and what to say about it.
#pragma once

#include <string>

#include "lesson/play.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {

/// What the screen must do after the attempt has changed the lesson.
enum class TaskEffect : uint8_t { none, jump, play };

class TaskAttempt {
 public:
  /// Reads the attempt's state. Outside a task, there are no tools.
  void read(const LessonPlay& play, const Observation& seen);
  [[nodiscard]] const ToolBox& tools() const { return tools_; }
  ToolBox& tools() { return tools_; }

  /// Uses the waiting action on what the student has clicked.
  TaskEffect pick(LessonPlay& play, const Item& item, const Observation& seen);
  TaskEffect use(LessonPlay& play, const Action& action);
  TaskEffect use(LessonPlay& play, FreeAct act);
  /// Forgets the waiting action, and why the last one was refused.
  void dismiss();

  /// Returns the sentence under the task's heading. `moving`: the run is being played.
  [[nodiscard]] std::string status(const LessonPlay& play, const Observation& seen, bool moving) const;

 private:
  /// Returns the number of moves of a solved task, and why they worked.
  [[nodiscard]] std::string solved_text(const LessonPlay& play) const;

  ToolBox tools_;
  std::string refusal_;          ///< Why a tool could not be used.
  std::string lacked_;           ///< Why the attempt missed its goal.
  bool solution_shown_ = false;  ///< The moves are those of "Show a solution", not the student's.
  size_t hints_ = 0;             ///< How many have been given.
};

}  // namespace paxoscope::ui
