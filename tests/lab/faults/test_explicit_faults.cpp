// Shrinking replaces random loss and duplication with actions on single messages.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "engine/file/writer.h"
#include "protocols.h"
#include "swarm/explicit_faults.h"
#include "swarm/shrink.h"
#include "swarm/swarm_faults.h"
#include "tests/lab/fixture.h"

namespace paxoscope::explicit_faults_test {

PlayCase player_without(const char* protocol_id, const char* rule) {
  const Protocol<Command>* protocol = find_protocol(protocol_id);
  SwitchSet switches;
  REQUIRE(protocol->info().turn_off(rule, switches));
  return [=](const SwarmCase& drawn) { return play_case(*protocol, drawn, switches); };
}

size_t count_actions(const SwarmResult& result, ActionKind kind) {
  return static_cast<size_t>(
      std::count_if(result.actions.begin(), result.actions.end(),
                    [&](const TimedAction& timed) { return timed.action.kind == kind; }));
}

ShrinkLimits small_budget() {
  return {.events = 600'000, .cancelled = {}};
}

/// Three servers with fixed latencies and no other faults.
SwarmCase calm_case() {
  SwarmCase calm;
  calm.world.servers = {1, 2, 3};
  calm.world.latency = {5'000, 5'000};
  calm.faults_end_us = 1'000'000;
  calm.liveness = false;
  return calm;
}

void check_script_is_whole_cause(const Shrunk& shrunk, const char* protocol, const char* rule) {
  CHECK(shrunk.smallest.world.loss_permille == 0);
  CHECK(shrunk.smallest.world.duplication_permille == 0);
  CHECK(count_actions(shrunk.result, ActionKind::set_loss) == 0);
  CHECK(count_actions(shrunk.result, ActionKind::set_duplication) == 0);
  const Scenario saved =
      test::load(*write_scenario(scenario_of(shrunk.smallest, shrunk.result, protocol, {rule})));
  const auto run = test::start(saved, saved.seed);
  run->run_to_end();
  CHECK(run->violated());
}

TEST_SUITE("explicit message faults") {
  TEST_CASE("a shrunk violation has no random loss or duplication, and replays as a scenario") {
    struct Target {
      const char* protocol;
      const char* rule;
    };
    for (const Target target :
         {Target{"raft", "R1.once"}, {"raft", "R2.uptodate"}, {"pbft", "Z1.distinct"}}) {
      INFO(std::string(target.rule));
      const PlayCase play = player_without(target.protocol, target.rule);
      int violations = 0;
      for (uint64_t seed = 1; seed <= 200 && violations < 2; ++seed) {
        const SwarmCase drawn =
            *draw_case(seed, "default", draw_options(find_protocol(target.protocol)->info()));
        if (drawn.world.loss_permille == 0 && drawn.world.duplication_permille == 0) continue;
        const SwarmResult result = play(drawn);
        if (!result.failure || result.failure->stall) continue;
        ++violations;
        INFO(seed);
        const Shrunk shrunk = shrink_case(drawn, result, play, small_budget());
        CHECK(shrunk.result.failure->check == result.failure->check);
        check_script_is_whole_cause(shrunk, target.protocol, target.rule);
      }
      CHECK(violations == 2);
    }
  }

  TEST_CASE("loss becomes a few drops that name their messages and are all needed") {
    const PlayCase play = player_without("omnipaxos", "F5.field");
    for (const bool is_action : {false, true}) {
      INFO(is_action);
      SwarmCase lossy = calm_case();
      lossy.world.read_quorum = 1;
      lossy.world.write_quorum = 3;
      lossy.world.relay = false;
      for (const ServerId server : lossy.world.servers)
        lossy.world.clients.push_back({.server = server, .think_us = 20'000, .timeout_us = 200'000});
      lossy.faults_end_us = 3'000'000;
      SwarmResult result;
      for (uint32_t permille = 100; permille < 400 && !result.failure; ++permille) {
        if (is_action)
          lossy.script = {{0, link_action(ActionKind::set_loss, 0, 0, false, permille)}};
        else
          lossy.world.loss_permille = permille;
        result = play(lossy);
      }
      REQUIRE(result.failure.has_value());
      const Shrunk shrunk = shrink_case(lossy, result, play, small_budget());
      check_script_is_whole_cause(shrunk, "omnipaxos", "F5.field");
      CHECK(count_actions(shrunk.result, ActionKind::drop) >= 1);
      CHECK(shrunk.result.actions.size() <= 20);
      size_t numbered = 0;
      for (size_t i = 0; i < shrunk.result.actions.size(); ++i) {
        numbered += shrunk.result.actions[i].action.message_id != 0 ? 1 : 0;
        SwarmCase without = as_scripted_case(shrunk.smallest, shrunk.result);
        without.script.erase(without.script.begin() + static_cast<std::ptrdiff_t>(i));
        CHECK_FALSE(play(without).failure.has_value());
      }
      // Only the newest message of a type on a link can be named.
      CHECK(2 * numbered < shrunk.result.actions.size());
    }
  }

  TEST_CASE("each random loss and duplicate becomes one action, also among the first messages") {
    const Protocol<Command>& protocol = *find_protocol("omnipaxos");
    SwarmCase lossy = calm_case();
    lossy.world.first_leader = 1;
    lossy.world.loss_permille = 400;
    lossy.records_messages = true;
    size_t lost_at_start = 0;
    for (lossy.world_seed = 1; lossy.world_seed <= 8; ++lossy.world_seed) {
      lossy.world.duplication_permille = lossy.world_seed <= 4 ? 0 : 400;
      const SwarmResult original = play_case(protocol, lossy, {});
      size_t lost = 0, duplicated = 0;
      for (const SentMessage& message : original.messages) {
        lost += message.is_lost ? 1 : 0;
        duplicated += message.is_duplicated ? 1 : 0;
        lost_at_start += message.is_lost && message.sent_us == 0 ? 1 : 0;
      }
      const SwarmResult copy =
          play_case(protocol, with_explicit_faults(lossy, original.messages, Imitation::fates, 0), {});
      CHECK(count_actions(copy, ActionKind::drop) == lost);
      CHECK(count_actions(copy, ActionKind::duplicate) == duplicated);
      // A copy that an action makes arrives after the other messages of the same instant, which may matter.
      if (duplicated == 0) CHECK(copy.events == original.events + lost);
    }
    CHECK(lost_at_start > 0);
  }

  TEST_CASE("a failure that no replacement reproduces keeps its loss") {
    SwarmCase lossy = calm_case();
    lossy.world.loss_permille = 140;
    const PlayCase play = [](const SwarmCase& candidate) {
      SwarmResult result;
      if (candidate.world.loss_permille != 0) result.failure = SwarmFailure{"loss", ""};
      return result;
    };
    const Shrunk shrunk = shrink_case(lossy, play(lossy), play);
    CHECK(shrunk.smallest.world.loss_permille == 140);
    CHECK(shrunk.result.failure.has_value());
    CHECK_FALSE(shrunk.smallest.records_messages);
  }
}

}  // namespace paxoscope::explicit_faults_test
