// Trims around a reconfiguration: what a removed server still learns (C9), and that no new member is stranded
// (C10).
#include <doctest/doctest.h>

#include "tests/library/checked_cluster.h"

namespace test_library::trims {

namespace {

using omnipaxos::CancelReason;
using omnipaxos::Outcome;
using Message = CheckedCluster::Message;

template <class Body>
bool is_a(const Message& message) {
  return std::holds_alternative<Body>(message.body);
}

omnipaxos::Settled outcome_of(const CheckedCluster& cluster, const std::string& key) {
  const auto outcome = cluster.outcome(key);
  REQUIRE_MESSAGE(outcome.has_value(), key, " is still pending");
  return outcome.value_or(omnipaxos::Settled{});
}

/// Server 3 is isolated and removed. Its proposal "sent" is decided at index 1, and "lost" reaches nobody.
void remove_isolated(CheckedCluster& cluster) {
  cluster.run();
  cluster.delays = [](const Message& message) { return message.to == 3; };
  REQUIRE(cluster.propose(3, "sent"));
  cluster.run(3);
  cluster.delays = nullptr;
  cluster.isolated = server_bit(3);
  REQUIRE(cluster.propose(3, "lost"));
  REQUIRE(cluster.reconfigure(1, {1, 2}));
  cluster.run();
  REQUIRE(cluster.propose(1, "later"));
  cluster.run();
}

/// Of the donors 1 and 2, `trimmed` trims its whole log, and the other takes a snapshot up to `index`.
void compact_donors(CheckedCluster& cluster, ServerId trimmed, LogIndex index) {
  const ServerId other = trimmed == 1 ? 2 : 1;
  if (cluster.leader() != trimmed) cluster.at(trimmed).handle_leader({100, 0, trimmed});
  cluster.run(5);
  REQUIRE(cluster.at(other).snapshot(index));
  cluster.delays = is_a<omnipaxos::Compact>;
  REQUIRE(trim_without_state(cluster.at(trimmed)));
  cluster.run(5);
}

/// Server 1 trims "a". Its Trim reaches server 2, and waits in `delayed` for server 3.
void trim_without_server_3(CheckedCluster& cluster) {
  REQUIRE(cluster.propose(1, "a"));
  cluster.run();
  cluster.delays = [](const Message& message) {
    return message.to == 3 && is_a<omnipaxos::Compact>(message);
  };
  REQUIRE(trim_without_state(cluster.at(1)));
  cluster.run();
  cluster.delays = nullptr;
  REQUIRE(cluster.delayed.size() == 1);
}

void elect(CheckedCluster& cluster, ServerId pid, uint32_t number) {
  cluster.at(pid).handle_leader({number, 0, pid});
  cluster.run();
  REQUIRE(cluster.at(pid).is_leader());
}

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a removed server that resumes after its trimmed entries has no gap, however late it says so") {
    CheckedCluster cluster;
    REQUIRE(cluster.propose(1, "a"));
    cluster.run();
    REQUIRE(trim_without_state(cluster.at(1)));
    REQUIRE(cluster.propose(1, "b"));
    REQUIRE(cluster.reconfigure(1, {1, 2}));
    cluster.run();
    cluster.restart(3);
    for (int attempt = 0; attempt < 2; ++attempt) {  // The first one only starts a handshake.
      cluster.deliver({1, 3, 1, omnipaxos::HeartbeatRequest{}});
      cluster.run(3);
    }
    CHECK_FALSE(cluster.at(3).check_delivery());
    cluster.at(3).resume_after(1);
    CHECK(cluster.at(3).get_decided_entries().size() == 2);
    CHECK(cluster.at(3).check_delivery());
  }

