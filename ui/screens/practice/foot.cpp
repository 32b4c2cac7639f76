#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {

int draw_exam_foot(Context& context, const Rect& area, LessonForm form, const std::vector<ExamMark>& marks, const FootWords& words) {
  const bool phone = form == LessonForm::phone;
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  const float gap = px(3), width = (area.width() + gap) / static_cast<float>(std::max<size_t>(marks.size(), 1)) - gap;
  for (size_t i = 0; i < marks.size(); ++i) {
    const float x = area.min.x + (width + gap) * static_cast<float>(i);
    const ImU32 colour = marks[i] == ExamMark::right   ? ink.ok
                         : marks[i] == ExamMark::wrong ? ink.danger
                         : marks[i] == ExamMark::here  ? ink.accent
                         : marks[i] == ExamMark::given ? ink.text2
                                                       : ink.bg3;
    canvas().AddRectFilled({x, area.min.y}, {x + width, area.min.y + px(4)}, colour, px(2));
  }
  const float middle = std::round((area.min.y + px(4) + area.max.y) / 2), half = px(phone ? 26 : 24), between = px(12);
  const BigButton first{"exam next", words.first, nullptr, phone ? 17.0f : 20.0f, words.enabled, words.enabled, phone ? "" : "Enter"};
  const BigButton second{"exam other", words.second, nullptr, 15};
  const float other = words.second.empty() ? 0 : std::max(width_of(second, 20), px(phone ? 96 : 160));
  const float main = phone ? area.width() - px(32) - (other > 0 ? other + between : 0) : std::max(width_of(first, 32), px(224));
  const float left = std::round((area.min.x + area.max.x - main - (other > 0 ? other + between : 0)) / 2);
  int pressed = 0;
  if (big_button(context, {{left, middle - half}, {left + main, middle + half}}, first)) pressed = 1;
  if (other > 0 && big_button(context, {{left + main + between, middle - half}, {left + main + between + other, middle + half}}, second)) pressed = 2;
  if (phone) {
    context.semantics.add("exam count", SemanticRole::text, words.left, "", area.min, {area.max.x, area.min.y + px(6)});
    return pressed;
  }
  const float room = left - area.min.x - px(48);
  text(canvas(), {area.min.x + px(32), middle}, Align::left, Font::regular, 14, ink.text2, words.left, room);
  text(canvas(), {area.max.x - px(32), middle}, Align::right, Font::regular, 14, ink.text2, words.right, room);
  context.semantics.add("exam count", SemanticRole::text, words.left, "", {area.min.x + px(32), middle - half}, {left - px(16), middle + half});
  return pressed;
}

}  // namespace paxoscope::ui
