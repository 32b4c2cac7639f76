// Shortcuts that need Shift, for a Shown app.
#pragma once

#include "tests/ui/shown.h"

namespace paxoscope::ui {

inline void type_shifted(Shown& shown, char capital) {
  ImGuiIO& io = ImGui::GetIO();
  io.AddKeyEvent(ImGuiMod_Shift, true);
  io.AddInputCharacter(static_cast<unsigned char>(capital));
  io.AddKeyEvent(ImGuiMod_Shift, false);
  shown.settle();
}

}  // namespace paxoscope::ui
