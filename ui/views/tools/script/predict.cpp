#include "ui/views/tools/script/predict.h"

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/sentence.h"

namespace paxoscope::ui {
namespace {

constexpr OptionStyle kScriptOptions{.margin = 12, .is_in_tool = true};

/// Returns the height above the question. A phone has no room for a caption there.
float head() { return px(phone() ? 12 : 36); }

Asked question_at(const Frame& frame, size_t step) {
  const GivenAnswer* mine = nullptr;
  for (const GivenAnswer& each : *frame.answers)
    if (each.step == step) mine = &each;
  return script_question(*frame.lesson[step].question, mine);
}

/// Draws the verdict, which may be empty, unless `list` is null. Returns its height.
float draw_script_verdict(Canvas* list, ImVec2 corner, float card_width, const std::string& verdict) {
  return verdict.empty() ? 0 : px(12) + paragraph(list, corner, card_width - px(24 + 24), 13, 20, ink.body, verdict);
}

void draw_score(Context& context, const Rect& card) {
  size_t right = 0, judged = 0;
  for (const GivenAnswer& each : *context.frame.answers) {
    judged += each.right.has_value();
    right += each.right == each.chosen;
  }
  if (judged == 0) return;
  const std::string words = concat(right, " of ", judged, " correct");
  if (!phone()) text(canvas(), {card.max.x - px(12), card.min.y + px(20)}, Align::right, Font::regular, 12, ink.text2, words);
  context.semantics.add("score", SemanticRole::text, "Predictions", words, {card.max.x - px(100), card.min.y},
                        {card.max.x, card.min.y + head()});
}

}  // namespace

Asked script_question(const Question& question, const GivenAnswer* mine) {
  Asked asked;
  asked.read(question);
  asked.open = mine == nullptr;
  if (asked.open) return asked;
  asked.given = mine->chosen;
  asked.right = mine->right;
  if (mine->right) asked.because = question.answers[*mine->right].because;
  return asked;
}

bool asks(const Frame& frame, int step) {
  return step >= 0 && frame.answers != nullptr && frame.lesson[static_cast<size_t>(step)].question != nullptr;
}

float question_height(const Frame& frame, size_t step, float width) {
  const Asked asked = question_at(frame, step);
  return head() + options_height(kScriptOptions, asked, width) + px(4) + draw_script_verdict(nullptr, {}, width, asked.verdict());
}

void draw_question(Context& context, size_t step, const Rect& card) {
  Asked asked = question_at(context.frame, step);
  rounded_rect(canvas(), card, px(8), ink.bg2, ink.line, px(1));
  const float left = card.min.x + px(12), top = card.min.y + head();
  if (!phone()) {
    text({left, card.min.y + px(20)}, Font::icon, 14, ink.accent, icon::question_circle);
    text({left + px(20), card.min.y + px(20)}, Font::regular, 12, ink.text2, "Predict");
  }
  draw_score(context, card);
  const float y = top + options_height(kScriptOptions, asked, card.width()) + px(4);
  if (const auto pressed = draw_options(context, {{card.min.x, top}, {card.max.x, y}}, kScriptOptions, asked))
    ask(context, cmd::Answer{step, *pressed});
  if (asked.open) return;
  if (asked.right) quorum_mark(canvas(), {left + px(8), y + px(10)}, 7, asked.right == asked.given);
  const std::string verdict = asked.verdict();
  draw_script_verdict(&canvas(), {left + px(24), y}, card.width(), verdict);
  context.semantics.add("outcome", SemanticRole::text, "Outcome", spoken(verdict), {left, y}, card.max);
}

}  // namespace paxoscope::ui
