// Clients that sign requests and exchange messages with the servers.
#include "replica/byzantine_support.h"
#include "traitor_bench.h"

namespace test_signing_clients {

using namespace paxoscope;
using namespace paxoscope::traitor_bench;

constexpr ServerId kFirstClient = client_address(1);

/// Runs until a client accepts a result.
World::AcceptedResult next_result(Bench& bench) {
  while (bench.world.now_us() < 5'000'000 && bench.world.step(&bench.ledger))
    if (const World::AcceptedResult* result = bench.world.accepted_result()) return *result;
  FAIL("no client accepted a result");
  return {};
}

TEST_CASE("signing clients: a request and its replies are messages, and f + 1 replies end it") {
  Bench bench("pbft", cluster_of(4));
  const World& world = bench.world;
  bench.act("propose A x=1");
  CHECK(world.actor() == kFirstClient);
  CHECK(world.touched() == 0);
  CHECK(bench.messages("Request", kFirstClient, kA).size() == 1);
  REQUIRE(world.signed_messages().size() == 1);
  CHECK(world.signed_messages()[0].from == kFirstClient);

  const World::AcceptedResult result = next_result(bench);
  CHECK(result.command == Command::make(1, 1, "x=1"));
  CHECK(count_of(result.computed_by) >= 2);
  CHECK(world.signed_messages().empty());
  const Observation seen = bench.seen();
  CHECK(seen.byzantine.is_signed);
  CHECK(seen.byzantine.tolerated == 1);
  CHECK(seen.byzantine.requests.at(0).command == "x=1");
  CHECK(seen.clients.at(0).progress.matching == 2);
  CHECK(seen.operations.at(0).end == OperationEnd::ok);
  bench.world.step();
  CHECK(world.accepted_result() == nullptr);

  bench.act("propose B get x");
  CHECK(next_result(bench).result.view() == "1");
}

TEST_CASE("signing clients: only the exact command counts as signed") {
  Bench bench("pbft", cluster_of(4));
  bench.act("propose A x=1");
  CHECK(bench.world.was_signed(Command::make(1, 1, "x=1")));
  for (const Command& other :
       {Command::make(1, 1, "x=2"), Command::make(1, 2, "x=1"), Command::make(2, 1, "x=1"),
        Command::make(0, 1, "x=1"), Command::make(1, 0, "x=1")})
    CHECK_FALSE(bench.world.was_signed(other));
}

TEST_CASE("signing clients: a proposal reuses an idle client, and the number of clients is limited") {
  Bench bench("pbft", cluster_of(4));
  bench.act({"propose A x=1", "propose A y=2"});
  CHECK(bench.world.clients().size() == 2);
  bench.run_ms(150);
  CHECK(bench.refusal("fire k1 timeout") == "client k1 has no open request, so its timer is not running");
  bench.act("propose A z=3");
  CHECK(bench.world.clients().size() == 2);
  CHECK(bench.world.clients()[0].number == 2);

  for (uint32_t client = 2; client <= kMaxClients; ++client) bench.act("propose A x=4");
  CHECK(bench.refusal("propose A x=5").starts_with("a run can have at most 32 clients"));
}

TEST_CASE("signing clients: a client retransmits until it has a result") {
  Bench bench("pbft", cluster_of(4));
  bench.act({"crash A", "propose A x=1", "isolate k1"});
  bench.run_ms(1000);
  CHECK(bench.world.clients()[0].waiting());
  CHECK(bench.seen().operations.at(0).tries > 3);
  bench.act("heal all");
  CHECK(next_result(bench).command.label() == "x=1");
}

TEST_CASE("signing clients: an open loop still has one open request, and a removed client hears nothing") {
  WorldConfig config = cluster_of(4);
  config.clients.push_back({.server = kA, .every_us = 2000});
  Bench bench("pbft", config);
  const World::Client& client = bench.world.clients()[0];
  while (client.completed < 3 || bench.messages("Reply").empty() || !client.waiting()) {
    REQUIRE(bench.world.step(&bench.ledger));
    REQUIRE(client.open.size() <= 1);
  }
  const uint64_t reply = bench.messages("Reply").at(0).id;
  bench.act("client remove k1");
  bench.run_ms(100);
  CHECK(bench.ledger.states.at(reply) == TrayState::lost);
  CHECK(bench.seen().operations.back().end == OperationEnd::unknown);
}

TEST_CASE("signing clients: partitions spare their links, and settings for all links include them") {
  Bench bench("pbft", cluster_of(4));
  const World& world = bench.world;
  bench.act({"latency all 1ms", "propose A x=1", "partition A,B|C,D", "isolate A", "only B", "cut k1>C"});
  CHECK(world.link(kFirstClient, kA).up);
  CHECK(world.link(kC, kFirstClient).up);
  CHECK(world.link(kD, kFirstClient).latency.max_us == 1000);

  bench.act({"byzantine C", "twin C", "propose A y=2", "loss all 10%"});
  CHECK_FALSE(world.link(kFirstClient, kC).up);
  CHECK_FALSE(world.link(kFirstClient, twin_address(kC)).up);
  CHECK(world.link(twin_address(kC), kFirstClient).up);
  CHECK(world.link(client_address(2), twin_address(kC)).up);
  CHECK(world.link(kFirstClient, kB).loss_permille == 100);
}

TEST_CASE("signing clients: a proposal goes to one twin, and its retransmission to both") {
  Bench bench("pbft", cluster_of(4));
  bench.act({"byzantine A", "twin A", "propose A' x=1"});
  REQUIRE(bench.messages("Request").size() == 1);
  CHECK(bench.messages("Request")[0].to == twin_address(kA));
  const uint64_t situation = bench.world.client_situation(0);
  bench.act("fire k1 timeout");
  CHECK(bench.messages("Request").size() == 1 + 5);
  next_result(bench);
  CHECK(bench.world.client_situation(0) != situation);
}

TEST_CASE("signing clients: a wrong result that two liars agree on was computed by nobody") {
  Bench bench("pbft", cluster_of(4));
  bench.act({"byzantine A", "byzantine B", "lie every Reply A>clients wrong-reply",
             "lie every Reply B>k1 wrong-reply", "propose A x=1", "cut C>k1,D>k1"});
  CHECK(next_result(bench).computed_by == 0);
  CHECK(bench.world.fault_bounds().quorum == 3);
}

}  // namespace test_signing_clients
