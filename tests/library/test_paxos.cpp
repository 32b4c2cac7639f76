// omnipaxos::Paxos: what it delivers across reconfigurations, snapshots and restarts, and how it is
// configured.
#include <doctest/doctest.h>

#include <fstream>
#include <map>
#include <set>

#include "base/rng.h"
#include "library/encoding.h"
#include "node/storage_file/storage_file.h"
#include "tests/files.h"
#include "tests/library/key_value.h"
#include "tests/server/process/processes.h"

namespace test_library {

namespace {

using Replica = omnipaxos::Paxos<KeyValue>;

/// Members 1, 2 and 3, and the spares 4 and 5. Every message passes through the codec.
struct Cluster {
  explicit Cluster(const std::optional<Ballot>& first = {}) : first_leader(first) {
    for (ServerId pid = 1; pid <= 5; ++pid) start(pid, {});
  }

  void start(ServerId pid, const Replica::StorageType& storage) {
    std::vector<ServerId> peers = {1, 2, 3};
    std::erase(peers, pid);
    auto started =
        pid <= 3 ? Replica::with(1, pid, peers, storage, first_leader) : Replica::spare(pid, storage);
    REQUIRE(started);
    replicas.insert_or_assign(pid, std::move(*started));
  }
  void restart(ServerId pid) { start(pid, Replica::StorageType(at(pid).storage())); }
  Replica& at(ServerId pid) { return replicas.at(pid); }

  void run(int ticks = 80, bool timers = true) {
    for (; ticks > 0; --ticks) {
      for (auto& [pid, replica] : replicas) {
        if (timers) replica.tick();
        for (const auto& message : replica.get_outgoing_msgs())
          if (!isolated.contains(pid) && !isolated.contains(message.to))
            at(message.to).handle(from_bytes<Replica::MessageType>(to_bytes(message)).value());
      }
    }
  }
  void decide(ServerId pid, const std::string& key) {
    REQUIRE(at(pid).propose_normal({key, 1}));
    run();
  }
  void reconfigure(ServerId pid, const std::vector<ServerId>& members) {
    REQUIRE(at(pid).propose_reconfiguration(members));
    run();
  }
  Replica& leader() {
    for (auto& [pid, replica] : replicas)
      if (replica.is_leader() && !isolated.contains(pid)) return replica;
    FAIL("there is no leader");
    return at(1);
  }
  std::string fetch(ServerId pid) {
    std::string text;
    for (const auto& entry : at(pid).get_decided_entries())
      text += (text.empty() ? "" : " ") + describe(entry);
    return text;
  }

  std::optional<Ballot> first_leader;
  std::map<ServerId, Replica> replicas;
  std::set<ServerId> isolated;
};

template <class Value, class Failure>
std::string error_of(const Result<Value, Failure>& result) {
  return result ? "" : result.error().text;
}

/// A PaxosState with the optional members of one that persists itself.
class KeepingState : public MemoryState {
 public:
  void set_shadow_log(const omnipaxos::AttemptLog& log) { shadow_log_ = log; }
  omnipaxos::AttemptLog shadow_log() const { return shadow_log_; }
  void set_snapshot(const omnipaxos::SnapshotRef<KeyValue>& snapshot) { snapshot_ = snapshot; }
  omnipaxos::SnapshotRef<KeyValue> snapshot() const { return snapshot_; }

 private:
  omnipaxos::AttemptLog shadow_log_;
  omnipaxos::SnapshotRef<KeyValue> snapshot_;
};

/// An application that applies what a replica delivers, and checks that no index is repeated or skipped.
struct Application {
  void apply(const Decided<KeyValue>& entry) {
    if (const auto* normal = std::get_if<decided::Normal<KeyValue>>(&entry)) {
      CHECK(normal->index == ++applied);
      StateOf<KeyValue>::apply(state, normal->index, normal->data);
    } else if (const auto* snapshot = std::get_if<decided::Snapshot<KeyValue>>(&entry)) {
      CHECK(snapshot->index >= applied);
      applied = snapshot->index;
      state = *snapshot->state;
    } else {
      const auto& stop = std::get<decided::StopSign>(entry);
      CHECK(stop.index > applied);
      CHECK(stop.config_id == ++configuration);
      applied = stop.index;
    }
  }

