#include "ui/views/tools/script/predict.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kButton = 40, kPredictGap = 8, kPredictFoot = 12;

/// Above the question. A phone has no room for a row of its own: the mark stands before the question there.
float head() { return px(phone() ? 12 : 36); }
float indent() { return px(phone() ? 22 : 0); }

const GivenAnswer* given(const Frame& frame, size_t step) {
  for (const GivenAnswer& each : *frame.answers)
    if (each.step == step) return &each;
  return nullptr;
}

/// Short answers stand side by side, the others below each other.
size_t columns(const Question& question, float width) {
  const size_t count = question.answers.size();
  float widest = 0;
  for (const Answer& answer : question.answers)
    widest = std::max(widest, text_width(Font::semibold, 14, answer.words));
  const float room = width - px(24);
  for (size_t each = count; each > 1; --each) {
    const float cell = (room - px(kPredictGap) * static_cast<float>(each - 1)) / static_cast<float>(each);
    if (cell >= widest + px(20) && (each == count || each * 2 >= count)) return each;
  }
  return 1;
}

float buttons_height(const Question& question, float width) {
  const size_t across = columns(question, width);
  const auto rows = static_cast<float>((question.answers.size() + across - 1) / across);
  return px(kButton) * rows + px(kPredictGap) * (rows - 1);
}

/// Returns a scenario's explanation, which may be a bare clause, as a sentence.
std::string as_sentence(std::string text) {
  const size_t word_end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz");
  // A command such as x=1 keeps its case.
  if (word_end > 0 && word_end != std::string::npos && text[word_end] == ' ') text = capital(text);
  if (text.back() != '.' && text.back() != '?' && text.back() != '!') text += '.';
  return text;
}

/// Empty until an answer is given.
std::string outcome(const Question& question, const GivenAnswer* mine) {
  if (mine == nullptr) return {};
  if (!mine->right) return "This run does not answer the question.";
  const Answer& right = question.answers[*mine->right];
  const std::string start = *mine->right == mine->chosen ? "**Correct.**" : concat("**Not quite.** The answer is: ", right.words, ".");
  return right.because.empty() ? start : concat(start, " ", as_sentence(right.because));
}

float outcome_height(const std::string& words, float width) {
  return words.empty() ? 0 : px(kPredictFoot) + paragraph(nullptr, {0, 0}, width - px(24 + 24), 13, 20, 0, words);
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

/// One answer. What is right is framed green and ticked once it is known; a wrong choice is framed and dashed.
void draw_answer(Context& context, size_t step, size_t number, const Rect& rect, const Question& question,
                 const GivenAnswer* mine) {
  const std::string key = concat("answer ", number);
  const std::string& words = question.answers[number].words;
  const bool right = mine != nullptr && mine->right == number;
  const bool chosen = mine != nullptr && mine->chosen == number;
  const bool wrong = chosen && mine->right && !right;
  const std::string label = "Answer: " + words;
  const char* value = right && chosen ? "your answer, correct" : wrong ? "your answer, incorrect" : right ? "correct" : chosen ? "your answer" : "";
  if (hot_area(context, key, rect, label, value, SemanticRole::button) && mine == nullptr) {
    ask(context, cmd::Answer{step, number});
  }
  const bool over = mine == nullptr && hovered(rect);
  const ImU32 edge = right ? ink.ok : wrong ? ink.danger : chosen || over ? ink.text2 : ink.line2;
  rounded_rect(canvas(), rect, px(6), right ? mix(ink.bg2, ink.ok, 0.2f) : over ? ink.bg3 : ink.bg1, edge,
               px(right || wrong ? 2 : 1));
  text(canvas(), rect.middle(), Align::centre, Font::semibold, 14,
       mine != nullptr && !right && !chosen ? ink.text2 : ink.text, words, rect.width() - px(8));
  if (right || wrong) quorum_mark(canvas(), {rect.max.x - px(2), rect.min.y + px(2)}, 8, right);
}

}  // namespace

bool asks(const Frame& frame, int step) {
  return step >= 0 && frame.answers != nullptr && frame.lesson[static_cast<size_t>(step)].question != nullptr;
}

float question_height(const Frame& frame, size_t step, float width) {
  const Question& question = *frame.lesson[step].question;
  return head() + paragraph(nullptr, {0, 0}, width - px(24) - indent(), 14, 20, 0, concat("**", question.words, "**")) + px(10) +
         buttons_height(question, width) + outcome_height(outcome(question, given(frame, step)), width) + px(kPredictFoot);
}

void draw_question(Context& context, size_t step, const Rect& card) {
  const Question& question = *context.frame.lesson[step].question;
  const GivenAnswer* mine = given(context.frame, step);
  rounded_rect(canvas(), card, px(8), ink.bg2, ink.line, px(1));
  const float left = card.min.x + px(12);
  text({left, card.min.y + px(phone() ? 22 : 20)}, Font::icon, 14, ink.accent, icon::question_circle);
  if (!phone()) text({left + px(20), card.min.y + px(20)}, Font::regular, 12, ink.text2, "Predict");
  draw_score(context, card);
  float y = card.min.y + head();
  const float asked = paragraph(&canvas(), {left + indent(), y}, card.width() - px(24) - indent(), 14, 20, ink.text, concat("**", question.words, "**"));
  context.semantics.add("question", SemanticRole::text, "Question", question.words, {left, y}, {card.max.x, y + asked});
  y += asked + px(10);
  const size_t across = columns(question, card.width());
  const float cell = (card.width() - px(24) - px(kPredictGap) * static_cast<float>(across - 1)) / static_cast<float>(across);
  for (size_t i = 0; i < question.answers.size(); ++i) {
    const ImVec2 at{left + static_cast<float>(i % across) * (cell + px(kPredictGap)),
                    y + static_cast<float>(i / across) * px(kButton + kPredictGap)};
    draw_answer(context, step, i, {at, {at.x + cell, at.y + px(kButton)}}, question, mine);
  }
  y += buttons_height(question, card.width()) + px(kPredictFoot);
  const std::string words = outcome(question, mine);
  if (words.empty()) return;
  if (mine->right) quorum_mark(canvas(), {left + px(8), y + px(10)}, 7, mine->right == mine->chosen);
  const float told = paragraph(&canvas(), {left + px(24), y}, card.width() - px(24 + 24), 13, 20, ink.body, words);
  context.semantics.add("outcome", SemanticRole::text, "Outcome", words, {left, y}, {card.max.x, y + told});
}

}  // namespace paxoscope::ui
