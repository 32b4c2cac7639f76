// The OmniPaxos library in a host that polls: it handles what has arrived, ticks, and only then sends.
#include <doctest/doctest.h>

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "omnipaxos/reconfiguration/service.h"

namespace test_polling_host {

using namespace paxoscope;
using namespace paxoscope::omnipaxos;

namespace {

using Server = Service<int>;

/// Servers 1 to 3 form the first configuration, and server 4 is a spare.
class Cluster {
 public:
  explicit Cluster(uint32_t resend_ticks = 25, const Options& options = {}) {
    for (const ServerId id : {1, 2, 3, 4}) {
      Config config = *Config::with(1, id, servers_but(id));
      config.resend_ticks = resend_ticks;
      servers_.emplace(id, *Server::with(config, id != 4, {{}, {}, MemoryState()}, options));
    }
  }

  Server& operator[](ServerId id) { return servers_.at(id); }

  /// Plays `rounds` rounds, and calls `read(id, server)` for each server between its handling and its
  /// sending.
  template <class Read>
  void poll(int rounds, const Read& read) {
    for (int round = 0; round < rounds; ++round) {
      for (const auto& message : std::exchange(in_flight_, {})) servers_.at(message.to).handle(message);
      for (auto& [id, server] : servers_) {
        read(id, server);
        server.tick();
        server.take_outgoing(in_flight_);
      }
    }
  }
  void poll(int rounds) {
    poll(rounds, [](ServerId, Server&) {});
  }

  /// Decides 10, moves to servers 1, 2 and 4, decides 20, moves to servers 2 and 4, and decides 30.
  template <class Read>
  void reconfigure_twice(const Read& read) {
    Server& proposer = servers_.at(2);
    REQUIRE(proposer.propose_normal(10));
    poll(200, read);
    REQUIRE(proposer.propose_reconfiguration(-1, set_of({1, 2, 4}), 0));
    poll(200, read);
    REQUIRE(proposer.propose_normal(20));
    poll(200, read);
    REQUIRE(proposer.propose_reconfiguration(-2, set_of({2, 4}), 4));
    poll(200, read);
    REQUIRE(proposer.propose_normal(30));
    poll(200, read);
  }

 private:
  static std::vector<ServerId> servers_but(ServerId id) {
    std::vector<ServerId> peers = {1, 2, 3};
    std::erase(peers, id);
    return peers;
  }

  std::map<ServerId, Server> servers_;
  std::vector<Message<int>> in_flight_;
};

}  // namespace

TEST_CASE(
    "polling host: a resend timer that fires between Promise and AcceptSync does not stall the leader") {
  for (uint32_t resend_ticks = 1; resend_ticks <= 30; ++resend_ticks) {
    CAPTURE(resend_ticks);
    Cluster elected(resend_ticks);
    REQUIRE(elected[1].propose_normal(7));
    elected.poll(300);
    CHECK(elected[1].decided_index() == 1);
  }
  for (int delay = 0; delay < 25; ++delay) {
    CAPTURE(delay);
    Cluster appointed(25, {.elect = false});
    REQUIRE(appointed[1].propose_normal(7));
    appointed.poll(delay);
    appointed[2].instance()->handle_leader({1, 0, 2});
    appointed.poll(300);
    CHECK(appointed[1].decided_index() == 1);
  }
}

TEST_CASE("polling host: get_latest_decided_entries returns each entry once across reconfigurations") {
  std::map<ServerId, std::vector<int>> seen;
  Cluster().reconfigure_twice([&](ServerId id, Server& server) {
    if (server.instance() == nullptr) return;
    for (const int entry : server.instance()->get_latest_decided_entries()) seen[id].push_back(entry);
  });
  const std::vector<int> whole_log = {10, -1, 20, -2, 30};
  CHECK(seen[2] == whole_log);
  CHECK(seen[4] == whole_log);
}

TEST_CASE("polling host: take_decided marks stop-signs, on servers that stay, join and leave") {
  for (const int reads_every : {1, 150}) {
    CAPTURE(reads_every);
    std::map<ServerId, std::string> seen;
    std::map<ServerId, int> rounds;
    Cluster().reconfigure_twice([&](ServerId id, Server& server) {
      if (rounds[id]++ % reads_every != 0) return;
      for (const DecidedEntry<int>& decided : server.take_decided())
        seen[id] +=
            concat(decided.index, ":", decided.is_stop_sign ? "stop" : std::to_string(decided.entry), " ");
    });
    CHECK(seen[1] == "1:10 2:stop 3:20 4:stop ");
    CHECK(seen[2] == "1:10 2:stop 3:20 4:stop 5:30 ");
    CHECK(seen[3] == "1:10 2:stop ");
    CHECK(seen[4] == seen[2]);
  }
}

}  // namespace test_polling_host