  std::string state;
  LogIndex applied = 0;
  ConfigurationId configuration = 1;
};

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("old, new and removed members receive each entry and stop-sign once") {
    Cluster cluster;
    cluster.decide(1, "a");
    CHECK(cluster.fetch(1) == "1:a");
    cluster.reconfigure(2, {4, 2, 1});
    cluster.decide(4, "b");
    CHECK(cluster.fetch(1) == "2:stop(2:1,2,4) 3:b");
    cluster.reconfigure(1, {1, 4, 5});
    cluster.decide(5, "c");
    CHECK(cluster.fetch(1) == "4:stop(3:1,4,5) 5:c");
    CHECK(cluster.fetch(2) == "1:a 2:stop(2:1,2,4) 3:b 4:stop(3:1,4,5)");
    CHECK(cluster.fetch(3) == "1:a 2:stop(2:1,2,4)");
    CHECK(cluster.fetch(5) == "1:a 2:stop(2:1,2,4) 3:b 4:stop(3:1,4,5) 5:c");
    for (ServerId pid = 1; pid <= 3; ++pid) CHECK(cluster.fetch(pid) == "");
    CHECK(error_of(cluster.at(3).propose_normal({"d", 1})) ==
          "this server is not a member of any configuration");
  }

  TEST_CASE("compaction does not take entries that the application has not fetched") {
    Cluster cluster;
    cluster.decide(1, "a");
    SUBCASE("a local snapshot") {
      REQUIRE(cluster.at(1).snapshot());
    }
    SUBCASE("a snapshot on all members") {
      REQUIRE(cluster.leader().snapshot(0, false));
    }
    SUBCASE("a trim") {
      REQUIRE(trim_without_state(cluster.leader()));
    }
    cluster.decide(1, "b");
    REQUIRE(cluster.at(1).storage().log.trimmed_to() == 1);
    for (ServerId pid = 1; pid <= 3; ++pid) CHECK(cluster.fetch(pid) == "1:a 2:b");
  }

  TEST_CASE("a replica that catches up from a snapshot receives the stop-signs inside it") {
    Cluster cluster;
    cluster.decide(1, "a");
    cluster.reconfigure(1, {1, 2});
    cluster.decide(1, "b");
    for (ServerId pid : {1, 2}) REQUIRE(cluster.at(pid).snapshot());
    cluster.reconfigure(1, {1, 2, 4});
    cluster.decide(4, "c");
    CHECK(cluster.fetch(4) == "2:stop(2:1,2) 3:snapshot[a][b] 4:stop(3:1,2,4) 5:c");
  }

  TEST_CASE("a follower that missed compacted entries receives a snapshot in their place") {
    Cluster cluster;
    cluster.decide(2, "a");
    cluster.isolated = {1};
    cluster.decide(2, "b");
    for (ServerId pid : {2, 3}) REQUIRE(cluster.at(pid).snapshot());
    cluster.isolated = {};
    cluster.decide(2, "c");
    CHECK(cluster.fetch(1) == "1:a 2:snapshot[a][b] 3:c");
  }

  TEST_CASE("a restarted replica delivers from the start, or resumes after a given index") {
    Cluster cluster(Ballot{1, 0, 3});
    cluster.decide(1, "a");
    cluster.reconfigure(1, {1, 2, 4});  // Removes the first leader, whom the restart still names.
    cluster.decide(1, "b");
    REQUIRE(cluster.at(1).snapshot(1));
    cluster.restart(1);
    cluster.restart(2);
    cluster.at(2).resume_after(2);
    cluster.decide(4, "c");
    CHECK(cluster.fetch(1) == "1:snapshot[a] 2:stop(2:1,2,4) 3:b 4:c");
    CHECK(cluster.fetch(2) == "3:b 4:c");
  }

