// A simulated client's write keeps one timestamp, at whichever coordinators the client retries it.
#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string>
#include <vector>

#include "explore/explorer.h"
#include "protocols.h"
#include "swarm/swarm.h"

namespace paxoscope::register_failover_test {

constexpr TimeUs kTimeoutUs = 100'000;

/// Three servers, and a client that writes x=a1 at C and then retries it at A.
WorldConfig cluster_with_client(bool has_sessions) {
  WorldConfig config;
  config.servers = {1, 2, 3};
  config.sessions = has_sessions;
  config.clients = {{.server = 3, .timeout_us = kTimeoutUs, .operations = 1, .tries = 2, .keys = 1}};
  return config;
}

class ScriptedCluster {
 public:
  explicit ScriptedCluster(const WorldConfig& config)
      : world(*find_protocol("register"), config, {}, 1), checker(world) {}

  void act(std::initializer_list<const char*> actions) {
    for (const char* text : actions) {
      INFO(std::string(text));
      REQUIRE(world.perform(parse_action(text).value()).has_value());
      checker.after_event(world);
    }
  }
  void step() {
    REQUIRE(world.step());
    checker.after_event(world);
  }
  void run_for(TimeUs duration_us) {
    const TimeUs end_us = world.now_us() + duration_us;
    while (world.next_event_us() >= 0 && world.next_event_us() <= end_us) step();
  }
  /// Lets C finish its query phase and store the write, and crashes it before another server has that.
  void store_only_at_c() {
    act({"deliver Query C>B", "deliver Query reply B>C", "drop Store C>A", "drop Store C>B", "crash C"});
  }

  World world;
  Checker checker;
};

/// Returns the timestamps with which the servers hold the client's write.
std::set<WriteStamp> timestamps_of_write(const World& world) {
  std::set<WriteStamp> stamps;
  std::vector<HeldValue> held;
  for (const World::Host& host : world.hosts()) {
    host.storage().registers(held);
    for (const HeldValue& value : held)
      if (value.client == 1) stamps.insert(value.stamp);
  }
  return stamps;
}

TEST_SUITE("register failover") {
  TEST_CASE("a first attempt that the retry's quorum has missed does not return after a later write") {
    for (const bool has_sessions : {true, false}) {
      CAPTURE(has_sessions);
      ScriptedCluster cluster(cluster_with_client(has_sessions));
      // Only C has timestamp 1, so the first attempt gets a higher one than the others will choose.
      cluster.act({"propose C x=5"});
      cluster.store_only_at_c();
      cluster.act({"restart C", "drop Query C>A"});
      cluster.step();
      cluster.store_only_at_c();
      cluster.run_for(2 * kTimeoutUs);
      REQUIRE(cluster.world.clients()[0].completed == 1);
      cluster.act({"propose B x=9"});
      cluster.run_for(kTimeoutUs);
      cluster.act({"restart C", "propose C get x"});
      cluster.run_for(kTimeoutUs);
      CHECK(cluster.checker.violated() == !has_sessions);
    }
  }

  TEST_CASE("two attempts that are both in their query phase get one timestamp, in every order of messages") {
    for (const bool has_sessions : {true, false})
      for (const bool stays : {true, false}) {
        CAPTURE(has_sessions);
        CAPTURE(stays);
        WorldConfig config = cluster_with_client(has_sessions);
        config.clients[0].timeout_us = 1;
        config.clients[0].stay = stays;
        ScriptedCluster cluster(config);
        cluster.step();
        cluster.step();
        REQUIRE(cluster.world.flights().size() == 4);
        const ExploreGoal two_timestamps{
            .holds = [](const Situation& state) { return timestamps_of_write(state.world).size() > 1; },
            .of_messages = false,
            .of_checks = false};
        Explorer explorer({cluster.world, cluster.checker, ChosenLog(cluster.world)},
                          {.timers = 0, .crashes = 0, .wishes = {}}, two_timestamps);
        while (explorer.go_on(UINT64_MAX)) continue;
        CHECK(explorer.result().end == (has_sessions ? ExploreEnd::none : ExploreEnd::found));
      }
  }

  TEST_CASE("the fuzzer's clients retry writes if sessions are on") {
    const DrawOptions options = draw_options(find_protocol("register")->info().traits);
    const auto retries_writes = [](const ClientConfig& client) {
      return client.mix[0] != 0 && client.tries != 1;
    };
    size_t retrying = 0;
    for (uint64_t seed = 1; seed <= 100; ++seed) {
      const WorldConfig drawn = draw_case(seed, "default", options)->world;
      if (std::ranges::none_of(drawn.clients, retries_writes)) continue;
      CHECK(drawn.sessions);
      ++retrying;
    }
    CHECK(retrying > 20);
  }
}

}  // namespace paxoscope::register_failover_test
