// Two-phase commit: the hard cases as scripts, then the fuzzer and the model checker.
#include <doctest/doctest.h>

#include <initializer_list>
#include <string>

#include "check/checker.h"
#include "explore/explorer.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/effort.h"

namespace paxoscope::two_phase_commit_test {
namespace {

const Protocol<Command>& protocol() {
  return *find_protocol("2pc");
}

WorldConfig cluster_of(ServerId servers) {
  WorldConfig config;
  for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
  return config;
}

SwitchSet without(const char* rule) {
  SwitchSet disabled;
  REQUIRE(protocol().info().turn_off(rule, disabled));
  return disabled;
}

/// Coordinator A with participants B, C and D. Every step is checked against the invariants.
class ScriptedCluster {
 public:
  ScriptedCluster() : world_(protocol(), cluster_of(4), {}, 1), checker_(world_) {}

  void act(std::initializer_list<const char*> actions) {
    for (const char* text : actions) {
      INFO(std::string(text));
      const Result<Action> action = parse_action(text);
      REQUIRE(action.has_value());
      REQUIRE(world_.perform(*action).has_value());
      check();
    }
  }
  /// Starts a transaction and delivers every Prepare, which leaves three Yes votes in flight.
  void prepare_everywhere() {
    act({"propose A x=1", "deliver Prepare A>B", "deliver Prepare A>C", "deliver Prepare A>D"});
  }
  /// Continues until A has committed, which leaves three Commit messages in flight.
  void commit_at_coordinator() {
    prepare_everywhere();
    act({"deliver Yes B>A", "deliver Yes C>A", "deliver Yes D>A"});
  }
  void run_for_many_timeouts() {
    const TimeUs end = world_.now_us() + 30 * world_.config().election_timeout_us;
    while (world_.next_event_us() >= 0 && world_.next_event_us() <= end) {
      world_.step();
      check();
    }
  }
  /// Returns a letter per server: committed, aborted, prepared, or a dash if it has no record.
  std::string states(LogIndex transaction = 1) const {
    std::string letters;
    for (const World::Host& host : world_.hosts()) {
      const Command* entry = host.storage().at(transaction);
      if (entry == nullptr)
        letters += '-';
      else if (transaction > host.storage().facts().decided)
        letters += 'p';
      else
        letters += entry->label().empty() ? 'a' : 'c';
    }
    return letters;
  }

 private:
  void check() {
    checker_.after_event(world_);
    REQUIRE_FALSE(checker_.violated());
  }

  World world_;
  Checker checker_;
};

SwarmResult fuzz(uint64_t seed, const char* profile, const SwitchSet& disabled = {}) {
  return play_case(protocol(), *draw_case(seed, profile, draw_options(protocol().info().traits)), disabled);
}

ExploreEnd model_check(ServerId servers, uint32_t crashes, uint32_t timeouts,
                       const SwitchSet& disabled = {}) {
  const World world(protocol(), cluster_of(servers), disabled, 1);
  ExploreBounds bounds;
  bounds.situations = 5'000'000;
  bounds.crashes = crashes;
  bounds.timers = timeouts;
  bounds.wishes = {*parse_action("propose A x=1")};
  const ExploreGoal violation{.holds = [](const Situation& state) { return state.checker.violated(); },
                              .of_servers = false,
                              .of_messages = false};
  Explorer explorer({world, Checker(world), ChosenLog(world)}, bounds, violation);
  while (explorer.go_on(UINT64_MAX)) continue;
  return explorer.result().end;
}

}  // namespace

TEST_CASE("2pc: one silent participant aborts the transaction, although a majority voted Yes") {
  ScriptedCluster cluster;
  cluster.act({"crash D", "propose A x=1"});
  cluster.run_for_many_timeouts();
  CHECK(cluster.states() == "aaa-");
  cluster.act({"restart D", "propose C x=2"});
  cluster.run_for_many_timeouts();
  CHECK(cluster.states(1) == "aaaa");
  CHECK(cluster.states(2) == "cccc");
}

TEST_CASE("2pc: participants block alike whether the coordinator crashes before or after its commit record") {
  for (const bool has_record : {false, true}) {
    ScriptedCluster cluster;
    has_record ? cluster.commit_at_coordinator() : cluster.prepare_everywhere();
    cluster.act({"isolate A", "crash A", "heal all"});
    cluster.run_for_many_timeouts();
    CHECK(cluster.states().substr(1) == "ppp");
    cluster.act({"restart A"});
    cluster.run_for_many_timeouts();
    CHECK(cluster.states() == (has_record ? "cccc" : "aaaa"));
  }
}

TEST_CASE("2pc: the only participant that knows the outcome ends the wait, once it is up") {
  ScriptedCluster cluster;
  cluster.commit_at_coordinator();
  cluster.act({"deliver Commit A>B", "isolate A", "crash A", "crash B"});
  cluster.run_for_many_timeouts();
  CHECK(cluster.states() == "ccpp");
  cluster.act({"restart B"});
  cluster.run_for_many_timeouts();
  CHECK(cluster.states() == "cccc");
}

TEST_CASE("2pc: a participant that has not voted lets the others abort without the coordinator") {
  ScriptedCluster cluster;
  cluster.act({"propose A x=1", "lose Prepare A>D", "crash A"});
  cluster.run_for_many_timeouts();
  CHECK(cluster.states() == "paaa");
}

TEST_CASE("2pc: a participant that aborted when asked votes No on the late Prepare") {
  ScriptedCluster cluster;
  cluster.act({"propose A x=1", "deliver Prepare A>B", "fire B transaction", "deliver Ask B>C",
               "deliver Prepare A>C", "deliver No C>A"});
  CHECK(cluster.states() == "apa-");
}

TEST_CASE("2pc: a repeated Forward or Prepare does not run a transaction again") {
  ScriptedCluster cluster;
  cluster.act({"propose B x=1", "duplicate Forward B>A", "deliver Forward B>A", "duplicate Prepare A>C",
               "delay Prepare A>C by 1s"});
  cluster.run_for_many_timeouts();
  CHECK(cluster.states(1) == "cccc");
  CHECK(cluster.states(2) == "----");
}

TEST_CASE("2pc: the fuzzer finds no violation and no stall in any profile") {
  for (const SwarmProfile& profile : swarm_profiles())
    for (uint64_t seed = 1; profile.sound && seed <= effort(3000, 25, 2); ++seed) {
      const SwarmResult result = fuzz(seed, profile.id);
      const std::string failure = result.failure ? result.failure->text : "";
      CHECK_MESSAGE(!result.failure, std::string(profile.id), ", seed ", seed, ": ", failure);
    }
}

TEST_CASE("2pc: the fuzzer finds a violation for every disabled rule") {
  for (const SwitchInfo& rule : protocol().info().switches) {
    bool violated = false;
    for (uint64_t seed = 1; !violated && seed <= 2000; ++seed) {
      const SwarmResult result = fuzz(seed, "default", without(rule.id));
      violated = result.failure && !result.failure->stall;
    }
    CHECK_MESSAGE(violated, std::string(rule.id));
  }
}

TEST_CASE("2pc: the model checker finds a counterexample only when a rule is disabled") {
  CHECK(model_check(3, 2, 1) == ExploreEnd::none);
  // The model checker's writes are durable at once, so it cannot reach the two switches about disks.
  for (const char* rule : {"T1.alone", "T2.all", "T3.done", "T4.first", "T4.guess"})
    CHECK_MESSAGE(model_check(3, 0, 2, without(rule)) == ExploreEnd::found, std::string(rule));
}

}  // namespace paxoscope::two_phase_commit_test
