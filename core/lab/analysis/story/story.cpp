#include "analysis/story/story.h"

#include <algorithm>
#include <utility>

#include "engine/run/experiment_file.h"

namespace paxoscope {

const SubjectCatalogue* told_subjects(const Simulation& simulation) {
  const SubjectCatalogue* all = simulation.protocol().info().subjects;
  const bool hides =
      !simulation.scenario().shows_futures && all != nullptr && all->without_futures != nullptr;
  return hides ? all->without_futures : all;
}

Story::Story(ObservedRun run, const SubjectCatalogue& catalogue) : account_(run, catalogue) {}

StoryEnd::Kind Story::find_end() {
  // As in the verdict on progress, random timeouts get this long to end a series of elections.
  constexpr TimeUs kRestlessPeriods = 90;
  constexpr uint64_t kRestlessEvents = 60'000, kEventsPerCheck = 10'000;
  const RunMoment now = finder().now();
  if (now.event < run().event() || finder().replay().awaits_input()) return StoryEnd::Kind::open;
  if (finder().is_quiet() && !finder().awaits_message()) return StoryEnd::Kind::calm;
  // Editing is slow, and can also remove steps. So it is done at moments that depend on the run alone, and
  // the end does not depend on which earlier events the user has visited.
  if (now.event % kEventsPerCheck != 0 && !finder().has_just_passed_multiple_of(finder().calm_us()))
    return StoryEnd::Kind::open;
  edit();
  const RunMoment last = steps_.empty() ? RunMoment{} : RunMoment{steps_.back().event, steps_.back().time_us};
  // If the run is quiet, a message that has been delayed for even longer is still going to arrive.
  const bool is_overdue =
      now.event - last.event >= kRestlessEvents ||
      (!finder().is_quiet() && now.time_us - last.time_us >=
                                   std::max(kRestlessPeriods * finder().period_us(), 2 * finder().calm_us()));
  return is_overdue ? StoryEnd::Kind::restless : StoryEnd::Kind::open;
}

bool Story::advance(uint64_t max_events) {
  if (account_.follow_inputs()) {
    end_ = StoryEnd::Kind::open;
    edited_.reset();
  }
  const uint64_t known = run().simulation() != nullptr ? run().event() : run().timeline().last_event;
  if (is_complete() && finder().now().event >= known) return true;
  end_ = StoryEnd::Kind::open;
  for (; max_events > 0 && (end_ = find_end()) == StoryEnd::Kind::open; --max_events) {
    if (!account_.advance()) {
      // A simulation runs out of events when all of its servers have stopped.
      const World* world = finder().replay().facts().world();
      const TimeUs next_us = world != nullptr ? World(*world).next_event_us() : 0;
      const bool is_idle =
          world != nullptr && (next_us < 0 || next_us - world->now_us() >= finder().calm_us());
      end_ = is_idle ? StoryEnd::Kind::calm : StoryEnd::Kind::run_ends;
      break;
    }
  }
  edit();
  return is_complete();
}

void Story::edit() {
  const uint64_t rest_event = end_ == StoryEnd::Kind::open   ? 0
                              : end_ == StoryEnd::Kind::calm ? finder().settled().event
                                                             : finder().now().event;
  const EditorInputs inputs{end_, account_.milestones().size(), rest_event};
  if (std::exchange(edited_, inputs) == inputs) return;
  // A saved experiment's script holds the user's own actions.
  const bool is_saved_experiment =
      run().simulation() != nullptr && run().simulation()->scenario().topic == kOwnTopic;
  steps_ = edit_story(catalogue(), account_.milestones(),
                      {end_, finder().now(), finder().settled(), finder().period_us(), finder().calm_us()},
                      !is_saved_experiment);
  ++revision_;
}

bool Story::has_violation() const {
  return std::any_of(steps_.begin(), steps_.end(),
                     [](const StoryStep& step) { return step.find(Stage::violation) != nullptr; });
}

uint64_t lead_in_event(const Story& story) {
  constexpr std::ptrdiff_t kLeadInSteps = 3;
  const std::span<const StoryStep> steps = story.steps();
  const auto violation = std::find_if(steps.begin(), steps.end(), [](const StoryStep& step) {
    return step.find(Stage::violation) != nullptr;
  });
  return violation != steps.end() && violation - steps.begin() >= kLeadInSteps
             ? (violation - kLeadInSteps)->event
             : 0;
}

}  // namespace paxoscope
