// The model checker treats states with equal hashes as one, so states that can behave differently must differ
// in their hashes.
#include <doctest/doctest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "explore/walk.h"
#include "omnipaxos/election/ballot_leader_election.h"
#include "protocols.h"
#include "raft/service.h"
#include "replica/codec.h"
#include "replica/late_reply_backoff.h"
#include "tests/effort.h"
#include "vr/vr.h"

namespace paxoscope::state_hash_test {

template <class State>
uint64_t checker_hash(const State& state) {
  Hasher hasher = Hasher::timeless();
  hasher.add(state);
  return hasher.value();
}

omnipaxos::BallotLeaderElection new_election() {
  omnipaxos::Config config;
  config.pid = 1;
  config.peers = {2, 3};
  return {config, omnipaxos::BallotLeaderElection::Start::fresh, {}};
}

TEST_CASE("state hash: an election that has found a one-way link differs from one that has not") {
  auto asked = new_election();
  auto unasked = asked;
  Notes notes;
  for (size_t round = 0; round < omnipaxos::OneWayLinks::kRounds; ++round) {
    asked.record_request(2);
    for (auto* election : {&asked, &unasked}) election->end_round({1, 0, 2}, notes);
  }
  REQUIRE(asked.is_one_way(2));
  REQUIRE_FALSE(unasked.is_one_way(2));
  CHECK(checker_hash(asked) != checker_hash(unasked));
}

TEST_CASE("state hash: an election includes the grace period of a designated leader") {
  auto waiting = new_election();
  waiting.await_members({1, 0, 2});
  CHECK(checker_hash(waiting) != checker_hash(new_election()));
}

TEST_CASE("state hash: a heartbeat reply includes an orphaned promise, in flight and once received") {
  omnipaxos::HeartbeatReply plain;
  omnipaxos::HeartbeatReply reporting;
  reporting.orphaned = {2, 0, 3};
  const auto in_flight = [](const omnipaxos::HeartbeatReply& reply) {
    Hasher hasher;
    HashWriter(hasher).value(reply);
    return hasher.value();
  };
  const auto received = [](const omnipaxos::HeartbeatReply& reply) {
    auto election = new_election();
    election.handle_reply(2, reply);
    return checker_hash(election);
  };
  CHECK(in_flight(plain) != in_flight(reporting));
  CHECK(received(plain) != received(reporting));
}

TEST_CASE("state hash: a peer that hears the leader differs from one that has a route to it") {
  auto hears = new_election();
  auto relays = hears;
  hears.handle_reply(2, {.ballot = {}, .gossip = {}, .hears = {1, 0, 3}});
  relays.handle_reply(2, {.ballot = {}, .gossip = {}, .path = {1, 0, 3}, .path_hops = 1});
  CHECK(checker_hash(hears) != checker_hash(relays));
}

TEST_CASE("state hash: a Raft read's deadline counts in a run, but not in the model checker") {
  raft::Config config;
  config.id = 1;
  config.initial.voters = {1, 2, 3};
  auto early = *raft::Service<Command>::with(config, {{}, {}, raft::MemoryRaftState(), {}});
  auto late = early;
  REQUIRE(early.read_command().has_value());
  early.tick();
  late.tick();
  REQUIRE(late.read_command().has_value());
  CHECK(hash_of(early) != hash_of(late));
  CHECK(checker_hash(early) == checker_hash(late));
}

TEST_CASE("state hash: a backoff that is adapting includes what decides its next factor") {
  LateReplyBackoff backoff(10);
  std::set<uint64_t> hashes = {checker_hash(backoff)};
  const auto is_new = [&] { return hashes.insert(checker_hash(backoff)).second; };
  for (uint32_t failure = 0; failure < LateReplyBackoff::kFirstFailures; ++failure) {
    backoff.record_late_reply();
    backoff.record_failure();
    CHECK(is_new());
  }
  backoff.relax();  // The factor is 1 again, but two failures would now raise it.
  CHECK(is_new());
  backoff.record_late_reply();
  CHECK(is_new());
  backoff.record_late_reply(50);
  CHECK(is_new());
}

TEST_CASE("state hash: a VR replica that is adapting includes when its view change began") {
  vr::Vr early({.id = 1, .members = server_bit(1) | server_bit(2) | server_bit(3)}, vr::Storage());
  early.change_view();
  early.change_view();
  early.handle({.from = 2, .to = 1, .body = vr::StartViewChange{early.values().view - 1}});  // It is late.
  early.tick(early.timeout_ticks() / 2);
  vr::Vr late = early;
  early.change_view();
  early.tick(1);
  late.tick(1);
  late.change_view();
  // Whether the next view change counts as a failure depends on how long this one has lasted.
  CHECK(checker_hash(early) != checker_hash(late));
}

/// Returns one of the model checker's moves, which may be impossible at the moment.
Action random_move(const World& world, Rng& rng) {
  const auto flights = world.flights();
  const auto server = static_cast<ServerId>(rng.between(1, 3));
  if (!world.host(server)->server) return {.kind = ActionKind::restart, .a = server};
  if (rng.chance_permille(15)) return {.kind = ActionKind::crash, .a = server};
  if (rng.chance_permille(60))
    return {.kind = ActionKind::propose, .a = server, .text = rng.chance_permille(500) ? "x=1" : "get x"};
  if (flights.empty() || rng.chance_permille(150)) {
    const auto& timers = world.protocol().info().timers;
    return {.kind = ActionKind::fire, .a = server, .text = timers[rng.below(timers.size())]};
  }
  return {.kind = rng.chance_permille(30) ? ActionKind::duplicate : ActionKind::deliver,
          .message_id = flights[rng.below(flights.size())]->info.id};
}

/// Plays random runs. Returns how often a message or a timeout had another effect than it had before, at a
/// server with the same hash.
uint64_t count_surprises(const World& start) {
  std::map<uint64_t, uint64_t> effects;
  uint64_t surprises = 0;
  for (uint64_t seed = 1; seed <= effort(5'000, 300, 300); ++seed) {
    World world = start;
    Rng rng(seed);
    for (int move = 0; move < 50; ++move) {
      const Action action = random_move(world, rng);
      ServerId server = action.a;
      uint64_t cause = hash_of(action.text);
      for (const World::Flight* flight : world.flights()) {
        if (flight->info.id != action.message_id) continue;
        server = flight->info.to;
        cause = content_of(world, *flight);
      }
      const size_t position = position_in(world, server);
      cause = hash_of(cause, world.server_situation(position));
      if (!world.perform(action) || (action.kind != ActionKind::deliver && action.kind != ActionKind::fire))
        continue;
      uint64_t effect = world.server_situation(position);
      for (const World::Flight* sent : world.flights())
        if (sent->info.sent_event == world.event()) effect += content_of(world, *sent);
      surprises += effects.try_emplace(cause, effect).first->second != effect ? 1 : 0;
    }
  }
  return surprises;
}

// test_explorer_byzantine.cpp does the same for the protocols that sign, with lies.
TEST_CASE("state hash: servers with equal hashes react to a message or a timeout in the same way") {
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    if (info.traits.signs_messages) continue;
    for (const std::string mode : {"default", "textbook", "first leader, leases"}) {
      WorldConfig config;
      config.servers = {1, 2, 3};
      config.textbook = mode == "textbook";
      if (mode == "first leader, leases") {
        if (!info.supports.first_leader) continue;
        config.first_leader = 1;
        config.reads = ReadPath::lease;
      }
      CAPTURE(std::string(info.id));
      CAPTURE(mode);
      CHECK(count_surprises(World(*protocol, config, {}, 1)) == 0);
    }
  }
}

}  // namespace paxoscope::state_hash_test
