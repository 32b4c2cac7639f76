// What Paxos delivers in every order of reconfiguration, snapshot, trim and restart. CheckedCluster holds the
// contract.
#include <doctest/doctest.h>

#include "base/rng.h"
#include "tests/effort.h"
#include "tests/library/checked_cluster.h"

namespace test_library::delivery {

namespace {

void decide(CheckedCluster& cluster, const std::string& key) {
  REQUIRE(cluster.propose(1, key));
  cluster.run();
}

void reconfigure(CheckedCluster& cluster, const std::vector<ServerId>& members) {
  REQUIRE(cluster.reconfigure(1, members, concat("stop", cluster.decided_length())));
  cluster.run();
}

std::vector<ServerId> random_members(Rng& random) {
  std::vector<ServerId> members;
  for (const ServerId pid : servers_in(1 + random.below((1U << CheckedCluster::kServers) - 1)))
    members.push_back(pid);
  return members;
}

/// The Trim has not left yet when `pid` proposes the next members.
void trim_and_reconfigure(CheckedCluster& cluster, Rng& random, ServerId pid, const std::string& name) {
  if (cluster.leader() != 0) (void)trim_without_state(cluster.at(cluster.leader()), random.below(3));
  cluster.reconfigure(pid, random_members(random), name);
}

/// The others go on without `pid`, and discard the entries that it would need.
void remove_and_trim(CheckedCluster& cluster, ServerId pid, const std::string& key) {
  cluster.propose(pid, key);
  cluster.isolated = server_bit(pid);
  cluster.run(40);
  if (cluster.leader() == 0) return;
  std::vector<ServerId> others;
  for (const ServerId member : servers_in(cluster.at(cluster.leader()).values().members & ~server_bit(pid)))
    others.push_back(member);
  cluster.reconfigure(cluster.leader(), others, "stop-" + key);
  cluster.run(100);
  if (cluster.leader() != 0) (void)trim_without_state(cluster.at(cluster.leader()));
}

void take_random_step(CheckedCluster& cluster, Rng& random, const std::string& key, bool takes_snapshots) {
  const auto pid = static_cast<ServerId>(1 + random.below(CheckedCluster::kServers));
  const ServerId leader = cluster.leader() != 0 ? cluster.leader() : pid;
  switch (random.below(14)) {
    case 0:
    case 1:
      cluster.propose(pid, key);
      break;
    case 2:
    case 3:
      cluster.reconfigure(random.chance_permille(300) ? leader : pid, random_members(random), key);
      break;
    case 4:
      if (takes_snapshots) (void)cluster.at(pid).snapshot();
      break;
    case 5:
      if (takes_snapshots && random.chance_permille(700))
        (void)cluster.at(leader).snapshot(0, false);
      else
        (void)trim_without_state(cluster.at(leader), random.below(3));
      break;
    case 6:
      cluster.fetch(pid, random.below(3));
      break;
    case 7:
      cluster.fetch(pid);
      break;
    case 8:
      cluster.propose(pid, key);
      cluster.run(static_cast<int>(random.below(3)));
      cluster.isolated = server_bit(pid);
      break;
    case 9:
      cluster.stalled_disks = server_bit(pid);
      break;
    case 10:
      cluster.deliver_delayed();
      break;
    case 11:
      if (!takes_snapshots) trim_and_reconfigure(cluster, random, pid, key);
      break;
    case 12:
      if (random.chance_permille(300)) remove_and_trim(cluster, pid, key);
      break;
    default:
      cluster.isolated = cluster.stalled_disks = 0;
  }
  cluster.run(static_cast<int>(random.chance_permille(500) ? random.below(4) : random.below(80)));
}

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a snapshot that ends in stop-signs leaves them their indexes") {
    CheckedCluster cluster;
    decide(cluster, "a");
    reconfigure(cluster, {1, 2});
    decide(cluster, "b");
    reconfigure(cluster, {1, 2, 4});
    reconfigure(cluster, {1, 4});
    REQUIRE(cluster.at(4).snapshot());
    cluster.run();
    cluster.restart(4);
    SUBCASE("in one call") {
      CHECK(cluster.fetch(4) == "2:stop(2:1,2) 3:snapshot[a][b] 4:stop(3:1,2,4) 5:stop(4:1,4)");
    }
    SUBCASE("with a crash after each entry") {
      for (const std::string next :
           {"2:stop(2:1,2)", "3:snapshot[a][b]", "4:stop(3:1,2,4)", "5:stop(4:1,4)", ""})
        CHECK(cluster.fetch(4, 1) == next);
    }
  }

