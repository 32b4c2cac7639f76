// The search for counterexamples, holds, branches with other rules, and breakpoints.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "engine/debug/breakpoints.h"
#include "engine/debug/counterexample.h"
#include "engine/debug/diagnosis.h"
#include "engine/debug/known_counterexamples.h"
#include "engine/file/writer.h"
#include "engine/run/journal_text.h"
#include "engine/run/played.h"
#include "engine/run/run.h"
#include "protocols.h"
#include "tests/effort.h"
#include "tests/required.h"

namespace paxoscope::counterexample_test {

constexpr char kCluster[] = R"(
title = "Test"
protocols = ["raft"]
duration = "2s"
[cluster]
servers = 3
first_leader = "A"
[[client]]
server = "A"
)";

std::unique_ptr<Run> run_of(std::string_view toml, const RunOptions& options = {}) {
  const Scenario scenario = required(load_scenario(toml, "test"));
  return required(Run::create(scenario, options));
}

CounterexampleProgress search(const CounterexampleQuery& query) {
  CounterexampleSearch search(query);
  while (search.advance()) continue;
  return search.progress();
}

std::unique_ptr<Run> replay(const CounterexampleProgress& found, const CounterexampleQuery& query) {
  return run_of(found.scenario,
                {.protocol = query.protocol, .seed = found.seed, .switches_off = query.switches_off});
}

