// The parts of the host that take, transfer and restore snapshots, each by itself.
#include <doctest/doctest.h>

#include "host_fakes.h"
#include "node/host/state/restored_positions.h"

namespace test_host_snapshots {

using namespace host_fakes;
using Strings = std::vector<std::string>;

/// A host's replicated state and snapshots, with a snapshot due every 100 bytes and 30 bytes retained.
struct Server {
  std::string apply(const std::string& entry) { return state.apply_next(entry).value().reply; }
  void grow_wal(uint64_t bytes) {
    snapshots.wal_write_began({WalWrite::Kind::changes, "", bytes});
    snapshots.maintain(replica);
    runtime.run_jobs();
  }
  void save() {
    snapshots.save(outcomes.of("save"));
    runtime.run_jobs();
  }
  /// Receives a message that names the snapshot at index 5. Returns the server that it now fetches from.
  ServerId fetch(ServerId from = 2) {
    ReceivedMessage received;
    received.message.from = from;
    REQUIRE_FALSE(snapshots.is_available(5, received));
    if (answers_probes) answer_probe(from);
    return snapshots.fetcher().source();
  }
  /// Does nothing unless the last request was a probe.
  void answer_probe(ServerId from = 2) {
    PartRequest request;
    REQUIRE(decode_exactly(network.records.back(), request));
    if (request.position == kProbeIndex) snapshots.fetcher().receive(from, {request, false, {}});
  }
  void time_out() { snapshots.fetcher().check_timeout(snapshots.fetcher().deadline_ms()); }
  void receive(uint64_t number, std::string_view part) {
    snapshots.fetcher().receive(2, {{5, number}, true, part});
    runtime.run_jobs();
  }
  /// Returns the part that the sender answers with, or "unknown".
  std::string serve(LogIndex index, uint64_t number) {
    snapshots.sender().answer(2, {index, number}, runtime.time_ms);
    PartAnswer answer;
    REQUIRE(decode_exactly(network.records.back(), answer));
    return answer.known ? std::string(answer.part) : "unknown";
  }

