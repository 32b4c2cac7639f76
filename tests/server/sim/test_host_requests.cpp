// The parts of the host that order requests and schedule WAL writes, each by itself.
#include <doctest/doctest.h>

#include "host_fakes.h"

namespace test_host_requests {

using namespace host_fakes;

constexpr Epoch kFirstLeader{.number = 1, .owner = 2}, kSecondLeader{.number = 2, .owner = 3};

struct Writer {
  explicit Writer(size_t max_bytes = 1'000)
      : writes({1, 5, false, max_bytes, 1'000}, outcomes.replies, paths) {}

  void add(const std::string& name, int64_t deadline_ms = 100) {
    writes.add(name, outcomes.of(name), deadline_ms);
  }
  /// Returns the new proposals, each as "entry sequence<predecessor".
  std::string propose(const Epoch& leader) {
    writes.propose(replica, leader);
    std::string text;
    for (; shown < replica.proposals.size(); ++shown) {
      const std::string& entry = replica.proposals[shown];
      text += text.empty() ? "" : ", ";
      WriteHeader header;
      REQUIRE(entry.front() == kNumberedEntry);
      REQUIRE(decode_exactly(entry.substr(1, kWriteHeaderBytes), header));
      text += entry.substr(1 + kWriteHeaderBytes) + " " + std::to_string(header.id.sequence) + "<" +
              std::to_string(header.predecessor);
    }
    return text;
  }

  Outcomes outcomes;
  PathCounters paths;
  RecordingReplica replica;
  WriteSequencer writes;
  size_t shown = 0;
};

TEST_CASE("host: a backlog that timed out admits no write until the log progresses") {
  Writer writer(10'000);
  writer.add(std::string(1'001, 'x'));
  REQUIRE(writer.propose(kFirstLeader) != "");
  writer.writes.expire(100, true);
  writer.add("a", 200);
  writer.add("b", 200);
  CHECK(writer.propose(kFirstLeader) == "");
  writer.writes.leader_reconnected();
  CHECK(writer.propose(kFirstLeader) == "");
  CHECK(writer.propose(kSecondLeader) == "");
  CHECK(writer.writes.waits_for_backlog());
  writer.writes.log_progressed();
  CHECK(writer.propose(kSecondLeader) == "a 2<0, b 3<2");
  CHECK_FALSE(writer.writes.waits_for_backlog());
}

TEST_CASE("host: numbered writes are proposed again, in order, after a leader change") {
  Writer writer;
  for (const char* name : {"a", "b", "c"}) writer.add(name);
  CHECK(writer.writes.deadline_ms() == kImmediately);
  CHECK(writer.propose({}) == "");
  CHECK(writer.writes.deadline_ms() == 100);
  CHECK(writer.propose(kFirstLeader) == "a 1<0, b 2<1, c 3<2");
  writer.writes.write_applied(1, "reply");
  CHECK(writer.outcomes.take() == "a done");
  CHECK(writer.outcomes.last == "reply");
  writer.add("d");
  CHECK(writer.propose(kSecondLeader) == "b 2<0, c 3<2, d 4<3");
  CHECK_FALSE(writer.writes.hear({.number = 2, .fate = Fate::never}));  // It concerns the first copy of b.
  CHECK(writer.propose(kSecondLeader) == "");
  CHECK(writer.paths[HostPath::write_retried] == 2);
}

TEST_CASE("host: an unanswered write is retried only after the entries that may include it") {
  Writer writer;
  writer.add("a");
  writer.propose(kFirstLeader);
  CHECK(writer.writes.hear({.number = 1, .fate = Fate::unknown}));
  writer.writes.observe_log(3, 5);
  CHECK(writer.propose(kFirstLeader) == "");
  SUBCASE("they are applied without it") {
    writer.writes.observe_log(5, 8);
    CHECK(writer.propose(kFirstLeader) == "a 1<0");
  }
  SUBCASE("the leader changes") CHECK(writer.propose(kSecondLeader) == "a 1<0");
  SUBCASE("it is among them") {
    writer.add("b");
    CHECK(writer.propose(kFirstLeader) == "b 2<1");
    writer.writes.write_applied(1, "");
    writer.writes.observe_log(5, 8);
    CHECK(writer.propose(kFirstLeader) == "");
  }
}

TEST_CASE("host: a write that times out is unknown only if a copy of it can still commit") {
  Writer writer;
  writer.add("skipped");
  writer.add("lost");
  writer.propose(kFirstLeader);
  CHECK(writer.writes.hear({.number = 1, .fate = Fate::decided, .index = 9}));
  writer.writes.settle(9);
  writer.writes.expire(99, false);
  CHECK(writer.outcomes.take() == "");
  writer.writes.expire(100, false);
  CHECK(writer.outcomes.take() == "skipped no_leader, lost unknown");
  CHECK(writer.writes.has_abandoned_write(1));
  CHECK_FALSE(writer.writes.has_abandoned_write(2));
}

TEST_CASE("host: flow control holds writes back, and a full disk refuses only those that were not proposed") {
  Writer writer(5);
  for (const char* name : {"aaa", "bbb", "ccc"}) writer.add(name);
  CHECK(writer.propose(kFirstLeader) == "aaa 1<0");
  writer.writes.write_applied(1, "");
  CHECK(writer.writes.deadline_ms() == kImmediately);
  CHECK(writer.propose(kFirstLeader) == "bbb 2<0");
  writer.writes.reject_unsent({Ending::Kind::full, "no space"});
  writer.writes.shut_down();
  CHECK(writer.outcomes.take() == "aaa done, ccc full, bbb unknown");
}

TEST_CASE("host: a write that an installed snapshot includes is not proposed again") {
  Writer writer;
  writer.add("a");
  writer.add("b");
  writer.propose(kFirstLeader);
  writer.writes.snapshot_installed(1);
  CHECK(writer.outcomes.take() == "a unknown");
  CHECK(writer.propose(kSecondLeader) == "b 2<0");
}

TEST_CASE("host: a read is retried if it is lost, and waits until its index has been applied") {
  Outcomes outcomes;
  PathCounters paths;
  RecordingReplica replica;
  AppliedReplies applied;
  UnorderedRequests requests({.reads_beside_log = true}, outcomes.replies, paths);
  requests.add("", outcomes.of("read"), 100);
  requests.add("entry", outcomes.of("entry"), 100);
  requests.submit(replica, true);
  requests.hear({.number = 1, .fate = Fate::unknown});
  requests.hear({.number = 2, .fate = Fate::unknown});
  CHECK(outcomes.take() == "entry unknown");
  requests.submit(replica, true);
  requests.hear({.number = 3, .fate = Fate::readable, .index = 7});
  requests.settle(6, applied);
  CHECK(outcomes.take() == "");
  requests.settle(7, applied);
  CHECK(outcomes.take() == "read done");
  CHECK(requests.deadline_ms() == kNoDeadline);
}

TEST_CASE("host: a stream runs one request at a time, even after one has timed out") {
  Outcomes outcomes;
  PathCounters paths;
  RecordingReplica replica;
  UnorderedRequests requests({.has_log = false}, outcomes.replies, paths);
  RequestStreams streams(
      [&](uint64_t stream, std::string entry, NodeCore::Done done) {
        requests.add(std::move(entry), std::move(done), 100, stream);
      },
      paths);
  for (const char* name : {"a", "b", "c"}) streams.add(1, name, outcomes.of(name));
  requests.submit(replica, true);
  requests.hear({.number = 1, .fate = Fate::decided});
  CHECK(outcomes.take() == "a done");
  requests.submit(replica, true);
  requests.expire(100, true);
  CHECK(outcomes.take() == "b unknown, c never");
  streams.add(1, "d", outcomes.of("d"));
  requests.submit(replica, true);
  CHECK(replica.proposals.size() == 2);
  requests.hear({.number = 2, .fate = Fate::decided});
  requests.submit(replica, true);
  CHECK(replica.proposals.back() == "d");
}

TEST_CASE("host: calls are found by the replica's numbers, in any order") {
  Calls calls;
  for (const uint64_t number : {5, 9, 7})
    calls.asked(calls.add({.entry = "x", .done = [](const Ending&) {}}), number);
  CHECK(calls.take_number(6) == 0);
  CHECK(calls.take_number(7) == 3);
  CHECK(calls.take_number(7) == 0);
  calls.end(1);
  CHECK(calls.take_number(5) == 0);
  CHECK(calls.take_number(9) == 2);
}

/// A server that is alone in its cluster, and the records that its scheduler has produced. It runs OmniPaxos,
/// which asks for a write when only its decided index has changed.
struct LoneServer {
  LoneServer() {
    const Protocol<Payload>& protocol = *find_server_protocol(server_protocols(), "omnipaxos");
    metadata.identity.protocol = protocol.info().id;
    replica = *protocol.start({.id = 1, .members = 1, .synchronous = false}, *protocol.empty());
    for (int i = 0; i < 30; ++i) {
      replica->tick(50);
      if (is_due(now += 1'000)) write();
    }
    is_due(now += 1'000);
    wal.take_idle_mark(now);
  }
  bool is_due(int64_t now_ms) {
    replica->take(output);
    return wal.is_due(replica->durable(), output.write, now_ms);
  }
  WalWrite begin(size_t room = SIZE_MAX) {
    return wal.begin(replica->durable(), output.write, room, [this] { return metadata; });
  }
  WalWrite::Kind write(size_t room = SIZE_MAX) {
    const WalWrite begun = begin(room);
    REQUIRE(recovered.replay(begun.record, begun.kind != WalWrite::Kind::changes, server_protocols()));
    CHECK((recovered.durable->bytes() == replica->durable().bytes()));
    replica->completed(wal.completed(now));
    return begun.kind;
  }

  PathCounters paths;
  WalScheduler wal{1'000, paths};
  ServerMetadata metadata{three_servers()};
  std::unique_ptr<Replica<Payload>> replica;
  Output<Payload> output;
  RecoveredState recovered;
  int64_t now = 0;
};

TEST_CASE("host: an entry is written at once, and the commit index alone only when the WAL is idle") {
  LoneServer server;
  REQUIRE(server.replica->facts().leads);
  CHECK_FALSE(server.is_due(server.now));
  REQUIRE(server.replica->propose(Payload("entry")));
  REQUIRE(server.is_due(server.now));
  CHECK(server.write() == WalWrite::Kind::changes);
  CHECK_FALSE(server.is_due(server.now + WalScheduler::kIdleMs - 1));
  REQUIRE(server.is_due(server.now += WalScheduler::kIdleMs));
  CHECK(server.write(0) == WalWrite::Kind::rotation);
  CHECK(server.recovered.durable->facts().decided == server.replica->facts().length);
  CHECK_FALSE(server.wal.take_idle_mark(server.now));
  CHECK(server.wal.take_idle_mark(server.now + WalScheduler::kIdleMs));
  CHECK_FALSE(server.wal.take_idle_mark(server.now + 1'000));
}

TEST_CASE("host: after a full disk the server stays paused until a checkpoint with the metadata is durable") {
  LoneServer server;
  server.metadata.restore.awaited = true;
  server.wal.metadata_changed();
  REQUIRE(server.is_due(server.now));
  server.begin();
  CHECK(server.wal.stored() == nullptr);
  server.wal.found_disk_full("no space", server.now);
  CHECK(server.wal.pause_reason() == "no space");
  CHECK_FALSE(server.is_due(server.now + 999));
  REQUIRE(server.is_due(server.now + 1'000));
  CHECK(server.write() == WalWrite::Kind::rewrite);
  CHECK_FALSE(server.wal.paused());
  CHECK(server.recovered.metadata.restore.awaited);
}

TEST_CASE("host: a WAL record that is cut short or comes too early is refused") {
  RecoveredState state;
  const ServerMetadata metadata{three_servers()};
  CHECK(state.replay(encode_changes(&metadata, ""), false, server_protocols()).error().text ==
        "its first record is missing");
  const std::string checkpoint = encode_checkpoint(metadata, server_protocols().front()->empty()->bytes());
  CHECK(state.replay(checkpoint.substr(0, checkpoint.size() - 1), true, server_protocols()).error().text ==
        "a record cannot be decoded");
}

TEST_CASE("host: rounds share one posted job, and only an earlier deadline replaces the timer") {
  FakeRuntime runtime;
  int rounds = 0;
  RoundScheduler scheduler(runtime, [&] { ++rounds; });
  scheduler.wake();
  scheduler.wake_at(kImmediately);
  runtime.run_jobs();
  CHECK(rounds == 1);
  for (const int64_t deadline : {int64_t{50}, int64_t{60}, kNoDeadline, int64_t{0}})
    scheduler.wake_at(deadline);
  CHECK(runtime.timers == std::vector<int64_t>{50, 1});
}

}  // namespace test_host_requests
