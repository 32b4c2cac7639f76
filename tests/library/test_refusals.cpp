// The library refuses what would fork or lose a log, and says what to call instead.
#include <doctest/doctest.h>

#include "library/driver.h"
#include "node/configuration/hocon.h"
#include "tests/library/checked_cluster.h"

namespace test_library::refusals {

namespace {

using namespace std::chrono_literals;
using omnipaxos::Config;
using Server = omnipaxos::Paxos<KeyValue>;
using Log = omnipaxos::Driver<KeyValue>;

/// Returns whether `result` is an error whose text contains `advice`.
template <class Value, class Failure>
bool is_refused(const Result<Value, Failure>& result, const std::string& advice) {
  return !result && result.error().text.find(advice) != std::string::npos;
}

/// Returns the storage of a single server that has trimmed "a" and then decided "b".
Server::StorageType trimmed_storage() {
  auto server = Server::with(1, 1, {}, {}, Ballot{1, 0, 1}).value();
  REQUIRE(server.propose_normal({"a", 1}));
  server.get_outgoing_msgs();
  REQUIRE(trim_without_state(server));
  REQUIRE(server.propose_normal({"b", 1}));
  server.get_outgoing_msgs();
  REQUIRE(server.decided_index() == 2);
  return server.storage();
}

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a member of a later configuration cannot start with an empty storage") {
    const Config config = Config::with(2, 4, {1, 5}).value();
    CHECK(is_refused(Server::with(config, {}), "start_spare"));
    CHECK(is_refused(omnipaxos::Service<KeyValue>::with(config, true, {}), "start_spare"));
    CHECK(Server::spare(config, {}));

    CheckedCluster cluster;
    REQUIRE(cluster.reconfigure(1, {1, 4, 5}));
    cluster.run();
    CHECK(Server::with(config, cluster.at(4).storage()).value().configuration() == 2);
  }

  TEST_CASE("a single-server cluster must be asked for with an empty list of peers") {
    Config config;
    config.pid = 4;
    CHECK(is_refused(Server::with(config, {}), "start_spare"));
    CHECK(is_refused(omnipaxos::OmniPaxos<KeyValue>::with(config, {}), "peers = {}"));
    CHECK(Server::spare(config, {}));
    config.peers = {};
    CHECK(Server::with(config, {}));

    const std::string file = "config_id = 1\npid = 4\n";
    CHECK(is_refused(Server::with(native::config_from_toml(file).value(), {}), "peers = []"));
    CHECK(Server::spare(native::config_from_toml(file).value(), {}));
    CHECK(Server::with(native::config_from_toml(file + "peers = []").value(), {}));
  }

  TEST_CASE("the Rust library's buffer_size does not limit proposals") {
    const std::string file = "config_id = 1\npid = 1\npeers = [2, 3]\n";
    auto server = Server::with(native::config_from_toml(file + "buffer_size = 1").value(), {}).value();
    CHECK(server.propose_normal({"a", 1}));
    CHECK(server.propose_normal({"b", 1}));
    CHECK(native::config_from_toml(file + "max_waiting = 1").value().max_waiting == 1);
  }

  TEST_CASE("only a log without a StateOf can be trimmed") {
    CheckedCluster cluster;
    REQUIRE(cluster.propose(1, "a"));
    cluster.run();
    CHECK(is_refused(cluster.at(1).trim(), "snapshot(index, false)"));
    CHECK(cluster.at(1).storage().log.trimmed_to() == 0);

    auto plain = omnipaxos::Paxos<char>::with(1, 1, {}, {}, Ballot{1, 0, 1}).value();
    REQUIRE(plain.propose_normal('a'));
    plain.get_outgoing_msgs();
    CHECK(plain.trim());
    CHECK(plain.get_decided_entries().size() == 1);
  }

  TEST_CASE("a member that restarts after a trim delivers nothing until it resumes after those entries") {
    auto server = Server::with(1, 1, {}, trimmed_storage()).value();
    CHECK(server.get_decided_entries().empty());
    CHECK(is_refused(server.check_delivery(), "resume_after"));
    server.resume_after(1);
    CHECK(server.check_delivery());
    CHECK(describe(server.get_decided_entries().at(0)) == "2:b");
    // Such a log has no state for a snapshot, so only another trim can compact it.
    server.tick(50);
    server.get_outgoing_msgs();
    CHECK(server.trim());
  }

  TEST_CASE("a driver stops if its application lacks trimmed entries") {
    const Config config = Config::with(1, 1, {}).value();
    std::string seen;
    Log::Callbacks callbacks{.send = [](ServerId, const std::string&) {}};
    CHECK(Log::start(config, trimmed_storage(), 20ms, callbacks).value()->append({"c", 1}).wait().index == 3);

    callbacks.decided = [&](const auto& entry) { seen += describe(entry); };
    callbacks.error = [&](const Error&) { seen += "error"; };
    callbacks.resume_after = 0;
    const auto log = Log::start(config, trimmed_storage(), 20ms, callbacks).value();
    CHECK(log->append({"c", 1}).wait().state == omnipaxos::FutureState::refused);
    CHECK(is_refused(log->stop(), "resume_after"));
    CHECK(seen == "error");
  }

  TEST_CASE("a reconfiguration is refused until a quorum of its members has answered") {
    CheckedCluster cluster;
    cluster.run();
    cluster.isolated = server_bit(3) | server_bit(4) | server_bit(5);
    cluster.run();
    Server& leader = cluster.at(1);
    CHECK(is_refused(leader.propose_reconfiguration({1, 3}), "server 3 has not answered"));
    CHECK(is_refused(leader.propose_configuration({1, 2, 4}, 0, {1, 3}), "needs 3 running members"));
    CHECK(is_refused(leader.propose_reconfiguration(KeyValue{}, set_of({4, 5}), 0), "start_spare"));
    CHECK_FALSE(leader.propose_reconfiguration({1, 4, 5}));
    cluster.run();
    REQUIRE(is_refused(leader.propose_reconfiguration({1, 4, 5}), "servers 4, 5 have not answered"));

    cluster.isolated &= ~server_bit(4);
    cluster.run();
    SUBCASE("one spare completes the quorum") {
      REQUIRE(leader.propose_reconfiguration({1, 4, 5}));
      CHECK_FALSE(leader.is_probing());
      REQUIRE(cluster.propose(1, "a"));
      cluster.run();
      CHECK(cluster.fetch(4) == "1:stop(2:1,4,5) 2:a");
    }
    SUBCASE("an old answer does not count") {
      cluster.isolated |= server_bit(4);
      cluster.run();
      CHECK_FALSE(leader.propose_reconfiguration({1, 4, 5}));
    }
  }

  TEST_CASE("a driver keeps deciding while it refuses a reconfiguration to servers that do not exist") {
    const Log::Callbacks callbacks{.send = [](ServerId, const std::string&) {}};
    const auto log = Log::start(Config::with(1, 1, {}).value(), {}, 20ms, callbacks).value();
    const omnipaxos::AppendFuture reconfigured = log->reconfigure({1, 8, 9});
    const omnipaxos::AppendFuture appended = log->append({"a", 1});
    REQUIRE(reconfigured.wait().state == omnipaxos::FutureState::refused);
    CHECK(reconfigured.wait().refusal.find("servers 8, 9 have not answered") != std::string::npos);
    CHECK(appended.wait().index == 1);

    const omnipaxos::AppendFuture interrupted = log->reconfigure({1, 8, 9});
    CHECK(log->stop());
    CHECK(interrupted.wait().state == omnipaxos::FutureState::refused);
  }
}

}  // namespace test_library::refusals
