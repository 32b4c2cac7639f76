#include "ui/screens/lesson/lesson_question.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "lesson/draft.h"

namespace paxoscope::ui {

void LessonQuestion::switch_votes_to(const Question* question, bool may_be_copy) {
  asked_.stop_typing();
  if (asked_.all_hands() > 0) tallies_.insert(tallies_.begin(), {voted_on_, asked_});
  asked_ = {};
  voted_on_ = question;
  if (question == nullptr) return;
  const auto own = std::find_if(tallies_.begin(), tallies_.end(),
                                [&](const Tally& tally) { return tally.question == question; });
  if (own != tallies_.end()) {
    asked_ = std::move(own->asked);
    tallies_.erase(own);
    return;
  }
  // A lesson may reveal the answer with a copy of the question.
  const auto original = std::find_if(tallies_.begin(), tallies_.end(), [&](const Tally& tally) {
    return tally.asked.words == question->words;
  });
  if (may_be_copy && original != tallies_.end()) asked_ = original->asked;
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
  if (question != voted_on_)
    switch_votes_to(question, play.question() == nullptr && !is_from_editor(play.scenario()));
  asked_.open = question != nullptr && play.question() != nullptr;
  reveals_here_ = false;
  if (question == nullptr) return;
  if (play.place() != LessonPlace::last_question) {
    const std::vector<LessonStep> steps = play.run().lesson();
    const size_t judging = play.step() + std::max<size_t>(1, question->judged);
    reveals_here_ = steps[play.step()].question != nullptr &&
                    ((has_own_slide && question->judged <= 1) || judging >= steps.size() ||
                     steps[judging].question != nullptr);
  }
  // A concept question is the title already.
  asked_.words = play.place() == LessonPlace::last_question ? "" : question->words;
  asked_.about = question->about;
  asked_.entry = question->entry;
  asked_.options.resize(question->answers.size());
  for (size_t i = 0; i < question->answers.size(); ++i) asked_.options[i].words = question->answers[i].words;
  asked_.given = play.given();
  asked_.right = asked_.open ? std::optional<size_t>() : play.right();
  const std::optional<size_t> told = asked_.given ? asked_.given : asked_.right;
  asked_.because = !asked_.open && told ? question->answers[*told].because : "";
  if (!asked_.open) asked_.stop_typing();
}

}  // namespace paxoscope::ui
