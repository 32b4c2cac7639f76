// Textbook Raft is safe and live under faults, and each of its safety rules is still needed.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>

#include "engine/debug/counterexample.h"
#include "engine/debug/diagnosis.h"
#include "engine/file/writer.h"
#include "protocols.h"
#include "replica/textbook.h"
#include "swarm/client_pacing.h"
#include "swarm/shrink.h"
#include "swarm/swarm.h"
#include "tests/lab/fixture.h"

namespace paxoscope::raft_safety_test {

constexpr const char* kVariants[] = {"raft", "raft-prevote", "raft-checkquorum", "raft-both"};

/// R5.term and R7.restore take many elections, and PreVote adds a round to each.
uint64_t max_events(std::string_view protocol, std::string_view rule) {
  const bool pre_votes = find_protocol(protocol)->info().traits.pre_votes;
  return pre_votes && (rule == "R5.term" || rule == "R7.restore") ? 44 : 40;
}

SwarmCase textbook_case(const Protocol<Command>& protocol, uint64_t seed) {
  SwarmCase drawn = *draw_case(seed, "default", draw_options(protocol.info()));
  drawn.world.textbook = true;
  pace_clients(drawn.world, protocol.info());
  return drawn;
}

void check_clean(const Protocol<Command>& protocol, const SwarmCase& drawn) {
  const SwarmResult result = play_case(protocol, drawn, {});
  CHECK_MESSAGE(!result.failure, concat(protocol.info().id, ", seed ", drawn.seed, ": ",
                                        result.failure ? result.failure->text : ""));
}

TEST_CASE("raft textbook: the fuzzer allows for retries and for a growing log where messages are short") {
  const Protocol<Command>& protocol = *find_protocol("raft");
  for (const uint64_t seed : {4242, 7180, 17545}) check_clean(protocol, textbook_case(protocol, seed));
}

TEST_CASE("raft textbook: randomized faults break nothing, with any set of optimizations") {
  for (const char* id : kVariants) {
    const Protocol<Command>& protocol = *find_protocol(id);
    for (uint64_t seed = 1; seed <= effort(200, 15, 3); ++seed) {
      check_clean(protocol, textbook_case(protocol, seed));
      check_clean(protocol, *draw_case(seed, "optimizations", draw_options(protocol.info())));
    }
  }
  // In this seed, a removed server's elections keep interrupting a long repair.
  check_clean(*find_protocol("raft"), textbook_case(*find_protocol("raft"), 200));
  // In this one, an unpaced client outruns a new member that receives one entry in each round trip.
  check_clean(*find_protocol("raft"), textbook_case(*find_protocol("raft"), 10439));
}

TEST_CASE("raft textbook: the profile 'optimizations' draws each of them, and changes nothing else") {
  const ProtocolInfo& raft = find_protocol("raft")->info();
  std::set<std::string> drawn_on;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const SwarmCase mixed = *draw_case(seed, "optimizations", draw_options(raft));
    for (const OptimizationChoice& choice : mixed.world.optimizations) drawn_on.insert(choice.id);
    auto options = describe_case(mixed);
    const size_t listed = std::erase_if(options, [](const auto& option) {
      return option.first == "optimization" || option.first == "textbook mode";
    });
    CHECK(listed == mixed.world.optimizations.size() + 1);
    CHECK(options == describe_case(*draw_case(seed, "default", draw_options(raft.traits))));
  }
  CHECK(drawn_on.size() == raft.textbook->optimizations.size());
}

TEST_CASE("raft textbook: a shrunk and saved failure keeps its optimizations") {
  const Protocol<Command>& raft = *find_protocol("raft");
  SwitchSet disabled;
  REQUIRE(std::string_view(raft.info().switches[2].id) == "R2.uptodate");
  disabled.turn_off(2);
  const PlayCase play = [&](const SwarmCase& drawn) { return play_case(raft, drawn, disabled); };
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    const SwarmCase drawn = *draw_case(seed, "optimizations", draw_options(raft.info()));
    const SwarmResult result = play(drawn);
    if (!result.failure || result.failure->stall) continue;
    ShrinkLimits limits;
    limits.tries = 30;
    const Shrunk shrunk = shrink_case(drawn, result, play, limits);
    const Scenario saved =
        test::load(*write_scenario(scenario_of(shrunk.smallest, shrunk.result, "raft", {"R2.uptodate"})));
    CHECK(saved.world.textbook);
    CHECK(saved.world.optimizations == drawn.world.optimizations);
    const auto run = test::start(saved, shrunk.smallest.world_seed);
    run->run_to_end();
    CHECK(run->violated());
    return;
  }
  FAIL("no seed found the disabled rule");
}

void check_counterexample(const std::string& protocol, const std::string& rule) {
  CounterexampleSearch search({protocol, {rule}, 8, {.textbook = true}});
  CHECK_FALSE(search.advance());
  REQUIRE(search.progress().status == SearchStatus::found);
  Scenario scenario = test::load(search.progress().scenario);
  scenario.switches_off.clear();
  CHECK(scenario.world.textbook);
  // R6.heartbeat is a rule about the Heartbeat message, which Figure 2 does not have.
  const bool needs_optimization = rule == "R6.heartbeat";
  CHECK(scenario.world.optimizations.size() == (needs_optimization ? 1 : 0));
  CHECK((scenario.summary.find("other optimizations") != std::string::npos) == needs_optimization);

  const Diagnosis diagnosis = diagnose(*test::start(scenario, 1, {rule}));
  CHECK_FALSE(diagnosis.guilty_line.empty());
  CHECK_FALSE(diagnosis.damage.empty());
  CHECK(diagnosis.damage_event <= max_events(protocol, rule));

  const auto with_rule = test::start(scenario);
  with_rule->run_until(5'000'000);
  CHECK_FALSE(with_rule->violated());
}

TEST_CASE("raft textbook: every safety switch has a short counterexample, which its rule prevents") {
  for (const std::string id : kVariants) {
    const ProtocolInfo& protocol = find_protocol(id)->info();
    for (const SwitchInfo& one : protocol.switches) {
      const std::string rule = one.id;
      const bool guards_lease =
          rule == "R11.lease" || rule == "R12.send" || rule == "R12.drift" || rule == "R12.promise";
      if (one.kind != SwitchKind::safety || (guards_lease && !protocol.supports.lease_reads)) continue;
      INFO(rule, " in ", id);
      check_counterexample(id, rule);
    }
  }
}

}  // namespace paxoscope::raft_safety_test
