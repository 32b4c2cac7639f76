// Published attacks and bounds, replayed on PBFT.
#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "check/checker.h"
#include "protocols.h"
#include "replica/byzantine_support.h"
#include "view/byzantine_view.h"
#include "world/signing_clients.h"

namespace paxoscope::byzantine_published_test {

constexpr TimeUs kLongWaitUs = 20'000'000;

class Cluster {
 public:
  Cluster(uint32_t servers, const ByzantineOptions& options, std::string_view disabled_rule = "")
      : world_(*find_protocol("pbft"), config_of(servers, options), switches_of(disabled_rule), 1),
        checker_(world_) {}

  void perform(std::initializer_list<const char*> actions) {
    for (const char* text : actions) {
      const Result<void> done = world_.perform(parse_action(text).value());
      REQUIRE_MESSAGE(done.has_value(), std::string(text), ": ", done ? "" : done.error().text);
      checker_.after_event(world_);
    }
  }

  void run_for(TimeUs duration_us) {
    for (const TimeUs end_us = world_.now_us() + duration_us; world_.next_event_us() <= end_us;) {
      REQUIRE(world_.step());
      checker_.after_event(world_);
    }
  }

  const World& world() const { return world_; }
  const Facts& facts(ServerId server) const { return world_.host(server)->facts; }
  /// Returns the request that the server has executed at this index, or "none".
  std::string executed(ServerId server, LogIndex index) const {
    if (index > facts(server).decided) return "none";
    return std::string(world_.host(server)->storage().at(index)->label());
  }
  bool is_safe() const { return !checker_.violated(); }
  bool violates(std::string_view invariant) const {
    return std::any_of(checker_.violations().begin(), checker_.violations().end(),
                       [&](const Violation& violation) { return violation.check == invariant; });
  }

 private:
  static WorldConfig config_of(uint32_t servers, const ByzantineOptions& options) {
    WorldConfig config;
    for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
    config.latency = {10'000, 10'000};
    config.byzantine = options;
    return config;
  }
  static SwitchSet switches_of(std::string_view disabled_rule) {
    SwitchSet switches;
    if (!disabled_rule.empty()) REQUIRE(find_protocol("pbft")->info().turn_off(disabled_rule, switches));
    return switches;
  }

  World world_;
  Checker checker_;
};

constexpr ServerId kB = 2, kC = 3, kD = 4;

/// The primary proposes x=1 at index 1 and y=2 at index 2, but tells D that x=1 has index 2.
Cluster after_raised_index(std::string_view disabled_rule) {
  Cluster cluster(4, {}, disabled_rule);
  cluster.perform({"byzantine A", "propose A x=1", "deliver Request k1>A", "lie PrePrepare A>D next-index",
                   "propose A y=2"});
  cluster.run_for(2'000'000);
  return cluster;
}

/// The primary ignores D and the client, which needs three replies.
Cluster after_ignoring_client(std::string_view disabled_rule) {
  Cluster cluster(4, {.replies = 3}, disabled_rule);
  cluster.perform(
      {"byzantine A", "withhold every message A>D", "withhold every message A>clients", "propose A x=1"});
  cluster.run_for(kLongWaitUs);
  return cluster;
}

void split_with_twin(Cluster& cluster) {
  cluster.perform({"byzantine A", "twin A", "partition A,B|A',C", "propose A x=1", "propose A' y=2"});
  cluster.run_for(100'000);
}

TEST_SUITE("published results on PBFT") {
  // Winter et al., Randomized Testing of Byzantine Fault Tolerant Algorithms, section 3.1 and Figure 2.
  TEST_CASE("a raised index makes D execute another request than B and C, unless digests are compared") {
    const Cluster broken = after_raised_index("Z3.digest");
    CHECK(broken.executed(kB, 2) == "y=2");
    CHECK(broken.executed(kC, 2) == "y=2");
    CHECK(broken.executed(kD, 2) == "x=1");
    CHECK(broken.violates("decided-agree"));

    const Cluster intact = after_raised_index("");
    for (const ServerId server : {kB, kC, kD}) CHECK(intact.executed(server, 2) == "y=2");
    CHECK(intact.is_safe());
  }

  // The same section, and Berger et al., arXiv:2107.11144.
  TEST_CASE("a client that needs 2f + 1 replies waits for ever unless servers forward committed requests") {
    const Cluster stalled = after_ignoring_client("Z10.forward");
    ClientProgress progress;
    stalled.world().signing_clients()->machine(0).describe(progress);
    CHECK(progress.matching == 2);
    CHECK_FALSE(progress.accepted);
    CHECK(stalled.executed(kD, 1) == "none");
    // D asks for a new view, but it is alone.
    CHECK(stalled.facts(kB).promised.number == 1);
    CHECK(stalled.facts(kC).promised.number == 1);
    CHECK(stalled.is_safe());

    const Cluster intact = after_ignoring_client("");
    CHECK(intact.world().clients()[0].completed == 1);
    CHECK(intact.is_safe());
  }

  // Dwork, Lynch and Stockmeyer, Consensus in the Presence of Partial Synchrony, Theorem 4.4.
  TEST_CASE("with three servers and quorums of two, a twin splits the correct servers") {
    Cluster cluster(3, {.tolerated = 1}, "Z1.size");
    split_with_twin(cluster);
    CHECK(cluster.executed(kB, 1) == "x=1");
    CHECK(cluster.executed(kC, 1) == "y=2");
    CHECK(cluster.violates("decided-agree"));
  }

  TEST_CASE("with three servers and quorums of three, a twin fails, but a silent server stops progress") {
    Cluster split(3, {.tolerated = 1});
    REQUIRE(split.world().fault_bounds().quorum == 3);
    split_with_twin(split);
    CHECK(split.is_safe());

    for (const bool is_silent : {false, true}) {
      Cluster cluster(3, {.tolerated = 1});
      cluster.perform({"byzantine C", "propose A x=1"});
      if (is_silent) cluster.perform({"withhold every message C>all"});
      cluster.run_for(kLongWaitUs);
      CHECK(cluster.executed(kB, 1) == (is_silent ? "none" : "x=1"));
      CHECK(cluster.is_safe());
    }
  }
}

}  // namespace paxoscope::byzantine_published_test
