// Faults that schedule messages one by one: what they find, and that they raise no false alarm.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <string>

#include "protocols.h"
#include "swarm/schedules.h"
#include "swarm/swarm_play.h"
#include "tests/effort.h"

namespace test_schedules {

using namespace paxoscope;

namespace {

struct DisabledRule {
  const char* protocol;
  const char* rule;
};

constexpr std::array<DisabledRule, 6> kRulesThatNeedSchedules = {{{"paxos", "S2.durable"},
                                                                  {"paxos", "S4.raise"},
                                                                  {"paxos", "S5.across"},
                                                                  {"vr", "V5.write"},
                                                                  {"vr-diskless", "V7.nonce"},
                                                                  {"vr-diskless", "V7.starts"}}};

SwarmCase case_for(const Protocol<Command>& protocol, uint64_t seed) {
  return *draw_case(seed, "default", draw_options(protocol.info().traits));
}

bool has_schedule(const SwarmCase& drawn) {
  return std::any_of(drawn.faults.begin(), drawn.faults.end(),
                     [](const Fault& fault) { return is_schedule(fault.kind); });
}

}  // namespace

TEST_SUITE("message schedules") {
  TEST_CASE(
      "each disabled rule leads to a violation within 5,000 seeds, and the same seed passes with the rule") {
    for (const DisabledRule& disabled : some_of<DisabledRule>(kRulesThatNeedSchedules)) {
      INFO(std::string(disabled.rule));
      const Protocol<Command>& protocol = *find_protocol(disabled.protocol);
      SwitchSet without;
      REQUIRE(protocol.info().turn_off(disabled.rule, without));
      bool found = false;
      for (uint64_t seed = 1; seed <= 5000 && !found; ++seed) {
        const SwarmCase drawn = case_for(protocol, seed);
        if (!has_schedule(drawn)) continue;
        const SwarmResult result = play_case(protocol, drawn, without);
        found = result.failure && !result.failure->stall;
        if (found) CHECK_FALSE(play_case(protocol, drawn, {}).failure.has_value());
      }
      CHECK(found);
    }
  }

  TEST_CASE("with all rules enabled, schedules cause neither a violation nor a stall") {
    std::array<uint64_t, kFaultKindCount> strikes{};
    for (const char* id : {"paxos", "vr", "vr-diskless", "pbft"}) {
      const Protocol<Command>& protocol = *find_protocol(id);
      for (uint64_t seed = 1; seed <= effort(10'000, 150, 15); ++seed) {
        const SwarmCase drawn = case_for(protocol, seed);
        if (!has_schedule(drawn)) continue;
        const SwarmResult result = play_case(protocol, drawn, {});
        CHECK_MESSAGE(!result.failure, std::string(id), ", seed ", seed, ": ",
                      result.failure.value_or(SwarmFailure{}).text);
        for (size_t kind = 0; kind < kFaultKindCount; ++kind) strikes[kind] += result.faults[kind];
      }
    }
    for (size_t kind = 0; kind < kFaultKindCount; ++kind)
      if (is_schedule(static_cast<FaultKind>(kind))) CHECK(strikes[kind] > 0);
  }

  TEST_CASE("V3.wait matters for safety only when V7.starts is disabled too") {
    // With V7.starts, the replies that end a recovery and the logs that start a view each come from a quorum
    // in which no member is known to have restarted since, so a DoViewChange that was sent early cannot be
    // forgotten. Without V3.wait, overlapping recoveries expose any gap in that rule within a few seeds.
    const Protocol<Command>& protocol = *find_protocol("vr-diskless");
    const auto violations = [&](std::initializer_list<const char*> rules) {
      SwitchSet without;
      for (const char* rule : rules) REQUIRE(protocol.info().turn_off(rule, without));
      uint32_t count = 0;
      for (uint64_t seed = 1; seed <= effort(5000, 300, 100); ++seed) {
        SwarmCase drawn = case_for(protocol, seed);
        if (!has_schedule(drawn) || drawn.world.servers.size() != 5) continue;
        drawn.liveness = false;
        count += play_case(protocol, drawn, without).failure ? 1 : 0;
      }
      return count;
    };
    CHECK(violations({"V3.wait"}) == 0);
    CHECK(violations({"V3.wait", "V7.starts"}) > 0);
  }

  TEST_CASE("the recorded actions of a run with schedules replay it exactly") {
    for (const char* id : {"paxos", "vr", "vr-diskless"}) {
      const Protocol<Command>& protocol = *find_protocol(id);
      for (uint64_t seed = 1; seed <= effort(500, 30, 8); ++seed) {
        SwarmCase drawn = case_for(protocol, seed);
        if (!has_schedule(drawn)) continue;
        drawn.liveness = false;
        SwarmPlay original(protocol, drawn, {});
        SwarmCase scripted = drawn;
        scripted.faults.clear();
        scripted.script = original.play().actions;
        scripted.faults_end_us = original.world().now_us();
        SwarmPlay replay(protocol, scripted, {});
        replay.play();
        CHECK_MESSAGE(replay.world().state_hash() == original.world().state_hash(), std::string(id),
                      ", seed ", seed);
      }
    }
  }
}

}  // namespace test_schedules
