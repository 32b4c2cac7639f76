// The swarm on the four kinds of Raft: seeds that hold, rules whose absence it finds, and that a seed is one run.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "protocols.h"
#include "raft/rules/rules.h"
#include "swarm/swarm_play.h"
#include "tests/effort.h"

namespace test_swarm_raft {

using namespace paxoscope;

namespace {

constexpr const char* kKinds[] = {"raft", "raft-prevote", "raft-checkquorum", "raft-both"};

SwarmCase drawn_for(uint64_t seed, const std::string& profile = "default") {
  return *draw_case(seed, profile, draw_options(find_protocol("raft")->info().traits));
}

SwitchSet without(const char* id) {
  SwitchSet set;
  REQUIRE(find_protocol("raft")->info().turn_off(id, set));
  return set;
}

/// The seed, from `first` on, at which the swarm first finds a violation; 0: none of them.
uint64_t first_violation(const char* kind, const char* id, uint64_t seeds, uint64_t first = 1) {
  const SwitchSet switches = without(id);
  for (uint64_t seed = first; seed < first + seeds; ++seed) {
    const SwarmResult result = play_case(*find_protocol(kind), drawn_for(seed), switches);
    if (result.failure && !result.failure->stall) return seed;
  }
  return 0;
}

const uint64_t kSeeds = effort(2000, 100, 10);  ///< of each kind

}  // namespace

TEST_SUITE("swarm, raft") {
  TEST_CASE("a first leader's lease ends in time although its election timeout is the longest") {
    const Protocol<Command>& protocol = *find_protocol("raft-checkquorum");
    for (const uint64_t seed : {1003194, 1011239})
      CHECK_FALSE(play_case(protocol, *draw_case(seed, "default", draw_options(protocol.info().traits)), {}).failure);
  }
  TEST_CASE("a membership change that a removed server blocks with its elections is no stall") {
    const Protocol<Command>& protocol = *find_protocol("raft-prevote");
    const SwarmCase drawn = *draw_case(1382, "default", draw_options(protocol.info().traits));
    // The fuzzer stops only a removed server whose own settings turn PreVote off.
    REQUIRE(protocol.info().traits.pre_votes);
    REQUIRE(std::ranges::any_of(drawn.world.server_settings,
                                [](const ServerSettings& server) { return !server.pre_vote.value_or(true); }));
    CHECK_FALSE(play_case(protocol, drawn, {}).failure);
  }
  TEST_CASE("a lengthened election timeout is no stall") {
    const Protocol<Command>& protocol = *find_protocol("raft-both");
    CHECK_FALSE(play_case(protocol, *draw_case(1014387, "default", draw_options(protocol.info().traits)), {}).failure);
  }
  TEST_CASE("with all rules on no seed fails, of any kind and in any profile") {
    uint64_t profile = 0;
    for (const SwarmProfile& info : swarm_profiles()) {
      if (!info.sound) continue;
      for (const char* kind : kKinds)
        // The profiles share the seeds out among them: the default one has the most.
        for (uint64_t seed = 1; seed <= (profile == 0 ? kSeeds : kSeeds / 5); ++seed) {
          const SwarmResult result = play_case(*find_protocol(kind), drawn_for(seed, info.id), {});
          const std::string text = result.failure ? result.failure->check + ": " + result.failure->text : "";
          CHECK_MESSAGE(!result.failure, kind, " ", info.id, " seed ", seed, ": ", text);
        }
      ++profile;
    }
  }
  TEST_CASE("the swarm finds what each rule of votes, logs and commits prevents") {
    for (const char* id :
         some_of<const char*>({"R1.once", "R1.durable", "R2.uptodate", "R3.previous", "R3.conflict", "R4.durable", "R4.own",
                               "R4.number", "R5.term", "R6.last_new", "R6.heartbeat"})) {
      INFO(std::string(id));
      CHECK(first_violation("raft", id, 1000) != 0);
    }
  }
  TEST_CASE("the swarm finds what each rule of memberships and snapshots prevents") {
    for (const char* id : some_of<const char*>({"R7.joint", "R7.one", "R7.restore", "R7.members", "R13.commit"})) {
      INFO(std::string(id));
      CHECK(first_violation("raft", id, 1000) != 0);
    }
  }
  TEST_CASE("the swarm finds what the rules of reads prevent, and leases where a leader has one") {
    for (const char* id : {"R12.round", "R12.term"}) {
      INFO(std::string(id));
      CHECK(first_violation("raft", id, 1000) != 0);
    }
    CHECK(first_violation("raft-checkquorum", "R11.lease", 2000) != 0);
  }
  TEST_CASE("short messages on a lossy link: refusals of what was sent before a loss start no flood") {
    for (const char* kind : kKinds) {
      SwarmCase drawn = drawn_for(60116);
      const SwarmResult result = play_case(*find_protocol(kind), drawn, {});
      CHECK_MESSAGE(!result.failure, kind, ": ", result.failure ? result.failure->text : "");
    }
  }
  TEST_CASE("reads through the log: no seed of any kind fails") {
    for (const char* kind : kKinds)
      for (uint64_t seed = 1; seed <= kSeeds / 4; ++seed) {
        SwarmCase drawn = drawn_for(seed);
        drawn.world.reads = ReadPath::log;
        const SwarmResult result = play_case(*find_protocol(kind), drawn, {});
        CHECK_MESSAGE(!result.failure, kind, " seed ", seed, ": ", result.failure ? result.failure->text : "");
      }
  }
  TEST_CASE("the faults that are for Raft alone strike it, and nobody else") {
    constexpr FaultKind kOwn[] = {FaultKind::depose, FaultKind::split_change, FaultKind::contest,
                                  FaultKind::restart_followers};
    std::array<uint64_t, kFaultKindCount> faults{};
    for (uint64_t seed = 1; seed <= 60; ++seed) {
      const SwarmResult result = play_case(*find_protocol("raft"), drawn_for(seed), {});
      for (const FaultKind kind : kOwn) faults[static_cast<size_t>(kind)] += result.faults[static_cast<size_t>(kind)];
      const SwarmCase others = *draw_case(seed);
      for (const Fault& fault : others.faults)
        for (const FaultKind kind : kOwn) CHECK(fault.kind != kind);
    }
    for (const FaultKind kind : kOwn) CHECK(faults[static_cast<size_t>(kind)] > 0);
  }
  TEST_CASE("a seed is one run: the same twice, and the same when every step is explained") {
    for (const char* kind : kKinds) {
      const SwarmCase drawn = drawn_for(14);
      SwarmPlay first(*find_protocol(kind), drawn, {});
      SwarmPlay second(*find_protocol(kind), drawn, {}, true);
      const SwarmResult a = first.play();
      const SwarmResult b = second.play();
      CHECK(a.events == b.events);
      CHECK(a.decided > 0);
      CHECK(first.world().state_hash() == second.world().state_hash());
    }
  }
}

}  // namespace test_swarm_raft
