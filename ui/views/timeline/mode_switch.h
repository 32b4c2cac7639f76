// A row of segments in the timeline's header, of which one is chosen.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Lives for one frame: add the segments from left to right, then finish.
class ModeSwitch {
 public:
  ModeSwitch(Context& context, ImVec2 left_middle);

  /// Draws a segment whose accessible name is `label`. Returns true if the user has pressed it.
  bool add(const char* word, const char* label, float css_width, bool current);
  /// Draws the frame, and returns its right edge.
  [[nodiscard]] float finish() const;

 private:
  Context& context_;
  Rect frame_;
};

/// Returns half the height of the controls in the timeline's header.
float timeline_control_half();

}  // namespace paxoscope::ui
