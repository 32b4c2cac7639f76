// Twins: two instances of one Byzantine server, under every protocol.
#include <algorithm>

#include "base/text.h"
#include "check/checker.h"
#include "traitor_bench.h"

namespace test_twins {

using namespace paxoscope;
using namespace paxoscope::traitor_bench;

constexpr ServerId kTwinB = twin_address(kB);

/// Keeps a checker up to date with a bench.
struct CheckedBench : Bench {
  CheckedBench(std::string_view protocol, const WorldConfig& config)
      : Bench(protocol, config), checker(world) {}

  void act_checked(std::initializer_list<const char*> texts) {
    for (const char* text : texts) {
      act(std::string(text));
      checker.after_event(world);
    }
  }
  void run_checked_ms(TimeUs milliseconds) {
    const TimeUs until = world.now_us() + milliseconds * 1000;
    while (world.next_event_us() <= until && world.step(&ledger)) checker.after_event(world);
  }
  bool violates(std::string_view invariant) const {
    return std::any_of(checker.violations().begin(), checker.violations().end(),
                       [&](const Violation& violation) { return violation.check == invariant; });
  }

  Checker checker;
};

TEST_CASE("twins: one twin gives Raft two leaders in one term, which commit different entries") {
  CheckedBench bench("raft", cluster_of(3));
  bench.act_checked({"byzantine B", "twin B", "partition A,B|B',C", "fire A election", "fire C election"});
  bench.run_checked_ms(60);
  const Epoch first = bench.world.host(kA)->facts.leads, second = bench.world.host(kC)->facts.leads;
  REQUIRE(first);
  REQUIRE(second);
  CHECK(first.number == second.number);
  CHECK(bench.violates("one-leader"));

  bench.act_checked({"propose A x=1", "propose C x=2"});
  bench.run_checked_ms(200);
  CHECK(bench.value(kA, "x") == "1");
  CHECK(bench.value(kC, "x") == "2");
  CHECK(bench.violates("decided-agree"));
}

TEST_CASE("twins: one twin makes OmniPaxos decide different entries") {
  CheckedBench bench("omnipaxos", cluster_of(3));
  bench.act_checked({"byzantine B", "twin B", "partition A,B|B',C"});
  bench.run_checked_ms(1000);
  bench.act_checked({"propose A x=1", "propose C x=2"});
  bench.run_checked_ms(300);
  CHECK(bench.value(kA, "x") == "1");
  CHECK(bench.value(kC, "x") == "2");
  CHECK(bench.violates("decided-agree"));
}

TEST_CASE("twins: in PBFT only the side with a quorum commits") {
  CheckedBench bench("pbft", cluster_of(4));
  bench.act_checked({"byzantine A", "twin A", "partition A,B|A',C,D", "propose A x=1", "propose A' x=2"});
  bench.run_checked_ms(90);
  CHECK(bench.value(kB, "x").empty());
  CHECK(bench.value(kC, "x") == "2");
  CHECK(bench.value(kD, "x") == "2");
  CHECK_FALSE(bench.checker.violated());
}

TEST_CASE("twins: a message goes to both instances, and each answers under the same identity") {
  Bench bench("raft", cluster_of(3));
  bench.act({"byzantine B", "twin B", "fire A election"});
  CHECK(bench.messages("RequestVote", kA, kB).size() == 1);
  CHECK(bench.messages("RequestVote", kA, kTwinB).size() == 1);
  bench.act("deliver RequestVote A>B'");
  CHECK(bench.world.touched() == kTwinB);
  const World::Flight& vote = *bench.world.flights().back();
  CHECK(vote.info.from == kTwinB);
  CHECK(vote.message.from == kB);
  CHECK(bench.world.host(kB)->facts.promised != bench.world.host(kTwinB)->facts.promised);
}

TEST_CASE("twins: a copy has its server's log, an empty twin has none, and each has its own disk") {
  Bench bench("raft", cluster_of(3));
  bench.act("fire A election");
  bench.run_ms(60);
  bench.act("propose A x=1");
  bench.run_ms(200);
  bench.act({"byzantine C", "twin C empty", "byzantine B", "twin B"});
  CHECK(bench.value(kTwinB, "x") == "1");
  CHECK(bench.world.host(twin_address(kC))->storage().facts().length == 0);

  const LogIndex length = bench.world.host(kB)->storage().facts().length;
  bench.act("wipe B'");
  CHECK(bench.world.host(kTwinB)->storage().facts().length == 0);
  CHECK(bench.world.host(kB)->storage().facts().length == length);
  CHECK(bench.world.host(kB)->status == ServerStatus::up);

  const Observation seen = bench.seen();
  std::vector<ServerId> addresses;
  addresses.reserve(seen.servers.size());
  for (const ServerView& server : seen.servers) addresses.push_back(server.id);
  CHECK(addresses == std::vector<ServerId>{kA, kB, kC, kTwinB, twin_address(kC)});
  CHECK(seen.links.size() == 5 * 4 - 4);  // No link joins a server and its twin.
  CHECK(seen.byzantine.marked == (server_bit(kB) | server_bit(kC)));
}

TEST_CASE("twins: the twin of a crashed or paused server runs") {
  for (const char* fault : {"crash B", "pause B"}) {
    Bench bench("raft", cluster_of(3));
    bench.act({"byzantine B", fault, "twin B", "crash C", "fire A election"});
    bench.run_ms(60);
    CHECK_MESSAGE(bench.world.host(kA)->facts.leads, fault);
  }
}

TEST_CASE("twins: links start as the server's, and a partition isolates a twin that it does not name") {
  Bench bench("raft", cluster_of(3));
  bench.act({"byzantine B", "cut B>C", "latency A-B 3ms", "twin B"});
  const World& world = bench.world;
  CHECK_FALSE(world.link(kTwinB, kC).up);
  CHECK(world.link(kC, kTwinB).up);
  CHECK(world.link(kA, kTwinB).latency.max_us == 3000);
  bench.act("partition A,B|C");
  CHECK(world.link(kA, kB).up);
  CHECK_FALSE(world.link(kA, kTwinB).up);
  CHECK_FALSE(world.link(kC, kTwinB).up);
  bench.act({"heal all", "isolate B"});
  CHECK(world.link(kTwinB, kC).up);
  CHECK_FALSE(world.link(kB, kC).up);
}

/// Returns a random action of a Byzantine server B, or a fault. It may be impossible.
std::string random_treachery(const World& world, Rng& rng) {
  static constexpr const char* kActions[] = {"twin B",
                                             "twin B empty",
                                             "partition A,B|B',C,D",
                                             "partition A,B,D|B',C",
                                             "partition A,B',D|B,C",
                                             "heal all",
                                             "heal all",
                                             "crash B'",
                                             "restart B'",
                                             "wipe B'",
                                             "restart B'",
                                             "pause B'",
                                             "resume B'",
                                             "crash A",
                                             "restart A",
                                             "propose A x=1",
                                             "propose B y=2",
                                             "propose B' y=3",
                                             "propose C x=4",
                                             "fire B' election",
                                             "fire B election",
                                             "fire C election",
                                             "play B",
                                             "play B off",
                                             "send all",
                                             "honest B",
                                             "honest B'",
                                             "snapshot B'",
                                             "snapshot A",
                                             "fire k1 timeout",
                                             "withhold every message B>A",
                                             "lie every message B'>all request",
                                             "lie every message B>clients wrong-reply"};
  static constexpr const char* kVerbs[] = {"send ", "withhold ", "duplicate ", "drop ", "deliver ", "lie "};
  static constexpr const char* kLies[] = {" request", " next-view", " next-index", " forge C",
                                          " omit-certificate"};
  std::vector<uint64_t> ids;
  for (const World::Flight* flight : world.flights())
    if (!world.is_correct(flight->info.from)) ids.push_back(flight->info.id);
  for (const TrayMessage& message : world.traitors()->tray())
    if (message.is_held()) ids.push_back(message.info.id);
  if (ids.empty() || rng.below(3) != 0) return kActions[rng.below(std::size(kActions))];
  const std::string verb = kVerbs[rng.below(std::size(kVerbs))];
  const uint64_t id = ids[rng.below(ids.size())];
  return concat(verb, id, verb == "lie " ? kLies[rng.below(std::size(kLies))] : "");
}

TEST_CASE("twins: every protocol runs on under random treachery, and a copy replays it exactly") {
  constexpr uint64_t kSeeds = 6;
  for (const Protocol<Command>* protocol : protocols())
    for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
      INFO(std::string(protocol->info().id), " seed ", seed);
      WorldConfig config = cluster_of(seed % 2 == 0 ? 4 : 3);
      config.clients.push_back({.server = kA, .timeout_us = 300'000});
      if (seed % 3 == 0) config.disk = {1000, 3000};
      Bench bench(protocol->info().id, config, seed);
      bench.act("byzantine B");
      World replay = bench.world;
      Rng rng(seed);
      uint32_t performed = 0;
      for (int round = 0; round < 80; ++round) {
        const Action action = parsed(random_treachery(bench.world, rng));
        const World snapshot = bench.world;
        const uint64_t hash = snapshot.state_hash();
        // The replay is never asked for what is refused.
        if (bench.world.perform(action, EventKind::action, &bench.ledger)) {
          REQUIRE(replay.perform(action));
          ++performed;
        }
        for (uint64_t steps = rng.below(25); steps > 0; --steps)
          REQUIRE(bench.world.step(&bench.ledger) == replay.step());
        REQUIRE(bench.world.state_hash() == replay.state_hash());
        REQUIRE(snapshot.state_hash() == hash);
        if (round % 8 != 0) continue;
        for (const MessageView& message : bench.seen().messages)
          REQUIRE(bench.ledger.states.at(message.id) == message.tray);
      }
      CHECK(performed > 20);
    }
}

}  // namespace test_twins
