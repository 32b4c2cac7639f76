// Searches over the running protocol code: how many situations there are, and the shortest ways to break what lacks a rule.
#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string>

#include "explore/explorer.h"
#include "protocols.h"
#include "tests/effort.h"

namespace paxoscope::test_explorer {

namespace {

WorldConfig three() {
  WorldConfig config;
  config.servers = {1, 2, 3};
  return config;
}
/// One server is asked, two of three store: without a rule that they must meet.
WorldConfig apart() {
  WorldConfig config = three();
  config.read_quorum = 1;
  config.write_quorum = 2;
  return config;
}
WorldConfig two_led_by_a() {
  WorldConfig config;
  config.servers = {1, 2};
  config.first_leader = 1;
  return config;
}

Situation start_of(const char* protocol, const char* without, const WorldConfig& config = three()) {
  const Protocol<Command>& which = *find_protocol(protocol);
  SwitchSet off;
  if (*without != '\0') REQUIRE(which.info().turn_off(without, off));
  const World world(which, config, off, 1);
  return {world, Checker(world), ChosenLog(world)};
}

ExploreBounds bounds(uint64_t situations, const std::vector<const char*>& wishes = {"A x=1", "B x=2"}) {
  ExploreBounds bounds;
  bounds.situations = situations;
  bounds.timers = bounds.crashes = 0;
  for (const char* wish : wishes) bounds.wishes.push_back(*parse_action(std::string("propose ") + wish));
  return bounds;
}

Exploration explore(Situation start, const ExploreBounds& bounds, const ExploreGoal& goal) {
  Explorer explorer(std::move(start), bounds, goal);
  while (explorer.go_on(UINT64_MAX)) continue;
  return explorer.result();
}

bool never(const Situation&) { return false; }
const ExploreGoal kViolation{.holds = [](const Situation& situation) { return situation.checker.violated(); }, .of_servers = false, .of_messages = false};

/// Counts situations the slow way: each is a world of its own, and no move's effect is remembered. `left`: what may still happen.
void visit_worlds(const Situation& here, const ExploreBounds& left, std::set<uint64_t>& known) {
  const World& world = here.world;
  uint64_t sum = 0;
  for (size_t i = 0; i < world.hosts().size(); ++i) sum += world.server_situation(i);
  for (const World::Flight* flight : world.flights()) sum += content_of(world, *flight);
  Hasher hasher;
  hasher.add(sum, left.timers, left.crashes, left.wishes.size(), here.chosen);
  here.checker.add_to(hasher, world.history(), 0);
  if (!known.insert(hasher.value()).second) return;
  const auto visit = [&](const Action& action) {
    Situation there = here;
    if (!there.world.perform(action)) return;
    there.checker.after_event(there.world);
    there.chosen.look(there.world);
    ExploreBounds then = left;
    then.timers -= action.kind == ActionKind::fire ? 1 : 0;
    then.crashes -= action.kind == ActionKind::crash ? 1 : 0;
    if (action.kind == ActionKind::propose) then.wishes.erase(then.wishes.begin());
    visit_worlds(there, then, known);
  };
  for (const World::Flight* flight : world.flights())
    if (world.host(flight->info.to)->server) visit({.kind = ActionKind::deliver, .message_id = flight->info.id});
  for (const World::Host& host : world.hosts()) {
    visit({.kind = ActionKind::restart, .a = host.id});
    if (left.crashes > 0) visit({.kind = ActionKind::crash, .a = host.id});
    for (const auto& timer : world.protocol().info().timers)
      if (left.timers > 0) visit({.kind = ActionKind::fire, .a = host.id, .text = std::string(timer)});
  }
  if (!left.wishes.empty()) visit(left.wishes.front());
}

}  // namespace

TEST_SUITE("explorer") {
  TEST_CASE("two writers of a register: every order of messages is tried, and all checks hold") {
    const Exploration all = explore(start_of("register", ""), bounds(100'000), kViolation);
    CHECK(all.end == ExploreEnd::none);
    CHECK(all.situations == 26'406);
  }

  // Stateright counts 544 for two clients that write and then read at two servers. There a client waits for an answer before it reads,
  // and its requests and answers travel; here a server is asked at once, while others are still on their way. In both, the order in which
  // clients asked and were answered is part of a state.
  TEST_CASE("two writers of a register at two servers") {
    WorldConfig two;
    two.servers = {1, 2};
    CHECK(explore(start_of("register", "", two), bounds(1'000), kViolation).situations == 74);
    CHECK(explore(start_of("register", "", two), bounds(100'000, {"A x=1", "B x=2", "A get x", "B get x"}), kViolation).situations == 27'730);
  }

  // Stateright counts 16,668 for its Paxos of this size. There proposers alone hear what is accepted and tell the others what is decided,
  // clients read afterwards, and what they saw is part of a state; here nobody learns of the end. With all messages there are
  // 16,875,252 situations.
  TEST_CASE("two proposers of Paxos among three servers, as far as acceptors answer them") {
    ExploreBounds limits = bounds(100'000);
    limits.lost = {"Accepted"};
    CHECK(explore(start_of("paxos", ""), limits, kViolation).situations == 6'246);
    limits.lost.push_back("Refused");
    CHECK(explore(start_of("paxos", ""), limits, kViolation).situations == 2'765);
  }

  // Steps are requests, timers, crashes and messages that arrive; to send one is no step of its own.
  TEST_CASE("a shortest run without a rule, as a person can play it") {
    struct Case {
      const char *protocol, *without;
      size_t steps;
      bool quick = false;  ///< part of the usual run
      uint32_t timers = 0, crashes = 0;
      std::vector<const char*> wishes = {"A x=1", "B x=2"};
      WorldConfig config = three();
    };
    const Case cases[] = {
        {"paxos", "S1.server", 8, true},
        {"paxos", "S2.lower", 3, true},
        {"paxos", "S3.quorum", 4, true},
        {"paxos", "S3.own", 8},
        {"paxos", "S4.lower", 8},
        {"paxos", "S5.one", 3, true},
        {"register", "A1.highest", 10, true, 0, 0, {"A x=1", "B get x"}},
        {"register", "A1.write_back", 9, true, 0, 0, {"A x=1", "B get x", "C get x"}},
        {"register", "A2.counter", 6, true, 0, 0, {"A x=1", "A x=2"}},
        {"register", "A2.majority", 3, true},
        {"register", "A2.server", 6, true},
        {"register", "A3.operation", 10, true, 0, 0, {"A x=1", "A get x"}},
        {"register", "A3.order", 7, true},
        {"register", "A4.intersect", 6, true, 0, 0, {"A x=1", "C get x"}, apart()},
        {"paxos", "S5.intersect", 4, true, 0, 0, {"A x=1", "B x=2"}, apart()},
        {"omnipaxos", "P6.phase", 9, true, 1, 0, {"A x=1"}, two_led_by_a()},
        {"omnipaxos", "P5.phase", 11, false, 2, 0, {"B x=1"}, two_led_by_a()},
        {"multipaxos", "M4.ballot", 11, false, 2},
        {"raft", "R1.once", 3, true, 2},
        {"raft", "R2.uptodate", 8, false, 2},
        {"raft", "R3.conflict", 9, false, 1},
        {"vr", "V1.status", 6, false, 1},
        {"vr", "V3.normal", 6, false, 1, 1},
        {"vr", "V6.view", 3, true, 1, 1},
        {"vr", "V9.prepared", 8, false, 1},
    };
    const bool all = effort(1, 0, 0) != 0;
    for (const Case& one : cases) {
      if (!one.quick && !all) continue;
      CAPTURE(std::string(one.without));
      const Situation start = start_of(one.protocol, one.without, one.config);
      ExploreBounds limits = bounds(300'000, one.wishes);
      limits.timers = one.timers;
      limits.crashes = one.crashes;
      const Exploration found = explore(start, limits, kViolation);
      REQUIRE(found.end == ExploreEnd::found);
      CHECK(found.path.size() == one.steps);
      World world = start.world;
      Checker checker = start.checker;
      for (const Action& action : found.path) {
        CHECK(!checker.violated());
        REQUIRE(world.perform(action));
        checker.after_event(world);
      }
      CHECK(checker.violated());
    }
  }

  TEST_CASE("a goal that looks at servers alone is found where one that is asked each time is") {
    const auto learnt = [](const Situation& situation) {
      const auto& hosts = situation.world.hosts();
      return std::all_of(hosts.begin(), hosts.end(), [](const World::Host& host) { return host.facts.decided != 0; });
    };
    for (const char* protocol : {"paxos", "omnipaxos", "raft", "multipaxos", "vr"}) {
      CAPTURE(std::string(protocol));
      ExploreBounds limits = bounds(200'000, {"A x=1"});
      limits.timers = 1;
      const Exploration each = explore(start_of(protocol, "", two_led_by_a()), limits, {learnt});
      const Exploration once = explore(start_of(protocol, "", two_led_by_a()), limits, {.holds = learnt, .of_messages = false});
      REQUIRE(each.end == ExploreEnd::found);
      CHECK(each.path == once.path);
      CHECK(each.situations == once.situations);
    }
  }

  TEST_CASE("remembering what moves do finds the same situations as a world for each") {
    for (const char* protocol : {"register", "paxos", "omnipaxos", "raft-both", "multipaxos", "vr"})
      for (const uint32_t crashes : {0, 1}) {
        CAPTURE(std::string(protocol));
        CAPTURE(crashes);
        const Situation start = start_of(protocol, "", two_led_by_a());
        ExploreBounds limits = bounds(100'000, {"A x=1"});
        limits.crashes = crashes;
        limits.timers = 1 - crashes;
        const Exploration all = explore(start, limits, kViolation);
        REQUIRE(all.end == ExploreEnd::none);
        std::set<uint64_t> known;
        visit_worlds(start, limits, known);
        CHECK(all.situations == known.size());
      }
  }

  TEST_CASE("in whichever order its parts are done, a search finds the same") {
    const Exploration alone = explore(start_of("paxos", "S1.server"), bounds(100'000), kViolation);
    Explorer explorer(start_of("paxos", "S1.server"), bounds(100'000), kViolation);
    size_t parts = 0;
    explorer.go_on(UINT64_MAX, [&](size_t count, const std::function<void(size_t)>& job) {
      for (parts += count; count-- > 0;) job(count);
    });
    CHECK(parts > 2);
    CHECK(explorer.result().path == alone.path);
    CHECK(explorer.result().situations == alone.situations);
  }

  TEST_CASE("links that lose and double messages by chance hide no run") {
    WorldConfig config = three();
    config.loss_permille = config.duplication_permille = 700;
    const Exploration found = explore(start_of("paxos", "S3.quorum", config), bounds(100'000), kViolation);
    REQUIRE(found.path.size() == 2 + 4);
    CHECK(format_action(found.path.front()) == "loss all 0%");
  }

  TEST_CASE("a search can be given up and go on, and ends at its bounds") {
    Explorer explorer(start_of("paxos", ""), bounds(2'000), {never});
    CHECK(explorer.go_on(100));
    CHECK(explorer.result().end == ExploreEnd::open);
    CHECK(explorer.result().situations > 100);
    CHECK(explorer.result().situations < 600);
    while (explorer.go_on(500)) continue;
    CHECK(explorer.result().end == ExploreEnd::bounded);
    CHECK(explorer.result().situations == 2'000);
  }
}

}  // namespace paxoscope::test_explorer
