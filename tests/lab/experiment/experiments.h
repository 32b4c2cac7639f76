// Experiments in the lab's start, for the tests of this directory.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "analysis/experiment/action_track.h"
#include "analysis/story/demonstrations.h"
#include "analysis/story/story.h"
#include "base/rng.h"
#include "base/text.h"
#include "engine/run/experiment_script.h"
#include "tests/lab/fixture.h"
#include "tests/required.h"

namespace paxoscope::test_places {

inline std::unique_ptr<Run> lab_start(const char* protocol = "omnipaxos", uint64_t seed = 1) {
  return start_demonstration(demonstrations().front(), {protocol, seed, {}});
}

inline Story story_of(const Run& run) {
  Story story(run.simulation(), *run.simulation().protocol().info().subjects);
  story.advance();
  return story;
}

inline void act(Run& run, const char* action, TimeUs delay_us = 0) {
  const TimeUs time_us = run.now_us() + delay_us;
  if (delay_us > 0) run.seek_time(time_us);
  REQUIRE(run.perform(test::action(action), time_us));
}

/// Goes to the next step of the story that has `stage`.
inline void go_to(Run& run, Stage stage) {
  const Story story = story_of(run);
  for (const StoryStep& step : story.steps())
    if (step.event >= run.event() && step.find(stage) != nullptr) return void(run.seek(step.event));
  FAIL("the story has no such step");
}

inline std::unique_ptr<Run> played(const Run& model, const Scenario& scenario, const PlacedActions& actions) {
  return required(run_like(model, required(with_script(scenario, actions)), false));
}

/// Acts at random steps of the story, or shortly after them.
inline std::unique_ptr<Run> random_experiment(uint64_t seed) {
  constexpr const char* kProtocols[] = {"omnipaxos", "raft", "multipaxos", "vr", "raft-prevote"};
  Rng rng(seed);
  const auto pick = [&](uint64_t count) { return rng.below(count); };
  const std::span<const Demonstration> all = demonstrations();
  auto run = start_demonstration(all[pick(2) == 0 ? 0 : pick(all.size())], {kProtocols[seed % 5], seed, {}});
  for (uint64_t left = 2 + pick(3); left > 0; --left) {
    const std::string a = server_label(1 + pick(5)), b = server_label(1 + pick(5));
    std::vector<std::string> choices = {"crash " + a,
                                        "restart " + a,
                                        "isolate " + a,
                                        "heal all",
                                        "partition A,B|C,D,E",
                                        concat("cut ", a, ">", b),
                                        concat("propose ", a, " v=", left),
                                        "fire " + a + " election",
                                        concat("propose A u=", left),
                                        "latency all 7ms",
                                        "reconfigure A,B,C,D"};
    if (const auto flights = run->world().flights(); !flights.empty())
      choices.push_back(concat("drop ", flights[pick(flights.size())]->info.id));
    const TimeUs time_us = run->now_us() + (pick(2) == 0 ? 0 : static_cast<TimeUs>(pick(30'000)));
    if (time_us > run->now_us()) run->seek_time(time_us);
    if (const Result<Action> action = parse_action(choices[pick(choices.size())]))
      (void)run->perform(*action, time_us);
    const Story story = story_of(*run);
    std::vector<uint64_t> events = {run->event()};
    for (const StoryStep& step : story.steps())
      if (step.event > run->event()) events.push_back(step.event);
    run->seek(events[std::min<uint64_t>(pick(events.size() + 1), events.size() - 1)]);
  }
  return run;
}

}  // namespace paxoscope::test_places
