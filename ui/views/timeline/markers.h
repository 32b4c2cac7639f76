// How the timelines' markers take a click. Pressing anywhere else moves the playhead to the pointer, which
// is rarely on a marker's own event.
#pragma once

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// Makes a click on `spot` go to `event`. The keyboard reaches the same event by stepping.
inline void seek_on_click(Context& context, const Rect& spot, uint64_t event) {
  if (!hovered(spot)) return;
  hand_cursor();
  if (clicked(spot)) ask(context, cmd::SeekEvent{event});
}

/// Returns whether the pointer is on something pressable that has been drawn in this frame.
inline bool points_at_marker() {
  return ImGui::GetMouseCursor() == ImGuiMouseCursor_Hand;
}

}  // namespace paxoscope::ui
