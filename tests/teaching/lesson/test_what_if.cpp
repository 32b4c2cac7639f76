// Leaving a lesson's script: the copy starts where the lesson stands, elects a new leader, and changes
// nothing.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "base/text.h"
#include "lesson/play.h"
#include "lesson/what_if.h"
#include "replica/protocol_kind.h"
#include "scenarios/builtin.h"
#include "tests/lab/fixture.h"
#include "tests/required.h"

namespace paxoscope::test::what_if {
namespace {

std::unique_ptr<LessonPlay> open_lesson(const std::string& id) {
  return required(LessonPlay::create(load_file(id), {}));
}

/// Returns the running server that leads with the highest term or ballot, or 0.
ServerId leader_of(const Run& run) {
  ServerId leader = 0;
  Epoch highest;
  for (const World::Host& host : run.world().hosts()) {
    if (host.status != ServerStatus::up || !host.facts.leads || host.facts.leads < highest) continue;
    leader = host.id;
    highest = host.facts.leads;
  }
  return leader;
}

std::string state_of(const LessonPlay& play) {
  const Run& run = play.run();
  return concat(play.memo(), " at ", run.event(), ": ", run.state_hash(), " ",
                run.beside() != nullptr ? run.beside()->state_hash() : 0, " ", run.journal().size());
}

void check_is_copy(const Run& copy, const Run& source) {
  CHECK(copy.simulation().state_at(source.event()).world.state_hash() == source.state_hash());
  CHECK(copy.now_us() == source.simulation().now_us());
}

/// Returns whether the protocol elects leaders, and a majority could still do so after the leader's crash.
bool can_replace_leader(const Run& run) {
  const World& world = run.world();
  const Observation seen = run.observe({1, 1});
  const auto takes_part = [&](const ServerView& server) {
    return world.host(server.id)->disk.state() == DiskState::ok && server.status == ServerStatus::up &&
           server.configuration == 1 && !server.state_lost;
  };
  return leader_of(run) != 0 && !seen.decides_one_value && !world.kind().has_fixed_coordinator &&
         seen.servers.size() >= 3 && seen.configurations.size() <= 1 && world.marked() == 0 &&
         std::all_of(seen.servers.begin(), seen.servers.end(), takes_part) &&
         std::none_of(seen.links.begin(), seen.links.end(), [](const LinkView& link) { return link.slow; });
}

/// Heals and restarts everything, crashes the leader, and times out another server. Returns whether that had
/// to elect a new leader.
bool improvise(const Run& source) {
  WhatIf what_if(source);
  const Run& run = what_if.run(0);
  check_is_copy(run, source);
  REQUIRE(what_if.sides() == (source.beside() != nullptr ? 2 : 1));
  if (source.beside() != nullptr) check_is_copy(what_if.run(1), *source.beside());
  const uint64_t first_hash = run.state_hash();

  REQUIRE(what_if.act(action("heal all")).has_value());
  const std::vector<ServerId> servers = run.world().config().servers;
  for (const ServerId id : servers) (void)what_if.act({.kind = ActionKind::restart, .a = id});
  const bool must_elect = can_replace_leader(run);
  const ServerId victim = leader_of(run) != 0 ? leader_of(run) : servers.front();
  REQUIRE(what_if.act({.kind = ActionKind::crash, .a = victim}).has_value());
  (void)what_if.act(
      {.kind = ActionKind::fire, .a = victim == servers.back() ? servers.front() : servers.back()});
  for (int steps = 0; steps < (must_elect ? 300 : 3) && leader_of(run) == 0; ++steps) {
    if (what_if.step()) continue;
    // Where servers may lie, one suspicion is not enough to replace a leader.
    for (const ServerId id : servers) (void)what_if.act({.kind = ActionKind::fire, .a = id});
  }
  if (must_elect) CHECK(leader_of(run) != 0);
  for (uint64_t event = source.event() + 1; event <= run.event(); ++event)
    CHECK(run.timeline().origins[event].kind != EventKind::script);

  while (what_if.back()) continue;
  CHECK(what_if.changes().empty());
  CHECK(run.state_hash() == first_hash);
  return must_elect;
}

}  // namespace

TEST_CASE("what if: every lesson ends as if its script had never been left") {
  std::vector<std::string> lessons;
  for (const BuiltinScenario& builtin : all_builtins())
    if (builtin.minutes != 0) lessons.emplace_back(builtin.id);
  int elections = 0;
  for (const std::string& id : some_of<std::string>(lessons)) {
    const auto left = open_lesson(id), untouched = open_lesson(id);
    const auto leave_and_return = [&] {
      INFO(concat(id, ", place ", left->memo()));
      elections += improvise(left->run()) ? 1 : 0;
      CHECK(state_of(*left) == state_of(*untouched));
    };
    do leave_and_return();
    while (left->next() && untouched->next());
    CHECK(left->place() == LessonPlace::end);
    if (left->without_rule() && untouched->without_rule()) leave_and_return();
    if (!left->begin_task() || !untouched->begin_task()) continue;
    leave_and_return();
    left->show_one_way();
    untouched->show_one_way();
    leave_and_return();
  }
  CHECK(elections > 20);
}

TEST_CASE("what if: after the leader's crash, a timeout and two steps elect that server") {
  const auto lesson = open_lesson("raft-one-entry");
  REQUIRE(lesson->go_to(0));
  WhatIf what_if(lesson->run());
  REQUIRE(what_if.act(action("crash A")).has_value());
  CHECK(what_if.act(action("crash A")).error().text == "server A is down");
  REQUIRE(what_if.act({.kind = ActionKind::fire, .a = 3}).has_value());
  CHECK(what_if.changes().size() == 2);
  REQUIRE((what_if.step() && what_if.step()));
  CHECK(leader_of(what_if.run(0)) == 3);
}

TEST_CASE("what if: a step skips heartbeats, and stays where nothing else follows") {
  const auto lesson = open_lesson("raft-leader-gone");
  REQUIRE(lesson->go_to(0));
  WhatIf what_if(lesson->run());
  CHECK_FALSE(what_if.step());
  CHECK(what_if.run(0).state_hash() == lesson->run().state_hash());
  // Each action follows a look ahead, and there are more of them than a run may have branches.
  for (size_t i = 0; i <= kMaxBranches; ++i) {
    REQUIRE(what_if.act(action("heal all")).has_value());
    REQUIRE((what_if.act(action("crash A")).has_value() && what_if.step() && what_if.back()));
    REQUIRE(what_if.act(action("restart A")).has_value());
  }
}

TEST_CASE("what if: a leader's retries to a crashed follower are not narrated") {
  const auto lesson = open_lesson("raft-leader-gone");
  REQUIRE(lesson->go_to(0));
  WhatIf what_if(lesson->run());
  REQUIRE((what_if.act(action("crash C")).has_value() && what_if.act(action("propose A x=1")).has_value()));
  int steps = 0;
  while (steps < 20 && what_if.step()) ++steps;
  CHECK(steps < 20);
  CHECK(what_if.run(0).world().host(2)->facts.decided == 1);
}

TEST_CASE("what if: a partition heals no link that is cut already") {
  const auto lesson = open_lesson("raft-leader-gone");
  REQUIRE(lesson->go_to(0));
  WhatIf what_if(lesson->run());
  REQUIRE(what_if.act(action("cut A>B")).has_value());
  REQUIRE(what_if.act(action("partition C|A,B")).has_value());
  const Observation seen = what_if.run(0).observe({1, 1});
  REQUIRE(seen.links.size() == 6);
  for (const LinkView& link : seen.links) CHECK(link.up == (link.from == 2 && link.to == 1));
}

TEST_CASE("what if: the script no longer delays messages or holds them in a tray") {
  const auto run = start(load(R"(title = "Held"
protocols = ["raft"]
duration = "1s"
[cluster]
servers = 3
first_leader = "A"
[network]
latency = "10ms"
[[step]]
at = "50ms"
do = ["delay AppendEntries 300ms", "play B"]
)"));
  run->run_until(60'000);
  WhatIf what_if(*run);
  CHECK(what_if.run(0).world().played() == 0);
  REQUIRE(what_if.act(action("propose A x=1")).has_value());
  const Observation seen = what_if.run(0).observe({1, 1});
  CHECK(seen.messages.back().deliver_us - seen.messages.back().sent_us < 100'000);
}

}  // namespace paxoscope::test::what_if