  TEST_CASE("applications agree under random isolation, snapshots, restarts and reconfigurations") {
    for (uint64_t seed = 1; seed <= 8; ++seed) {
      CAPTURE(seed);
      Rng random(seed);
      Cluster cluster;
      std::map<ServerId, Application> applications;
      const auto deliver = [&](ServerId pid) {
        for (const auto& entry : cluster.at(pid).get_decided_entries()) applications[pid].apply(entry);
      };
      for (int step = 0; step < 100; ++step) {
        const auto pid = static_cast<ServerId>(1 + random.below(5));
        (void)cluster.at(pid).propose_normal({std::to_string(step), 1});
        if (random.chance_permille(200)) (void)cluster.at(pid).snapshot();
        if (random.chance_permille(100)) cluster.isolated = {static_cast<ServerId>(random.below(6))};
        if (random.chance_permille(300)) deliver(pid);
        if (step == 30) (void)cluster.at(1).propose_reconfiguration({1, 2, 3, 4});
        if (step == 60) (void)cluster.at(2).propose_reconfiguration({1, 2, 4, 5});
        if (random.chance_permille(50)) {
          cluster.restart(pid);
          cluster.at(pid).resume_after(applications[pid].applied);
        }
        cluster.run(4);
      }
      cluster.isolated = {};
      cluster.run(200);
      deliver(1);
      CHECK(applications[1].applied > 20);
      for (const ServerId pid : servers_in(cluster.at(1).values().members)) {
        deliver(pid);
        CHECK(applications[pid].state == applications[1].state);
        CHECK(applications[pid].configuration == cluster.at(1).configuration());
      }
    }
  }

  TEST_CASE("an external election can name the next leader as soon as the stop-sign is delivered") {
    Cluster cluster;
    cluster.at(1).handle_leader({1, 0, 1});
    REQUIRE(cluster.at(1).propose_reconfiguration({1, 2, 4}));
    // Replica 1 is polled first in each round, so it has not been polled since it decided.
    for (int round = 0; round < 10 && cluster.at(1).decided_index() == 0; ++round) cluster.run(1, false);
    REQUIRE(cluster.at(1).configuration() == 1);
    CHECK(cluster.fetch(1) == "1:stop(2:1,2,4)");
    cluster.at(1).handle_leader({1, 0, 1});
    CHECK(cluster.at(1).values().promised == Ballot{1, 0, 1});
    CHECK(cluster.at(1).configuration() == 2);
    REQUIRE(cluster.at(1).propose_normal({"a", 1}));
    cluster.run();
    CHECK(cluster.fetch(4) == "1:stop(2:1,2,4) 2:a");
  }

  TEST_CASE("an invalid new cluster is refused") {
    Cluster cluster;
    Replica& replica = cluster.at(1);
    CHECK(error_of(replica.propose_reconfiguration({1, 2, 2})) == "the new cluster lists server 2 twice");
    CHECK(error_of(replica.propose_reconfiguration({1, 65})) ==
          "server IDs must be between 1 and 64, not 65");
    CHECK(error_of(replica.propose_reconfiguration({1, 0})) == "server IDs must be between 1 and 64, not 0");
    CHECK(error_of(replica.propose_reconfiguration({})) == "a configuration must have 1 to 16 members");
    CHECK(error_of(replica.propose_reconfiguration({1, 2}, 65)) == "the named leader must be a member");
  }

  TEST_CASE("storage without its shadow log or snapshot is refused") {
    Cluster cluster;
    cluster.decide(1, "a");
    REQUIRE(cluster.at(1).snapshot());
    Replica::StorageType storage = cluster.at(1).storage();
    CHECK(error_of(Replica::with(1, 1, {2, 3}, Replica::StorageType::with(storage.log, storage.state)))
              .find("set_shadow_log()") != std::string::npos);
    storage.snapshot = nullptr;
    CHECK(error_of(Replica::with(1, 1, {2, 3}, storage)).find("set_snapshot()") != std::string::npos);
  }

