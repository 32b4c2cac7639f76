// Three-phase commit is safe and non-blocking under crashes, and splits under partitions.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "check/checker.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/effort.h"

namespace paxoscope::three_phase_commit_test {
namespace {

/// Two to six servers whose messages take just under half a timeout at most. Their disks may be much slower.
WorldConfig timely_cluster(Rng& rng) {
  WorldConfig config;
  for (uint64_t count = rng.between(2, 6); config.servers.size() < count;)
    config.servers.push_back(static_cast<ServerId>(config.servers.size() + 1));
  config.election_timeout_us = 100'000;
  config.latency = {1'000, rng.chance_permille(500) ? 48'000 : 10'000};
  config.datagram = rng.chance_permille(500);
  if (rng.chance_permille(500)) config.disk = {1'000, rng.chance_permille(200) ? 150'000 : 10'000};
  return config;
}

/// A run with crashes and restarts only. A crash may interrupt a broadcast, so some of its messages are lost.
class CrashRun {
 public:
  CrashRun(const char* protocol, uint64_t seed, const SwitchSet& disabled = {})
      : rng_(seed),
        world_(*find_protocol(protocol), timely_cluster(rng_), disabled, seed),
        checker_(world_),
        crashed_in_(world_.hosts().size()) {
    const auto crash_rate = static_cast<uint32_t>(rng_.between(20, 200));
    const auto restart_rate = static_cast<uint32_t>(rng_.below(60));
    for (uint64_t left = rng_.between(10, 250); left > 0; --left) {
      const std::string anyone = server_label(static_cast<ServerId>(rng_.between(1, world_.hosts().size())));
      if (rng_.chance_permille(restart_rate)) act("restart " + anyone);
      if (rng_.chance_permille(10)) act(concat("propose ", anyone, " y=", left));
      if (world_.next_event_us() < 0) {
        restart_everyone();
        act(concat("propose A x=", left));
      }
      step();
      if (world_.touched() != 0 && rng_.chance_permille(crash_rate)) crash(world_.touched());
    }
    settle();
  }

  void restart_everyone() {
    for (const World::Host& host : world_.hosts())
      if (!host.server) act("restart " + server_label(host.id));
  }
  void settle() {
    const TimeUs end = world_.now_us() + 60 * world_.config().election_timeout_us;
    while (world_.next_event_us() >= 0 && world_.next_event_us() <= end) step();
  }

  std::string violation() const { return checker_.violated() ? checker_.violations().front().text : ""; }
  /// Returns whether a server holds a lock although it has not crashed since taking it.
  bool blocks() const {
    return std::ranges::any_of(world_.hosts(), [&](const World::Host& host) {
      return is_locked(host) && crashed_in_[host.id - 1] != host.facts.length;
    });
  }
  bool holds_any_lock() const { return std::ranges::any_of(world_.hosts(), is_locked); }

 private:
  static bool is_locked(const World::Host& host) {
    return host.server && host.facts.length > host.facts.decided;
  }

  void act(const std::string& action) {
    if (world_.perform(parse_action(action).value())) checker_.after_event(world_);
  }
  void step() {
    if (world_.step()) checker_.after_event(world_);
  }
  void crash(ServerId server) {
    if (!world_.host(server)->server) return;
    std::vector<uint64_t> unsent;
    for (const World::Flight* flight : world_.flights())
      if (flight->message.from == server && rng_.chance_permille(700)) unsent.push_back(flight->info.id);
    for (const uint64_t id : unsent) act(concat("drop ", id));
    act("crash " + server_label(server));
    crashed_in_[server - 1] = world_.host(server)->storage().facts().length;
  }

  Rng rng_;
  World world_;
  Checker checker_;
  std::vector<LogIndex> crashed_in_;  ///< By server: the newest transaction on its disk at its last crash.
};

SwitchSet disabling(const char* rule) {
  SwitchSet disabled;
  REQUIRE(find_protocol("3pc")->info().turn_off(rule, disabled));
  return disabled;
}

template <class Predicate>
bool holds_for_some_seed(const Predicate& predicate) {
  for (uint64_t seed = 1; seed <= 5'000; ++seed)
    if (predicate(seed)) return true;
  return false;
}

SwarmCase fuzzer_case(uint64_t seed) {
  return draw_case(seed, "default", draw_options(find_protocol("3pc")->info())).value();
}

}  // namespace

TEST_CASE("3pc: with crashes only, it is atomic and no operational server blocks") {
  for (uint64_t seed = 1; seed <= effort(200'000, 3'000, 200); ++seed) {
    CAPTURE(seed);
    CrashRun run("3pc", seed);
    REQUIRE_FALSE(run.blocks());
    run.restart_everyone();
    run.settle();
    REQUIRE_FALSE(run.holds_any_lock());
    REQUIRE(run.violation() == std::string());
  }
}

TEST_CASE(
    "3pc: the same crashes block two-phase commit, and three-phase commit without a backup coordinator") {
  CHECK(holds_for_some_seed([](uint64_t seed) { return CrashRun("2pc", seed).blocks(); }));
  CHECK(holds_for_some_seed(
      [](uint64_t seed) { return CrashRun("3pc", seed, disabling("N3.elect")).blocks(); }));
}

TEST_CASE("3pc: the same crashes expose disabled rules, which are not blamed on the known limit") {
  // N3.lowest needs four well-timed crashes; scenarios/broken has that run.
  for (const char* rule : {"N1.durable", "N1.all", "N2.acks", "N2.timeout", "N4.commit", "N4.precommit",
                           "N5.passive", "N5.all"}) {
    INFO(std::string(rule));
    std::string violation;
    CHECK(holds_for_some_seed([&](uint64_t seed) {
      violation = CrashRun("3pc", seed, disabling(rule)).violation();
      return !violation.empty();
    }));
    CHECK(violation.find("known limit") == std::string::npos);
  }
}

TEST_CASE("3pc: the fuzzer finds the split with partitions as its only fault") {
  CHECK(holds_for_some_seed([](uint64_t seed) {
    SwarmCase drawn = fuzzer_case(seed);
    std::erase_if(drawn.faults, [](const Fault& fault) { return fault.kind != FaultKind::partition; });
    if (drawn.faults.empty()) return false;
    const SwarmResult partitioned = play_case(*find_protocol("3pc"), drawn, {});
    drawn.faults.clear();
    return partitioned.failure && partitioned.failure->check == "decided-agree" &&
           !play_case(*find_protocol("3pc"), drawn, {}).failure;
  }));
}

TEST_CASE("3pc: with every kind of fault, the fuzzer finds only the split, and calls it the known limit") {
  uint64_t splits = 0;
  for (uint64_t seed = 1; seed <= effort(5'000, 100, 20); ++seed) {
    const SwarmResult result = play_case(*find_protocol("3pc"), fuzzer_case(seed), {});
    if (!result.failure) continue;
    ++splits;
    CHECK_MESSAGE(result.failure->text.find("known limit of three-phase commit") != std::string::npos,
                  "seed ", seed, ": ", result.failure->text);
  }
  CHECK(splits > 0);
}

}  // namespace paxoscope::three_phase_commit_test