TEST_SUITE("debugger") {
  TEST_CASE("the model checker finds why Raft needs the election restriction") {
    // No script is written for two rules. The second one has no effect without snapshots.
    const CounterexampleQuery query{"raft", {"R2.uptodate", "R13.commit"}};
    const CounterexampleProgress found = search(query);
    REQUIRE(found.status == SearchStatus::found);
    const auto run = replay(found, query);
    CHECK(run->scenario().summary.starts_with("The model checker found this run."));
    const Diagnosis diagnosis = diagnose(*run);
    CHECK(diagnosis.invariant == "Leader Completeness");
    CHECK(diagnosis.last_event == 8);
    CHECK(diagnosis.guilty_event == 7);
    REQUIRE(run->code().pseudo_code().find(diagnosis.guilty_line) != nullptr);
    CHECK(run->code().pseudo_code().find(diagnosis.guilty_line)->switch_id == "R2.uptodate");
    CHECK(run->expectations().size() == 1);  // A step that cannot be performed would add one.

    const std::vector<LessonStep> steps = run->lesson();
    REQUIRE(steps.size() == 8);
    CHECK(steps.back().title == "Leader Completeness is violated");
    for (const LessonStep& step : steps)
      CHECK(run->timeline().event_times_us[step.event] == static_cast<TimeUs>(step.event) * 30'000);

    const auto with_rule = run_of(found.scenario);
    CHECK(diagnose(*with_rule).invariant.empty());
  }

  TEST_CASE(
      "each rule with a regression scenario has a counterexample that goes wrong when it is read back") {
    std::set<std::string> all;
    for (const Protocol<Command>* protocol : protocols())
      for (const SwitchInfo& rule : protocol->info().switches)
        if (!known_counterexample(rule.id).empty()) all.insert(rule.id);
    const std::vector<std::string> rules =
        effort(1, 1, 0) != 0 ? std::vector<std::string>(all.begin(), all.end())
                             : std::vector<std::string>{"R1.durable", "R5.noop", "S5.intersect", "T1.alone"};
    for (const std::string& rule : rules) {
      const auto shows_it = [&](const Protocol<Command>* protocol) {
        if (!protocol->info().has_switch(rule)) return false;
        const CounterexampleQuery query{protocol->info().id, {rule}, 8};
        const CounterexampleProgress found = search(query);
        if (found.status != SearchStatus::found) return false;
        const Diagnosis diagnosis = diagnose(*replay(found, query));
        return !diagnosis.invariant.empty() || !diagnosis.missed_expectation.empty();
      };
      CHECK_MESSAGE(std::any_of(protocols().begin(), protocols().end(), shows_it), rule);
    }
  }

  TEST_CASE(
      "beyond the model checker, a rule's script is tried with the other rules, then its regression "
      "scenario") {
    size_t scripts = 0, regressions = 0;
    for (const char* rule : {"R1.once", "R2.uptodate", "R4.durable", "R4.own", "R7.members", "R7.one"}) {
      const CounterexampleQuery query{"raft", {rule, "R5.noop"}, 8};
      const CounterexampleProgress found = search(query);
      if (found.status != SearchStatus::found) continue;
      const auto run = replay(found, query);
      const std::string& summary = run->scenario().summary;
      if (summary.find(rule) == std::string::npos) continue;
      CHECK_MESSAGE(!diagnose(*run).invariant.empty(), rule);
      scripts += summary.starts_with("This is the built-in counterexample") ? 1 : 0;
      regressions += summary.starts_with("This run is the regression scenario") ? 1 : 0;
    }
    CHECK(scripts > 0);
    CHECK(regressions > 0);
  }

  TEST_CASE("a search that finds nothing is inconclusive, and states its bounds") {
    // Leases need CheckQuorum, so plain Raft does not use this rule.
    const CounterexampleProgress result = search({"raft", {"R12.drift"}, 100});
    CHECK(result.status == SearchStatus::inconclusive);
    CHECK(result.states == 150);
    CHECK(result.bounds.find("2 timeouts, 0 crashes and 0 requests (up to 100 states)") != std::string::npos);
    CHECK(result.bounds.ends_with("choose Raft + CheckQuorum and search again."));
    CHECK(search({"raft", {"no such rule"}, 100}).status == SearchStatus::inconclusive);
    CHECK(search({"no such protocol", {"R2.uptodate"}, 100}).status == SearchStatus::inconclusive);
  }

  TEST_CASE("a hold postpones everything that follows, and changes nothing else") {
    const auto plain = run_of(kCluster), held = run_of(kCluster);
    plain->seek(40);
    held->seek(40);
    REQUIRE(plain->perform(*parse_action("propose B x=7")).has_value());
    REQUIRE(held->perform(*parse_action("hold 250ms propose B x=7")).has_value());
    plain->seek(200);
    held->seek(200);
    for (size_t event = 41; event <= 200; ++event) {
      REQUIRE(held->timeline().event_times_us[event] == plain->timeline().event_times_us[event] + 250'000);
      REQUIRE(held->timeline().origins[event].message_id == plain->timeline().origins[event].message_id);
    }

    SUBCASE("playing a link waits for it") {
      const auto linked = run_of(kCluster);
      REQUIRE(linked->load_journal(*parse_journal(format_journal(held->journal()))).has_value());
      linked->run_until(held->timeline().event_times_us[41] - 1);
      CHECK(linked->event() == 40);
      linked->seek(200);
      CHECK(linked->state_hash() == held->state_hash());
    }
    SUBCASE("a saved scenario repeats it") {
      const auto saved = run_of(*write_scenario(scenario_as_played(*held, nullptr, {})));
      saved->seek(200);
      CHECK(saved->state_hash() == held->state_hash());
    }
    SUBCASE("bad holds are refused") {
      for (const char* text : {"hold", "hold 10ms", "hold crash A", "hold 1ms hold 1ms crash A"})
        CHECK_MESSAGE(!parse_action(text).has_value(), text);
      CHECK(!held->perform(*parse_action("hold 2s crash A")).has_value());
      CHECK(held->event() == 200);
    }
  }

  TEST_CASE("a branch with other rules replays the user's actions, and can be left and undone") {
    const auto run = run_of(kCluster);
    run->run_until(300'000);
    REQUIRE(run->perform(*parse_action("crash A")).has_value());
    run->run_until(900'000);
    const uint64_t with_rule = run->state_hash();
    CHECK(!run->branch_with_rules({"no such rule"}, "x").has_value());
    CHECK(run->branches().size() == 1);

    const auto skipped = run->branch_with_rules({"R5.noop"}, "without R5.noop");
    REQUIRE(skipped.has_value());
    CHECK(skipped->empty());
    CHECK(run->branches().all().back().name == "without R5.noop");
    CHECK(run->timeline().downs.size() == 1);
    const uint64_t without_rule = run->state_hash();
    CHECK(without_rule != with_rule);
    const auto linked = run_of(kCluster, run->options());
    REQUIRE(linked->load_journal(run->journal()).has_value());
    linked->seek(run->event());
    CHECK(linked->state_hash() == without_rule);

    run->branches().switch_to(0);
    CHECK(run->options().switches_off.empty());
    CHECK(run->state_hash() == with_rule);
    run->branches().switch_to(1);
    CHECK(run->state_hash() == without_rule);

    REQUIRE(run->perform(*parse_action("crash B")).has_value());
    run->undo();
    CHECK(run->state_hash() == without_rule);
    run->undo();
    CHECK(run->branches().size() == 1);
    CHECK(run->state_hash() == with_rule);
  }

  TEST_CASE("a breakpoint must name something that the protocol has") {
    const auto run = run_of(kCluster);
    for (const char* text : {"line vote.log-term", "message RequestVote", "invariant leader-complete"})
      CHECK_MESSAGE(parse_breakpoint(text, *run).has_value(), text);
    for (const char* text : {"", "leader", "line", "line nowhere", "invariant stamps-grow"})
      CHECK_MESSAGE(!parse_breakpoint(text, *run).has_value(), text);
    const std::string error = parse_breakpoint("message Promise", *run).error().text;
    CHECK(error.starts_with("Raft has no message named 'Promise'; expected one of: "));
    CHECK(error.find("RequestVote") != std::string::npos);
  }
}

}  // namespace paxoscope::counterexample_test
