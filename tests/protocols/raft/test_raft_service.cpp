// What a host owes its clients: the end of each proposal and read, also where entries are equal, servers
// restart, or a hundred thousand wait at once.
#include <doctest/doctest.h>

#include "raft/service.h"
#include "raft_cluster.h"

using namespace paxoscope;
using namespace paxoscope::raft;

namespace {

using TestService = Service<Word>;

/// Servers 1 and 2 of three; server 1 leads. What one sends arrives at the other when the test says so.
struct Two {
  TestService leader = started(1, storage_of({}, 0));
  TestService follower = started(2, storage_of({}, 0));
  std::vector<TestMessage> flying;

  static TestService started(ServerId id, TestStorage storage) {
    auto service = TestService::with(config_of(id, 3), std::move(storage));
    REQUIRE(service);
    return std::move(*service);
  }
  Two() {
    leader.server().fire_election();
    settle();
    REQUIRE(leader.server().is_leader());
  }
  void collect() {
    leader.take_outgoing(flying);
    follower.take_outgoing(flying);
  }
  void settle() {
    for (collect(); !flying.empty(); collect()) {
      std::vector<TestMessage> arriving;
      arriving.swap(flying);
      for (const TestMessage& m : arriving)
        if (m.to < 3) (m.to == 1 ? leader : follower).server().handle(m);
    }
  }
};

std::vector<News<Word>> settled(TestService& service) {
  std::vector<News<Word>> out;
  service.take_settled(out);
  return out;
}

}  // namespace

TEST_SUITE("raft: the ends of proposals and reads") {
  TEST_CASE("of two equal entries one is committed: the proposal of the other one, which was lost, is not") {
    Two two;
    const uint64_t lost = *two.follower.propose_command(Word{7});
    two.collect();
    two.flying.clear();
    const uint64_t other = *two.leader.propose_command(Word{7});
    two.settle();
    const auto ends = settled(two.leader);
    REQUIRE(ends.size() == 1);
    CHECK(ends[0].number == other);
    CHECK(ends[0].fate == Fate::decided);
    CHECK(two.follower.server().commit_index() == ends[0].index);
    CHECK(settled(two.follower).empty());
    for (uint32_t i = 0; i < TestService::kPatience; ++i) {
      two.leader.tick(two.leader.server().config().election_ticks);
      two.settle();
      two.follower.tick(two.follower.server().config().election_ticks);
    }
    const auto later = settled(two.follower);
    REQUIRE(later.size() == 1);
    CHECK(later[0].number == lost);
    CHECK(later[0].fate == Fate::unknown);
  }

  TEST_CASE("forwarded proposals end in the order of the log, each at its own entry") {
    Two two;
    const uint64_t first = *two.follower.propose_command(Word{7});
    two.collect();
    std::vector<TestMessage> late;
    late.swap(two.flying);
    REQUIRE(two.follower.read_command());
    const uint64_t second = *two.follower.propose_command(Word{7});
    two.settle();
    for (const TestMessage& m : late) two.leader.server().handle(m);
    for (const TestMessage& m : late) two.leader.server().handle(m);  // the network's own copy
    two.settle();
    std::vector<News<Word>> ends = settled(two.follower);
    std::erase_if(ends, [](const News<Word>& end) { return end.fate == Fate::readable; });
    REQUIRE(ends.size() == 2);
    CHECK(ends[0].number == second);
    CHECK(ends[0].index == 2);
    CHECK(ends[1].number == first);
    CHECK(ends[1].index == 3);
    CHECK(two.leader.server().commit_index() == 4);
    CHECK(two.follower.unsettled() == 0);
  }

  TEST_CASE("what a server proposed before it started again is not taken for what it proposes now") {
    Two two;
    REQUIRE(two.follower.propose_command(Word{7}));
    two.collect();
    std::vector<TestMessage> late;
    late.swap(two.flying);
    two.follower = Two::started(2, two.follower.server().storage());
    two.leader.tick(two.leader.server().config().heartbeat_ticks);
    two.settle();
    REQUIRE(two.follower.propose_command(Word{7}));
    two.collect();
    two.flying.clear();
    for (const TestMessage& m : late) two.leader.server().handle(m);
    two.settle();
    CHECK(two.follower.server().commit_index() == 2);
    CHECK(settled(two.follower).empty());
  }

  TEST_CASE("a proposal is forwarded once the incarnation in its origin is durable: the next start must not use it again") {
    TestServer server = server_of(config_of(2, 3), storage_of({1}, 1, 0, false));
    server.handle(message_of(1, 2, 1, Heartbeat{1, 0, 0, true}));
    REQUIRE(server.propose(Word{7}));
    CHECK(find_body<Forward<Word>>(sent_by(server), 1) == nullptr);
    server.storage().state.set_durable(server.storage().state.written());
    server.storage_progress();
    const auto sent = sent_by(server);
    REQUIRE(find_body<Forward<Word>>(sent, 1) != nullptr);
    CHECK(find_body<Forward<Word>>(sent, 1)->origin == Origin{2, 1, 1});
  }

  TEST_CASE("a hundred thousand proposals and reads that wait at once all end") {
    constexpr uint32_t kMany = 100'000;
    Two two;
    for (uint32_t i = 0; i < kMany; ++i) REQUIRE(two.follower.propose_command(Word{i}));
    for (uint32_t i = 0; i < kMany; ++i) REQUIRE(two.follower.read_command());
    size_t ends = 0;
    while (two.follower.unsettled() != 0) {
      two.collect();
      REQUIRE_FALSE(two.flying.empty());
      std::vector<TestMessage> arriving;
      arriving.swap(two.flying);
      for (const TestMessage& m : arriving) {
        if (m.to < 3) (m.to == 1 ? two.leader : two.follower).server().handle(m);
        ends += settled(two.follower).size();
      }
    }
    CHECK(ends == 2 * kMany);
  }
}
