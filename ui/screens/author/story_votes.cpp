#include "ui/screens/author/story_votes.h"

#include <algorithm>
#include <vector>

#include "analysis/story/prediction.h"
#include "engine/file/lesson_text.h"
#include "lesson/draft.h"
#include "ui/screens/player/lesson_story.h"

namespace paxoscope::ui {
namespace {

/// Returns the step that shows the answer to the question of step `asked`, which must not be the last one.
size_t answering_step(const UnnarratedRun& plain, const Question& question, size_t asked) {
  seek_moment(*plain.run, plain.steps[asked]);
  const std::optional<Prediction> prediction = predict_afresh(*plain.run, {});
  size_t step = asked + 1;
  if (!prediction || without_marks(question.words) != prediction->question) return step;
  while (step + 1 < plain.steps.size() &&
         plain.steps[step].events[0] < prediction->answering_event.value_or(UINT64_MAX))
    ++step;
  return step;
}

}  // namespace

void postpone_answers(Scenario& lesson, const RunOptions& options) {
  if (!tells_story(lesson)) return;
  std::vector<Question*> questions;  // One for each narrated step, though it may be empty.
  for (ScenarioStep& step : lesson.steps)
    if (!step.title.empty()) questions.push_back(&step.question);
  const Result<std::unique_ptr<Run>> run = Run::create(lesson, options);
  const std::optional<UnnarratedRun> plain = run ? without_narration(**run) : std::nullopt;
  if (!plain) return;

  std::vector<bool> has_verdict(questions.size());
  std::vector<std::pair<size_t, size_t>> postponed;
  for (size_t asked = 0; asked + 1 < questions.size(); ++asked) {
    if (questions[asked]->words.empty()) continue;
    if (const size_t step = answering_step(*plain, *questions[asked], asked); step > asked + 1)
      postponed.emplace_back(asked, step);
    else
      has_verdict[step] = true;
  }
  for (auto [asked, step] : postponed) {
    while (step + 1 < questions.size() && has_verdict[step]) ++step;
    while (step > asked + 1 && has_verdict[step]) --step;
    has_verdict[step] = true;
    questions[asked]->judged = static_cast<uint32_t>(step - asked);
  }
}

}  // namespace paxoscope::ui
