// Entries that take time to write and to send.
#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <vector>

#include "host_fakes.h"
#include "multipaxos/multipaxos.h"
#include "multipaxos/slot_changes.h"
#include "node/host/common/replica_clock.h"
#include "node/host/peers/repeat_filter.h"
#include "running_cluster.h"

namespace large_entries_test {

using namespace paxoscope::native;
using namespace running_cluster;

using Acceptor = multipaxos::MultiPaxos<Payload>;
using Message = multipaxos::Message<Payload>;

/// Three Multi-Paxos servers as a host configures them. Server 1 leads.
struct Trio {
  Trio() {
    for (ServerId id = 1; id <= 3; ++id)
      servers.emplace_back(multipaxos::Config{.id = id,
                                              .members = 0b111,
                                              .promises = 2,
                                              .accepts = 2,
                                              .election_ticks = 10'000,
                                              .offers_again = false},
                           multipaxos::Storage<Payload>());
    at(1).campaign();
    deliver();
  }
  Acceptor& at(ServerId id) { return servers[id - 1]; }
  /// Delivers messages until none is left, except those for which `is_lost` holds.
  template <class IsLost>
  void deliver(IsLost is_lost) {
    for (std::vector<Message> sent(1); !sent.empty();) {
      sent.clear();
      for (Acceptor& server : servers) server.take_outgoing(sent);
      for (const Message& message : sent)
        if (!is_lost(message)) at(message.to).handle(message);
    }
  }
  void deliver() {
    deliver([](const Message&) { return false; });
  }

