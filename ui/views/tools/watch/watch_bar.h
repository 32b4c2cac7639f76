// The bar above the lab's tool that leads to the previous and the next change of a value.
#pragma once

#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether the frame's run can be searched. An assignment must not look ahead.
inline bool can_watch(const Frame& frame) {
  return (frame.run != nullptr || frame.recording != nullptr) && frame.debug != nullptr &&
         frame.task == nullptr;
}
/// Shows a server's value in the bar, if can_watch(). `target` is as in engine/run/watchpoint.h.
void watch_value(Context& context, ServerId server, std::string_view target);
/// Draws the bar at the top of `area`, if something is watched. Returns its height.
float draw_watch_bar(Context& context, const Rect& area);

}  // namespace paxoscope::ui
