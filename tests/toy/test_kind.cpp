// A kind of protocol is a constant: tests/toy/ring adds mutual exclusion, with its invariants, clients, state
// table and legend, and no other code knows of it.
#include <doctest/doctest.h>

#include <string>

#include "check/invariant_text.h"
#include "explore/explorer.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/ui/shown.h"

namespace paxoscope::test_kind {
namespace {

constexpr char kRing[] = R"(
title = "A token ring"
protocols = ["token-ring"]
duration = "1s"
[cluster]
servers = 3
[network]
latency = "15ms"
[[client]]
server = "B"
think = "20ms"
)";

const Protocol<Command>& ring() {
  return *find_protocol("token-ring");
}

SwitchSet accepting_duplicates() {
  SwitchSet disabled;
  REQUIRE(ring().info().turn_off("M1.duplicate", disabled));
  return disabled;
}

std::unique_ptr<Run> played(std::vector<std::string> switches_off) {
  const auto scenario = load_scenario(kRing, "test");
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().text);
  auto run = Run::create(*scenario, {.protocol = "", .switches_off = std::move(switches_off)});
  REQUIRE(run.has_value());
  (*run)->run_to_end();
  return std::move(*run);
}

WorldConfig three_servers() {
  WorldConfig config;
  config.servers = {1, 2, 3};
  return config;
}

Exploration search_for_violation(const SwitchSet& switches) {
  const World world(ring(), three_servers(), switches, 1);
  Explorer explorer({world, Checker(world), ChosenLog(world)},
                    {.situations = 5'000, .timers = 3, .crashes = 0, .repeats = 1, .wishes = {}},
                    {.holds = [](const Situation& state) { return state.checker.violated(); },
                     .of_servers = false,
                     .of_messages = false});
  while (explorer.go_on(UINT64_MAX)) continue;
  return explorer.result();
}

}  // namespace

TEST_SUITE("a kind of protocol is a constant") {
  TEST_CASE("its invariants are listed: the built-in one, the kind's and the protocol's") {
    std::string ids;
    for (const CheckView& check : played({})->observe({}).checks)
      ids += concat(check.id, check.holds ? " " : "! ");
    CHECK(ids == "facts-hold one-holder tokens-grow ");
    CHECK(find_invariant("one-holder", ring().info())->label ==
          "Mutual Exclusion: at most one server holds the token");
  }

  TEST_CASE("its clients send its command, and get its answer") {
    const std::unique_ptr<Run> run = played({});
    CHECK_FALSE(run->violated());
    size_t granted = 0;
    for (const OperationView& operation : run->observe({}).operations) {
      CHECK(operation.command == "lock");
      if (operation.end != OperationEnd::ok) continue;
      ++granted;
      REQUIRE(operation.result.starts_with("token "));
      CHECK(std::stoi(operation.result.substr(6)) % 3 == 2);  // Every third token is B's.
    }
    CHECK(granted > 3);
  }

  TEST_CASE("a run catches the disabled rule") {
    const std::unique_ptr<Run> run = played({"M1.duplicate"});
    REQUIRE(run->violated());
    const Observation seen = run->observe({});
    CHECK(seen.checks.at(1).id == "one-holder");
    CHECK_FALSE(seen.checks.at(1).holds);
    CHECK(seen.checks.at(1).text.ends_with("hold the token at the same time"));
  }

  TEST_CASE("the fuzzer finds nothing with the rule, and two holders without it") {
    std::string violated;
    for (uint64_t seed = 1; seed <= 40; ++seed) {
      const SwarmCase drawn = *draw_case(seed, "default", draw_options(ring().info().traits));
      const SwarmResult sound = play_case(ring(), drawn, {});
      CHECK_MESSAGE(!sound.failure, "seed ", seed, ": ", sound.failure ? sound.failure->text : "");
      if (const SwarmResult broken = play_case(ring(), drawn, accepting_duplicates()); broken.failure)
        violated += broken.failure->check;
    }
    CHECK(violated.find("one-holder") != std::string::npos);
  }

  TEST_CASE("the protocol's own invariant remembers the past, and a copy of the checker has its own memory") {
    World world(ring(), three_servers(), accepting_duplicates(), 1);
    Checker checker(world);
    const auto perform = [&](const std::string& action) {
      REQUIRE_MESSAGE(world.perform(*parse_action(action)).has_value(), action);
      checker.after_event(world);
    };
    const Checker at_start = checker;
    // A sends token 2 twice. One copy stays in flight while the token goes round and reaches B as token 5.
    for (const char* action :
         {"fire A pass", "fire A pass", "deliver Token A>B", "fire B pass", "deliver Token B>C",
          "fire C pass", "deliver Token C>A", "fire A pass", "deliver Token A>B"})
      perform(action);
    CHECK_FALSE(checker.violated());
    perform("deliver Token A>B");
    REQUIRE(checker.violated());
    CHECK(checker.violations().front().check == "tokens-grow");
    CHECK(checker.violations().front().text == "server B went back from token 5 to 2");
    Checker forgetful = at_start;
    forgetful.after_event(world);
    CHECK_FALSE(forgetful.violated());
  }

  TEST_CASE("the model checker finds a counterexample only without the rule") {
    CHECK(search_for_violation({}).end == ExploreEnd::none);
    CHECK(search_for_violation(accepting_duplicates()).end == ExploreEnd::found);
  }

  TEST_CASE("the lab shows its table and its legend") {
    ui::Shown shown(kRing);
    CHECK(shown.beginning("A's state") ==
          "A's state: token holder; Token number 1 (held); Waiting requests none");
    CHECK(shown.value("Legend") == "holds the token; has passed it on");
    Run& run = *shown.app.run();
    while (run.observe({}).servers[1].role != Role::leader) REQUIRE(run.seek(run.event() + 1));
    shown.app.run_changed();
    shown.settle();
    const std::string row = shown.beginning("B's state");
    CHECK_MESSAGE(row.starts_with("B's state: token holder; Token number 2 (held), just changed"), row);
    shown.press("Full legend");
    CHECK(shown.find("token holder") != nullptr);
    for (const char* foreign : {"leader", "heartbeat", "election timeout", "quorum progress"})
      CHECK(shown.find(foreign) == nullptr);
  }
}

}  // namespace paxoscope::test_kind
