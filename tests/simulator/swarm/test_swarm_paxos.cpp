// The swarm against the relatives of Paxos: seeds that hold, and rules whose absence it finds.
#include <doctest/doctest.h>

#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/effort.h"

namespace test_swarm_paxos {

using namespace paxoscope;

namespace {

SwarmResult play(const Protocol<Command>& protocol, uint64_t seed, const char* profile, const SwitchSet& off = {}) {
  return play_case(protocol, *draw_case(seed, profile, draw_options(protocol.info().traits)), off);
}

}  // namespace

TEST_SUITE("swarm: Paxos, Multi-Paxos, Viewstamped Replication") {
  TEST_CASE("with all rules on no seed fails, in any profile") {
    const uint64_t seeds = effort(3000, 25, 2);
    for (const char* id : {"paxos", "multipaxos", "multipaxos-quiet", "vr", "vr-diskless"})
      for (const SwarmProfile& profile : swarm_profiles())
        for (uint64_t seed = 1; profile.sound && seed <= seeds; ++seed) {
          const SwarmResult result = play(*find_protocol(id), seed, profile.id);
          const std::string text = result.failure ? result.failure->check + ": " + result.failure->text : "";
          CHECK_MESSAGE(!result.failure, std::string(id), ", ", std::string(profile.id), ", seed ", seed, ": ", text);
        }
  }
  TEST_CASE("many events are a runaway only if clients get nothing for them") {
    const Protocol<Command>& protocol = *find_protocol("multipaxos-quiet");
    SwarmCase drawn = *draw_case(2245, "slow-disk", draw_options(protocol.info().traits));
    drawn.faults_end_us *= 2;
    const SwarmResult busy = play_case(protocol, drawn, {});
    CHECK(busy.events > 400'000);
    CHECK(!busy.failure);
    drawn.world.clients.clear();
    drawn.faults_end_us *= 1000;
    CHECK(play_case(protocol, drawn, {}).failure.value().check == kStallRunaway);
  }
  TEST_CASE("a share of the seeds has the roles of Paxos apart, and no other protocol's") {
    for (const char* id : {"paxos", "multipaxos"}) {
      uint32_t apart = 0;
      for (uint64_t seed = 1; seed <= 200; ++seed)
        apart += draw_case(seed, "default", draw_options(find_protocol(id)->info().traits))->world.roles != Roles() ? 1 : 0;
      CHECK((apart > 40 && apart < 90) == (std::string_view(id) == "paxos"));
    }
  }
  TEST_CASE("the swarm finds what each rule prevents") {
    struct Off {
      const char *protocol, *rule;
      const char* profile = "default";
    };
    // The rules that need an exact order of messages are in test_schedules.cpp.
    constexpr Off kOff[] = {{"paxos", "S2.lower"},        {"paxos", "S3.own"},          {"paxos", "S4.lower"},
                            {"multipaxos", "M1.dropped"}, {"multipaxos", "M2.gaps"},    {"multipaxos", "M4.ballot"},
                            {"multipaxos", "M7.read"},    {"vr", "V1.status"},          {"vr", "V3.normal"},
                            {"vr", "V4.order"},           {"vr", "V5.late"},            {"vr", "V5.write"},
                            {"vr", "V6.view"},            {"vr", "V6.log"},             {"vr", "V8.cut"},
                            {"vr", "V8.together"},        {"vr", "V9.prepared"},        {"vr-diskless", "V7.silent"},
                            {"vr-diskless", "V7.quorum"}, {"vr-diskless", "V7.primary"}, {"vr-diskless", "V7.highest"},
                            {"vr-diskless", "V7.nonce", "late-copies"}};
    for (const Off& off : some_of<Off>(kOff)) {
      const Protocol<Command>& protocol = *find_protocol(off.protocol);
      SwitchSet without;
      REQUIRE(protocol.info().turn_off(off.rule, without));
      uint64_t seed = 1;
      while (seed <= 2000 && !play(protocol, seed, off.profile, without).failure) ++seed;
      CHECK_MESSAGE(seed <= 2000, std::string(off.rule));
    }
  }
}

}  // namespace test_swarm_paxos