  bool answers_probes = true;
  FakeRuntime runtime;
  FakeNetwork network;
  FakeStorage storage;
  TextMachine machine;
  RecordingReplica replica;
  Outcomes outcomes;
  PathCounters paths;
  LogSink log = [](const std::string&) {};
  DiskQueue disk{storage, runtime, [] {}, [](const StorageError&) {}};
  Roster roster{three_servers(), paths};
  ReplicatedState state{machine, roster, paths};
  SnapshotManager snapshots{
      {runtime, network, storage, machine}, {100, 30}, disk, state, outcomes.replies, log, paths};
};

TEST_CASE("host: a late snapshot part is requested again at growing intervals") {
  Server rig;
  rig.fetch();
  std::vector<int> repeats;
  for (int timeout = 1; timeout <= 24; ++timeout) {
    const size_t sent = rig.network.records.size();
    rig.time_out();
    if (rig.network.records.size() != sent) repeats.push_back(timeout);
  }
  CHECK(repeats == std::vector{1, 2, 4, 8, 16, 24});
}

std::string backup_part(uint64_t number, std::string_view bytes) {
  return encode_entry(kBrought, BroughtPart{number, bytes});
}

std::string backup_header() {
  ByteWriter bytes;
  bytes.value(HostPart{10, kMinRestoreGap, 1, {}});
  return bytes.take();
}

TEST_CASE("host: the log is compacted to a snapshot once enough of it has followed") {
  Server server;
  server.apply("ea");
  server.grow_wal(99);
  CHECK(server.storage.snapshots.empty());
  server.grow_wal(1);
  CHECK(server.storage.snapshots.at(1).back() == "a");
  server.grow_wal(29);
  CHECK(server.replica.compactions.empty());
  server.grow_wal(1);
  server.grow_wal(1);
  CHECK(server.replica.compactions == std::vector<LogIndex>{1});
}

TEST_CASE("host: the log that follows a snapshot is kept for a peer that is fetching it, within a bound") {
  Server server;
  LaggingPeers& lagging = server.snapshots.lagging_peers();
  server.apply("ea");
  server.grow_wal(100);
  server.grow_wal(30);
  lagging.offered(2, 1);
  lagging.probed_by(2);
  server.apply("eb");
  server.grow_wal(70);
  REQUIRE(server.storage.snapshots.contains(2));
  server.apply("ec");
  server.grow_wal(30 + 800 - 1);
  const uint64_t sent = server.serve(1, 0).size() + server.serve(1, 1).size();
  server.grow_wal(sent);
  CHECK(server.replica.compactions == std::vector<LogIndex>{1});
  CHECK_FALSE(server.storage.snapshots.contains(3));

  SUBCASE("the log outgrows the bound") server.grow_wal(1);
  SUBCASE("the peer has applied what the next snapshot covers") lagging.progressed(2, 2, 3);
  SUBCASE("the peer makes no progress") {
    server.runtime.time_ms += 29'999;
    lagging.progressed(2, 1, 3);
    ++server.runtime.time_ms;
  }
  server.grow_wal(0);
  CHECK(server.replica.compactions == std::vector<LogIndex>{1, 2});
}

TEST_CASE("host: no log is kept for a peer that has not reacted to a snapshot, or has caught up") {
  Server server;
  LaggingPeers& lagging = server.snapshots.lagging_peers();
  lagging.offered(2, 1);
  CHECK(lagging.needs().empty());
  lagging.probed_by(2);
  lagging.progressed(2, 5, 20);
  lagging.progressed(2, 19, 30);
  CHECK(lagging.needs().at(0).after == 19);
  lagging.progressed(2, 30, 40);
  CHECK(lagging.needs().empty());
}

TEST_CASE("host: however slow a peer is, the log that is kept for it spans at most 24 intervals") {
  SnapshotCatalog catalog(100, 30);
  catalog.written(1, true);
  catalog.wal_grew(2'000);
  catalog.compacted(1);  // The peer has passed it.
  catalog.began();
  catalog.written(2, true);
  const std::vector<SnapshotCatalog::Need> needs{{1, 1'000'000}};
  catalog.wal_grew(399);
  CHECK(catalog.due_compaction(needs) == std::nullopt);
  catalog.wal_grew(1);
  CHECK(catalog.due_compaction(needs) == 2);
}

TEST_CASE("host: a relayed snapshot replaces only those that neither the log nor a transfer needs") {
  SnapshotCatalog catalog(100, 30);
  const auto fetch = [&](LogIndex index, bool only_relayed) {
    catalog.fetched(index);
    catalog.delivered(index, only_relayed);
  };
  const auto deleted = [&](const std::set<LogIndex>& in_use) {
    std::string ranges;
    for (const SnapshotCatalog::Range& range : catalog.drop_replaced(in_use))
      append_item(ranges, " ", range.after, "-", range.before);
    return ranges;
  };
  catalog.loaded(10);  // The log begins with this one.
  fetch(20, true);
  fetch(30, false);           // A Promise holds this one.
  catalog.written(35, true);  // A backup.
  fetch(40, true);
  fetch(50, true);
  catalog.loaded(50);
  catalog.written(55, true);
  fetch(60, true);
  CHECK(deleted({40}) == "0-10 10-30 30-40 40-55 55-60");
  CHECK_FALSE(catalog.has_new_relayed());
  CHECK_FALSE(catalog.has(20));
  // Another server may still ask for an older one that was passed on to it.
  fetch(45, true);
  CHECK(deleted({}) == "0-10 10-30 30-45 45-55 55-60");
}

TEST_CASE("host: frequent backups do not keep the log from being compacted") {
  Server server;
  for (int i = 0; i < 5; ++i) {
    server.apply("ea");
    server.save();
    server.grow_wal(10);
  }
  CHECK(server.replica.compactions == std::vector<LogIndex>{1, 3});
}

TEST_CASE("host: backups of an idle store do not fill the disk") {
  Server server;
  server.apply("ea");
  for (int backup = 0; backup < 20; ++backup) {
    server.apply("r");
    server.save();
  }
  CHECK(server.storage.snapshots.size() == 2);
  CHECK(server.storage.snapshots.contains(21));
}

TEST_CASE("host: a snapshot from before or during a restore never takes the place of the log") {
  Server server;
  server.apply("r");
  server.save();
  server.apply(backup_part(0, backup_header()));
  server.save();
  CHECK(server.outcomes.take() == "save done, save done");
  server.grow_wal(1'000);
  CHECK(server.replica.compactions.empty());

  server.apply(backup_part(1, "data"));
  CHECK(server.apply(backup_part(2, "")) == "");
  server.grow_wal(1);
  server.grow_wal(30);
  CHECK(server.replica.compactions == std::vector<LogIndex>{4});
}

TEST_CASE("host: an interrupted restore does not stop later snapshots") {
  Server server;
  server.apply(backup_part(0, backup_header()));
  server.apply("ea");
  server.grow_wal(100);
  CHECK(server.storage.snapshots.contains(2));
  CHECK(server.apply(backup_part(1, "data")).starts_with("the cluster already holds data"));
}

TEST_CASE("host: a restore ignores duplicates, refuses gaps, and ends the earlier sessions") {
  Server server;
  CHECK(server.apply("s") == "+1");
  CHECK(server.apply(backup_part(0, backup_header())) == "");
  CHECK(server.apply(backup_part(2, "late")) == BackupAssembler::kOtherBackup);
  for (const std::string& entry : {backup_part(1, "data"), backup_part(1, "data"), backup_part(2, "")})
    CHECK(server.apply(entry) == "");
  CHECK(server.apply(backup_part(2, "")) == BackupAssembler::kHoldsData);
  CHECK(server.machine.text == "data");
  CHECK(server.apply("s") == "+" + std::to_string(kMinRestoreGap + 10 + 8));
  CHECK(
      server.apply(encode_entry(kSessionEntry, CommandId{1, 1}, "x")).starts_with("-session 1 has expired"));
}

/// A server that sends a backup with the parts "a" and "b". Its proposals go to the log of `cluster`.
struct Restorer {
  struct File final : Parts {
    std::string next() override { return parts.next(); }
    [[nodiscard]] BackupId backup_id() const override { return {number, "backup"}; }
    PartList parts{{backup_header(), "a", "b"}};
    uint64_t number = 0;
  };

  Restorer(Server& its_cluster, ServerId self, uint64_t backup)
      : cluster(its_cluster),
        sender(
            [this](std::string entry, NodeCore::Done done) {
              proposal = {std::move(entry), std::move(done)};
            },
            self, cluster.state.backup(), cluster.runtime, outcomes.replies, cluster.paths) {
    const auto file = std::make_shared<File>();
    file->number = backup;
    REQUIRE(sender.start(file, outcomes.of("restore")));
  }
  /// Runs a round. Returns whether it has proposed a part.
  bool proposes() {
    sender.advance(cluster.runtime.time_ms);
    return proposal.second != nullptr;
  }
  void end_proposal(Ending ending) { std::exchange(proposal.second, nullptr)(std::move(ending)); }
  void commit_part() {
    REQUIRE(proposes());
    end_proposal({Ending::Kind::done, cluster.apply(proposal.first)});
  }

  Server& cluster;
  Outcomes outcomes;
  std::pair<std::string, NodeCore::Done> proposal;
  BackupSender sender;
};

TEST_CASE("host: a part of a backup whose proposal fails is proposed again, but not at once") {
  Server cluster;
  Restorer restorer(cluster, 1, 7);
  for (int part = 0; part < 3; ++part) restorer.commit_part();
  REQUIRE(restorer.proposes());
  const std::string last = restorer.proposal.first;
  restorer.end_proposal({Ending::Kind::full, "no space"});
  cluster.runtime.time_ms += BackupSender::kRetryMs - 1;
  CHECK_FALSE(restorer.proposes());
  ++cluster.runtime.time_ms;
  REQUIRE(restorer.proposes());
  CHECK(restorer.proposal.first == last);
  restorer.end_proposal({Ending::Kind::unknown, "timed out"});
  restorer.sender.shut_down();
  CHECK(restorer.outcomes.take() == "restore unknown");
}

TEST_CASE("host: of two servers with the same backup, one sends it and the other takes over if it stops") {
  Server cluster;
  Restorer first(cluster, 1, 7), second(cluster, 2, 7);
  REQUIRE(second.proposes());
  first.commit_part();
  second.commit_part();  // A second header.
  first.commit_part();
  CHECK_FALSE(second.proposes());
  cluster.runtime.time_ms += BackupSender::kTakeOverMs;
  CHECK_FALSE(second.proposes());  // It skips the part that it need not send.
  second.commit_part();
  second.commit_part();
  CHECK(cluster.machine.text == "ab");
  for (Restorer* restorer : {&first, &second}) {
    CHECK_FALSE(restorer->proposes());
    CHECK(restorer->outcomes.take() == "restore done");
  }
}

TEST_CASE("host: a restore that has begun refuses another backup, and a snapshot names its backup") {
  Server cluster;
  Restorer first(cluster, 1, 7), second(cluster, 2, 8);
  first.commit_part();
  second.commit_part();
  CHECK(second.outcomes.take() == "restore refused");
  for (int part = 1; part < 4; ++part) first.commit_part();
  CHECK(cluster.state.backup().restored_from().number == 7);

  cluster.save();
  Server copy;
  PartList snapshot(cluster.storage.snapshots.begin()->second);
  REQUIRE(copy.state.load(snapshot, 1, 1));
  CHECK(copy.state.backup().restored_from() == BackupId{7, "backup"});
}

TEST_CASE("host: a snapshot carries the sessions, and one that is torn or too old is refused") {
  Server source;
  source.apply("s");
  const std::string command = encode_entry(kSessionEntry, CommandId{1, 1}, "x");
  CHECK(source.apply(command) == "+x");
  source.save();
  const Strings& parts = source.storage.snapshots.at(2);

  Server copy;
  PartList whole(parts), torn(parts, true), old(parts);
  REQUIRE(copy.state.load(whole, 1, 1));
  CHECK(copy.state.applied() == 2);
  CHECK(copy.apply(command) == "+x");
  CHECK(copy.machine.text == "x");
  CHECK(Server().state.load(torn, 2, 2).error().text == "it is incomplete");
  CHECK(Server().state.load(old, 3, 3).error().text == "it ends at index 2");
}

TEST_CASE("host: a message is held back until its snapshot is durable") {
  Server server;
  server.apply("ea");
  server.fetch();
  server.receive(0, "header");
  server.time_out();
  CHECK(server.network.records.back() == server.network.records.end()[-2]);
  server.receive(0, "header");
  server.receive(1, "data");
  server.receive(1, "data");
  CHECK_FALSE(server.snapshots.take_released_message());
  server.receive(2, "");
  server.save();
  CHECK(server.outcomes.take() == "");
  CHECK(server.storage.snapshots.at(5) == Strings{"header", "data"});
  const auto released = server.snapshots.take_released_message();
  REQUIRE(released);
  CHECK(server.snapshots.is_available(5, *released));
  server.grow_wal(0);
  CHECK(server.outcomes.take() == "save done");
}

TEST_CASE("host: a transfer never mixes the parts of two snapshots") {
  Server server;
  server.fetch();
  server.time_out();
  server.receive(0, "old header");
  SUBCASE("the repeated request is answered from a newer snapshot") {
    server.receive(0, "new header");
  }
  SUBCASE("that answer is lost") {}
  server.receive(1, "new data");
  server.receive(2, "");
  CHECK(server.storage.snapshots.empty());
  CHECK(server.storage.unfinished.empty());

  server.fetch();
  server.receive(0, "new header");
  server.receive(1, "new data");
  server.receive(2, "");
  CHECK(server.storage.snapshots.at(5) == Strings{"new header", "new data"});
}

TEST_CASE("host: a transfer that returns to a source ignores the answers to the one that it abandoned") {
  Server server;
  server.fetch(2);
  server.time_out();
  REQUIRE(server.fetch(3) == 3);
  server.time_out();
  server.time_out();
  server.answers_probes = false;
  REQUIRE(server.fetch(2) == 2);
  server.receive(0, "old header");
  server.receive(1, "old data");
  // The source has deleted that snapshot, and the header of its newer one is lost with a connection.
  server.answer_probe();
  server.receive(2, "new data");
  server.receive(3, "");
  CHECK(server.storage.snapshots.empty());
  CHECK(server.storage.unfinished.empty());
}

TEST_CASE("host: a source that is connected but silent gives way to another, each time more slowly") {
  Server server;
  server.fetch(2);
  server.time_out();
  server.receive(0, "header");
  CHECK(server.fetch(3) == 2);  // The late part has arrived.

  server.time_out();
  server.fetch(2);  // The source's own message does not restart the transfer.
  CHECK(server.storage.unfinished == Strings{"header"});
  CHECK(server.fetch(3) == 3);
  CHECK(server.storage.unfinished.empty());

  server.time_out();
  CHECK(server.fetch(2) == 3);
  server.time_out();
  CHECK(server.fetch(2) == 2);
}

TEST_CASE("host: a silent source does not keep the server from taking its own snapshots") {
  Server server;
  server.apply("ea");
  server.fetch();
  server.grow_wal(100);
  CHECK(server.storage.snapshots.empty());
  server.time_out();
  SUBCASE("one that is due") {
    server.grow_wal(1);
  }
  SUBCASE("one that is requested") {
    server.save();
  }
  CHECK(server.storage.snapshots.contains(1));
}

TEST_CASE("host: only a newer, whole snapshot is sent in place of a missing one") {
  Server server;
  for (const char* entry : {"ea", "eb"}) server.apply(entry);
  server.save();
  CHECK(server.serve(3, 0) == "unknown");
  CHECK(server.serve(1, 0) == server.storage.snapshots.at(2).front());
  CHECK(server.serve(1, 1) == "ab");
  CHECK(server.serve(1, 1) == "ab");
  CHECK(server.serve(1, 2) == "");
  CHECK(server.serve(1, 1) == "unknown");

  server.storage.torn = true;
  server.serve(2, 0);
  server.serve(2, 1);
  CHECK(server.serve(2, 2) == "unknown");
}

TEST_CASE("host: a transfer that its receiver has given up does not keep its snapshot for ever") {
  Server server;
  server.apply("ea");
  server.save();
  server.serve(1, 0);
  server.snapshots.sender().prune(10'000);
  CHECK(server.snapshots.sender().in_use() == std::set<LogIndex>{1});
  server.snapshots.sender().prune(60'000);
  CHECK(server.snapshots.sender().in_use().empty());
}

TEST_CASE("host: a refused command of a session has a cause that a program can test") {
  Server server;
  const auto outcome_of = [&](CommandId id) {
    return decode_session_outcome({Ending::Kind::done, server.apply(encode_entry(kSessionEntry, id, "x"))});
  };
  server.apply("s");
  CHECK(outcome_of({1, 2}).cause == Ending::Cause::other);
  CHECK(outcome_of({1, 1}).cause == Ending::Cause::stale_sequence);
  CHECK(outcome_of({1, 1}).kind == Ending::Kind::refused);
  const Ending expired = outcome_of({7, 1});
  CHECK(expired.cause == Ending::Cause::session_expired);
  CHECK(expired.kind == Ending::Kind::refused);
  CHECK(expired.text == "session 7 has expired or does not exist; open a new one");
}

TEST_CASE("host: a snapshot is named again only if this process has completed it") {
  Server server;
  server.apply("ea");
  server.save();
  server.save();
  CHECK(server.snapshots.written() == 1);
  CHECK(server.outcomes.take() == "save done, save done");

  server.storage.unreadable = true;
  server.snapshots.save(server.outcomes.of("rewrite"));
  server.storage.unreadable = false;
  server.save();
  CHECK(server.outcomes.take() == "rewrite done, save done");
  CHECK(server.snapshots.written() == 2);
}

TEST_CASE("host: a request that meets an older snapshot in progress gets the next one") {
  Server server;
  server.apply("ea");
  server.snapshots.save(server.outcomes.of("first"));
  server.apply("eb");
  server.save();
  CHECK(server.outcomes.take() == "first done");
  server.grow_wal(0);
  CHECK(server.outcomes.take() == "save done");
  CHECK(server.storage.snapshots.at(2).back() == "ab");
}

}  // namespace test_host_snapshots
