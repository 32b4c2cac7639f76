#include "ui/screens/player/lesson_story.h"

#include <algorithm>
#include <functional>

#include "engine/run/experiment_file.h"
#include "engine/run/played.h"
#include "engine/run/run_inputs.h"
#include "lesson/draft.h"
#include "lesson/play.h"
#include "ui/screens/player/side_names.h"
#include "ui/views/subjects/focus/focus_view.h"

namespace paxoscope::ui {

namespace {

ComparedMoment moment_without_pauses(const Run& lesson) {
  return {0,
          {event_without_pauses(lesson),
           lesson.beside() != nullptr ? event_without_pauses(*lesson.beside()) : 0}};
}

}  // namespace

std::optional<UnnarratedRun> without_narration(const Run& lesson) {
  if (!tells_story(lesson.scenario()) || subjects_of(&lesson) == nullptr || lesson.lesson().empty())
    return std::nullopt;
  const auto copy = Run::create(lesson.scenario(), lesson.options());
  if (!copy || !(*copy)->load_journal(lesson.journal())) return std::nullopt;
  Run& played = **copy;
  UnnarratedRun plain;
  for (size_t step = 0; step < lesson.lesson().size(); ++step) {
    play_to_step(played, step);
    plain.steps.push_back(moment_without_pauses(played));
    if (played.beside() == nullptr) plain.choice.events.push_back(event_without_pauses(played));
  }
  if (!lesson.journal().empty())
    played.seek(std::max(played.event(), lesson.journal().back().after_event + 1));
  Scenario scenario = scenario_as_played(played, played.beside(), {});
  scenario.lesson.reset();
  scenario.topic = kOwnTopic;
  auto experiment = start_run(scenario, {});
  if (!experiment) return std::nullopt;
  plain.run = std::move(*experiment);
  // A comparison's step pauses just after its events.
  plain.choice.first_us =
      std::max<TimeUs>(played.timeline().event_times_us[played.lesson().front().event] - 1, 0);
  // A comparison names a view only if it keeps to that one.
  for (const ScenarioStep& step : lesson.scenario().steps)
    if (step.view && played.beside() != nullptr)
      plain.choice.subject = subject_of(*step.view).value_or(Subject::logs);
  if (plain.choice.subject && find_subject(*subjects_of(&lesson), *plain.choice.subject) == nullptr)
    plain.choice.subject.reset();
  return plain;
}

std::unique_ptr<LessonStory> LessonStory::of(const Run& lesson) {
  std::optional<UnnarratedRun> plain = without_narration(lesson);
  return std::unique_ptr<LessonStory>(plain ? new LessonStory(std::move(plain->run), plain->choice)
                                            : nullptr);
}

void LessonStory::follow(const Run& lesson) {
  StoryPlayer& player = view_.player();
  const StoryPlayer::Seek seek = std::bind_front(seek_moment, std::ref(*experiment_));
  seek(moment_without_pauses(lesson));
  player.advance();
  StepView view = StepView::logs;
  bool is_last = false;
  for (const LessonStep& step : lesson.lesson()) {
    is_last = step.reached && step.event <= lesson.event();
    if (is_last) view = step.focus.view;
  }
  const std::optional<StoryPlayer::Stop> next = player.next_stop();
  if (is_last && next && next->is_rest && next->moment.time_us <= lesson.now_us()) {
    player.go_forward(*next, subject_, seek);
  } else if (player.sides() == 2 && !player.passed().empty()) {
    // The lesson's sides have finished the instant of their steps, at which the lab's stand still.
    const std::span<const StoryPlayer::Stop> passed = player.passed();
    const StoryPlayer::Stop& stop =
        passed[passed.size() - (player.is_at_rest() && !is_last && passed.size() > 1 ? 2 : 1)];
    if (stop.moment.time_us + 1 >= lesson.now_us()) seek(stop.moment);
  }
  view_.stand_still();
  choose_subject(view);
  refresh();
}

void LessonStory::choose_subject(StepView view) {
  const StoryPlayer& player = view_.player();
  const SubjectCatalogue& catalogue = player.story().catalogue();
  const Subject before = std::exchange(subject_, subject_of(view).value_or(Subject::logs));
  if (find_subject(catalogue, subject_) == nullptr) subject_ = catalogue.subjects.front().subject;
  // Without ballot leader election, a file has one view for an election and the leader change after it.
  const StoryStep* step = player.current();
  const Observation seen = experiment_->observe({1, 0});
  if (step != nullptr && player.sides() == 1 && subject_ == Subject::leader_change &&
      !seen.has_ballot_election &&
      view_at_step(catalogue, *step, tell_step(player.story(), *step, {seen}).subject, before) ==
          Subject::election)
    subject_ = Subject::election;
}

void LessonStory::replay() {
  const StoryPlayer& player = view_.player();
  StoryPlayer::Events from = player.events();
  for (size_t side = 0; side < player.sides(); ++side)
    if (const StoryStep* step = player.current(side)) from[side] = player.event_before(side, *step);
  view_.arrive(from);
}

void LessonStory::refresh(double now_s, bool has_motion, float table_height) {
  view_.refresh({.subject = subject_,
                 .names = experiment_->beside() != nullptr ? names_of_sides(*experiment_) : SideNames(),
                 .table_height = table_height,
                 .has_motion = has_motion,
                 .now_s = now_s});
  subject_ = view_.subject();
}

}  // namespace paxoscope::ui
