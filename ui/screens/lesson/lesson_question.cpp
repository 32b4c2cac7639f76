#include "ui/screens/lesson/lesson_question.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "lesson/draft.h"

namespace paxoscope::ui {

void LessonQuestion::switch_votes_to(const Question* question, bool may_be_copy) {
  if (poll_.take_up([&](const auto& tally) { return tally.origin == question; })) return;
  poll_.present.origin = question;
  if (question == nullptr || !may_be_copy) return;
  // A lesson may reveal the answer with a copy of the question.
  const auto original = std::find_if(poll_.others.begin(), poll_.others.end(),
                                     [&](const auto& tally) { return tally.asked.words == question->words; });
  if (original != poll_.others.end()) asked() = original->asked;
}

void LessonQuestion::read(const LessonPlay& play, bool lecture) {
  judged_ = {};
  if (const LessonPlay::Verdict verdict = play.verdict();
      verdict.question != nullptr && verdict.given && verdict.right) {
    const Answer& mine = verdict.question->answers[*verdict.given];
    judged_ = {mine.words, mine.because, verdict.given == verdict.right};
    if (judged_.because.empty())
      judged_.because = concat("The answer is: ", verdict.question->answers[*verdict.right].words);
    // After several steps, a student no longer knows what an answer such as "It is decided" was about.
    if (verdict.question->judged > 1 && is_from_editor(play.scenario()))
      judged_.because = concat(judged_.because, " (“", verdict.question->words, "”)");
  }
  const Question* question = play.asked();
  bool has_own_slide =
      lecture && is_from_editor(play.scenario()) && play.place() != LessonPlace::last_question;
  if (has_own_slide && question != nullptr && play.run().lesson()[play.step()].question == nullptr) {
    // It belongs to an earlier step, which has shown its answer unless that had to wait.
    has_own_slide = false;
    if (question->judged <= 1) question = nullptr;
  }
  if (question != posed_) posed_ = nullptr;
  waiting_ = has_own_slide && posed_ == nullptr ? std::exchange(question, nullptr) : nullptr;
  if (question != poll_.present.origin)
    switch_votes_to(question, play.question() == nullptr && !is_from_editor(play.scenario()));
  Asked& asked = poll_.present.asked;
  asked.open = question != nullptr && play.question() != nullptr;
  reveals_here_ = false;
  if (question == nullptr) return;
  if (play.place() != LessonPlace::last_question) {
    const std::vector<LessonStep> steps = play.run().lesson();
    const size_t judging = play.step() + std::max<size_t>(1, question->judged);
    reveals_here_ = steps[play.step()].question != nullptr &&
                    ((has_own_slide && question->judged <= 1) || judging >= steps.size() ||
                     steps[judging].question != nullptr);
  }
  asked.read(*question);
  if (play.place() == LessonPlace::last_question) asked.words.clear();  // It is the title already.
  asked.given = play.given();
  asked.right = asked.open ? std::optional<size_t>() : play.right();
  const std::optional<size_t> told = asked.given ? asked.given : asked.right;
  asked.because = !asked.open && told ? question->answers[*told].because : "";
  if (!asked.open) asked.stop_typing();
}

}  // namespace paxoscope::ui
