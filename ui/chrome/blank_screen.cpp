#include "ui/chrome/blank_screen.h"

#include "ui/kit/input_pacing.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr char kBlankScreen[] = "blank screen";

}  // namespace

bool is_blanking_key(unsigned character, bool in_lecture) {
  return character == '.' ||
         (in_lecture && !ImGui::GetIO().KeyShift && (character == 'b' || character == 'B'));
}

void blank_screen(Memory& memory) {
  memory.of<bool>(kBlankScreen) = true;
}

void end_blanking(Memory& memory) {
  memory.of<bool>(kBlankScreen) = false;
}

bool draw_blank_screen(Context& context, const Rect& view) {
  bool& is_blank = context.memory.of<bool>(kBlankScreen);
  if (!is_blank) return false;
  canvas().AddRectFilled(view.min, view.max, IM_COL32_BLACK);
  is_blank = !hot_area(context, kBlankScreen, view, "Show the screen again", "") && !any_key_pressed() &&
             ImGui::GetIO().InputQueueCharacters.empty();
  context.animating |= !is_blank;
  return true;
}

}  // namespace paxoscope::ui
