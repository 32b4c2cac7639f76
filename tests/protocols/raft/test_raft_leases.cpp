// A lease rests on what the followers have promised, however each server is configured (R12).
#include <doctest/doctest.h>

#include <utility>
#include <vector>

#include "protocols.h"
#include "raft/adapter/raft_replica.h"
#include "raft_switch.h"

namespace paxoscope::raft::lease_test {

Config with_leases(uint32_t election_ticks, Config config = {}) {
  config.election_ticks = election_ticks;
  config.check_quorum = true;
  config.reads = ReadPath::lease;
  return config;
}

Config with_check_quorum(uint32_t election_ticks) {
  Config config = with_leases(election_ticks);
  config.reads = ReadPath::read_index;
  return config;
}

Config as_server(ServerId id, Config config) {
  config.id = id;
  config.seed = id;
  config.initial = config_of(id, 3).initial;
  return config;
}

/// Restarts a server from its disk with another configuration.
void restart_as(Cluster& cluster, ServerId id, const Config& config) {
  Cluster::Host& host = cluster.host(id);
  host.server.emplace(server_of(as_server(id, config), host.disk));
  cluster.pump(id);
}

/// Returns a cluster that server 1 leads, in which every earlier promise has run out.
Cluster led_by_first(const Config& leader, const Config& second, const Config& third) {
  Cluster cluster = cluster_of(3, leader);
  cluster.elect(1);
  restart_as(cluster, 2, second);
  restart_as(cluster, 3, third);
  cluster.run(3 * leader.election_ticks + 1);
  REQUIRE(cluster[1].is_leader());
  cluster[1].fire_heartbeat();
  cluster.pump(1);
  cluster.settle();
  return cluster;
}

/// Isolates server 1 until the others have committed a write, and returns whether it then serves a read.
bool serves_stale_read(Cluster& cluster) {
  cluster.isolate({1});
  for (int tick = 0; tick < 2000 && cluster.leader() <= 1; ++tick) cluster.run(1);
  REQUIRE(cluster.leader() > 1);
  cluster.propose(cluster.leader(), 7);
  cluster.settle();
  cluster.read(1);
  return !cluster.broken().empty();
}

LeasePromise promise_in_reply(TestServer& follower, uint64_t round) {
  follower.handle(message_of(1, 2, 1, Heartbeat{round}));
  const auto sent = sent_by(follower);
  REQUIRE(find_body<HeartbeatAnswer>(sent) != nullptr);
  return RoundField(find_body<HeartbeatAnswer>(sent)->round).promise();
}

bool grants_vote(TestServer& server, Term term, bool transfer = false) {
  server.handle(message_of(3, 2, term, VoteRequest{9, 1, transfer}));
  const auto sent = sent_by(server);
  return find_body<VoteAnswer>(sent) != nullptr && find_body<VoteAnswer>(sent)->granted;
}

constexpr uint64_t kRequest = RoundField::requesting_promise(1).bits();

TEST_SUITE("raft leases") {
  TEST_CASE("R12: a lease ends when the followers' shorter promises do") {
    needs(Switch::R12_promise, [](const Config& config) {
      Cluster cluster = led_by_first(with_leases(200, config), with_leases(20), with_leases(20));
      REQUIRE(cluster[1].lease_holds());
      return serves_stale_read(cluster);
    });
  }

  TEST_CASE("followers that are not configured for leases grant none, and reads use ReadIndex") {
    for (const Config& follower : {Config{}, with_check_quorum(20)}) {
      Cluster cluster = led_by_first(with_leases(200), follower, follower);
      CHECK_FALSE(cluster[1].lease_holds());
      cluster.read(1);
      CHECK(cluster.reads_done() == 0);
      cluster.settle();
      CHECK(cluster.reads_done() == 1);
      CHECK_FALSE(serves_stale_read(cluster));
    }
  }

  TEST_CASE("the lease is the longest that a majority grants, under the larger drift bound") {
    const auto lease = [](const Config& leader, const Config& second, const Config& third) {
      return led_by_first(leader, second, third)[1].lease_ticks_left();
    };
    const auto drifting = [](uint32_t election_ticks, uint32_t permille) {
      Config config = with_leases(election_ticks);
      config.clock_drift_permille = permille;
      return config;
    };
    CHECK(lease(drifting(100, 0), Config{}, drifting(40, 0)) == 38);
    CHECK(lease(drifting(100, 0), drifting(20, 0), drifting(40, 0)) == 38);
    CHECK(lease(drifting(100, 0), drifting(500, 0), drifting(500, 0)) == 98);
    CHECK(lease(drifting(100, 0), drifting(40, 500), Config{}) == 18);
    CHECK(lease(drifting(100, 500), drifting(40, 0), Config{}) == 18);
  }

  TEST_CASE("a follower keeps its promise through restarts with other settings") {
    for (const Config& changed : {with_leases(20), with_check_quorum(20), Config{}}) {
      Cluster cluster = led_by_first(with_leases(200), with_leases(200), with_leases(200));
      REQUIRE(cluster[1].lease_holds());
      for (const ServerId id : {2U, 3U, 2U, 3U}) restart_as(cluster, id, changed);
      CHECK_FALSE(serves_stale_read(cluster));
      // The promise has run out, so the next restart need not wait for it.
      CHECK(cluster.host(2).disk.state.values().lease_promise_ticks == changed.lease_promise().ticks);
    }
  }

  TEST_CASE("a follower promises nothing until its disk holds the length of the promise") {
    TestServer follower = server_of(as_server(2, with_leases(20)), storage_of({}, 1, 0, false));
    CHECK(promise_in_reply(follower, kRequest).ticks == 0);
    follower.storage().state.set_durable(follower.storage().state.written());
    follower.storage_progress();
    CHECK(promise_in_reply(follower, kRequest).ticks == 20);
  }

  TEST_CASE("a promise outlasts a newer term that another message has brought") {
    TestServer follower = server_of(as_server(2, with_leases(20)), storage_of({}, 1));
    REQUIRE(promise_in_reply(follower, kRequest).ticks == 20);
    follower.handle(message_of(3, 2, 5, PreVoteAnswer{false}));
    REQUIRE(follower.term() == 5);
    CHECK_FALSE(grants_vote(follower, 5));
    CHECK_FALSE(grants_vote(follower, 6));
    follower.fire_election();
    CHECK(follower.role() == Role::follower);

    TestServer restarted = server_of(follower.config(), follower.storage());
    CHECK_FALSE(grants_vote(restarted, 5));
    follower.tick(20);
    CHECK(grants_vote(follower, 9));
  }

  TEST_CASE("a leadership transfer releases the promise") {
    TestServer follower = server_of(as_server(2, with_leases(20)), storage_of({}, 1));
    REQUIRE(promise_in_reply(follower, kRequest).ticks == 20);
    CHECK(grants_vote(follower, 2, true));
    CHECK(grants_vote(follower, 3));
  }

  TEST_CASE("the promise of a removed server no longer counts") {
    Cluster cluster = led_by_first(with_leases(200), with_leases(200), Config{});
    REQUIRE(cluster[1].lease_holds());
    const std::vector<Change> removal{{ChangeKind::remove, 2}};
    REQUIRE(cluster[1].change_membership(removal));
    CHECK_FALSE(cluster[1].lease_holds());
  }

  TEST_CASE("a follower that only echoes the round, as in 0.1.0, confirms reads but grants no lease") {
    Cluster cluster = cluster_of(3, with_leases(20));
    cluster[1].fire_election();
    cluster.pump(1);
    deliver_only(cluster, [](const TestMessage& m) { return !is<Heartbeat>(m); });
    cluster.read(1);
    REQUIRE(cluster.reads_done() == 0);
    const Heartbeat* heartbeat = find_body<Heartbeat>(cluster.flying(), 2);
    REQUIRE(heartbeat != nullptr);
    cluster[1].handle(message_of(2, 1, 1, HeartbeatAnswer{heartbeat->round, 1}));
    cluster.pump(1);
    CHECK(cluster.reads_done() == 1);
    CHECK_FALSE(cluster[1].lease_holds());
  }

  TEST_CASE("a leader that asks for no promise, as in 0.1.0, gets its round back unchanged") {
    TestServer follower = server_of(as_server(2, with_leases(20)), storage_of({}, 1));
    constexpr uint64_t kRound = (uint64_t{1} << 40) + 7;
    follower.handle(message_of(1, 2, 1, Heartbeat{kRound}));
    const auto sent = sent_by(follower);
    REQUIRE(find_body<HeartbeatAnswer>(sent) != nullptr);
    CHECK(find_body<HeartbeatAnswer>(sent)->round == kRound);
  }

  TEST_CASE("the round field survives wrapping, and understates a promise that does not fit") {
    constexpr uint64_t kRound = (uint64_t{3} << 32) - 1;
    const RoundField reply = RoundField::requesting_promise(kRound).with_promise({UINT32_MAX, 50});
    CHECK(reply.round(kRound + 5) == kRound);
    CHECK(reply.promise().ticks == (1U << 21) - 1);
    CHECK(reply.promise().drift_permille == 50);
    CHECK(usable_ticks(RoundField(kRequest).with_promise({100, 5000}).promise()) == 0);
  }

  TEST_CASE("the promise is stored after the format of 0.1.0, and only by a server that uses leases") {
    const Protocol<Command>& protocol = *find_protocol("raft-both");
    const auto promise = [](const Durable<Command>& disk) {
      return static_cast<const RaftDurable&>(disk).storage().state.values().lease_promise_ticks;
    };
    const auto started = [&](ReadPath reads) {
      Start start;
      start.id = 1;
      start.members = server_bit(1);
      start.options.reads = reads;
      return protocol.start(start, *protocol.empty()).value()->durable().copy();
    };
    const auto plain = started(ReadPath::read_index);
    const auto leased = started(ReadPath::lease);
    ByteWriter released;
    released.value(static_cast<const RaftDurable&>(*plain).storage());
    CHECK(plain->bytes() == released.bytes());
    CHECK(leased->bytes() == released.bytes() + promise_record(0, 100));
    CHECK(promise(*protocol.read(released.bytes()).value()) == 0);
    CHECK(promise(*protocol.read(leased->bytes()).value()) == 100);

    const auto disk = plain->copy();
    REQUIRE(disk->apply(leased->changes(*plain)));
    CHECK(promise(*disk) == 100);
    REQUIRE(disk->apply(leased->changes(*leased)));
    CHECK(promise(*disk) == 100);
    REQUIRE(disk->apply(plain->changes(*leased)));
    CHECK(promise(*disk) == 0);

    std::string newer = leased->bytes();
    newer[released.bytes().size()] = 2;
    CHECK_FALSE(protocol.read(newer));
  }
}

}  // namespace paxoscope::raft::lease_test
