#include "ui/screens/practice/result_page.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "ui/chrome/marks.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {
namespace {

/// With the code, a lecturer draws the same questions and looks at the answers. Returns whether it was
/// copied.
bool draw_result_code(Context& context, const Rect& row, const std::string& code) {
  const float middle = (row.min.y + row.max.y) / 2, half = px(phone() ? 22 : 16), width = px(128);
  const Rect copy{{row.max.x - width, middle - half}, {row.max.x, middle + half}};
  // The code begins with the exam's ID, so it appears only once the student has asked for it.
  auto& copied = context.memory.of<std::string>("copied result code");
  const bool shown = copied == code;
  if (shown) {
    text(canvas(), {row.min.x, middle - px(9)}, Align::left, Font::mono, 13, ink.text, code,
         row.width() - width - px(16));
    context.semantics.add("result code", SemanticRole::text, "Result code", code, row.min,
                          {copy.min.x, middle});
  }
  text(canvas(), {row.min.x, middle + px(shown ? 9 : 0)}, Align::left, Font::regular, 12, ink.text2,
       phone() ? "Result code for your teacher"
               : "Your teacher can import a result code on the “For teachers” page. It is not tamper-proof.",
       row.width() - width - px(16));
  if (!button(context, "exam code", copy, ButtonStyle::outline, "Copy the result code", "Copy code", nullptr))
    return false;
  ImGui::SetClipboardText(code.c_str());
  copied = code;
  context.animating = true;
  return true;
}

}  // namespace

ResultPageInput draw_result_page(Context& context, const Rect& area, const ExamAttempt& attempt,
                                 const std::vector<uint32_t>& due) {
  const std::vector<PosedQuestion>& posed = attempt.posed();
  const bool small = phone();
  const float width = std::min(area.width() - px(32), px(860)),
              left = std::round((area.min.x + area.max.x - width) / 2);
  const std::string title = concat(attempt.right_answers(), " of ", attempt.plan().count, " correct");
  text(canvas(), {(area.min.x + area.max.x) / 2, area.min.y + px(small ? 36 : 56)}, Align::centre,
       Font::semibold, small ? 24 : 36, ink.text, title);
  context.semantics.add("exam title", SemanticRole::heading, title, "", {left, area.min.y + px(20)},
                        {left + width, area.min.y + px(80)});
  const float code_row = px(small ? 60 : 44);
  float top = area.min.y + px(small ? 68 : 104);
  if (attempt.withholds_answers()) {
    const char* note = "The answers are not shown, because a retake of this exam has the same questions.";
    const float height = sentence(&canvas(), {left, top}, width, {16, 24, ink.text2}, note);
    context.semantics.add("exam text", SemanticRole::text, note, "", {left, top},
                          {left + width, top + height});
    return {};
  }
  if (!due.empty()) top += draw_due(context, {left, top}, width, area, due) + px(12);
  const float pitch =
      std::min(px(52), (area.max.y - px(12) - code_row - top) / static_cast<float>(posed.size()));
  std::optional<size_t> pressed;
  for (size_t i = 0; i < posed.size() && posed[i].answered; ++i) {
    const PosedQuestion& one = posed[i];
    const Rect row{{left, top + pitch * static_cast<float>(i)},
                   {left + width, top + pitch * static_cast<float>(i + 1) - px(4)}};
    const float middle = (row.min.y + row.max.y) / 2;
    rounded_rect(canvas(), row.min, row.max, px(8), hovered(row) ? ink.bg2 : ink.bg1, ink.line, px(1));
    quorum_mark(canvas(), {row.min.x + px(24), middle}, 9, one.is_right());
    const std::string kind = exam::find_kind(one.question.kind)->name;
    const float name = small ? 0 : text_width(Font::regular, 13, kind) + px(16);
    text(canvas(), {row.min.x + px(48), middle}, Align::left, Font::semibold, 14, ink.text,
         spoken(one.question.text), width - px(64) - name);
    if (!small)
      text(canvas(), {row.max.x - px(16), middle}, Align::right, Font::regular, 13, ink.text2, kind);
    if (hot_area(context, concat("result ", i + 1), row, concat(i + 1, ": ", spoken(one.question.text)),
                 one.is_right() ? "correct" : "incorrect"))
      pressed = i;
  }
  const Rect code{{left, area.max.y - code_row}, {left + width, area.max.y - px(8)}};
  return {pressed, draw_result_code(context, code, attempt.memo())};
}

}  // namespace paxoscope::ui
