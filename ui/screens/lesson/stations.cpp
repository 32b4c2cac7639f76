// What a try has come past on its way to the goal of its task.
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {

void draw_stations(Context& context, const Rect& row, const LessonLook& look, const ToolBox& box, bool reached) {
  Canvas& list = canvas();
  const bool phone = look.form == LessonForm::phone;
  const float radius = px(8), gap = px(8), way = px(phone ? 20 : 36), middle = std::round(row.middle().y);
  const auto words_of = [&](const LessonPlay::Station& station) { return station.passed && !phone ? station.words : std::string(); };
  const auto room_of = [&](const std::string& words) {
    return 2 * radius + (words.empty() ? 0 : gap + text_width(Font::regular, 14, words)) + gap + way + gap;
  };
  float width = 2 * radius;
  for (const LessonPlay::Station& station : box.stations) width += room_of(words_of(station));
  float x = phone ? row.min.x : std::round((row.min.x + row.max.x - width) / 2);
  const float left = x;
  std::string passed;
  for (const LessonPlay::Station& station : box.stations) {
    const ImVec2 centre{x + radius, middle};
    const std::string words = words_of(station);
    if (station.passed) {
      list.AddCircleFilled(centre, radius, ink.accent, 24);
      tick(list, centre, ink.on_accent);
      append_item(passed, ", ", station.words);
    } else {
      list.AddCircle(centre, radius - px(1), ink.line2, 24, line_width(1.5f));
      text(list, centre, Align::centre, Font::semibold, 12, ink.text3, "?");
    }
    text(list, {x + 2 * radius + gap, middle}, Align::left, Font::regular, 14, ink.text2, words);
    x += room_of(words);
    list.AddLine({x - gap - way, middle}, {x - gap, middle}, station.passed ? ink.accent : ink.line2, line_width(2));
  }
  text(list, {x + radius, middle}, Align::centre, Font::icon, 14, reached ? ink.accent : ink.text2, icon::flag);
  context.semantics.add("stations", SemanticRole::text, "Milestones reached", passed.empty() ? "none yet" : passed, {left, row.min.y},
                        {x + 2 * radius, row.max.y});
}

}  // namespace paxoscope::ui
