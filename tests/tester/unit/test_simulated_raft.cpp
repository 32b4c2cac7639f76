// The checks against our simulator's Raft: no alarm with every rule on, and the right name with one off.
#include <doctest/doctest.h>

#include <string_view>

#include "play/player.h"
#include "raft/rules/rules.h"
#include "tests/effort.h"
#include "tests/tester/unit/scripted_run.h"
#include "tests/tester/unit/simulated_cluster.h"

namespace paxoscope::testing::simulated_raft_tests {
namespace {

Outcome play(uint64_t seed, const SimulatedRaft& raft) {
  const TestCase drawn = draw_case(seed, {.election_timeout_us = kSimulatedElectionTimeoutUs});
  return play_case(drawn, {simulated_cluster(raft)}).value();
}

TEST_CASE("simulated Raft: no alarm with every rule on") {
  Coverage coverage;
  for (uint64_t seed = 1; seed <= effort(20'000, 2'000, 140); ++seed) {
    CAPTURE(seed);
    const Outcome outcome = play(seed, simulated_variant(seed));
    REQUIRE(outcome.failure.value_or(Failure{}).verdict == "");
    coverage.merge(outcome.coverage);
  }
  REQUIRE(coverage.skipped().size() == 1);
  CHECK(coverage.skipped()[0].id == "linearizable");
}

TEST_CASE("simulated Raft: a disabled rule is found and named") {
  struct Expectation {
    std::string_view switch_id;
    std::string_view check;
  };
  constexpr Expectation kExpectations[] = {
      {"R1.once", "one-vote"},         {"R1.durable", "one-vote"},       {"R2.uptodate", "vote-restriction"},
      {"R3.previous", "log-matching"}, {"R3.conflict", "ack-kept"},      {"R4.durable", "ack-kept"},
      {"R5.term", "commit-term"},      {"R6.last_new", "decided-agree"}, {"R13.commit", "snapshots-agree"},
  };
  constexpr uint64_t kMaxSeeds = 500;
  for (const Expectation& expected : kExpectations) {
    CAPTURE(expected.switch_id);
    bool named = false;
    for (uint64_t seed = 1; seed <= kMaxSeeds && !named; ++seed) {
      CAPTURE(seed);
      SimulatedRaft raft = simulated_variant(seed);
      raft.switches.turn_off(static_cast<uint8_t>(raft::find_switch(expected.switch_id).value()));
      if (expected.switch_id.ends_with("durable")) raft.disk_latency_us = 8'000;
      const Outcome outcome = play(seed, raft);
      if (!outcome.failure) continue;
      check_well_formed(*outcome.failure, outcome.transcript);
      if (outcome.failure->switch_id.empty()) continue;
      CHECK(outcome.failure->switch_id == expected.switch_id);
      named = outcome.failure->check == expected.check;
    }
    CHECK(named);
  }
}

}  // namespace
}  // namespace paxoscope::testing::simulated_raft_tests
