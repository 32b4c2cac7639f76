// Single steps of the schedules, against our simulator's Raft.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <optional>

#include "play/node_schedules.h"
#include "tests/tester/unit/simulated_cluster.h"

namespace paxoscope::testing::node_schedule_tests {
namespace {

/// Three servers that have elected a leader.
class ElectedCluster {
 public:
  explicit ElectedCluster(bool nodes)
      : cluster_(simulated_cluster(
                     {.textbook = true, .nodes = nodes ? std::optional(NodeDialect{}) : std::nullopt})(
                     {.servers = 3, .seed = 1})
                     .value()),
        testbed_(case_, *cluster_, {}, nodes ? node_front_end(false, true) : FrontEnd{}) {
    run_for(4 * kSimulatedElectionTimeoutUs);
    REQUIRE(testbed_.status().leader() != 0);
  }

  void run_for(TimeUs duration_us, Strike* strike = nullptr) {
    bool ended = false;
    testbed_.after(duration_us, [&ended] { ended = true; });
    while (true) {
      while (const std::optional<EventIndex> index = testbed_.next_event()) {
        const Event& event = testbed_.transcript().events[*index];
        if (event.type != EventType::sent) continue;
        if (strike == nullptr || !strike->intercept(testbed_.transcript().message(event.message)))
          testbed_.transmit(event.message);
      }
      if (ended) return;
      REQUIRE(testbed_.advance().has_value());
    }
  }

  [[nodiscard]] bool has_delivered(RaftType type, ServerId from, ServerId to, int64_t term) const {
    const Transcript& transcript = testbed_.transcript();
    return std::any_of(transcript.events.begin(), transcript.events.end(), [&](const Event& event) {
      if (event.type != EventType::delivered) return false;
      const Message& message = transcript.message(event.message);
      return message.raft.type == type && message.from == from && message.to == to &&
             message.raft.term == term;
    });
  }

  Strike strike() { return {testbed_, kSimulatedElectionTimeoutUs, 1}; }
  [[nodiscard]] const Network& network() const { return testbed_.network(); }

 private:
  TestCase case_{.seed = 1, .servers = 3, .election_timeout_us = kSimulatedElectionTimeoutUs};
  std::unique_ptr<Cluster> cluster_;
  Testbed testbed_;
};

TEST_CASE(
    "node schedules: replacing a leader cuts off the node that leads, even after an unplanned election") {
  for (const bool nodes : {true, false}) {
    CAPTURE(nodes);
    ElectedCluster cluster(nodes);
    Strike strike = cluster.strike();
    const ServerId former_leader = strike.status().after(strike.leader, 1);
    strike.rival = former_leader;
    strike.follower = strike.status().after(strike.leader, 2);
    steps::replace_leader(&Strike::rival, &Strike::follower).begin(strike);
    CHECK(strike.rival == (nodes ? strike.leader : former_leader));
    CHECK(cluster.network().is_cut(strike.leader, strike.follower) == nodes);
  }
}

TEST_CASE("node schedules: in old-entry, a leader that reaches no follower still learns of a later term") {
  constexpr size_t kReelectionStep = 2;
  ElectedCluster cluster(true);
  Strike strike = cluster.strike();
  strike.follower = strike.status().after(strike.leader, 1);
  strike.rival = strike.status().after(strike.leader, 2);
  steps::old_entry(strike)[kReelectionStep].begin(strike);
  strike.hold([&strike](const Message& sent) { return sent.from == strike.leader; });
  cluster.run_for(3 * kSimulatedElectionTimeoutUs, &strike);
  CHECK(cluster.has_delivered(RaftType::vote_request, strike.follower, strike.leader, strike.term + 1));
}

}  // namespace
}  // namespace paxoscope::testing::node_schedule_tests
