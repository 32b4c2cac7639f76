// Who leads: through a reconfiguration, on request and by priority. Also the options of a stop-sign.
#include <doctest/doctest.h>

#include "tests/library/checked_cluster.h"

namespace test_library::leadership {

namespace {

using omnipaxos::Leader;

/// Runs until server 1 leads configuration 2, and returns the ballot that it has promised a long time later.
Ballot ballot_after_handover(CheckedCluster& cluster, const std::vector<ServerId>& members, int join_ticks) {
  REQUIRE(cluster.propose(1, "a"));
  cluster.run();
  cluster.delays = [](const CheckedCluster::Message& message) {
    return std::holds_alternative<omnipaxos::Segment<KeyValue>>(message.body);
  };
  if (!cluster.at(1).propose_reconfiguration(members, 1)) {
    cluster.run(1);  // The spares answer its probes.
    REQUIRE(cluster.at(1).propose_reconfiguration(members, 1));
  }
  cluster.run(join_ticks);
  cluster.delays = nullptr;
  cluster.deliver_delayed();
  cluster.run();
  REQUIRE(cluster.at(1).configuration() == 2);
  return cluster.at(1).values().promised;
}

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a reconfiguration that keeps the leader causes no election, however long new members take") {
    for (const std::vector<ServerId>& members :
         {std::vector<ServerId>{1, 2}, {1, 2, 3}, {1, 4, 5}, {1, 2, 4, 5}, {1, 2, 3, 4, 5}})
      for (int join_ticks = 0; join_ticks <= 45; join_ticks += 3) {
        CAPTURE(members.size());
        CAPTURE(join_ticks);
        CheckedCluster cluster;
        CHECK(ballot_after_handover(cluster, members, join_ticks) == Ballot{1, 0, 1});
        CHECK(cluster.at(1).is_leader());
      }
  }

  TEST_CASE("a server takes over on request, and each replica reports the change once") {
    CheckedCluster cluster;
    cluster.run();
    CHECK(cluster.at(2).take_leader_change() == Leader{1, {1, 0, 1}});
    CHECK(cluster.at(1).take_over());
    cluster.run();
    CHECK_FALSE(cluster.at(2).take_leader_change());

    REQUIRE(cluster.at(3).take_over());
    cluster.run();
    CHECK(cluster.leader() == 3);
    CHECK(cluster.at(2).take_leader_change() == Leader{1, {2, 0, 3}});
    CHECK_FALSE(cluster.at(2).take_leader_change());

    cluster.isolated = server_bit(2);
    cluster.run();
    CHECK(cluster.at(2).take_over().error().text.ends_with("does not reach a quorum"));
    CHECK_FALSE(cluster.at(4).take_over());
  }

  TEST_CASE("a new priority decides between ballots with the same number, also in a later configuration") {
    for (const ServerId preferred : {2, 3}) {
      CheckedCluster cluster;
      cluster.at(preferred).set_priority(7);
      cluster.run();
      CHECK(cluster.leader() == 1);
      cluster.isolated = server_bit(1);
      cluster.run();
      CHECK(cluster.at(preferred).leader().ballot == Ballot{2, 7, preferred});
      REQUIRE(cluster.reconfigure(preferred, {2, 3, 4}));
      cluster.run();
      CHECK(cluster.at(4).leader().ballot.server == preferred);
      cluster.at(4).set_priority(8);
      cluster.run();
      CHECK(cluster.at(preferred).leader().ballot == Ballot{1, 8, 4});
    }
  }

  TEST_CASE("a stop-sign's quorums and metadata reach every member, and survive restarts and snapshots") {
    CheckedCluster cluster;
    cluster.run();
    const ConfigurationOptions options{.read_quorum = 4, .write_quorum = 2, .metadata = "rack 7"};
    CHECK(cluster.at(1)
              .propose_configuration({1, 2, 3, 4, 5}, 1, {.write_quorum = 2})
              .error()
              .text.ends_with("would not intersect"));
    CHECK_FALSE(cluster.at(1).propose_configuration({1, 2}, 1, {.metadata = std::string(257, 'x')}));
    REQUIRE_FALSE(cluster.at(1).propose_configuration({1, 2, 3, 4, 5}, 1, options));
    cluster.run(1);  // The spares answer its probes.
    REQUIRE(cluster.at(1).propose_configuration({1, 2, 3, 4, 5}, 1, options));
    cluster.run();
    REQUIRE(cluster.propose(1, "a"));
    cluster.run();
    REQUIRE(cluster.at(1).snapshot(0, false));
    cluster.run();
    cluster.restart(4);
    cluster.run();
    for (ServerId pid = 1; pid <= 5; ++pid) {
      const auto stop = std::get<decided::StopSign>(cluster.at(pid).get_decided_entries().at(0));
      CHECK(stop.options == options);
      CHECK((stop.index == 1 && stop.config_id == 2 && stop.nodes.size() == 5));
      CHECK(cluster.at(pid).instance()->config().prepare_quorum() == 4);
    }

    cluster.isolated = server_bit(2) | server_bit(3) | server_bit(5);
    REQUIRE(cluster.propose(1, "b"));
    cluster.run();
    CHECK(cluster.outcome("b").value_or(omnipaxos::Settled{}).index == 3);
  }
}

}  // namespace test_library::leadership
