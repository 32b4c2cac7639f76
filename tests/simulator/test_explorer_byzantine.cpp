// The model checker with liars, twins and clients that send messages of their own.
#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "explore/explorer.h"
#include "explore/lie_moves.h"
#include "protocols.h"
#include "tests/effort.h"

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

uint64_t participant_state(const World& world, size_t position) {
  const size_t hosts = world.hosts().size();
  return position < hosts ? world.server_situation(position) : world.client_situation(position - hosts);
}

/// Plays a random timeout, restart, lie, duplication or delivery. Returns false if a delivery has another
/// effect than `effects` records for the same message and the same hash of its receiver.
bool random_move_is_predictable(World& world, Rng& rng, std::map<uint64_t, uint64_t>& effects) {
  const auto flights = world.flights();
  const auto server = static_cast<ServerId>(rng.between(1, 4));
  if (flights.empty() || rng.chance_permille(60)) {
    const char* timer = rng.chance_permille(500) ? "election" : "resend";
    REQUIRE(world.perform({.kind = ActionKind::fire, .a = server, .text = timer}).has_value());
    return true;
  }
  if (rng.chance_permille(10)) {
    for (const ActionKind kind : {ActionKind::crash, ActionKind::restart})
      REQUIRE(world.perform({.kind = kind, .a = server}).has_value());
    return true;
  }
  const World::Flight& flight = *flights[rng.below(flights.size())];
  Action action{.kind = ActionKind::duplicate, .message_id = flight.info.id};
  if (!world.is_correct(flight.info.from) && rng.chance_permille(400)) {
    const std::vector<Lie> lies = lies_to_explore(world);
    if (rng.chance_permille(500)) {
      action.kind = ActionKind::lie;
      action.lie = lies[rng.below(lies.size())];
    }
    (void)world.perform(action);  // Not every lie applies to this message.
    return true;
  }
  const size_t receiver = position_in(world, flight.info.to);
  const uint64_t cause = hash_of(participant_state(world, receiver), content_of(world, flight));
  action.kind = ActionKind::deliver;
  REQUIRE(world.perform(action).has_value());
  uint64_t effect = participant_state(world, receiver);
  for (const World::Flight* sent : world.flights())
    if (sent->info.sent_event == world.event()) effect += content_of(world, *sent);
  return effects.try_emplace(cause, effect).first->second == effect;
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

  // The search asks the real code only once for each state and message, and relies on the answer afterwards.
  TEST_CASE("servers with equal hashes react to a message in the same way") {
    for (const char* rule : {"", "Z3.digest", "Z1.distinct"}) {
      World start = after("pbft", 4, rule, {"byzantine A"}).world;
      while (start.flight_count() == 0) REQUIRE(start.step());  // A periodic Status is on its way.
      for (const char* text : {"propose A x=1", "propose A y=2"})
        REQUIRE(start.perform(parse_action(text).value()).has_value());
      std::map<uint64_t, uint64_t> effects;
      uint64_t surprises = 0;
      for (uint64_t seed = 1; seed <= effort(5'000, 300, 300); ++seed) {
        World world = start;
        Rng rng(seed);
        for (int move = 0; move < 100; ++move)
          surprises += random_move_is_predictable(world, rng, effects) ? 0 : 1;
      }
      CHECK_MESSAGE(surprises == 0, std::string(rule));
    }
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
