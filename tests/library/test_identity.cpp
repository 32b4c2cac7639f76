// A replica works only with peers that share its founding settings and know it by its storage.
#include <doctest/doctest.h>

#include <future>
#include <string>

#include "tests/effort.h"
#include "tests/library/driver_network.h"
#include "tests/library/operated_cluster.h"

namespace test_library::identity {

namespace {

using omnipaxos::Config;
using Disk = OperatedCluster::Disk;

bool says(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

Config with_quorums(Config config, uint32_t read_quorum, uint32_t write_quorum) {
  config.read_quorum = read_quorum;
  config.write_quorum = write_quorum;
  return config;
}

Config with_first_leader(Config config, ServerId leader) {
  config.skip_prepare_use_leader = {.n = 1, .server = leader};
  return config;
}

/// Returns three running founders that have decided "a".
OperatedCluster founded_cluster(uint64_t seed = 1) {
  OperatedCluster cluster(seed);
  cluster.start_founders();
  cluster.decide(1, "a");
  REQUIRE(cluster.decided() == "a");
  return cluster;
}

/// Returns the storages of another cluster with the same server IDs.
std::map<ServerId, Disk> foreign_disks() {
  OperatedCluster other;
  other.start_founders();
  other.run();
  return other.disks;
}

/// Stops the founders, and turns their storages into those of release 0.7.0.
void remove_identities(OperatedCluster& cluster) {
  for (const ServerId pid : {1U, 2U, 3U}) {
    cluster.stop(pid);
    cluster.disks[pid].state.edit().identity.clear();
  }
}

Config random_settings(Rng& random, ServerId pid) {
  Config config = OperatedCluster::founder(pid);
  switch (random.below(4)) {
    case 0:
      return with_first_leader(with_quorums(config, 3, 1), pid);
    case 1:
      return with_quorums(config, 1, 3);
    case 2:
      return with_first_leader(config, pid);
    default:
      config.peers.pop_back();  // Servers 2 and 3 alone would rightly found a cluster of their own.
      return config;
  }
}

/// Restarts, isolates or proposes. With `mistakes`, a server may also get other settings or another storage.
/// `kept` then has the storage that it had first. Server 1 always keeps its own.
void operate(OperatedCluster& cluster, int step, bool mistakes, std::map<ServerId, Disk>& kept) {
  static const std::map<ServerId, Disk> kForeign = foreign_disks();
  Rng& random = cluster.random;
  const auto pid = static_cast<ServerId>(1 + random.below(3));
  const uint64_t choice = random.below(mistakes ? 10 : 6);
  if (choice < 3) {
    if (cluster.is_running(pid)) (void)cluster.at(pid).propose_normal({concat("<", step, ">"), 1});
  } else if (choice == 3) {
    cluster.isolated = random.chance_permille(500) ? server_bit(pid) : 0;
  } else if (choice < 6) {
    (void)cluster.start(OperatedCluster::founder(pid));
  } else if (choice == 6) {
    (void)cluster.start(random_settings(random, pid));
  } else if (pid != 1) {
    // Two storages of the other cluster would rightly continue that cluster, and its log is another one.
    kept.emplace(pid, cluster.swap_disk(pid, choice == 7 && pid == 2 ? kForeign.at(pid) : Disk{}));
    (void)cluster.start(choice == 8 ? random_settings(random, pid) : OperatedCluster::founder(pid),
                        random.chance_permille(800));
  }
  cluster.run(random.below(random.chance_permille(500) ? 5 : 60));
}

}  // namespace

TEST_SUITE("library identity") {
  TEST_CASE("a new cluster decides nothing until all founders have met") {
    OperatedCluster cluster;
    cluster.start_founders({1, 2});
    cluster.decide(1, "a");
    CHECK(cluster.decided().empty());
    CHECK(cluster.at(1).missing_founders() == std::vector<ServerId>{3});

    SUBCASE("the last one arrives") {}
    SUBCASE("the operator does without it at first") {
      CHECK_FALSE(cluster.at(2).found_without({1, 3}));
      CHECK_FALSE(cluster.at(2).found_without({4}));
      REQUIRE(cluster.at(2).found_without({3}));
      cluster.run();
      CHECK(cluster.decided() == "a");
    }
    cluster.start_founders({3});
    cluster.run();
    CHECK(cluster.delivered(3) == "a");
    CHECK(cluster.at(3).missing_founders().empty());
  }

  TEST_CASE("founders need no direct link to each other") {
    OperatedCluster cluster;
    cluster.drops = [](const auto& message) { return message.from != 1 && message.to != 1; };
    cluster.start_founders();
    cluster.decide(1, "a");
    CHECK(cluster.delivered(3) == "a");
  }

  TEST_CASE("a founder that has missed the end of the founding finishes it with one peer") {
    OperatedCluster cluster;
    cluster.start_founders();
    cluster.drops = [&](const auto& message) {
      return message.to == 3 && cluster.at(3).storage().state.written() > 2;
    };
    cluster.decide(1, "a");
    REQUIRE(cluster.decided() == "a");
    REQUIRE_FALSE(cluster.at(3).missing_founders().empty());
    cluster.drops = {};
    cluster.stop(2);
    cluster.start_founders({3});
    cluster.decide(3, "b");
    CHECK(cluster.delivered(3) == "ab");
  }

  TEST_CASE("founders with different settings stop, and decide nothing") {
    OperatedCluster cluster;
    Config third = OperatedCluster::founder(3);
    std::string difference;
    SUBCASE("first leader") third = with_first_leader(third, 3), difference = "first leader 3";
    SUBCASE("quorums") third = with_quorums(third, 1, 3), difference = "read quorum 1, write quorum 3";
    SUBCASE("members") third.peers = {1}, difference = "the members 1, 3,";
    SUBCASE("a leader that needs nobody") {
      third = with_first_leader(with_quorums(third, 3, 1), 3);
      difference = "write quorum 1";
    }
    cluster.start_founders({1, 2});
    REQUIRE(cluster.start(third) == "");
    REQUIRE(cluster.at(3).propose_normal({"x", 1}));
    cluster.decide(1, "y");
    CHECK(cluster.decided().empty());
    for (const ServerId pid : {1U, 3U}) CHECK(says(cluster.failure(pid), difference));
    CHECK(says(cluster.at(3).propose_normal({"z", 1}).error().text, "give all founders the same settings"));

    cluster.swap_disk(3);
    cluster.start_founders();
    cluster.decide(3, "a");
    CHECK(cluster.delivered(1) == "a");
  }

  TEST_CASE("a late founder with other settings stops, and the cluster continues") {
    OperatedCluster cluster;
    cluster.start_founders({1, 2});
    REQUIRE(cluster.at(1).found_without({3}));
    cluster.run();
    REQUIRE(cluster.start(with_quorums(OperatedCluster::founder(3), 3, 1)) == "");
    cluster.decide(1, "a");
    CHECK(says(cluster.failure(3), "is already in use"));
    CHECK(cluster.delivered(2) == "a");
  }

  TEST_CASE("a restart with other quorum sizes, or with another server's storage, is refused") {
    OperatedCluster cluster = founded_cluster();
    CHECK(says(cluster.start(with_quorums(OperatedCluster::founder(1), 3, 1)), "the stored sizes"));
    CHECK(cluster.start(with_quorums(OperatedCluster::founder(1), 2, 2)) == "");

    // A storage of the application's own has no owner but that in its values.
    cluster.swap_disk(2, cluster.disks[1]);
    cluster.disks[2].owner = {};
    CHECK(says(cluster.start(OperatedCluster::founder(2)), "belongs to server 1"));
  }

  TEST_CASE("only its stop-sign sets the quorum sizes of a later configuration") {
    OperatedCluster cluster = founded_cluster();
    const Config fourth = with_quorums(Config::with(2, 4, {1, 2}).value(), 3, 1);
    REQUIRE(cluster.start(fourth, false) == "");
    REQUIRE(cluster.at(1).propose_reconfiguration({1, 2, 4}));
    cluster.run();
    CHECK(cluster.at(4).instance()->config().accept_quorum() == 2);
    CHECK(says(cluster.start(fourth), "the stored sizes"));
  }

  TEST_CASE("servers that have lost their storage stop, and the one that has the data does not") {
    OperatedCluster cluster = founded_cluster();
    const Disk second = cluster.swap_disk(2), third = cluster.swap_disk(3);
    cluster.isolated = server_bit(1);
    REQUIRE(cluster.start(OperatedCluster::founder(2)) == "");
    SUBCASE("as a founder") REQUIRE(cluster.start(OperatedCluster::founder(3)) == "");
    SUBCASE("as a spare") {
      cluster.stop(2);
      REQUIRE(cluster.start(OperatedCluster::founder(3), false) == "");
    }
    if (cluster.is_running(2)) cluster.decide(2, "x");
    cluster.isolated = 0;
    cluster.run();
    CHECK(says(cluster.failure(3), "start server 3 with its original storage"));
    CHECK(cluster.failure(1) == "");

    cluster.swap_disk(2, second);
    cluster.swap_disk(3, third);
    cluster.start_founders({2, 3});
    cluster.decide(3, "b");
    CHECK(cluster.delivered(1) == "ab");
  }

  TEST_CASE(
      "a server that has founded a second cluster under an old ID stops when the first one reaches it") {
    OperatedCluster cluster = founded_cluster();
    cluster.isolated = server_bit(1);
    cluster.swap_disk(3);
    SUBCASE("alone") {
      cluster.isolated = server_bit(3);
      REQUIRE(cluster.start(Config::with(1, 3, {}).value()) == "");
    }
    SUBCASE("without the founder that has the data") {
      cluster.swap_disk(2);
      cluster.start_founders({2, 3});
      REQUIRE(cluster.at(3).found_without({1}));
    }
    cluster.run();
    REQUIRE(cluster.at(3).leader().ballot);
    cluster.isolated = 0;
    cluster.run();
    CHECK(says(cluster.failure(3), "start server 3 with its original storage"));
    CHECK(cluster.failure(1) == "");
  }

  TEST_CASE("a leftover server of another cluster does not stop a member that starts") {
    OperatedCluster other;
    for (const ServerId pid : {1U, 4U}) REQUIRE(other.start(Config::with(1, pid, {5 - pid}).value()) == "");
    other.run();
    OperatedCluster cluster = founded_cluster();
    for (const ServerId pid : {2U, 3U}) cluster.stop(pid);
    cluster.swap_disk(4, other.disks[4]);
    REQUIRE(cluster.start(Config::with(1, 4, {1}).value()) == "");
    cluster.start_founders({1});
    cluster.run();
    CHECK(cluster.failure(1) == "");
  }

  TEST_CASE("a removed server's ID cannot return with a new storage") {
    OperatedCluster cluster = founded_cluster();
    REQUIRE(cluster.at(1).propose_reconfiguration({1, 2}));
    cluster.run();
    cluster.swap_disk(3);
    REQUIRE(cluster.start(OperatedCluster::founder(3), false) == "");
    CHECK_FALSE(cluster.at(1).propose_reconfiguration({1, 3}));
    cluster.run();
    CHECK_FALSE(cluster.at(1).propose_reconfiguration({1, 3}));
    CHECK(says(cluster.failure(3), "a spare that has a new ID"));
  }

  TEST_CASE("a member that has never met an added server knows its storage from the others") {
    OperatedCluster cluster = founded_cluster();
    cluster.drops = [](const auto& message) {
      return message.from + message.to == 2 + 4 && message.to % 2 == 0;
    };
    const Config fourth = Config::with(1, 4, {}).value();
    REQUIRE(cluster.start(fourth, false) == "");
    REQUIRE(cluster.at(1).propose_reconfiguration({1, 2, 4}));
    cluster.decide(1, "b");
    REQUIRE(cluster.delivered(4) == "a|b");
    cluster.drops = {};
    for (const ServerId pid : {1U, 3U}) cluster.stop(pid);
    cluster.swap_disk(4);
    REQUIRE(cluster.start(fourth, false) == "");
    cluster.run();
    CHECK(says(cluster.failure(4), "server 2 knows server 4 with a different storage"));
  }

  TEST_CASE("a server with the storage of another cluster stops") {
    OperatedCluster cluster = founded_cluster();
    cluster.swap_disk(3, foreign_disks().at(3));
    REQUIRE(cluster.start(OperatedCluster::founder(3)) == "");
    cluster.decide(1, "b");
    CHECK(says(cluster.failure(3), "start server 3 with its original storage"));
    CHECK(cluster.delivered(2) == "ab");
  }

  TEST_CASE("a server that restarts from an older copy of its storage stops") {
    OperatedCluster cluster = founded_cluster();
    const Disk backup = cluster.disks[3];
    cluster.decide(1, "b");
    const Disk latest = cluster.swap_disk(3, backup);
    cluster.start_founders({3});
    cluster.run();
    CHECK(says(cluster.failure(3), "an older copy"));
    cluster.swap_disk(3, latest);
    cluster.start_founders({3});
    cluster.decide(3, "c");
    CHECK(cluster.delivered(3) == "abc");
  }

  TEST_CASE("storages without an identity get one, and wait for nobody") {
    OperatedCluster cluster = founded_cluster();
    remove_identities(cluster);
    cluster.start_founders({1, 2});
    cluster.decide(1, "b");
    CHECK(cluster.delivered(2) == "ab");

    SUBCASE("the third has lost its storage meanwhile") {
      cluster.swap_disk(3);
      cluster.start_founders({3});
      cluster.run();
      CHECK(says(cluster.failure(3), "start server 3 with its original storage"));
    }
    SUBCASE("the third has other quorum sizes, which can be corrected") {
      REQUIRE(cluster.start(with_quorums(OperatedCluster::founder(3), 3, 1)) == "");
      cluster.run();
      CHECK(says(cluster.failure(3), "read quorum 3, write quorum 1"));
      cluster.start_founders({3});
      cluster.decide(3, "c");
      CHECK(cluster.delivered(3) == "abc");
      CHECK(says(cluster.start(with_quorums(OperatedCluster::founder(3), 3, 1)), "the stored sizes"));
    }
  }

  TEST_CASE("a migrated storage works with peers that send no greetings") {
    OperatedCluster cluster = founded_cluster();
    remove_identities(cluster);
    cluster.drops = [](const auto& message) { return omnipaxos::detail::greeting_in(message).has_value(); };
    cluster.start_founders();
    cluster.decide(1, "b");
    CHECK(cluster.delivered(3) == "ab");
  }

  TEST_CASE("a new member learns which peers send no greetings, and refuses them with a new storage") {
    OperatedCluster cluster = founded_cluster();
    remove_identities(cluster);
    cluster.drops = [](const auto& message) {
      return (message.from == 3 || message.to == 3) && omnipaxos::detail::greeting_in(message);
    };
    // Like a replica of 0.7.0, server 3 works with everybody.
    cluster.disks[3].state.edit().identity = to_bytes(omnipaxos::detail::StorageIdentity{
        .server = 3, .storages = {{3, 1}}, .is_migrated = true, .unidentified = set_of({1, 2, 4})});
    cluster.start_founders();
    REQUIRE(cluster.start(Config::with(1, 4, {}).value(), false) == "");
    cluster.run();
    REQUIRE(cluster.at(1).propose_reconfiguration({1, 3, 4}));
    cluster.run();
    for (const ServerId pid : {1U, 2U}) cluster.stop(pid);
    cluster.decide(4, "b");
    CHECK(cluster.delivered(3) == "a|b");

    cluster.drops = {};
    cluster.swap_disk(3);
    REQUIRE(cluster.start(OperatedCluster::founder(3), false) == "");
    cluster.run();
    CHECK(says(cluster.failure(3), "server 4 knows server 3 with a different storage"));
  }

  TEST_CASE("a driver that has lost its storage reports that, and stops") {
    using Log = omnipaxos::Driver<KeyValue>;
    std::promise<std::string> error;
    DriverNetwork<Log> network;
    for (const ServerId pid : {1U, 2U}) network.start(pid, Log::start);
    REQUIRE(network.start(3, Log::start).append({"a", 1}).wait().index == 1);
    network.stop(3);
    const Log::Callbacks callbacks{.send = network.sender(),
                                   .error = [&](const Error& failure) { error.set_value(failure.text); }};
    Log& wiped = network.add(3, Log::start(network.config_of(3), {}, network.kTimeout, callbacks).value());
    CHECK(wiped.append({"b", 1}).wait().state != omnipaxos::FutureState::resolved);
    CHECK(says(error.get_future().get(), "its original storage"));
    CHECK_FALSE(wiped.stop());
  }

  TEST_CASE("random mistakes never fork the log, even while the cluster is being founded") {
    uint64_t seeds_that_decide = 0;
    for (uint64_t seed = 1; seed <= effort(20'000, 2000, 150); ++seed) {
      CAPTURE(seed);
      OperatedCluster cluster(seed);
      cluster.fault_permille = 200;
      std::map<ServerId, Disk> kept;
      for (int step = 0; step < 40; ++step) operate(cluster, step, true, kept);
      if (!cluster.decided().empty()) ++seeds_that_decide;
    }
    CHECK(seeds_that_decide >= 10);
  }

  TEST_CASE("once random mistakes are undone, the cluster has all that it had decided, and continues") {
    for (uint64_t seed = 1; seed <= effort(10'000, 1000, 100); ++seed) {
      CAPTURE(seed);
      OperatedCluster cluster(seed);
      cluster.fault_permille = 200;
      cluster.start_founders();
      std::map<ServerId, Disk> kept;
      int step = 0;
      while (cluster.decided().empty()) operate(cluster, step++, false, kept);
      for (const int end = step + 30; step < end; ++step) operate(cluster, step, true, kept);

      cluster.fault_permille = 0;
      cluster.isolated = 0;
      for (const ServerId pid : {1U, 2U, 3U}) cluster.stop(pid);
      cluster.run(1);
      for (const auto& [pid, disk] : kept) cluster.swap_disk(pid, disk);
      cluster.start_founders();
      cluster.decide(2, "end");
      REQUIRE(cluster.decided().ends_with("end"));
      for (const ServerId pid : {1U, 2U, 3U}) REQUIRE(cluster.delivered(pid) == cluster.decided());
    }
  }
}

}  // namespace test_library::identity
