#include "analysis/story/story_cursor.h"

#include <algorithm>
#include <utility>

namespace paxoscope {

bool StoryCursor::advance(uint64_t max_events) {
  const ObservedRun& run = story_.run();
  if (std::exchange(run_revision_, run.revision()) != run.revision()) {
    moves_.clear();
    rest_event_.reset();
  }
  if (rest_event_ != run.event()) rest_event_.reset();
  return story_.advance(max_events);
}

bool StoryCursor::is_at_rest() const {
  if (!story_.is_complete()) return false;
  const uint64_t event = story_.run().event(), rest_event = story_.steps().back().event;
  return rest_event_ == event ? event >= rest_event
                              : event == rest_event && story_.count_until(event) == story_.steps().size();
}

size_t StoryCursor::position() const {
  const size_t count = story_.count_until(story_.run().event()), total = story_.steps().size();
  return is_at_rest() ? total : story_.is_complete() ? std::min(count, total - 1) : count;
}

bool StoryCursor::stops_at(const StoryStep& step, std::optional<Subject> subject) const {
  // The stage is set only until the user acts.
  const Simulation* simulation = story_.run().simulation();
  const bool sets_stage =
      step.time_us < first_us_ && step.find(Stage::rest) == nullptr &&
      (simulation->journal().empty() || step.event <= simulation->journal().front().after_event);
  return !sets_stage && (!subject || concerns(story_.catalogue(), step, *subject));
}

const StoryStep* StoryCursor::current() const {
  const size_t count = position();
  if (count == 0) return nullptr;
  const StoryStep& step = story_.steps()[count - 1];
  return step.event == story_.run().event() || is_at_rest() ? &step : nullptr;
}

std::vector<const StoryStep*> StoryCursor::stops(std::optional<Subject> subject) const {
  std::vector<const StoryStep*> steps;
  for (const StoryStep& step : story_.steps())
    if (stops_at(step, subject)) steps.push_back(&step);
  return steps;
}

std::vector<const StoryStep*> StoryCursor::passed(std::optional<Subject> subject) const {
  std::vector<const StoryStep*> steps = stops(subject);
  steps.resize(steps.size() - count_ahead(subject));
  return steps;
}

size_t StoryCursor::count_ahead(std::optional<Subject> subject) const {
  const std::span<const StoryStep> ahead = story_.steps().subspan(position());
  return static_cast<size_t>(std::count_if(ahead.begin(), ahead.end(),
                                           [&](const StoryStep& step) { return stops_at(step, subject); }));
}

std::vector<ServerSet> StoryCursor::alike_servers() const {
  std::vector<ServerSet> groups = {~ServerSet{0}};
  for (const StoryStep& step : story_.steps()) {
    const std::vector<ServerSet>& alike = step.milestones.front().alike;
    if (alike.empty() || !stops_at(step, std::nullopt)) continue;
    for (const ServerSet group : std::exchange(groups, {}))
      for (const ServerSet other : alike)
        if ((group & other) != 0) groups.push_back(group & other);
  }
  return groups;
}

std::optional<StoryCursor::Place> StoryCursor::next(std::optional<Subject> subject) const {
  const ObservedRun& run = story_.run();
  const Place here{{run.event(), run.now_us()}, true};
  for (const StoryStep& step : story_.steps().subspan(position())) {
    if (!stops_at(step, subject)) continue;
    if (!story_.is_final(step)) return std::nullopt;
    return step.event < run.event() ? here
                                    : Place{{step.event, step.time_us}, step.find(Stage::rest) != nullptr};
  }
  return story_.is_complete() ? std::optional(here) : std::nullopt;
}

void StoryCursor::go_forward(const Place& place, Subject view) {
  const ObservedRun& run = story_.run();
  if (is_at_rest()) return;
  moves_.push_back({{{run.event(), run.now_us()}, false, view, true}, place});
  if (place.is_rest) rest_event_ = place.moment.event;
}

StoryCursor::Place StoryCursor::go_back(std::optional<Subject> subject) {
  const ObservedRun& run = story_.run();
  std::vector<const StoryStep*> steps = passed(subject);
  const StoryStep* here = current();
  rest_event_.reset();
  if (!moves_.empty() && moves_.back().to.moment.event == run.event()) {
    const Place from = moves_.back().from;
    moves_.pop_back();
    return from;
  }
  moves_.clear();
  if (!steps.empty() && steps.back() == here) steps.pop_back();
  Place place;
  if (!steps.empty()) place.moment = {steps.back()->event, steps.back()->time_us};
  // From the user's own action, Back leads to the moment at which they chose it.
  if (const Milestone* action = here != nullptr ? here->find(Stage::action) : nullptr;
      action != nullptr && !action->is_scripted()) {
    uint64_t event = run.event() - 1;
    while (event > place.moment.event && run.timeline().origins[event].kind == EventKind::action) --event;
    place.moment = {event, run.timeline().event_times_us[event]};
  }
  return place;
}

}  // namespace paxoscope
