// Random users make experiments, and their stories are compared with the simulator's global state.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "analysis/facts/simulated_facts.h"
#include "analysis/story/suggestions.h"
#include "base/rng.h"
#include "tests/effort.h"
#include "tests/lab/story/claim_judge.h"
#include "tests/lab/story/random_user.h"
#include "tests/lab/story/step_truth.h"
#include "tests/lab/story/story_reader.h"

namespace paxoscope::story_test {

/// What has happened in a run, according to the simulator's state after each event.
struct GlobalHistory {
  std::map<uint64_t, Epoch> leaders;             ///< By event.
  std::map<uint64_t, ServerSet> configurations;  ///< The same.
  std::set<std::pair<std::string, ServerId>> lost_entries;
  std::set<std::string> proposals;  ///< Those of the user's that a server has not refused at once.
  std::set<std::string> decided;

  GlobalHistory(Run& run, uint64_t last_event) {
    Epoch highest;
    ConfigurationId newest = 1;
    std::map<ServerId, std::map<LogIndex, std::string>> open;
    std::set<std::tuple<std::string, ServerId, LogIndex>> removed;
    std::set<std::pair<std::string, LogIndex>> places;
    for (uint64_t event = 0; event <= last_event; ++event) {
      run.seek(event);
      const SimulatedFacts facts(run.world());
      for (const World::Host& host : run.world().hosts()) {
        if (host.status != ServerStatus::up) continue;
        if (host.facts.leads && (!highest || supersedes(host.facts.leads, highest))) {
          highest = host.facts.leads;
          if (event > 0) leaders[event] = highest;
        }
        if (host.id != run.world().touched()) continue;
        for (const OpenFuture& future : host.futures)
          if (const std::string label = name_of_command(future.command).label; label.starts_with("u="))
            proposals.insert(label);
        if (const Configuration known = facts.newest_configuration(host.id); known.id > newest) {
          newest = known.id;
          configurations[event] = known.members;
        }
        std::map<LogIndex, std::string> now;
        const DiskFacts disk = facts.server(host.id).disk;
        for (LogIndex index = disk.gone + 1; index <= disk.length; ++index)
          if (const EntryName entry = facts.entry(host.id, index); entry.label.starts_with("u="))
            now[index] = entry.label;
        for (const auto& [index, label] : open[host.id])
          if (index > disk.gone && (!now.contains(index) || now[index] != label))
            removed.insert({label, host.id, index});
        for (const auto& [index, label] : now)
          if (index <= host.facts.decided) places.insert({label, index});
        open[host.id] = std::move(now);
      }
    }
    for (const auto& place : places) decided.insert(place.first);
    for (const auto& [label, server, index] : removed)
      if (!places.contains({label, index})) lost_entries.insert({label, server});
  }
};

template <class Predicate>
bool tells(const Story& story, const Predicate& holds) {
  return std::any_of(story.steps().begin(), story.steps().end(), [&](const StoryStep& step) {
    return std::any_of(step.milestones.begin(), step.milestones.end(), holds);
  });
}

void check_nothing_is_left_out(StoryReader& reader, const std::string& rest_reason) {
  Run& run = reader.run();
  const Story& story = reader.story();
  const Milestone rest = story.steps().back().milestones.front();
  const Observation last = run.observe(StoryReader::kWindow);
  // Whatever happens soon after the last step must be part of the repetition that it names.
  const TimeUs until_us = run.now_us() + 3'000'000;
  while (until_us > run.end_us()) REQUIRE(run.extend());
  run.run_until(until_us);
  const GlobalHistory history(run, run.event());

  for (const auto& leader : history.leaders) {
    CAPTURE(leader.first);
    CHECK(tells(story, [&](const Milestone& one) {
      if (one.stage == Stage::leader_established) return one.event == leader.first;
      if (one.stage == Stage::leaders_repeat)
        return one.event <= leader.first && contains(one.servers, leader.second.owner);
      return one.rest() == Rest::leaders_repeat;
    }));
  }
  for (const auto& configuration : history.configurations) {
    CAPTURE(configuration.first);
    CHECK(tells(story, [&](const Milestone& one) {
      return one.event == configuration.first && one.stage >= Stage::learners_added &&
             one.stage < Stage::rest;
    }));
  }
  for (const auto& lost : history.lost_entries) {
    INFO(lost.first, " at ", lost.second);
    CHECK(tells(story, [&](const Milestone& one) {
      return one.stage == Stage::entry_overwritten && one.entry().label == lost.first &&
             contains(one.servers, lost.second);
    }));
  }
  for (const FutureView& future : last.futures) {
    if (!future.command.starts_with("u=") || future.settled_event == 0 || !last.has_shadow_log) continue;
    CAPTURE(future.command);
    CHECK(tells(story, [&](const Milestone& one) {
      return one.stage >= Stage::future_resolved && one.stage <= Stage::future_lost &&
             one.entry().label == future.command;
    }));
  }
  for (const std::string& proposal : history.proposals) {
    CAPTURE(proposal);
    const auto has = [&](Stage stage) {
      return tells(story,
                   [&](const Milestone& one) { return one.stage == stage && one.entry().label == proposal; });
    };
    CHECK(has(Stage::decided) == history.decided.contains(proposal));
    CHECK((has(Stage::decided) || has(Stage::entry_overwritten) || has(Stage::entry_displaced) ||
           has(Stage::future_cancelled) || has(Stage::future_lost) ||
           rest_reason.find(proposal) != std::string::npos));
  }
  for (const JournalEntry& entry : run.journal()) {
    if (entry.action.kind != ActionKind::reconfigure) continue;
    CAPTURE(entry.after_event);
    const bool has_ending = tells(story, [&](const Milestone& one) {
      const bool is_lost = one.entry().kind == EntryName::Kind::change &&
                           (one.stage == Stage::entry_overwritten || one.stage == Stage::entry_displaced ||
                            (one.stage >= Stage::future_cancelled && one.stage <= Stage::future_lost));
      return one.event > entry.after_event &&
             (is_lost || one.stage == Stage::configuration_begun || one.stage == Stage::change_abandoned);
    });
    CHECK((has_ending || rest_reason.find(story.catalogue().change_word) != std::string::npos ||
           rest_reason.find("membership change") != std::string::npos));
  }
  CHECK(rest.rest() != Rest::run_ends);
}

/// Checks every claim of the step at the run's current event, in every view that words it differently.
/// Returns the step as the story as a whole tells it.
ToldStep check_claims(const Story& story, const StoryStep& step, Witness witness, bool finds_repair) {
  StepSetting setting{witness.seen};
  std::optional<ProgressReport> report;
  if (tell_step(story, step, setting).wants_progress)
    setting.progress = &report.emplace(check_progress(witness.world));
  std::optional<Repair> repair;
  if (finds_repair && tell_step(story, step, setting).wants_repair)
    witness.repair = setting.repair = &repair.emplace(find_repair(witness.world));
  const Phrases phrases = phrases_of(story.run());
  std::set<std::string> checked;
  const auto check = [&](std::optional<Subject> view) {
    setting.view = view;
    const ToldStep told = tell_step(story, step, setting);
    if (!checked.insert(told.headline + told.reason).second) return told;
    const StepClaims said = claims_of_step(story, step, setting);
    for (const auto& [claims, text] :
         {std::pair(&said.headline, told.headline), {&said.reason, told.reason}, {&said.remark, told.remark}})
      for (const std::string& objection : objections(witness, phrases, *claims, text))
        FAIL_CHECK(objection, "\n  event ", witness.event, ": ", told.headline, " ", told.reason);
    return told;
  };
  for (const SubjectInfo& view : story.catalogue().subjects) check(view.subject);
  return check(std::nullopt);
}

void play_random_user(uint64_t seed, std::set<Stage>& stages) {
  constexpr size_t kMaxPressesPerAction = 25;
  Rng rng(seed);
  const char* protocol = kVariants[seed % std::size(kVariants)];
  const std::string toml = random_scenario(protocol, rng, seed % 3 == 0 ? "" : "\ntries = 3");
  StoryReader reader(required(Run::create(required(load_scenario(toml, "test")), {protocol, seed, {}})));
  Run& run = reader.run();
  run.run_until(1'000'000);
  std::string done;
  INFO("seed ", seed, ", ", std::string(protocol), ":", done);
  const int actions = 1 + static_cast<int>(rng.below(6));
  for (int number = 1; number <= actions; ++number) {
    for (std::string action : random_actions(run, rng, number)) {
      if (action.starts_with("drop") && seed % 2 == 0) action.replace(0, 4, "duplicate");
      if (reader.try_action(action)) done += concat(" ", run.event() - 1, " ", action, ";");
    }
    if (number == actions) break;
    for (uint64_t presses = rng.below(2) == 0 ? rng.below(4) : rng.below(12); presses > 0; --presses)
      reader.next();
  }

  std::vector<uint64_t> way;
  while (!reader.is_at_rest()) {
    way.push_back(run.event());
    reader.next();
    REQUIRE(reader.current() != nullptr);
    REQUIRE(way.size() <= kMaxPressesPerAction * static_cast<size_t>(actions));
  }
  for (; !way.empty(); way.pop_back()) {
    reader.back();
    REQUIRE(run.event() == way.back());
  }

  // The story that has followed the user's actions must equal the one that is told afresh.
  Story fresh(run.simulation(), reader.story().catalogue());
  fresh.advance();
  REQUIRE(fresh.steps().size() == reader.story().steps().size());
  ToldStep told;
  const GlobalRecord record(run.simulation(), std::max(fresh.account().finder().now().time_us,
                                                       fresh.steps().back().time_us + 1'000'000));
  for (size_t i = 0; i < fresh.steps().size(); ++i) {
    const StoryStep& step = reader.story().steps()[i];
    CHECK(step.event == fresh.steps()[i].event);
    run.seek(step.event);
    const Observation seen = run.observe(StoryReader::kWindow);
    told = check_claims(fresh, step, {run, record, seen}, seed % 7 == 0);
    check_step(run, fresh, step, told, seen);
    for (const Milestone& milestone : step.milestones) stages.insert(milestone.stage);
  }
  const SimulatedFacts facts(run.world());
  for (const Suggestion& suggestion :
       suggest_actions(phrases_of(fresh.run()), facts, ClusterStanding(facts), "w=9")) {
    World world = run.world();
    for (const Action& action : suggestion.actions) CHECK_MESSAGE(world.perform(action), suggestion.title);
  }
  check_nothing_is_left_out(reader, told.reason);
}

TEST_CASE("story: where a restless story ends does not depend on where the user has been") {
  std::set<Stage> stages;
  play_random_user(4411, stages);
}

TEST_CASE("story: an entry that has lost its index is compared with a log that has that index") {
  std::set<Stage> stages;
  play_random_user(6039, stages);
  CHECK(stages.contains(Stage::entry_displaced));
}

TEST_CASE("story: random users reach rest, miss nothing, and read only what is true") {
  std::set<Stage> stages;
  const auto [first, last] = seed_range(effort(10'000, 300, 100));
  for (uint64_t seed = first; seed <= last; ++seed) play_random_user(seed, stages);
  if (std::getenv("PAXOSCOPE_SEEDS") != nullptr) return;
  // Users write no script and violate no invariant. The stages without a leader have a test of their own.
  std::set<Stage> excused = {Stage::remark, Stage::violation};
  // A sample misses these rare ones.
  if (effort(1, 0, 0) == 0)
    excused.insert(
        {Stage::entry_kept, Stage::future_overwritten, Stage::change_abandoned, Stage::change_learned});
  for (int number = 0; number <= static_cast<int>(Stage::rest); ++number) {
    const auto stage = static_cast<Stage>(number);
    if (excused.contains(stage) || (stage >= Stage::ballot_started && stage <= Stage::operation_ended))
      continue;
    CHECK_MESSAGE(stages.contains(stage), "no user has met stage ", number);
  }
}

}  // namespace paxoscope::story_test
