// Randomized fault testing with liars: PBFT survives f of them, and fails with one more or without a rule.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "protocols.h"
#include "swarm/byzantine_case.h"
#include "swarm/shrink.h"
#include "swarm/swarm_play.h"
#include "tests/effort.h"

namespace paxoscope::byzantine_swarm_test {

struct Found {
  SwarmCase drawn;
  SwarmResult result;
};

const Protocol<Command>& pbft() {
  return *find_protocol("pbft");
}

SwitchSet without(const char* rule) {
  SwitchSet switches;
  REQUIRE(pbft().info().turn_off(rule, switches));
  return switches;
}

SwarmCase pbft_case(uint64_t seed, const std::string& profile = "default") {
  return *draw_case(seed, profile, draw_options(pbft().info()));
}

/// Returns the first of `seeds` seeds that stalls, or with `stall` false, that violates an invariant.
std::optional<Found> first_failure(const Protocol<Command>& protocol, const DrawOptions& options,
                                   const SwitchSet& switches, uint64_t seeds, bool stall = false) {
  for (uint64_t seed = 1; seed <= seeds; ++seed) {
    SwarmCase drawn = *draw_case(seed, "default", options);
    drawn.liveness &= stall;
    SwarmResult result = play_case(protocol, drawn, switches);
    if (result.failure && result.failure->stall == stall) return Found{std::move(drawn), std::move(result)};
  }
  return std::nullopt;
}

std::optional<Found> first_failure_without(const char* rule, bool stall = false) {
  return first_failure(pbft(), draw_options(pbft().info()), without(rule), 5000, stall);
}

uint32_t server_count(const SwarmCase& drawn) {
  return static_cast<uint32_t>(drawn.world.servers.size());
}

TEST_SUITE("Byzantine swarm") {
  TEST_CASE("with up to f liars, no seed of any profile violates an invariant or stalls") {
    for (const SwarmProfile& profile : swarm_profiles()) {
      if (!profile.sound) continue;
      for (uint64_t seed = 1; seed <= effort(2000, 100, 8); ++seed) {
        const SwarmResult result = play_case(pbft(), pbft_case(seed, profile.id), {});
        CHECK_MESSAGE(!result.failure, std::string(profile.id), ", seed ", seed, ": ",
                      result.failure.value_or(SwarmFailure{}).text);
        CHECK(result.calm_us > 0);
        CHECK(result.decided >= 2);
      }
    }
  }

  TEST_CASE("seeds draw 4, 5 and 7 servers with every number of liars up to f") {
    std::set<std::pair<uint32_t, uint32_t>> clusters;
    for (uint64_t seed = 1; seed <= 1000; ++seed) {
      const SwarmCase drawn = pbft_case(seed);
      clusters.emplace(server_count(drawn), count_of(liars_of(drawn)));
    }
    const std::set<std::pair<uint32_t, uint32_t>> expected = {{4, 0}, {4, 1}, {5, 0}, {5, 1},
                                                              {7, 0}, {7, 1}, {7, 2}};
    CHECK(clusters == expected);
  }

  TEST_CASE(
      "every liar's fault strikes, every kind of lie is told, and lies continue in the progress phase") {
    std::array<uint64_t, kFaultKindCount> strikes{};
    std::set<LieKind> standing, single;
    uint64_t late_lies = 0;
    for (uint64_t seed = 1; seed <= 150; ++seed) {
      const SwarmResult result = play_case(pbft(), pbft_case(seed), {});
      for (size_t kind = 0; kind < kFaultKindCount; ++kind) strikes[kind] += result.faults[kind];
      for (const auto& [at_us, action] : result.actions) {
        const bool is_late = at_us > result.calm_us;
        if (is_late) CHECK(action.kind != ActionKind::stop_lying);
        if (action.kind != ActionKind::lie) continue;
        (action.standing ? standing : single).insert(action.lie.kind);
        late_lies += is_late ? 1 : 0;
      }
    }
    constexpr auto kLastLiarFault = static_cast<size_t>(FaultKind::attack_views);
    for (auto kind = static_cast<size_t>(FaultKind::standing_lie); kind <= kLastLiarFault; ++kind)
      CHECK_MESSAGE(strikes[kind] > 0, std::string(fault_info(static_cast<FaultKind>(kind)).id));
    CHECK(standing.size() == static_cast<size_t>(LieKind::forge));
    CHECK(single.size() == static_cast<size_t>(LieKind::forge));
    CHECK(late_lies > 100);
  }

  TEST_CASE("f + 1 liars violate an invariant, with 4, 5 and 7 servers") {
    for (const uint32_t servers : {4, 5, 7}) {
      DrawOptions options = draw_options(pbft().info());
      options.servers = servers;
      options.liars = *parse_liar_count("f+1");
      const auto found = first_failure(pbft(), options, {}, 500);
      REQUIRE_MESSAGE(found.has_value(), servers, " servers");
      CHECK(server_count(found->drawn) == servers);
      CHECK(count_of(liars_of(found->drawn)) == tolerated_liars(servers) + 1);
    }
  }

  TEST_CASE("one liar breaks the protocols that tolerate only crashes") {
    for (const char* id : {"raft", "omnipaxos", "multipaxos", "vr"}) {
      const Protocol<Command>& protocol = *find_protocol(id);
      DrawOptions options = draw_options(protocol.info());
      options.liars = LiarCount{.number = 1};
      CHECK_MESSAGE(first_failure(protocol, options, {}, 500).has_value(), std::string(id));
    }
  }

  TEST_CASE("the fuzzer finds a violation without each safety rule") {
    for (const SwitchInfo& rule : pbft().info().switches)
      if (rule.kind == SwitchKind::safety)
        CHECK_MESSAGE(first_failure_without(rule.id).has_value(), std::string(rule.id));
  }

  // Winter et al. (OOPSLA 2023, section 5.1) found both faults in pbft-java.
  TEST_CASE("the fuzzer finds an unchecked request and omitted certificates unaided") {
    const auto unchecked = first_failure_without("Z2.request");
    REQUIRE(unchecked.has_value());
    CHECK(unchecked->result.failure->check == "decided-proposed");
    const auto omitted = first_failure_without("Z7.executed");
    REQUIRE(omitted.has_value());
    CHECK(omitted->result.failure->check.starts_with("decided-"));
  }

  TEST_CASE("the progress phase notices a stall") {
    for (const char* rule : {"Z5.broadcast", "Z8.null"})
      CHECK_MESSAGE(first_failure_without(rule, true).has_value(), std::string(rule));
  }

  TEST_CASE("a minimized failure has at most f liars, and its actions alone replay it") {
    DrawOptions options = draw_options(pbft().info());
    options.servers = 7;
    const SwitchSet switches = without("Z2.request");
    const auto found = first_failure(pbft(), options, switches, 5000);
    REQUIRE(found.has_value());
    const auto play = [&](const SwarmCase& drawn) {
      CHECK(count_of(liars_of(drawn)) <= tolerated_liars(server_count(drawn)));
      return play_case(pbft(), drawn, switches);
    };
    const Shrunk shrunk = shrink_case(found->drawn, found->result, play, {.tries = 1500, .cancelled = {}});
    CHECK(server_count(shrunk.smallest) == 4);

    SwarmCase replay = shrunk.smallest;
    replay.faults.clear();
    replay.script = shrunk.result.actions;
    for (TimedAction& timed : replay.script) timed.action = *parse_action(format_action(timed.action));
    CHECK(play(replay).failure.value_or(SwarmFailure{}).text == shrunk.result.failure->text);
    CHECK_FALSE(play_case(pbft(), replay, {}).failure.has_value());
  }

  TEST_CASE("every action of a run with liars can be written down and played again") {
    for (const char* id : {"pbft", "raft", "register"}) {
      const Protocol<Command>& protocol = *find_protocol(id);
      DrawOptions options = draw_options(protocol.info());
      options.liars = LiarCount{.number = 1};
      for (uint64_t seed = 1; seed <= effort(500, 40, 40); ++seed) {
        INFO(std::string(id), ", seed ", seed);
        SwarmCase drawn = *draw_case(seed, "default", options);
        drawn.names_messages = seed % 2 == 0;
        const SwarmResult original = play_case(protocol, drawn, {});
        drawn.faults.clear();
        drawn.script.clear();
        drawn.liveness = false;
        drawn.faults_end_us = original.simulated_us;
        for (const TimedAction& timed : original.actions) {
          const Result<Action> read = parse_action(format_action(timed.action));
          REQUIRE_MESSAGE(read.has_value(), format_action(timed.action));
          drawn.script.push_back({timed.at_us, *read});
        }
        const SwarmResult replayed = play_case(protocol, drawn, {});
        CHECK(replayed.actions.size() == original.actions.size());
        CHECK(replayed.decided == original.decided);
      }
    }
  }

  TEST_CASE("a seed is the same run when every step is explained") {
    for (const uint64_t seed : {1, 2, 3}) {
      const SwarmCase drawn = pbft_case(seed);
      SwarmPlay plain(pbft(), drawn, {});
      SwarmPlay explained(pbft(), drawn, {}, true);
      CHECK(plain.play().events == explained.play().events);
      CHECK(plain.world().state_hash() == explained.world().state_hash());
    }
  }

  TEST_CASE("a number of liars is absolute or relative to f, and must leave a correct server") {
    CHECK(parse_liar_count("2")->resolve(1) == 2);
    CHECK(parse_liar_count("f")->resolve(2) == 2);
    CHECK(parse_liar_count("f+1")->resolve(2) == 3);
    for (const char* text : {"", "f+", "f-1", "-1", "16", "2x", "99999999999"})
      CHECK_MESSAGE(!parse_liar_count(text).has_value(), std::string(text));
    const auto drawn = draw_case(1, "default", {.servers = 3, .liars = LiarCount{.number = 3}});
    REQUIRE_FALSE(drawn.has_value());
    CHECK(drawn.error().text.ends_with("lower --liars or raise --servers"));
  }

  TEST_CASE("the number of servers can be fixed for any protocol") {
    for (const Protocol<Command>* protocol : protocols()) {
      DrawOptions options = draw_options(protocol->info());
      options.servers = 6;
      for (uint64_t seed = 1; seed <= 30; ++seed)
        CHECK(server_count(*draw_case(seed, "default", options)) == 6);
    }
  }
}

}  // namespace paxoscope::byzantine_swarm_test
