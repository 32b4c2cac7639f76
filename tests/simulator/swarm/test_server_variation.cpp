// The fuzzer's per-server settings, and its schedules around a change of leader.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "protocols.h"
#include "swarm/server_variation.h"
#include "swarm/shrink.h"
#include "swarm/swarm.h"
#include "tests/effort.h"
#include "world/placement.h"

namespace test_server_variation {

using namespace paxoscope;

namespace {

SwarmCase case_for(const Protocol<Command>& protocol, uint64_t seed) {
  return *draw_case(seed, "default", draw_options(protocol.info().traits));
}

}  // namespace

TEST_SUITE("per-server settings") {
  TEST_CASE("each protocol gets every setting that it uses, and no other") {
    for (const Protocol<Command>* protocol : protocols()) {
      const ProtocolInfo& info = protocol->info();
      INFO(std::string(info.id));
      bool timeout = false, disk = false, pre_vote = false, learner = false, heartbeat = false;
      for (uint64_t seed = 1; seed <= 200; ++seed) {
        const WorldConfig world = case_for(*protocol, seed).world;
        heartbeat |= world.heartbeat_us != 0;
        for (const ServerSettings& server : world.server_settings) {
          timeout |= server.election_timeout_us != 0;
          disk |= server.disk_latency.has_value();
          pre_vote |= server.pre_vote.has_value();
          learner |= server.learner;
        }
      }
      CHECK(timeout == info.supports.election_timeout);
      CHECK(disk == info.traits.keeps_disks);
      CHECK(pre_vote == info.supports.pre_vote);
      CHECK(learner == info.traits.has_learners);
      CHECK(heartbeat == info.supports.heartbeat);
    }
  }

  TEST_CASE("unequal election timeouts expose a lease that ignores the followers' promises") {
    for (const char* id : {"raft-checkquorum", "raft-both"}) {
      const Protocol<Command>& protocol = *find_protocol(id);
      SwitchSet without;
      REQUIRE(protocol.info().turn_off("R12.promise", without));
      bool found = false;
      for (uint64_t seed = 1; seed <= 1000 && !found; ++seed) {
        const SwarmCase drawn = case_for(protocol, seed);
        if (drawn.world.reads != ReadPath::lease || drawn.world.server_settings.empty()) continue;
        const SwarmResult result = play_case(protocol, drawn, without);
        found = result.failure && !result.failure->stall;
        if (found) CHECK_FALSE(play_case(protocol, drawn, {}).failure.has_value());
      }
      CHECK_MESSAGE(found, std::string(id));
    }
  }

  TEST_CASE("repair drops the settings that a smaller cluster cannot have") {
    WorldConfig world;
    world.servers = {1, 2};
    world.heartbeat_us = world.election_timeout_us;
    world.server_settings = {{.id = 1, .learner = true},
                             {.id = 2, .pre_vote = true, .learner = true},
                             {.id = 3, .election_timeout_us = 900'000}};
    repair_server_settings(world);
    REQUIRE(world.server_settings.size() == 1);
    CHECK(describe_server_settings(world.server_settings.front()) == "PreVote on");
    CHECK(world.heartbeat_us == 0);
  }

  TEST_CASE("shrinking keeps the one setting that a failure needs") {
    SwarmCase drawn;
    drawn.world.servers = {1, 2, 3};
    drawn.world.heartbeat_us = 20'000;
    for (const ServerId id : drawn.world.servers)
      drawn.world.server_settings.push_back({id, LatencyConfig{100, 2'000}, 400'000, true, id == 1});
    const PlayCase play = [](const SwarmCase& candidate) {
      SwarmResult result;
      if (settings_of(candidate.world, 2).election_timeout_us != 0)
        result.failure = SwarmFailure{"timeout", ""};
      return result;
    };
    const WorldConfig world = shrink_case(drawn, play(drawn), play).smallest.world;
    CHECK(world.servers.size() == 2);
    CHECK(world.heartbeat_us == 0);
    REQUIRE(world.server_settings.size() == 1);
    CHECK(describe_server_settings(world.server_settings.front()).starts_with("election timeout"));
    CHECK(describe_server_settings(world.server_settings.front()).find(',') == std::string::npos);
  }
}

TEST_SUITE("leader schedules") {
  TEST_CASE("they expose each of these rules within 500 seeds, wherever the search starts") {
    struct Target {
      const char* protocol;
      const char* rule;
      FaultKind schedule;
    };
    for (const Target& target : {Target{"omnipaxos", "P7.own-ballot", FaultKind::rotate_leaders},
                                 Target{"vr", "V6.log", FaultKind::restart_quorum},
                                 Target{"vr-diskless", "V7.silent", FaultKind::restart_quorum}}) {
      const Protocol<Command>& protocol = *find_protocol(target.protocol);
      SwitchSet without;
      REQUIRE(protocol.info().turn_off(target.rule, without));
      for (uint64_t start = 1; start <= effort(20, 3, 2); ++start) {
        INFO(std::string(target.rule), " from start ", start);
        bool found = false;
        for (uint64_t seed = start * 1'000'000; seed < start * 1'000'000 + 500 && !found; ++seed) {
          const SwarmCase drawn = case_for(protocol, seed);
          const auto is_target = [&](const Fault& fault) { return fault.kind == target.schedule; };
          if (std::none_of(drawn.faults.begin(), drawn.faults.end(), is_target)) continue;
          const SwarmResult result = play_case(protocol, drawn, without);
          found = result.failure && !result.failure->stall;
          if (found) CHECK_FALSE(play_case(protocol, drawn, {}).failure.has_value());
        }
        CHECK(found);
      }
    }
  }

  TEST_CASE("a VR primary that has lost its log survives acknowledgements of what it lost") {
    // Both backups acknowledge x=1 after the primary has restarted without it.
    SwarmCase lost;
    lost.world.servers = {1, 2, 3};
    lost.world.latency = {10'000, 10'000};
    lost.liveness = false;
    lost.faults_end_us = 60'000;
    lost.script = {{20'000, *parse_action("propose A x=1")},
                   {35'000, *parse_action("crash A")},
                   {36'000, *parse_action("restart A")}};
    const Protocol<Command>& protocol = *find_protocol("vr");
    SwitchSet without;
    REQUIRE(protocol.info().turn_off("V6.log", without));
    CHECK(play_case(protocol, lost, without).decided == 0);
    CHECK(play_case(protocol, lost, {}).decided == 1);
  }

  TEST_CASE("busy clients on slow disks do not stretch a schedule into a runaway") {
    const Protocol<Command>& protocol = *find_protocol("omnipaxos");
    const SwarmResult result =
        play_case(protocol, *draw_case(378, "slow-disk", draw_options(protocol.info().traits)), {});
    CHECK(result.faults[static_cast<size_t>(FaultKind::rotate_leaders)] > 0);
    CHECK_FALSE(result.failure.has_value());
  }

  TEST_CASE("with all rules enabled, the cases that the command draws for OmniPaxos pass") {
    const Protocol<Command>& protocol = *find_protocol("omnipaxos");
    for (uint64_t seed = 1; seed <= effort(3000, 200, 30); ++seed) {
      const SwarmResult result = play_case(protocol, case_for(protocol, seed), {});
      CHECK_MESSAGE(!result.failure, "seed ", seed, ": ", result.failure.value_or(SwarmFailure{}).text);
    }
  }
}

}  // namespace test_server_variation
