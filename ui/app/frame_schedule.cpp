#include "ui/app/frame_schedule.h"

#include <algorithm>
#include <iterator>

namespace paxoscope::ui {

void FrameSchedule::wake_on_input() {
  const ImGuiIO& io = ImGui::GetIO();
  bool arrived = io.MouseWheel != 0 || io.MouseWheelH != 0 || !io.InputQueueCharacters.empty();
  arrived |= io.MousePos.x != last_pointer_.x || io.MousePos.y != last_pointer_.y;
  last_pointer_ = io.MousePos;
  for (int button = 0; button < ImGuiMouseButton_COUNT; ++button)
    arrived |= io.MouseClicked[button] || io.MouseReleased[button];
  for (const float held_s : io.KeysDownDuration) arrived |= held_s >= 0;
  if (arrived) wake();
}

bool FrameSchedule::finish_frame() {
  if (frames_left_ > 0) --frames_left_;
  return frames_left_ > 0;
}

bool input_may_edit() {
  const ImGuiIO& io = ImGui::GetIO();
  const auto went_down = [](float held_s) { return held_s == 0; };
  return io.MouseReleased[0] || !io.InputQueueCharacters.empty() ||
         std::any_of(std::begin(io.KeysDownDuration), std::end(io.KeysDownDuration), went_down);
}

}  // namespace paxoscope::ui
