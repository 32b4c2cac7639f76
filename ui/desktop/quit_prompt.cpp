#include "ui/desktop/quit_prompt.h"

#include "ui/desktop/keyboard_menu.h"

namespace paxoscope::ui {

void QuitPrompt::request() {
  is_open_ = app_.has_unsaved_work();
  is_confirmed_ = !is_open_;
  focus_ = 0;
  app_.wake();
}

void QuitPrompt::draw(Context& context) {
  if (!is_open_) return;
  const ImVec2 view = ImGui::GetIO().DisplaySize;
  const int chosen = keyboard_menu(
      context, "quit prompt", {view.x / 2 - px(210), view.y / 3}, "Quit and lose what is not saved?",
      {{.label = "Keep working"},
       {.label = "Quit, and discard unsaved marks, votes, answers and edits", .danger = true}},
      focus_);
  if (chosen == kMenuOpen) return keep_keys_from_screen();
  is_open_ = false;
  is_confirmed_ = chosen == 1;
  context.animating = true;
}

}  // namespace paxoscope::ui
