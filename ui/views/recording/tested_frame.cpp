#include "ui/views/recording/tested_frame.h"

#include <string>

#include "engine/debug/known_counterexamples.h"
#include "engine/recording/recording.h"
#include "scenarios/builtin.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

const TestedRun* tested_run(const Frame& frame) {
  return frame.recording != nullptr && frame.live == nullptr ? frame.recording->tested_run() : nullptr;
}

const TestedRun* failed_run(const Frame& frame) {
  const TestedRun* test = tested_run(frame);
  return test != nullptr && !test->passed() ? test : nullptr;
}

uint64_t story_message(const Frame& frame) {
  const TestedRun* test = failed_run(frame);
  if (test == nullptr) return 0;
  const uint64_t now = frame.observation.event.number;
  if (const StoryEvent* step = test->story_at(now); step != nullptr && step->message != 0)
    return step->message;
  return now == test->event ? test->message : 0;
}

ServerId faulty_server(const Frame& frame) {
  const TestedRun* test = failed_run(frame);
  return test != nullptr && test->event == frame.observation.event.number ? test->server : 0;
}

bool has_lesson(const TestedRun& test) {
  const BuiltinScenario* scenario = find_builtin(test.lesson);
  return scenario != nullptr && scenario->minutes != 0;
}

bool has_known_bug(const TestedRun& test) {
  return !known_counterexample(test.switch_id).empty();
}

void step_through_story(Context& context, int direction) {
  const TestedRun* test = failed_run(context.frame);
  if (test == nullptr) return;
  const uint64_t now = context.frame.observation.event.number;
  const StoryEvent* target = nullptr;
  for (const StoryEvent& step : test->story)
    if (direction < 0 ? step.event < now : step.event > now && target == nullptr) target = &step;
  if (target != nullptr) ask(context, cmd::SeekEvent{target->event});
}

void draw_verdict_mark(ImVec2 centre, bool passed) {
  canvas().AddCircleFilled(centre, px(9), passed ? ink.ok : ink.danger);
  if (passed)
    tick(canvas(), centre, ink.bg0, 4.5f * scale(), 2 * scale());
  else
    cross(canvas(), centre, 3.5f * scale(), ink.bg0, 2 * scale());
}

void draw_story_number(ImVec2 centre, float radius, size_t number, bool is_last) {
  canvas().AddCircleFilled(centre, radius, is_last ? ink.danger : ink.text);
  text(canvas(), centre, Align::centre, Font::semibold, 12, ink.bg0, std::to_string(number));
}

}  // namespace paxoscope::ui