  TEST_CASE("a storage that contradicts itself is refused, and the error names the contradiction") {
    Cluster cluster;
    cluster.decide(1, "a");
    const auto refuses = [&](const char* expected, void (*damage)(PaxosValues&)) {
      Replica::StorageType storage = cluster.at(1).storage();
      damage(storage.state.edit());
      const std::string error = error_of(Replica::with(1, 1, {2, 3}, storage));
      CHECK_MESSAGE(error.find(expected) != std::string::npos, error);
    };
    refuses("but has promised no ballot", [](PaxosValues& values) { values.promised = {}; });
    refuses("but it has accepted no ballot", [](PaxosValues& values) {
      values.accepted = {};
      values.decided = 0;
    });
    refuses("has never been started", [](PaxosValues& values) { values.incarnation = 0; });
    refuses("but its log ends at index 1", [](PaxosValues& values) { ++values.decided; });
    refuses("with an ID above", [](PaxosValues& values) { values.promised.server = kMaxServerId + 1; });
  }

  TEST_CASE("a leader that steps down sends nothing to itself") {
    Cluster cluster;
    cluster.decide(1, "a");
    const auto elect = [&](ServerId pid, uint32_t number) {
      cluster.at(pid).handle_leader({.n = number, .server = pid});
    };
    const auto exchange = [&](ServerId isolated) {
      for (int round = 0; round < 10; ++round)
        for (const ServerId from : {1U, 2U, 3U})
          for (const auto& message : cluster.at(from).get_outgoing_msgs()) {
            REQUIRE(message.to != from);
            if (from != isolated && message.to != isolated) cluster.at(message.to).handle(message);
          }
    };
    elect(1, 10);
    exchange(0);
    elect(2, 11);
    exchange(1);
    REQUIRE(cluster.at(1).propose_normal({"b"}));
    exchange(0);
  }

  TEST_CASE("a persistent state receives the shadow log and the snapshot with each commit") {
    Cluster cluster;
    cluster.decide(1, "a");
    REQUIRE(cluster.at(1).snapshot());
    cluster.decide(1, "b");
    const Replica::StorageType& source = cluster.at(1).storage();
    using OwnStorage = omnipaxos::Storage<KeyValue, KeepingState>;
    OwnStorage storage{source.log, source.attempts, KeepingState(), source.snapshot};
    storage.commit();
    const OwnStorage restored = OwnStorage::with(storage.log, storage.state);
    CHECK(restored.attempts.at(2).proposer == 1);
    CHECK(restored.snapshot == source.snapshot);
  }

  TEST_CASE("read_entries tells compacted, decided, undecided and stop-sign entries apart") {
    Cluster cluster;
    cluster.decide(1, "a");
    cluster.decide(1, "b");
    cluster.reconfigure(1, {1, 2});
    cluster.decide(1, "c");
    Replica& leader = cluster.leader();
    REQUIRE(leader.snapshot(2));
    REQUIRE(leader.propose_normal({"d", 1}));
    const auto entries = leader.read_entries(0, 100);
    REQUIRE(entries.size() == 4);
    CHECK(entries[0].standing == omnipaxos::Standing::snapshotted);
    CHECK(entries[0].snapshot->state == "[a][b]");
    CHECK(entries[1].standing == omnipaxos::Standing::stop_sign);
    CHECK(entries[1].stop->members == set_of({1, 2}));
    CHECK(entries[2].standing == omnipaxos::Standing::decided);
    CHECK(entries[3].standing == omnipaxos::Standing::undecided);
    CHECK(entries[3].entry.key == "d");
    CHECK(leader.read_entries(6, 7).empty());
  }

