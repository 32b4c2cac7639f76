// Progress must not depend on what happened before, and no exchange of messages may sustain itself.
#include <doctest/doctest.h>

#include <string>

#include "protocols.h"
#include "swarm/idle_drill.h"
#include "swarm/swarm.h"
#include "tests/effort.h"
#include "tests/simulator/drill_bench.h"

namespace test_idle_histories {

using namespace paxoscope;

SwitchSet without(const Protocol<Command>& protocol, const char* rule) {
  SwitchSet off;
  if (rule != nullptr) REQUIRE(protocol.info().turn_off(rule, off));
  return off;
}

/// Plays a sequence of two or three networks among three to seven servers. Returns what failed, if anything.
std::string play_sequence(const char* id, uint64_t seed, const char* disabled_rule = nullptr) {
  constexpr uint32_t kSizes[] = {3, 4, 5, 5, 5, 7};
  const Protocol<Command>& protocol = *find_protocol(id);
  WorldConfig config;
  for (ServerId server = 1; server <= kSizes[seed % std::size(kSizes)]; ++server)
    config.servers.push_back(server);
  config.election_timeout_us = 100'000;
  config.resend_us = 200'000;
  World world(protocol, config, without(protocol, disabled_rule), seed);
  Checker checker(world);
  const ServerSet members = set_of(config.servers);
  IdleDrill drill{members, majority_of(members), 100 * config.election_timeout_us, seed};
  drill.ends_in_star = std::string(id) == "multipaxos-quiet" && seed % 5 != 0;
  const auto stall = check_idle_history(bench::simulation_of(world, checker), drill);
  if (checker.violated()) return checker.violations().front().text;
  return stall ? stall->text : "";
}

/// Returns the first failure in 500 seeds of the fuzzer.
SwarmFailure first_failure(const char* id, const char* disabled_rule) {
  const Protocol<Command>& protocol = *find_protocol(id);
  for (uint64_t seed = 1; seed <= 500; ++seed) {
    const SwarmCase drawn = draw_case(seed, "default", draw_options(protocol.info())).value();
    const SwarmResult result = play_case(protocol, drawn, without(protocol, disabled_rule));
    if (!result.failure) continue;
    MESSAGE(std::string(disabled_rule), ": seed ", seed, ", event ", result.failure->event);
    return *result.failure;
  }
  return {};
}

TEST_CASE("idle histories: a single client gets an answer after any sequence of networks") {
  for (const char* id : {"omnipaxos", "omnipaxos-calm", "raft", "raft-both", "multipaxos", "multipaxos-quiet",
                         "vr", "paxos", "register", "2pc"})
    for (uint64_t seed = 1; seed <= effort(20'000, 200, 100); ++seed) {
      const std::string failure = play_sequence(id, seed);
      CHECK_MESSAGE(failure.empty(), std::string(id), ", seed ", seed, ": ", failure);
    }
}

TEST_CASE("idle histories: the sweep finds an idle leader that never learns that it was overtaken") {
  const auto finds_stall = [](const char* id, const char* rule) {
    for (uint64_t seed = 1; seed <= 500; ++seed) {
      if (play_sequence(id, seed, rule).find("got no answer") == std::string::npos) continue;
      MESSAGE(std::string(rule), ": seed ", seed);
      return true;
    }
    return false;
  };
  CHECK(finds_stall("omnipaxos", "P9.orphan"));
  CHECK(finds_stall("multipaxos-quiet", "M5.overtaken"));
}

TEST_CASE("idle histories: the fuzzer finds that stall too, and stops a message storm early") {
  CHECK(first_failure("omnipaxos", "P9.orphan").check == kStallIdle);
  const SwarmFailure storm = first_failure("omnipaxos", "F9.newest");
  CHECK(storm.check == kStallStorm);
  CHECK(storm.event < 100'000);
}

}  // namespace test_idle_histories