  TEST_CASE("a removed server's futures settle after the others have compacted their logs") {
    CheckedCluster cluster;
    remove_isolated(cluster);
    auto& leader = cluster.at(cluster.leader());
    std::string expected;
    SUBCASE("a trim") {
      REQUIRE(trim_without_state(leader));
      expected = "2:stop(2:1,2) gap";
    }
    SUBCASE("a trim that ends before the stop-sign") {
      REQUIRE(trim_without_state(leader, 1));
      expected = "2:stop(2:1,2) gap";
    }
    SUBCASE("a snapshot") {
      REQUIRE(leader.snapshot(0, false));
      expected = "2:stop(2:1,2) 3:snapshot[sent][later]";
    }
    SUBCASE("a trim, but one donor has a snapshot") {
      REQUIRE(cluster.at(2).snapshot(1));
      REQUIRE(trim_without_state(leader));
      expected = "2:stop(2:1,2) 3:snapshot[sent][later]";
    }
    SUBCASE("a trim after a further reconfiguration") {
      REQUIRE(cluster.reconfigure(1, {1, 4}, "stop-again"));
      cluster.run();
      REQUIRE(trim_without_state(cluster.at(cluster.leader())));
      cluster.run();
      cluster.isolated |= server_bit(2);
      cluster.at(3).give_up_on_silent_donors();
      expected = "2:stop(2:1,2) 4:stop(3:1,4) gap";
    }
    cluster.run();
    cluster.isolated &= ~server_bit(3);
    cluster.run(600);
    CHECK(outcome_of(cluster, "sent").index == 1);
    CHECK(outcome_of(cluster, "lost").outcome == Outcome::cancelled);
    CHECK(cluster.fetch(3) == expected);
    CHECK_FALSE(cluster.propose(3, "after"));
  }

  TEST_CASE("a removed server that is cut off while it fetches still gets the state from a live donor") {
    for (const ServerId trimmed : {1, 2}) {
      for (const bool snapshot_is_partial : {false, true}) {
        // The outage starts after each of the first few answers in turn, and ends at each phase of the
        // timers.
        for (int answers = 0; answers < 4; ++answers) {
          for (int outage = 200; outage < 300; outage += 25) {
            CAPTURE(trimmed);
            CAPTURE(snapshot_is_partial);
            CAPTURE(answers);
            CAPTURE(outage);
            CheckedCluster cluster;
            remove_isolated(cluster);
            compact_donors(cluster, trimmed, snapshot_is_partial ? 1 : 3);
            int passed = 0;
            cluster.delays = [&](const Message& message) {
              return is_a<omnipaxos::Segment<KeyValue>>(message) && passed++ >= answers;
            };
            cluster.isolated = 0;
            cluster.run(outage);
            cluster.delays = nullptr;
            cluster.run(300);
            cluster.fetch(3);
            CHECK(cluster.open_futures(3) == 0);
            CHECK_FALSE(cluster.application(3).has_gap);
            CHECK(cluster.application(3).state.starts_with("[sent]"));
          }
        }
      }
    }
  }

  TEST_CASE("a removed server waits for a slow donor that has the entries") {
    for (const ServerId trimmed : {1, 2}) {
      CAPTURE(trimmed);
      CheckedCluster cluster;
      remove_isolated(cluster);
      compact_donors(cluster, trimmed, 1);
      int requests = 0;
      cluster.delays = [&](const Message& message) {
        requests += is_a<omnipaxos::SegmentRequest>(message) ? 1 : 0;
        return message.to == 3 && message.from != trimmed;
      };
      cluster.isolated = 0;
      cluster.run(1000);
      CHECK(cluster.fetch(3) == "");
      CHECK(requests < 200);  // It asks again only at a resend timeout.
      cluster.delays = nullptr;
      cluster.run(300);
      CHECK(cluster.fetch(3) == "1:snapshot[sent] 2:stop(2:1,2)");
      CHECK(outcome_of(cluster, "sent").index == 1);
    }
  }

  TEST_CASE("removed servers that lack the same trimmed entries do not wait for each other") {
    CheckedCluster cluster;
    cluster.run();
    cluster.delays = [](const Message& message) { return message.to == 2 || message.to == 3; };
    REQUIRE(cluster.propose(1, "a"));
    REQUIRE(cluster.reconfigure(1, {1}));
    cluster.run(1);
    // Servers 2 and 3 accept both entries, but do not learn that they are decided.
    cluster.deliver_delayed();
    cluster.run(3);
    REQUIRE(cluster.at(1).configuration() == 2);
    cluster.isolated = server_bit(2) | server_bit(3);
    cluster.run();
    REQUIRE(trim_without_state(cluster.at(1)));
    cluster.delays = [](const Message& message) { return is_a<omnipaxos::Prepare>(message); };
    cluster.isolated = 0;
    cluster.run(600);
    for (const ServerId pid : {2, 3}) CHECK(cluster.fetch(pid) == "2:stop(2:1) gap");
  }

