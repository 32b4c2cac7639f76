#include "ui/screens/author/story_votes.h"

#include <algorithm>
#include <vector>

#include "analysis/story/prediction.h"
#include "engine/file/lesson_text.h"
#include "lesson/draft.h"
#include "lesson/play.h"

namespace paxoscope::ui {
namespace {

/// Returns the step that shows the answer to the question of step `asked`, which must not be the last one.
size_t answering_step(Run& run, size_t asked) {
  const std::vector<LessonStep> steps = run.lesson();
  run.seek(steps[asked].event);
  const std::optional<Prediction> prediction = predict_afresh(run, {});
  size_t step = asked + 1;
  if (!prediction || without_marks(steps[asked].question->words) != prediction->question) return step;
  while (step + 1 < steps.size() && steps[step].event < prediction->answering_event.value_or(UINT64_MAX))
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
  if (!run || !play_to_step(**run, questions.size() - 1)) return;

  std::vector<bool> has_verdict(questions.size());
  std::vector<std::pair<size_t, size_t>> postponed;
  for (size_t asked = 0; asked + 1 < questions.size(); ++asked) {
    if (questions[asked]->words.empty()) continue;
    if (const size_t step = answering_step(**run, asked); step > asked + 1)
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
