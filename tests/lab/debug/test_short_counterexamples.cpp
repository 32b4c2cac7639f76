// Every safety switch of every protocol has a counterexample that is short enough to teach.
#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/debug/counterexample.h"
#include "engine/debug/counterexample_script.h"
#include "engine/debug/diagnosis.h"
#include "engine/run/run.h"
#include "protocols.h"
#include "tests/required.h"

namespace paxoscope::short_counterexample_test {

/// Returns the most events that a rule's counterexample may have.
uint64_t max_events(std::string_view rule) {
  // F8.last needs two elections among five servers, a relay, three proposals and a snapshot.
  return rule == "F8.last" ? 42 : 40;
}

bool is_one_of(std::string_view id, std::initializer_list<std::string_view> ids) {
  return std::find(ids.begin(), ids.end(), id) != ids.end();
}

/// Returns whether the switch belongs to a part of the protocol's family that this variant does not run.
bool is_unused(std::string_view protocol, std::string_view rule) {
  if (is_one_of(protocol, {"raft", "raft-prevote"}))  // Leases need CheckQuorum.
    return is_one_of(rule, {"R11.lease", "R12.send", "R12.drift", "R12.promise"});
  if (protocol == "vr")  // Only VR without disks runs the recovery protocol, which V3.wait protects.
    return rule.starts_with("V7.") || rule == "V3.wait";
  if (protocol == "vr-diskless") return is_one_of(rule, {"V5.write", "V6.view", "V6.log"});
  return protocol == "register-local" && rule.starts_with("A1.");  // Its reads ask no quorum.
}

/// Returns whether the counterexample ends at an internal invariant, because no short run to damage is known.
bool ends_before_damage(std::string_view protocol, std::string_view rule) {
  // Local reads are not linearizable even with every rule, so a stale read would prove nothing.
  if (protocol == "register-local") return true;
  // C5.quorum makes the log unavailable, which only Safe Reconfiguration reports. P5.decided makes a server
  // forget that an entry is decided, but the entry stays in its log.
  return is_one_of(rule, {"C5.quorum", "P5.decided"});
}

/// Returns a query for each safety switch of each protocol that uses it.
std::vector<CounterexampleQuery> safety_queries() {
  std::vector<CounterexampleQuery> queries;
  for (const Protocol<Command>* protocol : protocols()) {
    const std::string id = protocol->info().id;
    for (const SwitchInfo& rule : protocol->info().switches) {
      if (rule.kind != SwitchKind::safety || is_unused(id, rule.id)) continue;
      queries.push_back({id, {rule.id}, 8});
      // V7.starts also covers the case that V3.wait guards against.
      if (std::string_view(rule.id) == "V3.wait") queries.back().switches_off.emplace_back("V7.starts");
    }
  }
  return queries;
}

Scenario counterexample_for(const CounterexampleQuery& query) {
  CounterexampleSearch search(query);
  CHECK_FALSE(search.advance());  // The first step answers.
  REQUIRE(search.progress().status == SearchStatus::found);
  Scenario scenario = required(load_scenario(search.progress().scenario, "counterexample"));
  scenario.switches_off.clear();
  return scenario;
}

std::unique_ptr<Run> run_without(const Scenario& scenario, const std::vector<std::string>& rules) {
  return required(Run::create(scenario, {.protocol = "", .seed = 1, .switches_off = rules}));
}

bool has_plain_network(const Scenario& scenario) {
  const WorldConfig& world = scenario.world;
  for (const ScenarioStep& step : scenario.steps)
    for (const Action& action : step.actions)
      if (action.kind == ActionKind::set_loss || action.kind == ActionKind::set_duplication) return false;
  return world.loss_permille == 0 && world.duplication_permille == 0 && world.jitter_permille == 0 &&
         !world.datagram && world.latency.min_us == world.latency.max_us;
}

void check_counterexample(const CounterexampleQuery& query) {
  const Scenario scenario = counterexample_for(query);
  CHECK(has_plain_network(scenario));
  CHECK(scenario.world.servers.size() >= 3);

  const auto run = run_without(scenario, query.switches_off);
  const Diagnosis diagnosis = diagnose(*run);
  REQUIRE_FALSE(diagnosis.invariant.empty());
  CHECK_FALSE(diagnosis.guilty_line.empty());
  const uint64_t last_event = std::max(diagnosis.last_event, diagnosis.damage_event);
  CHECK(last_event <= max_events(query.switches_off.front()));
  if (!ends_before_damage(query.protocol, query.switches_off.front())) CHECK_FALSE(diagnosis.damage.empty());

  run->seek(last_event);
  const std::vector<LessonStep> steps = run->lesson();
  REQUIRE(steps.size() == last_event);
  CHECK(steps.back().event == last_event);
  CHECK(steps.back().title.ends_with(" is violated"));
  CHECK(steps.back().text.find(diagnosis.damage) != std::string::npos);
  // A step that cannot be performed would add an expectation that does not hold.
  for (const ExpectationResult& expectation : run->expectations())
    CHECK_MESSAGE(expectation.held, expectation.text);

  const auto with_rule = run_without(scenario, {query.switches_off.begin() + 1, query.switches_off.end()});
  with_rule->run_to_end();
  CHECK_FALSE(with_rule->violated());
}

TEST_SUITE("debugger") {
  TEST_CASE("every safety switch has a short counterexample on a plain network, which the rule prevents") {
    const std::vector<CounterexampleQuery> queries = safety_queries();
    CHECK(queries.size() >= 190);
    for (const CounterexampleQuery& query : queries) {
      INFO(query.switches_off.front(), " in ", query.protocol);
      const CounterexampleScript* script = find_counterexample_script(query.protocol, query.switches_off);
      REQUIRE(script != nullptr);
      const auto played = play_counterexample_script(
          *script, {.protocol = query.protocol, .seed = 1, .switches_off = query.switches_off});
      CHECK_MESSAGE(played.has_value(), (played ? "" : played.error().text));
      if (played) check_counterexample(query);
    }
  }

  TEST_CASE("every script is the answer to one of those searches") {
    std::vector<const CounterexampleScript*> used;
    for (const CounterexampleQuery& query : safety_queries())
      for (const bool textbook : {false, true})
        used.push_back(find_counterexample_script(query.protocol, query.switches_off, textbook));
    for (const CounterexampleScript& script : counterexample_scripts())
      CHECK_MESSAGE(std::count(used.begin(), used.end(), &script) > 0, std::string(script.switches));
  }

  TEST_CASE("the narration passes a broken promise and ends at a second chosen value") {
    const auto run = run_without(counterexample_for({"paxos", {"S2.lower"}}), {"S2.lower"});
    const Diagnosis diagnosis = diagnose(*run);
    CHECK(run->event() == diagnosis.last_event);
    REQUIRE(diagnosis.damage_event > diagnosis.last_event);
    CHECK(diagnosis.damage.ends_with("but a different proposal had already been chosen or learned."));
    run->seek(diagnosis.damage_event);
    const std::vector<LessonStep> steps = run->lesson();
    CHECK(steps[diagnosis.last_event - 1].title == "Monotonic Ballots is violated");
    CHECK(steps[diagnosis.last_event - 1].text.ends_with("the run continues until the damage shows."));
    CHECK(steps[diagnosis.guilty_event - 1].text.find(" is disabled.**") != std::string::npos);
    CHECK(steps.back().title == "The damage: Uniform Agreement is violated");
    for (const LessonStep& step : steps) CHECK(step.text.find("..") == std::string::npos);
  }

  TEST_CASE("without S4.raise, a second value is chosen") {
    const auto run = run_without(counterexample_for({"paxos", {"S4.raise"}}), {"S4.raise"});
    CHECK(diagnose(*run).damage.ends_with("but a different proposal had already been chosen or learned."));
  }

  TEST_CASE("a rule that matters only together with another one names it") {
    CounterexampleSearch search({"vr-diskless", {"V3.wait"}, 8});
    while (search.advance()) continue;
    CHECK(search.progress().status == SearchStatus::inconclusive);
    CHECK(search.progress().bounds.ends_with("also disable V7.starts and search again."));
  }

  TEST_CASE("a script with an impossible step is refused, and the error names the step") {
    const auto played = play_counterexample_script({"R1.once", "raft", "", "crash A;RequestVote B>C"},
                                                   {.protocol = "raft", .seed = 1, .switches_off = {}});
    REQUIRE_FALSE(played.has_value());
    CHECK(played.error().text.starts_with("step 2, "));
    CHECK(played.error().text.ends_with("no RequestVote is in flight from B to C"));
  }
}

}  // namespace paxoscope::short_counterexample_test
