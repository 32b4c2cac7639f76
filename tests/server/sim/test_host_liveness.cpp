// The handover and the notice of a removal, each by itself.
#include <doctest/doctest.h>

#include <map>
#include <vector>

#include "host_fakes.h"
#include "node/host/membership/leader_handover.h"
#include "node/host/membership/removal_notifier.h"

namespace host_liveness_test {

using namespace host_fakes;

/// Server 1 hands over to server 2 or 3. Every entry commits at once.
struct Handover {
  Handover() { handover.start(outcomes.of("handover"), 0); }

  /// Advances by `duration_ms`, in which the servers in `answering` answer each probe.
  void run(int64_t duration_ms, ServerSet answering, ServerId sends_fragments = 0) {
    for (const int64_t end_ms = runtime.time_ms + duration_ms; runtime.time_ms < end_ms;
         runtime.time_ms += 10) {
      if (handover.active()) handover.advance(status, runtime.time_ms);
      for (const ServerId id : servers_in(answering))
        handover.probe_answered(id, probes[id], progress[id], runtime.time_ms);
      handover.heard_from(sends_fragments, runtime.time_ms);
    }
  }

  FakeRuntime runtime;
  Outcomes outcomes;
  PathCounters paths;
  std::map<ServerId, uint64_t> probes;
  std::map<ServerId, LogIndex> progress;
  std::vector<ServerId> successors;
  int elections = 0;
  bool commits = true;
  LeaderHandover::Status status{.leads = true, .leader = 1, .candidates = 0b110};
  LeaderHandover handover{
      1,
      {[this](const NodeCore::Done& done) {
         if (commits) done({});
       },
       [this](ServerId to) { return successors.emplace_back(to) != 0; }, [this] { ++elections; }},
      {[this](ServerId to, uint64_t number) { probes[to] = number; }, runtime},
      outcomes.replies,
      paths};
};

TEST_CASE("handover: a successor that answers but never campaigns is passed over") {
  Handover test;
  test.run(900, 0b110);
  CHECK(test.successors == std::vector<ServerId>{2, 3});
}

TEST_CASE("handover: a slow successor is kept if no other server answers") {
  Handover test;
  test.run(900, 0b010);
  CHECK(test.successors == std::vector<ServerId>{2});
  CHECK(test.elections == 0);
}

TEST_CASE("handover: a successor that is sending a long message is not deposed") {
  Handover test;
  test.run(50, 0b110);
  REQUIRE(test.successors == std::vector<ServerId>{2});
  test.status.leads = test.commits = false;
  test.status.leader = 2;
  test.run(500, 0b100, 2);
  CHECK(test.elections == 0);
  test.run(200, 0b100);
  CHECK(test.elections == 1);
}

TEST_CASE("handover: the old leader waits for a follower that lags, while it answers and time remains") {
  Handover test;
  test.run(50, 0b110);
  test.status = {.leader = 2, .candidates = 0b110, .applied = 7};
  test.progress = {{2, 7}, {3, 6}};
  test.run(300, 0b110);
  REQUIRE(test.handover.active());
  SUBCASE("it catches up") {
    test.progress[3] = 7;
    test.run(30, 0b110);
  }
  SUBCASE("it falls silent") {
    test.run(LeaderHandover::kSilenceMs + 30, 0b010);
  }
  SUBCASE("it keeps lagging") {
    test.run(LeaderHandover::kTimeoutMs, 0b110);
  }
  CHECK(test.outcomes.take() == "handover done");
}

TEST_CASE("a removed server that is added again must repeat its hello") {
  FakeRuntime runtime;
  FakeNetwork network;
  PathCounters paths;
  RemovalNotifier notifier([](const NodeCore::Done&) {}, network, runtime, paths);
  notifier.advance(server_bit(3), 0);
  CHECK(network.hung_up == 0);
  notifier.advance(0, 0);
  CHECK(network.hung_up == server_bit(3));
}

}  // namespace host_liveness_test
