#include "analysis/experiment/action_track.h"

#include <algorithm>
#include <utility>

#include "analysis/story/step_text.h"
#include "engine/run/experiment_script.h"

namespace paxoscope {

Result<std::unique_ptr<Run>> run_like(const Run& model, const Scenario& scenario, bool with_right_side) {
  RunOptions options = model.options();
  options.servers = 0;  // The scenario has that size already.
  options.right = RightSide{kNobody};
  if (const Run* right = model.beside(); right != nullptr && with_right_side)
    options.right =
        RightSide{right->options().protocol, right->options().switches_off, right->options().seed};
  return Run::create(scenario, options);
}

Result<ActionTrack> ActionTrack::create(const Run& run, const PlacedActions& actions, size_t position) {
  ActionTrack track;
  auto created =
      with_script(run.scenario(), std::span(actions).first(position)).and_then([&](const Scenario& scenario) {
        return run_like(run, scenario, false);
      });
  if (!created) return tl::unexpected<Error>(created.error());
  track.run_ = std::move(*created);
  Run& earlier = *track.run_;
  const PlacedActions played = place_actions(earlier.simulation());
  Story story(earlier.simulation(), *earlier.simulation().protocol().info().subjects);
  story.advance();
  Stop first{.label = "The start"};
  if (!played.empty() && played.back().is_listed()) {
    const PlacedAction& previous = played.back();
    const bool is_event = !previous.step.is_off && previous.failure.empty();
    first = {previous.after_event + (is_event ? 1 : 0), std::max<TimeUs>(previous.time_us, 0),
             "The action before"};
  } else if (!played.empty()) {
    // The stage is set once the setup's writes have come to rest.
    first.event = story.steps().back().event;
    first.time_us = story.steps().back().time_us;
  }
  track.stops_ = {first};
  while (story.steps().back().time_us > earlier.end_us() && earlier.extend()) continue;
  earlier.seek(std::max(first.event, story.steps().back().event));
  for (const StoryStep& step : story.steps())
    if (step.event > track.stops_.back().event && step.event <= earlier.event())
      track.stops_.push_back({step.event, step.time_us, step_label(story, step)});
  return track;
}

ScenarioStep ActionTrack::place_at(const Stop& stop) const {
  const JournalEntry insertion{stop.event, {}, stop.time_us};
  const PlacedActions actions = place_actions(run_->simulation(), {.insertion = insertion});
  return actions[inserted_position(actions, insertion)].step;
}

ScenarioStep ActionTrack::place_at(TimeUs time_us) {
  if (time_us <= stops_.front().time_us) return place_at(stops_.front());
  while (time_us > run_->end_us() && run_->extend()) continue;
  // A violation pauses the run.
  for (uint64_t before = UINT64_MAX; std::exchange(before, run_->event()) != run_->event();)
    run_->seek_time(time_us);
  return place_at({run_->event(), std::min(time_us, run_->end_us()), ""});
}

}  // namespace paxoscope
