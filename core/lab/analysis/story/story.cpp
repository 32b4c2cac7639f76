#include "analysis/story/story.h"

#include <algorithm>
#include <utility>

namespace paxoscope {

Story::Story(ObservedRun run, const SubjectCatalogue& catalogue)
    : run_(run), catalogue_(&catalogue), finder_(run, catalogue), checkpoints_{{finder_}} {
  if (run.simulation() != nullptr) switches_off_ = run.simulation()->options().switches_off;
}

void Story::follow_inputs() {
  const Simulation* simulation = run_.simulation();
  if (simulation == nullptr) return;
  const std::vector<JournalEntry>& journal = simulation->journal();
  const TimeUs old_duration_us = std::exchange(duration_us_, simulation->scenario().duration_us);
  if (std::exchange(run_revision_, run_.revision()) == run_.revision() && journal == journal_ &&
      old_duration_us == duration_us_)
    return;
  uint64_t shared = finder_.now().event;
  const auto [old_rest, new_rest] =
      std::mismatch(journal_.begin(), journal_.end(), journal.begin(), journal.end());
  if (old_rest != journal_.end()) shared = std::min(shared, old_rest->after_event);
  if (new_rest != journal.end()) shared = std::min(shared, new_rest->after_event);
  journal_ = journal;
  if (std::exchange(switches_off_, simulation->options().switches_off) != switches_off_)
    checkpoints_ = {{MilestoneFinder(run_, *catalogue_)}};
  while (checkpoints_.back().finder.now().event > shared ||
         checkpoints_.back().finder.now().time_us > std::min(old_duration_us, duration_us_))
    checkpoints_.pop_back();
  finder_ = checkpoints_.back().finder;
  milestones_.resize(checkpoints_.back().milestones);
  end_ = StoryEnd::Kind::open;
  deadline_ = {};
  edited_.reset();
}

StoryEnd::Kind Story::find_end() {
  // As in the verdict on progress, random timeouts get this long to end a series of elections.
  constexpr TimeUs kRestlessPeriods = 90;
  constexpr uint64_t kRestlessEvents = 60'000;
  const RunMoment now = finder_.now();
  if (now.event < run_.event() || finder_.replay().awaits_input()) return StoryEnd::Kind::open;
  if (finder_.is_quiet() && !finder_.awaits_message()) return StoryEnd::Kind::calm;
  const auto is_overdue = [&] { return now.time_us >= deadline_.time_us || now.event >= deadline_.event; };
  if (!is_overdue()) return StoryEnd::Kind::open;
  edit();
  deadline_ = steps_.empty() ? RunMoment{} : RunMoment{steps_.back().event, steps_.back().time_us};
  deadline_.time_us += std::max(kRestlessPeriods * finder_.period_us(), 2 * finder_.calm_us());
  deadline_.event += kRestlessEvents;
  // A message that has been delayed for even longer is still going to arrive.
  if (finder_.is_quiet() && now.event < deadline_.event)
    deadline_.time_us = std::max(deadline_.time_us, now.time_us + finder_.calm_us());
  return is_overdue() ? StoryEnd::Kind::restless : StoryEnd::Kind::open;
}

bool Story::advance(uint64_t max_events) {
  constexpr uint64_t kCheckpointInterval = 2048;
  follow_inputs();
  const uint64_t known = run_.simulation() != nullptr ? run_.event() : run_.timeline().last_event;
  if (is_complete() && finder_.now().event >= known) return true;
  end_ = StoryEnd::Kind::open;
  for (; max_events > 0 && (end_ = find_end()) == StoryEnd::Kind::open; --max_events) {
    if (!finder_.advance(milestones_)) {
      // A simulation runs out of events when all of its servers have stopped.
      const World* world = finder_.replay().facts().world();
      const TimeUs next_us = world != nullptr ? World(*world).next_event_us() : 0;
      const bool is_idle =
          world != nullptr && (next_us < 0 || next_us - world->now_us() >= finder_.calm_us());
      end_ = is_idle ? StoryEnd::Kind::calm : StoryEnd::Kind::run_ends;
      break;
    }
    if (run_.simulation() != nullptr && finder_.now().event % kCheckpointInterval == 0)
      checkpoints_.push_back({finder_, milestones_.size()});
  }
  edit();
  return is_complete();
}

void Story::edit() {
  const uint64_t rest_event = end_ == StoryEnd::Kind::open   ? 0
                              : end_ == StoryEnd::Kind::calm ? finder_.settled().event
                                                             : finder_.now().event;
  const EditorInputs inputs{end_, milestones_.size(), rest_event};
  if (std::exchange(edited_, inputs) == inputs) return;
  steps_ = edit_story(*catalogue_, milestones_,
                      {end_, finder_.now(), finder_.settled(), finder_.period_us(), finder_.calm_us()});
  ++revision_;
}

bool Story::has_violation() const {
  return std::any_of(steps_.begin(), steps_.end(),
                     [](const StoryStep& step) { return step.find(Stage::violation) != nullptr; });
}

size_t Story::count_until(uint64_t event) const {
  const auto after = std::partition_point(steps_.begin(), steps_.end(),
                                          [&](const StoryStep& step) { return step.event <= event; });
  const auto count = static_cast<size_t>(after - steps_.begin());
  return count >= 2 && steps_[count - 2].event == event ? count - 1 : count;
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
