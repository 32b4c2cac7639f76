// An action that is refused is as if nobody had asked: two worlds play the same run, and one of them is asked for what
// cannot be done all the time.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "protocols.h"
#include "swarm/swarm.h"
#include "world/world.h"

namespace test_refused_actions {

using namespace paxoscope;

namespace {

/// Something of every kind; some of it can be done in one state, some in another, some never.
std::vector<Action> many_actions(uint32_t servers, uint64_t message) {
  std::vector<std::string> texts = {"heal all",       "snapshot all",      "snapshot all 100000", "trim all",
                                    "trim all 3",     "partition A,P|B",   "cut A-P",             "latency A-P 20ms",
                                    "client remove k9", "client add P closed 50ms put 1"};
  for (const char* verb : {"deliver ", "drop ", "duplicate "}) texts.push_back(verb + std::to_string(message));
  texts.push_back("delay " + std::to_string(message) + " by 5ms");
  std::string members;
  for (ServerId id = 1; id <= servers; ++id) {
    const std::string name = server_label(id);
    members += (members.empty() ? "" : ",") + name;
    texts.push_back("reconfigure " + members);
    texts.push_back("reconfigure " + members + " lead " + name);
    for (const char* text : {"crash", "restart", "pause", "resume", "wipe", "isolate", "snapshot", "trim"})
      texts.push_back(std::string(text) + " " + name);
    for (const char* text : {"propose ? x=1", "fire ? election", "fire ? nothing", "rate ? 90000ppm", "snapshot ? 100000",
                             "trim ? 1", "disk ? full"})
      texts.push_back(std::string(text).replace(std::string(text).find('?'), 1, name));
  }
  std::vector<Action> actions;
  for (const std::string& text : texts) {
    const Result<Action> action = parse_action(text);
    REQUIRE_MESSAGE(action.has_value(), text);
    actions.push_back(*action);
  }
  return actions;
}

/// Returns how many actions were refused.
uint64_t play_both(const Protocol<Command>& protocol, const SwarmCase& drawn) {
  World left_alone(protocol, drawn.world, {}, drawn.world_seed);
  World asked = left_alone;
  Rng rng(drawn.seed);
  uint64_t refused = 0;
  for (int moment = 0; moment < 40; ++moment) {
    for (int64_t events = rng.between(1, 60); events > 0; --events) {
      left_alone.step();
      asked.step();
    }
    // Time has passed since the last event, which a server learns when it is spoken to.
    const TimeUs next = left_alone.next_event_us();
    if (next > left_alone.now_us()) {
      const TimeUs now = rng.between(left_alone.now_us(), next);
      left_alone.advance_to(now);
      asked.advance_to(now);
    }
    const auto flights = left_alone.flights();
    const uint64_t message = flights.empty() ? 1 : flights[rng.below(flights.size())]->info.id;
    for (const Action& action : many_actions(static_cast<uint32_t>(drawn.world.servers.size()), message)) {
      World trial = asked;
      if (trial.perform(action)) {
        if (!rng.chance_permille(30)) continue;
        REQUIRE(left_alone.perform(action).has_value());
        asked = trial;
        continue;
      }
      ++refused;
      const Result<void> done = asked.perform(action);
      REQUIRE_FALSE(done.has_value());
      CHECK_FALSE(done.error().text.empty());
      REQUIRE_MESSAGE(asked.state_hash() == left_alone.state_hash(), "seed ", drawn.seed, ": ", format_action(action));
    }
  }
  for (int events = 0; events < 2000; ++events) {
    left_alone.step();
    asked.step();
  }
  CHECK_MESSAGE(asked.state_hash() == left_alone.state_hash(), "seed ", drawn.seed);
  return refused;
}

void play_many(const char* id) {
  const Protocol<Command>& protocol = *find_protocol(id);
  uint64_t refused = 0;
  for (uint64_t seed = 1; seed <= 10; ++seed)
    refused += play_both(protocol, *draw_case(seed, "default", draw_options(protocol.info().traits)));
  CHECK(refused > 3'000);
}

}  // namespace

TEST_SUITE("refused actions") {
  TEST_CASE("they change neither the state nor what comes after it: OmniPaxos") { play_many("omnipaxos"); }
  TEST_CASE("they change neither the state nor what comes after it: Raft") { play_many("raft"); }
  TEST_CASE("they change neither the state nor what comes after it: Raft with leases") { play_many("raft-checkquorum"); }
  TEST_CASE("they change neither the state nor what comes after it: a register") { play_many("register"); }
}

}  // namespace test_refused_actions
