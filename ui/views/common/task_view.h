// What views need to know while the run is an attempt at an assignment.
#pragma once

#include <cstdint>
#include <functional>

#include "assignment/assignment.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

struct TaskView {
  const assignment::Assignment& assignment;
  uint32_t move = 0;  ///< The number of moves up to the playhead.
  uint32_t moves = 0;
  bool at_last_action = true;
  bool can_undo = false;
  std::function<void(Context&, const Rect&)> draw_task_tool;
};

/// Returns whether a view should show controls for `kind`. Hiding them is only a courtesy, because the
/// assignment's screen checks every action that it receives.
inline bool offers_action(const Frame& frame, ActionKind kind) {
  return frame.task == nullptr || frame.task->assignment.permits(kind);
}

/// Returns whether Play and Step have anything to show. In an assignment they only replay the moves.
inline bool can_play_on(const Frame& frame) {
  return frame.task == nullptr || !frame.task->at_last_action || frame.playing;
}

}  // namespace paxoscope::ui
