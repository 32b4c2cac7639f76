#include "ui/views/timeline/mode_switch.h"

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

float timeline_control_half() {
  return px(phone() ? 22 : 14);
}

ModeSwitch::ModeSwitch(Context& context, ImVec2 left_middle)
    : context_(context), frame_(around(left_middle, 0, timeline_control_half())) {}

bool ModeSwitch::add(const char* word, const char* label, float css_width, bool current) {
  const Rect segment{{frame_.max.x, frame_.min.y}, {frame_.max.x + px(css_width), frame_.max.y}};
  frame_.max.x = segment.max.x;
  if (current) rounded_rect(canvas(), grown(segment, -px(2)), px(4), ink.bg3, 0, 0);
  text(canvas(), segment.middle(), Align::centre, current ? Font::semibold : Font::regular, 14,
       current || hovered(segment) ? ink.text : ink.text2, word);
  const bool chosen = hot_area(context_, label, segment, label, "", SemanticRole::toggle, current ? 1 : 0);
  context_.animating |= chosen;
  return chosen;
}

float ModeSwitch::finish() const {
  rounded_rect(canvas(), frame_, px(6), 0, ink.line2, px(1));
  return frame_.max.x;
}

}  // namespace paxoscope::ui
