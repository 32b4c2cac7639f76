// Type-ahead: ImGui gives a field the keyboard two or three frames after the press that opens it.
#pragma once

#include <vector>

#include "imgui.h"

namespace paxoscope::ui {

/// Delays characters while the keyboard may be on its way to a field. They would otherwise be lost, or act
/// as shortcuts. If no field opens, they arrive one frame late.
///
/// It does not delay other keys, such as Backspace. The page does, because its InputQueue holds back all
/// typing while waiting(); only the desktop app relies on the characters that are kept here.
class TypeAhead {
 public:
  /// Call this after ImGui::NewFrame(), before anything reads characters. `activated` says whether a screen
  /// reader or the keyboard presses an item in this frame.
  void begin_frame(bool activated);
  /// Call this after everything has been drawn.
  void end_frame();
  /// Returns whether the next frame's characters will be delayed.
  [[nodiscard]] bool waiting() const { return waiting_; }

 private:
  std::vector<ImWchar> held_;
  bool pressed_ = false;  ///< This frame has a press that can open a field.
  bool waiting_ = false;
  int frames_waited_ = 0;
};

}  // namespace paxoscope::ui
