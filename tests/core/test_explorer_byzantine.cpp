// The model checker with liars, twins and clients that send messages of their own.
#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "explore/explorer.h"
#include "protocols.h"

namespace paxoscope::explorer_byzantine_test {

/// Returns the state after `prefix`. Messages that it does not deliver are still in flight.
Situation after(const char* protocol_id, ServerId servers, std::string_view disabled_rule,
                std::initializer_list<const char*> prefix) {
  const Protocol<Command>& protocol = *find_protocol(protocol_id);
  WorldConfig config;
  for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
  SwitchSet switches;
  if (!disabled_rule.empty()) REQUIRE(protocol.info().turn_off(disabled_rule, switches));
  const World world(protocol, config, switches, 1);
  Situation state{world, Checker(world), ChosenLog(world)};
  for (const char* text : prefix) {
    REQUIRE_MESSAGE(state.world.perform(parse_action(text).value()).has_value(), std::string(text));
    state.checker.after_event(state.world);
    state.chosen.look(state.world);
  }
  return state;
}

ExploreBounds limits(uint32_t lies, uint32_t timers = 0, uint64_t states = 200'000) {
  return {.situations = states, .timers = timers, .crashes = 0, .wishes = {}, .lies = lies};
}

ExploreGoal violation() {
  return {.holds = [](const Situation& state) { return state.checker.violated(); },
          .of_servers = false,
          .of_messages = false};
}

Exploration search(const Situation& start, const ExploreBounds& bounds, const ExploreGoal& goal) {
  Explorer explorer(start, bounds, goal);
  while (explorer.go_on(UINT64_MAX)) continue;
  return explorer.result();
}

/// Plays the path from its text, as a link would.
bool reaches(Situation state, const Exploration& found, const ExploreGoal& goal) {
  for (const Action& action : found.path) {
    REQUIRE(state.world.perform(parse_action(format_action(action)).value()).has_value());
    state.checker.after_event(state.world);
    state.chosen.look(state.world);
  }
  return goal.holds(state);
}

bool has_action(const Exploration& found, ActionKind kind) {
  return std::any_of(found.path.begin(), found.path.end(),
                     [&](const Action& action) { return action.kind == kind; });
}

/// A has proposed x=1, and B and C have accepted it. A client has also signed y=2.
Situation after_proposal(std::string_view disabled_rule) {
  return after("pbft", 4, disabled_rule,
               {"byzantine A", "propose A x=1", "propose A y=2", "drop Request k2>A", "deliver Request k1>A",
                "deliver PrePrepare A>B", "deliver PrePrepare A>C"});
}

TEST_SUITE("model checker with liars") {
  TEST_CASE("it finds the lie that a disabled rule allows, and needs the budget for it") {
    const Situation start = after_proposal("Z3.digest");
    const Exploration found = search(start, limits(1), violation());
    REQUIRE(found.end == ExploreEnd::found);
    CHECK(has_action(found, ActionKind::lie));
    CHECK(found.path.size() == 4);
    CHECK(reaches(start, found, violation()));

    ExploreBounds honest = limits(0);
    honest.lost = {"Commit"};
    CHECK(search(start, honest, violation()).end == ExploreEnd::none);
  }

  TEST_CASE("with every rule, no single lie in the prepare phase violates an invariant") {
    ExploreBounds bounds = limits(1);
    bounds.lost = {"Commit"};
    const Exploration result = search(after_proposal(""), bounds, violation());
    CHECK(result.end == ExploreEnd::none);
    bounds.lies = 0;
    CHECK(result.situations > search(after_proposal(""), bounds, violation()).situations);
  }

  TEST_CASE("a client's timeout is a move, and a reply reaches the client") {
    const ExploreGoal proposed{
        .holds = [](const Situation& state) { return state.world.host(1)->storage().at(1) != nullptr; }};
    const Situation lost = after("pbft", 4, "", {"propose A x=1", "drop Request k1>A"});
    CHECK(search(lost, limits(0), proposed).end == ExploreEnd::none);
    const Exploration found = search(lost, limits(0, 1), proposed);
    REQUIRE(found.end == ExploreEnd::found);
    CHECK(format_action(found.path.front()) == "fire k1 timeout");

    const Situation executed =
        after("pbft", 4, "Z5.one",
              {"byzantine A", "propose A get x", "deliver Request k1>A", "deliver PrePrepare A>B",
               "deliver PrePrepare A>C", "deliver Prepare B>C", "deliver Prepare C>B", "deliver Prepare B>A",
               "deliver Prepare C>A", "deliver Commit A>B", "deliver Commit C>B", "deliver Commit B>A"});
    const Exploration fooled = search(executed, limits(1), violation());
    REQUIRE(fooled.end == ExploreEnd::found);
    CHECK(fooled.path.size() == 3);
    CHECK(reaches(executed, fooled, violation()));
  }

  TEST_CASE("twins and requests that are still to be sent suffice to break small quorums") {
    const Situation start = after("pbft", 4, "Z1.size", {"play A", "twin A"});
    ExploreBounds bounds = limits(0);
    bounds.wishes = {parse_action("propose A x=1").value(), parse_action("propose A' y=2").value()};
    const Exploration found = search(start, bounds, violation());
    REQUIRE(found.end == ExploreEnd::found);
    CHECK(reaches(start, found, violation()));
  }

  TEST_CASE("a twin's second vote gives Raft two leaders in one term") {
    const Situation start = after("raft", 3, "", {"byzantine B", "twin B"});
    const Exploration found = search(start, limits(1, 2), violation());
    REQUIRE(found.end == ExploreEnd::found);
    CHECK(reaches(start, found, violation()));
  }

  TEST_CASE("a search from a state with a tray, standing lies and stopped servers ends at its limit") {
    const Situation start =
        after("pbft", 7, "",
              {"play A", "byzantine B", "twin B empty", "lie every message B>all next-view", "propose A x=1",
               "deliver Request k1>A", "withhold PrePrepare A>C", "crash F", "pause G", "fire C election"});
    ExploreBounds bounds = limits(2, 2, 3'000);
    bounds.crashes = bounds.repeats = 1;
    bounds.wishes = {parse_action("propose F y=2").value()};
    CHECK(search(start, bounds, violation()).end == ExploreEnd::bounded);
  }
}

}  // namespace paxoscope::explorer_byzantine_test