  TEST_CASE("with an external election, a removed server asks about a proposal that it has accepted") {
    CheckedCluster cluster({.elect = false});
    cluster.run();
    REQUIRE(cluster.propose(3, "a"));
    for (int tick = 0; tick < 150 && cluster.at(3).log_length() == 0; ++tick) cluster.run(1);
    REQUIRE(cluster.at(3).log_length() == 1);
    cluster.delays = [](const Message& message) { return message.to == 3; };
    REQUIRE(cluster.reconfigure(1, {1, 2}));
    cluster.run();
    REQUIRE(cluster.open_futures(3) == 1);
    cluster.delays = nullptr;
    cluster.run();
    CHECK(outcome_of(cluster, "a").index == 1);
    CHECK(cluster.fetch(3) == "1:a 2:stop(2:1,2)");
  }

  TEST_CASE("a leader that has trimmed refuses new members, whoever proposes them") {
    CheckedCluster cluster({.elect = false});
    trim_without_server_3(cluster);
    SUBCASE("at once") {}
    SUBCASE("although its first answers are lost") {
      cluster.delays = is_a<omnipaxos::Rejected>;
    }
    REQUIRE(cluster.reconfigure(3, {1, 2, 3, 4}));
    REQUIRE(cluster.propose(3, "b"));
    cluster.run();
    CHECK(outcome_of(cluster, "b").index == 2);
    cluster.delays = nullptr;
    cluster.run();
    CHECK(outcome_of(cluster, "stop").reason == CancelReason::trimmed);
    REQUIRE(cluster.reconfigure(3, {1, 3}, "stop-shrink"));
    cluster.deliver_delayed();  // Late refusals do not apply to a stop-sign that adds nobody.
    cluster.run();
    CHECK(outcome_of(cluster, "stop-shrink").index == 3);
    cluster.check_outcomes();
  }

  TEST_CASE("a stop-sign that waits at a server which trims and then leads is cancelled") {
    CheckedCluster cluster({.elect = false});
    trim_without_server_3(cluster);
    cluster.isolated = server_bit(1);
    REQUIRE(cluster.reconfigure(3, {2, 3, 4}));
    cluster.deliver_delayed();
    elect(cluster, 3, 2);
    CHECK(outcome_of(cluster, "stop").reason == CancelReason::trimmed);
    CHECK(cluster.at(3).configuration() == 1);
  }

  TEST_CASE("a late Trim does not take the last copy of the log from a new member") {
    CheckedCluster cluster({.elect = false});
    trim_without_server_3(cluster);
    elect(cluster, 3, 2);
    REQUIRE(cluster.reconfigure(3, {1, 2, 3, 4}));
    cluster.deliver_delayed();
    cluster.run(600);
    CHECK(cluster.fetch(4) == "1:a 2:stop(2:1,2,3,4)");
  }

  TEST_CASE("a late Trim is ignored while a stop-sign that this server has lost may still be chosen") {
    CheckedCluster cluster({.elect = false});
    trim_without_server_3(cluster);
    elect(cluster, 3, 2);
    cluster.stalled_disks = server_bit(3);
    REQUIRE(cluster.reconfigure(3, {1, 2, 3, 4}));
    cluster.run(1);
    cluster.restart(3);
    cluster.stalled_disks = 0;
    REQUIRE_FALSE(cluster.at(3).values().stop);
    cluster.deliver_delayed();
    cluster.at(1).handle_leader({3, 0, 1});
    cluster.run(600);
    CHECK(cluster.fetch(4) == "1:a 2:stop(2:1,2,3,4)");
  }

  TEST_CASE("the only server with the whole log may not shut down before a new member has fetched it") {
    CheckedCluster cluster({.elect = false});
    trim_without_server_3(cluster);
    elect(cluster, 3, 2);
    cluster.isolated = server_bit(4);
    REQUIRE(cluster.reconfigure(3, {1, 2, 4}));
    cluster.run();
    REQUIRE(cluster.at(1).configuration() == 2);
    CHECK_FALSE(cluster.at(3).may_stop());
    cluster.isolated = 0;
    cluster.run(600);
    CHECK(cluster.fetch(4) == "1:a 2:stop(2:1,2,4)");
    CHECK(cluster.at(3).may_stop());
  }
}

}  // namespace test_library::trims
