#include "ui/kit/type_ahead.h"

#include "imgui_internal.h"

namespace paxoscope::ui {

void TypeAhead::begin_frame(bool activated) {
  ImGuiIO& io = ImGui::GetIO();
  const auto went_down = [](ImGuiKey key) { return ImGui::IsKeyPressed(ImGui::GetKeyIndex(key), false); };
  pressed_ = activated || io.MouseReleased[0] || went_down(ImGuiKey_Enter) || went_down(ImGuiKey_Tab);

  ImVector<ImWchar>& typed = io.InputQueueCharacters;
  held_.insert(held_.end(), typed.begin(), typed.end());
  typed.resize(0);
  if (waiting_) return;
  for (const ImWchar character : held_) typed.push_back(character);
  held_.clear();
}

void TypeAhead::end_frame() {
  constexpr int kMaxFrames = 8;  // A safety bound, in case a field keeps asking for the keyboard.
  const ImGuiContext& imgui = *ImGui::GetCurrentContext();
  const bool requested = imgui.NavMoveSubmitted && (imgui.NavMoveFlags & ImGuiNavMoveFlags_FocusApi) != 0;
  waiting_ = (pressed_ || requested) && frames_waited_ < kMaxFrames;
  frames_waited_ = waiting_ ? frames_waited_ + 1 : 0;
}

}  // namespace paxoscope::ui