  TEST_CASE("with_hocon takes the peers from the program, and log_file_path opens a log") {
    const test::Scratch scratch;
    const std::string path = scratch.file("server2.conf"), log = scratch.file("new/directory/log");
    // The write quorum and the first leader are valid only together with the peers.
    std::ofstream(path) << "{ config_id: 1, pid: 2, write_quorum: 2, log_file_path: \"" << log << "\" }";
    const auto file = native::HoconConfig::load_file(path);
    // The runner reports a build without cpp-hocon as skipped.
    if (!file && file.error().text.find("built without cpp-hocon") != std::string::npos) return;
    REQUIRE(file);
    const Ballot first{1, 0, 3};
    Cluster cluster(first);
    cluster.replicas.insert_or_assign(2, Replica::with_hocon(*file, {3, 1}, {}, first).value());
    cluster.isolated = {2};
    cluster.decide(2, "a");
    CHECK(cluster.fetch(2) == "");
    cluster.isolated = {};
    cluster.run();
    cluster.reconfigure(2, {1, 2});
    CHECK(cluster.fetch(2) == "1:a 2:stop(2:1,2)");
    for (const char* line : {"server 2 follows ballot", "server 2 enters the prepare phase",
                             "debug configuration 1: server 2 has decided the log up to index 1\n",
                             "has decided the stop-sign that starts configuration 2\n",
                             "info configuration 2: server 2 enters the accept phase"})
      CHECK_MESSAGE(read_file(log).find(line) != std::string::npos, std::string(line));
  }

  TEST_CASE("a configuration that cannot be used is an error") {
    const test::Scratch scratch;
    const std::string path = scratch.file("server.toml");
    CHECK(error_of(native::HoconConfig::load_file(path)).starts_with("cannot open the configuration file"));
    std::ofstream(path) << "config_id = 1\npid = 2\npeers = [1, 3]\n";
    const auto file = native::HoconConfig::load_file(path).value();
    CHECK(Replica::with_hocon(file, {3, 1}, {}));
    CHECK(error_of(Replica::with_hocon(file, {1, 4}, {})).find("'peers' differs") != std::string::npos);
    CHECK(error_of(Replica::with_hocon(file, {1, 3}, {}, Ballot{1, 0, 9})).find("not a member") !=
          std::string::npos);
    CHECK(error_of(Replica::with(1, 1, {}, {}, {}, nullptr, path + "/log"))
              .starts_with("cannot create the directory"));
  }

  TEST_CASE("entries with strings pass through the codec, and damaged bytes are refused") {
    const std::string bytes = to_bytes(KeyValue{std::string("ключ\0\xff", 10), UINT64_MAX});
    CHECK(from_bytes<KeyValue>(bytes)->key == std::string("ключ\0\xff", 10));
    CHECK(from_bytes<KeyValue>(bytes)->value == UINT64_MAX);
    for (size_t size = 0; size < bytes.size(); ++size)
      CHECK_FALSE(from_bytes<KeyValue>(bytes.substr(0, size)));
    CHECK_FALSE(from_bytes<KeyValue>(bytes + "x"));
  }

  TEST_CASE("entries with strings survive in a storage file, also when its last write is torn") {
    using File = native::StorageFile<KeyValue>;
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    Cluster cluster;
    size_t before_last = 0;
    {
      auto file = File::create(path).value();
      for (const std::string& key : {std::string(), std::string(70'000, 'x'), std::string("a\0b", 3)}) {
        cluster.decide(1, key);
        before_last = read_file(path).size();
        REQUIRE(file.write(cluster.at(1).storage()));
      }
    }
    const std::string expected = cluster.fetch(1), bytes = read_file(path);
    CHECK(bytes.starts_with("paxoscope storage 5\n"));
    cluster.start(1, File::open(path)->storage());
    CHECK(cluster.fetch(1) == expected);
    CHECK(error_of(native::StorageFile<char>::open(path)).find("different entry type") != std::string::npos);
    for (size_t size = before_last; size < bytes.size(); size += 7) {
      std::ofstream(path, std::ios::binary) << bytes.substr(0, size);
      CHECK(File::open(path).value().storage().log.length() == 2);
    }
  }
}

}  // namespace test_library