  TEST_CASE("an application that lacks only a trimmed stop-sign is not told to discard its state") {
    CheckedCluster cluster;
    decide(cluster, "a");
    CHECK(cluster.fetch(1) == "1:a");
    reconfigure(cluster, {1, 2});
    REQUIRE(trim_without_state(cluster.at(cluster.leader())));
    cluster.run();
    cluster.restart(1);
    REQUIRE(cluster.at(1).storage().log.trimmed_to() == 2);
    CHECK(cluster.fetch(1) == "2:stop(2:1,2)");
  }

  TEST_CASE("a stop-sign is not delivered ahead of a snapshot that a crash can undo") {
    CheckedCluster cluster;
    decide(cluster, "a");
    reconfigure(cluster, {1, 2});
    decide(cluster, "b");
    for (const ServerId pid : {1, 2}) REQUIRE(cluster.at(pid).snapshot());
    // The probes of a refused proposal let the spare complete its handshakes while its disk still works.
    for (const ServerId pid : {1, 2}) REQUIRE_FALSE(cluster.at(pid).propose_reconfiguration({4}));
    cluster.run();
    cluster.stalled_disks = server_bit(4);
    reconfigure(cluster, {1, 2, 4});
    REQUIRE(cluster.at(4).configuration() == 3);
    CHECK(cluster.fetch(4) == "");
    cluster.stalled_disks = 0;
    cluster.run();
    CHECK(cluster.fetch(4) == "2:stop(2:1,2) 3:snapshot[a][b] 4:stop(3:1,2,4)");
  }

  TEST_CASE("resume_after keeps the entries that were trimmed before they were fetched") {
    CheckedCluster cluster;
    decide(cluster, "a");
    decide(cluster, "b");
    REQUIRE(trim_without_state(cluster.at(1)));
    cluster.at(1).resume_after(1);
    const auto entries = cluster.at(1).get_decided_entries();
    REQUIRE(entries.size() == 1);
    CHECK(describe(entries[0]) == "2:b");
    cluster.at(1).resume_after(1);
    CHECK(cluster.at(1).get_decided_entries().empty());
    CHECK_FALSE(cluster.at(1).check_delivery());
  }

  TEST_CASE("the contract holds in random orders of reconfiguration, snapshot, trim and restart") {
    for (uint64_t seed = 1; seed <= effort(2000, 100, 30); ++seed) {
      CAPTURE(seed);
      Rng random(seed);
      CheckedCluster cluster({.resubmit = random.chance_permille(500)});
      cluster.delays = [&](const CheckedCluster::Message& message) {
        return random.chance_permille(std::holds_alternative<omnipaxos::Compact>(message.body) ? 400 : 5);
      };
      decide(cluster, "first");
      const bool takes_snapshots = random.chance_permille(600);
      for (int step = 0; step < 60; ++step)
        take_random_step(cluster, random, concat("k", step), takes_snapshots);

      cluster.delays = nullptr;
      cluster.isolated = cluster.stalled_disks = 0;
      cluster.deliver_delayed();
      cluster.run(1200);
      REQUIRE(cluster.leader() != 0);
      const ServerSet members = cluster.at(cluster.leader()).values().members;
      for (ServerId pid = 1; pid <= CheckedCluster::kServers; ++pid) {
        CAPTURE(pid);
        cluster.fetch(pid);
        const CheckedCluster::Application& application = cluster.application(pid);
        REQUIRE(cluster.open_futures(pid) == 0);
        REQUIRE(cluster.at(pid).joining() == nullptr);
        if (application.has_gap) continue;
        if (contains(members, pid)) REQUIRE(application.applied == cluster.decided_length());
        REQUIRE(application.state == cluster.state_at(application.applied));
      }
      cluster.check_outcomes();
    }
  }
}

}  // namespace test_library::delivery
