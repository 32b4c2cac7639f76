// Actions have places: they replay the same run, survive edits and other settings, or are reported.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "analysis/experiment/action_track.h"
#include "analysis/experiment/scripted_experiment.h"
#include "analysis/story/step_text.h"
#include "base/rng.h"
#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/link/link.h"
#include "engine/run/experiment_file.h"
#include "engine/run/journal_text.h"
#include "engine/run/place_text.h"
#include "scenarios/builtin.h"
#include "tests/effort.h"
#include "tests/lab/experiment/experiments.h"
#include "tests/required.h"

namespace paxoscope::test_places {

std::string listed(const Run& run) {
  std::string list;
  for (const PlacedAction& one : place_actions(run.simulation()))
    if (one.is_listed())
      append_item(list, "; ", format_action(one.action()), " ",
                  place_text(one.step, &run.world().protocol().info()), one.step.is_off ? " (off)" : "",
                  one.failure.empty() ? "" : " (failed)");
  return list;
}

std::string outcome_list(const Run& run) {
  const Story story = story_of(run);
  const ScriptedExperiment experiment(story);
  std::string list;
  for (const StoryOutcome& outcome : experiment.outcomes)
    append_item(list, "; ", outcome_subject(outcome, experiment.phrases), ": ",
                outcome_text(outcome, experiment.phrases));
  return list;
}

/// Both must have the same state after each of the first run's actions, and some time after the last.
void check_same_events(Run& run, Run& copy) {
  INFO(format_journal(run.journal()), copy.scenario().edited_source);
  std::vector<uint64_t> events;
  for (const PlacedAction& one : place_actions(run.simulation())) events.push_back(one.after_event + 1);
  events.push_back(events.empty() ? 100 : events.back() + 100);
  for (const uint64_t event : events) {
    CAPTURE(event);
    run.seek(event);
    copy.seek(run.event());
    REQUIRE(copy.now_us() == run.now_us());
    REQUIRE(copy.state_hash() == run.state_hash());
  }
}

std::unique_ptr<Run> cut_within_prepare() {
  auto run = lab_start();
  act(*run, "crash A");
  go_to(*run, Stage::campaign);
  act(*run, "cut E-B,E-C", 4'000);
  return run;
}

TEST_CASE("places: a cut stays within the campaign under another timeout, latency, size, seed or protocol") {
  const auto run = cut_within_prepare();
  CHECK(listed(*run) ==
        "crash A at rest, 820 ms into the run; cut E-B,E-C 4 ms after a candidate has sent Prepare");
  Scenario scenario = run->scenario();
  RunOptions options = run->options();
  SUBCASE("timeout") {
    scenario.world.election_timeout_us /= 2;
  }
  SUBCASE("latency") {
    scenario.world.latency = {2'000, 2'000};
  }
  SUBCASE("size") {
    set_cluster_size(scenario.world, 7, 0);
  }
  SUBCASE("protocol and seed") {
    options = {"raft", 7, {}};
  }
  PlacedActions actions = place_actions(run->simulation());
  adapt_actions(actions, run->scenario().world, scenario.world);
  const auto varied = required(Run::create(required(with_script(scenario, actions)), options));
  varied->seek(place_actions(varied->simulation()).back().after_event);
  const std::vector<MessageView> messages = varied->observe({}).messages;
  const char* request = varied->world().protocol().info().subjects->request_type;
  CHECK(std::any_of(messages.begin(), messages.end(),
                    [&](const MessageView& one) { return one.name == request; }));
}

TEST_CASE("places: an action whose place never comes is reported, and the later ones are performed") {
  const auto run = cut_within_prepare();
  go_to(*run, Stage::rest);
  act(*run, "propose B z=3");
  PlacedActions actions = place_actions(run->simulation());
  actions[2].step.is_off = true;
  const auto edited = played(*run, run->scenario(), actions);
  CHECK(failure_text(place_actions(edited->simulation()), {}) ==
        "“Cut E–B and E–C” was not performed: its place in the story never came.");
  CHECK(outcome_list(*edited).starts_with("z=3: decided at index 3; B's future for z=3: resolved;"));
  edited->run_until(20'000'000);
  REQUIRE(edited->expectations().size() == 1);
  CHECK_FALSE(edited->expectations()[0].held);
}

TEST_CASE("outcomes: entries, futures, changes of members, the leader and the outage") {
  auto run = lab_start();
  act(*run, "propose A z=3");
  act(*run, "partition A,B|C,D,E");
  CHECK(outcome_list(*run) ==
        "z=3: undecided; A's future for z=3: pending; The leader at rest: E; "
        "The time without a working leader: 1.2 s");
  go_to(*run, Stage::rest);
  act(*run, "heal all");
  act(*run, "propose E w=4");
  CHECK(outcome_list(*run).starts_with("z=3: lost; A's future for z=3: cancelled; w=4: decided at index 3;"));
  for (const char* protocol : {"omnipaxos", "raft"}) {
    run = lab_start(protocol);
    act(*run, "reconfigure A,B,C");
    CHECK(outcome_list(*run).starts_with("The change to A, B and C: in effect;"));
    for (const char* crash : {"crash B", "crash C", "crash D"}) act(*run, crash);
    CHECK(outcome_list(*run).find("in effect") == std::string::npos);
    CHECK(outcome_list(*run).ends_with(
        "The leader at rest: nobody; The time without a working leader: endless"));
  }
}

/// Checks each performed action against its place, by the account and the run's own list of actions.
void check_places(Run& run, const PlacedActions& wanted) {
  const PlacedActions actions = place_actions(run.simulation());
  REQUIRE(actions.size() == wanted.size());
  run.seek(actions.back().after_event + 1);
  const Story story = story_of(run);
  const std::vector<PerformedAction> performed = run.simulation().performed_actions();
  TimeUs previous_us = 0;
  for (size_t i = 0; i < actions.size(); ++i) {
    CAPTURE(i);
    const ScenarioStep& place = wanted[i].step;
    const TimeUs time_us = actions[i].time_us, since_us = time_us - std::exchange(previous_us, time_us);
    if (!actions[i].failure.empty() || place.is_off) continue;
    CHECK(std::any_of(performed.begin(), performed.end(), [&](const PerformedAction& one) {
      return one.time_us == time_us && one.action == place.actions.front();
    }));
    const auto follows = [&](std::initializer_list<Stage> stages) {
      const Milestones& all = story.account().milestones();
      return std::any_of(all.begin(), all.end(), [&](const Milestone& one) {
        return one.time_us == time_us - std::max<TimeUs>(place.then_us, 0) &&
               std::find(stages.begin(), stages.end(), one.stage) != stages.end();
      });
    };
    if (place.when.kind == ConditionKind::none)
      CHECK((place.at_us >= 0 ? time_us == place.at_us || since_us == 0 : since_us == place.after_us));
    if (place.when.kind == ConditionKind::rest) CHECK((since_us >= place.after_us && time_us >= place.at_us));
    if (place.when.kind == ConditionKind::new_leader) CHECK(follows({Stage::leader_established}));
    if (place.when.kind == ConditionKind::campaign)
      CHECK(follows({Stage::campaign, Stage::rival_campaigns, Stage::configuration_begun}));
  }
}

TEST_CASE("places: random experiments replay, are saved and reopened, and keep their places when edited") {
  for (uint64_t seed = 1; seed <= effort(2000, 60, 10); ++seed) {
    CAPTURE(seed);
    const auto run = random_experiment(seed);
    if (run->journal().empty()) continue;
    const std::string list = listed(*run);
    CAPTURE(list);
    PlacedActions actions = place_actions(run->simulation());
    const auto copy = played(*run, run->scenario(), actions);
    check_same_events(*run, *copy);
    const auto saved =
        required(start_run(required(load_scenario_file(required(experiment_file(*copy)), "saved")), {}));
    check_same_events(*run, *saved);
    CHECK(listed(*saved) == listed(*copy));
    CHECK(place_actions(copy->simulation()).size() == actions.size());

    Rng rng(seed);
    const size_t position = 2 + rng.below(actions.size() - 2);
    if (!actions[position].is_listed()) continue;
    Scenario scenario = run->scenario();
    name_messages(actions, 0);
    switch (rng.below(4)) {
      case 0:
        remove_action(actions, position);
        break;
      case 1:
        actions[position].step.is_off = true;
        break;
      case 2: {
        const TimeUs time_us = actions[position].time_us + 10'000;
        copy_place(required(ActionTrack::create(*run, actions, position)).place_at(time_us),
                   actions[position].step);
        CHECK(place_actions(played(*run, scenario, actions)->simulation())[position].time_us == time_us);
        break;
      }
      default:
        scenario.world.election_timeout_us /= 2;
        adapt_actions(actions, run->scenario().world, scenario.world);
    }
    check_places(*played(*run, scenario, actions), actions);
  }
}

TEST_CASE("places: the built-in scenarios replay from their places") {
  size_t number = 0;
  for (const BuiltinScenario& builtin : all_builtins()) {
    if (++number % effort(1, 3, 25) != 0) continue;
    CAPTURE(std::string(builtin.id));
    const auto run = required(start_run(builtin_text(builtin.id), {}));
    run->stand_alone();
    const PlacedActions actions = place_actions(run->simulation());
    const PlacedActions again = place_actions(played(*run, run->scenario(), actions)->simulation());
    REQUIRE(again.size() == actions.size());
    // A lesson's pauses are events, so only the times can be compared.
    for (size_t i = 0; i < actions.size(); ++i)
      if (actions[i].failure.empty())
        CHECK((again[i].time_us == actions[i].time_us && again[i].failure.empty()));
  }
}

}  // namespace paxoscope::test_places
