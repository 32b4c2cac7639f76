#include "ui/screens/practice/lesson_link.h"

#include <cmath>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "ui/chrome/lms_package.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

const BuiltinScenario* lesson_for_kind(const exam::Kind& kind) {
  return find_builtin(kind.lesson);
}

float draw_lesson_link(Context& context, ImVec2 top_left, float width, const exam::Kind& kind) {
  const BuiltinScenario* lesson = lesson_for_kind(kind);
  if (lesson == nullptr || in_lms_package()) return 0;

  const std::string label = concat("Lesson: ", lesson->title);
  const auto width_for = [](const std::string& word) {
    return text_width(Font::semibold, 13, word) + px(28);
  };
  const std::string word = width_for(label) <= width ? label : "Open the lesson";
  const float left = phone() ? top_left.x : std::round(top_left.x + (width - width_for(word)) / 2);
  const float top = top_left.y + px(6), height = px(phone() ? 44 : 28);
  if (button(context, "exam lesson", {{left, top}, {left + width_for(word), top + height}},
             ButtonStyle::outline, label, word, nullptr))
    ask(context, cmd::LoadScenario{lesson->id});
  return px(6) + height;
}

}  // namespace paxoscope::ui
