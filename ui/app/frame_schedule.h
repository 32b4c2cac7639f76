// Decides when the app needs another frame, and when it has to look for changes to save.
#pragma once

#include <utility>

#include "imgui.h"

namespace paxoscope::ui {

class FrameSchedule {
 public:
  /// Asks for the next few frames. ImGui needs more than one to settle after a change.
  void wake() { frames_left_ = kFramesAfterChange; }
  /// Wakes the app if the current ImGui frame has any input.
  void wake_on_input();
  /// Counts a frame as drawn. Returns whether another is wanted.
  bool finish_frame();

  /// Reports that a run may have been driven or replaced, which the next frame then saves.
  void note_change() {
    has_change_ = true;
    wake();
  }
  /// Returns whether note_change() has been called since the last call.
  bool take_change() { return std::exchange(has_change_, false); }

 private:
  static constexpr int kFramesAfterChange = 3;

  int frames_left_ = kFramesAfterChange;
  bool has_change_ = false;
  ImVec2 last_pointer_{-1, -1};
};

/// Returns whether this frame's input can have edited something. Moving the pointer or holding a key cannot.
bool input_may_edit();

}  // namespace paxoscope::ui