  std::vector<Acceptor> servers;
};

template <class Body>
bool is(const Message& message) {
  return std::holds_alternative<Body>(message.body);
}

std::string bytes_of(const multipaxos::Storage<Payload>& storage) {
  ByteWriter out;
  out.value(storage);
  return out.take();
}

TEST_CASE("large entries: Multi-Paxos writes a value once, however often it is accepted") {
  constexpr size_t kValueBytes = 10'000;
  Trio trio;
  multipaxos::Storage<Payload> written = trio.at(2).storage(), replayed = written;
  const auto write = [&] {
    const std::string record = multipaxos::encode_slot_changes(written, trio.at(2).storage());
    written = trio.at(2).storage();
    for (size_t length = 0; length < record.size(); length += 1 + length / 8) {
      multipaxos::Storage<Payload> scratch = replayed;
      CHECK_FALSE(multipaxos::apply_slot_changes(scratch, record.substr(0, length)));
    }
    REQUIRE(multipaxos::apply_slot_changes(replayed, record));
    CHECK(bytes_of(replayed) == bytes_of(written));
    return record.size() / kValueBytes;
  };
  for (const char letter : {'a', 'b', 'c'}) {
    REQUIRE(trio.at(1).propose(Payload(std::string(kValueBytes, letter))));
    trio.deliver(is<multipaxos::Accepted>);
    CHECK(write() == 1);
  }
  trio.at(3).campaign();
  trio.deliver(is<multipaxos::Accepted>);
  CHECK(write() == 0);
  trio.at(1).campaign();
  trio.deliver();
  REQUIRE(trio.at(2).decided() == 3);
  CHECK(write() == 0);
}

TEST_CASE("large entries: a Multi-Paxos follower catches up by size, without waiting for heartbeats") {
  for (const auto& [count, bytes, answers] : {std::tuple{1'000, 10, 1}, {6, 1 << 20, 3}}) {
    Trio trio;
    for (int i = 0; i < count; ++i) REQUIRE(trio.at(1).propose(Payload(std::string(bytes, 'x'))));
    trio.deliver([](const Message& message) { return message.to == 3; });
    trio.at(1).beat();
    int learnt = 0;
    trio.deliver([&](const Message& message) {
      learnt += is<multipaxos::Learnt<Payload>>(message) ? 1 : 0;
      return false;
    });
    CHECK(trio.at(3).decided() == count);
    CHECK(learnt == answers);
  }
}

TEST_CASE("large entries: a Multi-Paxos leader with a backlog loses no proposal that is still pending") {
  Trio trio;
  // The followers' proposals fill the window and the queue, and the leader's own come on top.
  for (const ServerId id : {2, 3, 1}) {
    for (size_t i = 0; i < Acceptor::kMostRequests; ++i) REQUIRE(trio.at(id).propose(Payload("x")));
    trio.deliver(is<multipaxos::Accept<Payload>>);
  }
  for (int resends = 0; resends < 10; ++resends) {
    trio.at(1).tick(trio.at(1).config().resend_ticks);
    trio.deliver();
  }
  for (const Acceptor& server : trio.servers) CHECK(server.requests().empty());
}

TEST_CASE("large entries: a Multi-Paxos follower gives up its proposals when its leader has a new ballot") {
  Trio trio;
  REQUIRE(trio.at(2).propose(Payload("x")));
  trio.deliver(is<multipaxos::Forward<Payload>>);
  trio.at(1).campaign();
  trio.deliver();
  CHECK(trio.at(2).requests().empty());
}

TEST_CASE("large entries: a Multi-Paxos follower soon gives up a lost proposal, but not a slow one") {
  Trio trio;
  REQUIRE(trio.at(2).propose(Payload("x")));
  size_t pending = 0;
  SUBCASE("it was lost") trio.deliver(is<multipaxos::Forward<Payload>>);
  SUBCASE("it waits for a quorum") {
    trio.deliver(is<multipaxos::Accepted>);
    pending = 1;
  }
  trio.at(2).tick(trio.at(2).config().resend_ticks);
  trio.deliver(is<multipaxos::Accepted>);
  CHECK(trio.at(2).requests().size() == pending);
}

TEST_CASE("large entries: a message is a repeat only while the same kind with the same entry is queued") {
  const Payload entry("value"), equal("value");
  RepeatFilter filter;
  filter.record(1, entry, 100, {.sent = 7});
  filter.update({.sent = 8, .queued = 2});
  CHECK(filter.is_repeat(1, Payload(entry), 100));
  CHECK_FALSE(filter.is_repeat(2, entry, 100));
  CHECK_FALSE(filter.is_repeat(1, equal, 100));
  SUBCASE("it leaves") filter.update({.sent = 8, .queued = 1});
  SUBCASE("the link is replaced") filter.update({.sent = 1, .queued = 1});
  CHECK_FALSE(filter.is_repeat(1, entry, 100));
  CHECK(filter.empty());
}

TEST_CASE("large entries: a message that adds entries is a repeat only if its original is long") {
  constexpr size_t kLong = RepeatFilter::kShortBytes;
  const Payload entry("value");
  RepeatFilter filter;
  filter.record(1, entry, 100, {.sent = 1});
  filter.update({.sent = 1, .queued = 1});
  CHECK_FALSE(filter.is_repeat(1, entry, kLong));
  filter.record(1, entry, kLong, {.sent = 2});
  filter.update({.sent = 2, .queued = 2});
  CHECK(filter.is_repeat(1, entry, kLong + 1));
  filter.update({.sent = 2, .queued = 1});
  CHECK(filter.is_repeat(1, entry, kLong + 1));
}

TEST_CASE("large entries: a follower's clock is paused only while bytes keep arriving") {
  host_fakes::FakeNetwork network;
  PathCounters paths;
  ReplicaClock clock(200, network, paths);
  CHECK(clock.take_ticks(50) == 5);
  clock.pause_for(1, 60);
  clock.pause_for(1, 140);
  CHECK(clock.take_ticks(150) == 1);
  SUBCASE("the message is complete") {
    clock.resume(170);
    CHECK(clock.take_ticks(300) == 13);
  }
  SUBCASE("the sender has fallen silent") CHECK(clock.take_ticks(300) == 6);
  SUBCASE("the connection has closed") {
    network.reachable = 0;
    CHECK(clock.take_ticks(300) == 15);
  }
  CHECK(clock.take_ticks(400) == 10);
}

TEST_CASE("large entries: an isolated follower catches up over a slow link, with every protocol") {
  for (const Protocol<Payload>* protocol : server_protocols()) {
    if (!protocol->info().traits.has_log) continue;
    CAPTURE(std::string(protocol->info().id));
    // A value takes 0.4 election timeouts to send, and all that the follower has missed takes twenty.
    Testbed testbed({.protocol = protocol, .seed = 1, .bandwidth = {.link = 1'000'000}});
    const ServerSettings settings{.election_ms = 100,
                                  .timeout_ms = 5'000,
                                  .snapshot_bytes = 10'000'000,
                                  .peer_queue_bytes = 10'000'000};
    testbed.cluster.found({settings, settings, settings});
    REQUIRE(testbed.insist("a write", [&] { return serves_write(testbed, 0); }));
    testbed.sleep(kSecond);  // With ballot leader election, the servers agree only after a few rounds.
    const MachineId leader = testbed.cluster.status(0).value_or(NodeStatus{}).leader - 1;
    const MachineId follower = (leader + 1) % 3;
    testbed.cluster.schedule(
        {.kind = FaultKind::isolate, .at = testbed.now(), .duration = 1'000 * kSecond, .pick = follower});
    for (int i = 0; i < 50; ++i) {
      const CommandWords set{"SET", "key", std::string(40'000, 'x')};
      REQUIRE(testbed.insist("a large write", [&] {
        return testbed.call(leader, {set}, 5 * kSecond).type == ServerReply::Type::status;
      }));
    }
    testbed.sleep(5 * kSecond);
    testbed.cluster.heal();
    CHECK(testbed.wait_for([&] { return serves_write(testbed, follower); }, 10 * kSecond));
    // Its backlog must not keep the cluster busy either.
    const auto epoch = [&] { return testbed.cluster.status(follower).value_or(NodeStatus{}).epoch; };
    const Epoch settled = epoch();
    testbed.sleep(5 * kSecond);
    CHECK(epoch() == settled);
    CHECK(testbed.call(follower, {{"SET", "key", "small"}}, kSecond / 2).type == ServerReply::Type::status);
  }
}

TEST_CASE("large entries: a removed server's elections do not keep a long message from arriving") {
  for_protocols_with(&ProtocolTraits::removed_must_stop, [](const Protocol<Payload>* protocol) {
    const ServerSettings settings{.election_ms = 150, .timeout_ms = 20'000, .snapshot_bytes = 10'000'000};
    ServerSettings patient = settings;
    patient.election_ms = 2'000;
    RunningCluster test(protocol, 1, {settings, patient, settings}, {.link = 1'000'000});
    test.write(2);
    REQUIRE(test.call(0, {{"LEAD", "1"}}, kSecond).text == "1 2 3");
    test.cluster.crash(2);
    REQUIRE(test.call(0, {{"MEMBERS", "REMOVE", "3"}}, 5 * kSecond).text == "1 2");
    // Only server 1 gets these entries, which take five election timeouts to send. No leader can tell server
    // 3 to exit before they are committed.
    test.cluster.crash(1);
    for (int i = 0; i < 20; ++i) test.send(0, {"SET", "key", std::string(40'000, 'x')});
    test.sleep(kSecond);
    test.cluster.crash(0);
    for (const MachineId machine : {2, 1, 0}) test.cluster.start(machine, test.cluster.launch(machine));
    CHECK(test.wait_for([&] { return test.id_on(0) == 1 && serves_write(test, 0); }, 20 * kSecond));
  });
}

}  // namespace large_entries_test
