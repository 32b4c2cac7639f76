// paxoscope table: who survives which failing links, as published and where not.
#include <doctest/doctest.h>

#include "analysis/benchmarks/survival.h"
#include "analysis/sweep/seed_run.h"

using namespace paxoscope;

namespace {

/// Of five runs, each with a seed of its own.
struct Five {
  uint32_t recover = 0;
  TimeUs longest_us = 0;
  uint32_t least_changes = UINT32_MAX;
};

Five play_five(std::string_view protocol, std::string_view script_id) {
  Five five;
  for (const SurvivalScript& script : survival_scripts()) {
    if (script.id != script_id) continue;
    const auto scenario = load_scenario(survival_text(script, script.servers[0]), script.id);
    REQUIRE_MESSAGE(scenario.has_value(), (scenario ? std::string() : scenario.error().text));
    for (uint64_t seed = 1; seed <= 5; ++seed) {
      const SeedResult one = play_seed(*find_protocol(protocol), *scenario, seed);
      CHECK(one.completed_requests <= one.requests);
      five.recover += one.outcome < RunOutcome::stuck ? 1 : 0;
      five.longest_us = std::max(five.longest_us, one.downtime_us);
      five.least_changes = std::min(five.least_changes, one.leader_changes);
    }
  }
  return five;
}

}  // namespace

TEST_CASE("OmniPaxos recovers within 4 election timeouts from what stops the others") {
  for (const char* script : {"quorum-loss", "constrained", "chained"}) {
    INFO(script);
    const Five five = play_five("omnipaxos", script);
    CHECK(five.recover == 5);
    CHECK(five.longest_us <= 4 * kSurvivalTimeoutUs);
  }
  CHECK(play_five("raft-prevote", "quorum-loss").recover == 0);
  CHECK(play_five("multipaxos", "quorum-loss").recover == 0);
  CHECK(play_five("vr", "quorum-loss").recover == 0);
  for (const char* raft : {"raft", "raft-prevote", "raft-checkquorum", "raft-both"}) CHECK(play_five(raft, "constrained").recover == 0);
}

TEST_CASE("a chain of three: in Multi-Paxos the ends take turns to lead without end, in others the middle leads") {
  CHECK(play_five("multipaxos", "chained").least_changes >= 10);
  CHECK(play_five("vr", "chained").least_changes == 2);
}

TEST_CASE("every script of the table can be read for each number of servers, and says what fails") {
  for (const SurvivalScript& script : survival_scripts())
    for (const uint32_t servers : script.servers) {
      if (servers == 0) continue;
      INFO(script.id, " ", servers);
      const auto scenario = load_scenario(survival_text(script, servers), script.id);
      REQUIRE_MESSAGE(scenario.has_value(), (scenario ? std::string() : scenario.error().text));
      CHECK(scenario->world.servers.size() == servers);
      CHECK(scenario->steps.front().text == script.text);
    }
}
