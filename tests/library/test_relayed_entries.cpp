// A replica that reaches the leader only through relays receives its entry before its proposal resolves.
#include <doctest/doctest.h>

#include <functional>
#include <map>
#include <set>

#include "library/encoding.h"
#include "tests/library/key_value.h"

namespace test_library::relayed {

namespace {

using Server = omnipaxos::Paxos<KeyValue>;

/// Seven servers, led by server 7, that have decided "a". It records what server 1 observes, in order.
struct RelayCluster {
  RelayCluster() {
    for (ServerId pid = 1; pid <= 7; ++pid) {
      std::vector<ServerId> peers = {1, 2, 3, 4, 5, 6, 7};
      std::erase(peers, pid);
      const auto config = omnipaxos::Config::with(1, pid, peers, {1, 0, 7}).value();
      servers.emplace(pid, Server::with(config, {}, {.report_settled = true}).value());
    }
    propose(7, "a");
    REQUIRE(std::exchange(seen, "") == "1:a ");
  }

  /// Cuts all of `pid`'s links except those to `neighbours`.
  void connect_only(ServerId pid, const std::set<ServerId>& neighbours) {
    for (ServerId other = 1; other <= 7; ++other)
      if (!neighbours.contains(other)) cut.insert(std::minmax(pid, other));
    run();
  }
  void propose(ServerId pid, const std::string& key) {
    REQUIRE(servers.at(pid).propose_normal({key, 1}));
    run();
  }
  void run(int ticks = 150) {
    for (; ticks > 0; --ticks) {
      for (auto& [pid, server] : servers) {
        server.tick();
        for (const auto& message : server.get_outgoing_msgs())
          if (!cut.contains(std::minmax(pid, message.to)) && !is_lost(message))
            servers.at(message.to).handle(from_bytes<Server::MessageType>(to_bytes(message)).value());
      }
      const auto settled = servers.at(1).take_settled();
      for (const auto& entry : servers.at(1).get_decided_entries()) seen += describe(entry) + " ";
      for (const auto& proposal : settled) seen += concat("resolved@", proposal.index, " ");
    }
  }

  std::map<ServerId, Server> servers;
  std::set<std::pair<ServerId, ServerId>> cut;
  std::function<bool(const Server::MessageType&)> is_lost = [](const auto&) { return false; };
  std::string seen;
};

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a relayed proposal resolves after its entry and all earlier ones are delivered") {
    RelayCluster cluster;
    cluster.connect_only(1, {2});
    SUBCASE("one relay") {}
    SUBCASE("two relays") {
      cluster.connect_only(2, {1, 3});
    }
    cluster.propose(7, "b");
    cluster.propose(1, "c");
    REQUIRE(cluster.servers.at(1).decided_index() == 1);
    CHECK(cluster.seen == "2:b 3:c resolved@3 ");

    cluster.cut.clear();
    cluster.propose(7, "d");
    CHECK(cluster.servers.at(1).decided_index() == 4);
    CHECK(cluster.seen == "2:b 3:c resolved@3 4:d ");
  }

  TEST_CASE("a relayed proposal stays unresolved while its entry cannot be fetched") {
    RelayCluster cluster;
    cluster.connect_only(1, {2});
    cluster.is_lost = [](const auto& message) {
      return std::holds_alternative<omnipaxos::Segment<KeyValue>>(message.body);
    };
    cluster.propose(1, "b");
    CHECK(cluster.servers.at(7).decided_index() == 2);
    CHECK(cluster.seen.empty());

    std::string expected = "2:b resolved@2 ";
    SUBCASE("the relay still has the entry") {}
    SUBCASE("the relay has compacted it") {
      REQUIRE(cluster.servers.at(2).snapshot());
      expected = "2:snapshot[a][b] resolved@2 ";
    }
    cluster.is_lost = [](const auto&) { return false; };
    cluster.run();
    CHECK(cluster.seen == expected);
  }

  TEST_CASE("a relayed reconfiguration is delivered as a stop-sign before it resolves") {
    RelayCluster cluster;
    cluster.connect_only(1, {2});
    REQUIRE(cluster.servers.at(1).propose_normal({"b", 1}));
    REQUIRE(cluster.servers.at(1).propose_reconfiguration({1, 2, 3}));
    cluster.run(1000);  // Server 1 tries the unreachable donors too.
    CAPTURE(cluster.seen);
    CHECK(cluster.seen.starts_with("2:b "));
    CHECK(cluster.seen.find("3:stop(2:1,2,3)") < cluster.seen.find("resolved@3"));
    CHECK(cluster.seen.ends_with("resolved@3 "));
  }
}

}  // namespace test_library::relayed
