// StorageFile and StorageChanges with trims and snapshots, and the owner of a storage.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <map>

#include "base/rng.h"
#include "library/encoding.h"
#include "node/storage_file/storage_file.h"
#include "tests/files.h"
#include "tests/library/key_value.h"
#include "tests/server/process/processes.h"

namespace test_library::compaction {

/// An entry whose state the codec cannot write.
struct Counted {
  int value = 0;
};
template <class A>
void fields(A& a, Counted& m) {
  a(m.value);
}

}  // namespace test_library::compaction

template <>
struct paxoscope::StateOf<test_library::compaction::Counted> {
  using Type = std::map<int, double>;
};

namespace test_library::compaction {

namespace {

namespace fs = std::filesystem;
using Server = omnipaxos::Paxos<KeyValue>;
using File = native::StorageFile<KeyValue>;
using Changes = omnipaxos::StorageChanges<KeyValue>;

template <class Value>
std::string error_of(const Result<Value>& result) {
  return result ? "" : result.error().text;
}

/// Everything but the shadow log, whose clean-up is not written.
std::string content_of(const Server::StorageType& storage) {
  return to_bytes(storage.log) + to_bytes(storage.state.values()) + to_bytes(storage.snapshot);
}

/// A server that persists itself in a storage file.
struct StoredServer {
  explicit StoredServer(const std::string& path, ServerId pid = 1, const std::vector<ServerId>& peers = {})
      : file((fs::exists(path) ? File::open(path) : File::create(path)).value()),
        server(Server::with(1, pid, peers, file.storage()).value()),
        written(file.storage()) {}

  void save(bool as_changes = false) {
    if (server.storage().state.durable() == server.written()) return;
    (void)(as_changes ? file.write(Changes::of(server.storage(), written)) : file.write(server.storage()))
        .map_error([](const Error& error) { FAIL(error.text); });
    written = omnipaxos::WritePosition(server.storage());
    saved = content_of(server.storage());
    server.completed(server.written());
  }
  /// Runs a cluster of one until `count` more entries are durably decided.
  void decide(int count) {
    for (; count > 0; --count) REQUIRE(server.propose_normal({std::string(100, 'k'), 1}));
    for (int tick = 0; tick < 60; ++tick) {
      server.tick();
      server.get_outgoing_msgs();
      save();
    }
  }

  File file;
  Server server;
  omnipaxos::WritePosition written;
  std::string saved;  ///< The content of the last write.
};

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a storage file holds a trimmed log or a snapshot, and reclaims the space") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    std::optional<StoredServer> stored(path);
    stored->decide(500);
    const auto before = fs::file_size(path);
    std::string snapshot_state;
    SUBCASE("trim") {
      REQUIRE(trim_without_state(stored->server, 499));
      stored->save();
      CHECK(fs::file_size(path) < before / 20);
    }
    SUBCASE("snapshot") {
      REQUIRE(stored->server.snapshot(499));
      stored->save();
      snapshot_state = stored->server.storage().snapshot->state;
      CHECK(fs::file_size(path) < before + 1000);  // This state is about as large as its entries.
    }
    CHECK_FALSE(File::open(path));  // The new file is locked too.
    stored->decide(1);
    stored.emplace(path);
    stored->decide(0);
    CHECK(stored->server.storage().snapshot->index == 499);
    CHECK(stored->server.storage().snapshot->state == snapshot_state);
    stored->server.resume_after(499);
    const auto entries = stored->server.get_decided_entries();
    REQUIRE(entries.size() == 2);
    CHECK(describe(entries[1]).starts_with("501:k"));
  }

  TEST_CASE("a storage file keeps a stop-sign's options, before and after it is decided") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    const ConfigurationOptions options{1, 1, "rack 7"};
    std::optional<StoredServer> stored(path);
    stored->decide(1);
    REQUIRE(stored->server.propose_configuration({1}, 0, options));
    stored->save(true);
    stored.emplace(path);
    REQUIRE(stored->server.values().stop);
    CHECK(stored->server.values().stop->options == options);
    stored->decide(0);
    stored->decide(1);
    REQUIRE(stored->server.snapshot());
    stored->save();
    stored.emplace(path);
    CHECK(stored->server.values().options == OptionsByConfiguration{{2, options}});
  }

  TEST_CASE("small trims of a long log are appended, and the storage file still stays bounded") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    StoredServer stored(path);
    stored.decide(200);
    const auto live = fs::file_size(path);
    int rewrites = 0;
    for (LogIndex index = 5; index <= 500; index += 5) {
      stored.decide(5);
      const auto before = fs::file_size(path);
      REQUIRE(trim_without_state(stored.server, index));
      stored.save();
      rewrites += fs::file_size(path) < before + 100 ? 1 : 0;
      CHECK(fs::file_size(path) < 3 * live);
    }
    CHECK(rewrites < 15);
  }

  TEST_CASE("a compaction survives a crash at any point, and a directory that cannot be written") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    std::optional<StoredServer> stored(path);
    stored->decide(3);
    const std::string old_bytes = read_file(path), old_content = stored->saved;
    fs::create_directory(path + ".upgrade");  // Makes the rewrite fail.
    REQUIRE(stored->server.snapshot(2));
    stored->save();
    const std::string new_bytes = read_file(path), new_content = stored->saved;
    stored.reset();
    fs::remove(path + ".upgrade");
    REQUIRE(new_bytes.starts_with(old_bytes));
    CHECK(content_of(File::open(path).value().storage()) == new_content);
    for (size_t size = old_bytes.size(); size < new_bytes.size(); size += 5) {
      std::ofstream(path, std::ios::binary) << new_bytes.substr(0, size);
      std::ofstream(path + ".upgrade", std::ios::binary) << new_bytes.substr(0, size / 2);
      CHECK(content_of(File::open(path).value().storage()) == old_content);
      CHECK_FALSE(fs::exists(path + ".upgrade"));
    }
  }

  TEST_CASE("damage to a rewritten snapshot is refused, not mistaken for a torn write") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    {
      StoredServer stored(path);
      stored.decide(2);
      REQUIRE(stored.server.snapshot());
      stored.save();
    }
    std::string bytes = read_file(path);
    bytes.at(bytes.find("[k")) = '?';
    std::ofstream(path, std::ios::binary) << bytes;
    CHECK(error_of(File::open(path)).find("is corrupt") != std::string::npos);
    CHECK(read_file(path) == bytes);
  }

  TEST_CASE("storage files hold what was written through random crashes, partitions and snapshots") {
    int installed_snapshots = 0;
    for (uint64_t seed = 1; seed <= 4; ++seed) {
      CAPTURE(seed);
      const test::Scratch scratch;
      std::map<ServerId, std::optional<StoredServer>> servers;
      const auto restart = [&](ServerId pid) {
        std::vector<ServerId> peers = {1, 2, 3};
        std::erase(peers, pid);
        const std::string path = scratch.file(concat(pid)), saved = servers[pid] ? servers[pid]->saved : "";
        servers[pid].reset();
        if (!saved.empty()) REQUIRE(content_of(File::open(path).value().storage()) == saved);
        servers[pid].emplace(path, pid, peers);
      };
      for (ServerId pid = 1; pid <= 3; ++pid) restart(pid);
      Rng rng(seed);
      ServerId isolated = 0;
      for (int step = 0; step < 800; ++step) {
        const auto chosen = static_cast<ServerId>(1 + rng.below(3));
        if (step % 80 == 0) isolated = chosen;
        if (rng.below(5) == 0) (void)servers[chosen]->server.propose_normal({concat(step), 1});
        if (rng.below(25) == 0) (void)servers[chosen]->server.snapshot();
        if (rng.below(60) == 0) restart(chosen);
        for (auto& [pid, stored] : servers) {
          stored->server.tick();
          if (rng.below(2) == 0) stored->save(seed % 2 == 0);
          for (const auto& message : stored->server.get_outgoing_msgs()) {
            if (pid == isolated || message.to == isolated) continue;
            const auto* sync = std::get_if<omnipaxos::AcceptSync<KeyValue>>(&message.body);
            installed_snapshots += sync != nullptr && sync->snapshot ? 1 : 0;
            servers[message.to]->server.handle(message);
          }
        }
      }
      for (ServerId pid = 1; pid <= 3; ++pid) restart(pid);
    }
    CHECK(installed_snapshots > 0);
  }

  TEST_CASE("a log whose state cannot be encoded can be stored and trimmed") {
    const test::Scratch scratch;
    auto file = native::StorageFile<Counted>::create(scratch.file("storage")).value();
    omnipaxos::Storage<Counted> storage;
    const auto compact = [&](LogIndex index, bool has_state) {
      const auto snapshot = std::make_shared<omnipaxos::Snapshot<Counted>>();
      snapshot->index = index;
      snapshot->has_state = has_state;
      omnipaxos::install_snapshot<Counted>(storage, snapshot);
      return file.write(storage);
    };
    CHECK(compact(1, false));
    CHECK(error_of(compact(2, true)).find("`fields` function") != std::string::npos);
  }

  TEST_CASE("a write that does not follow the stored ones is refused") {
    const test::Scratch scratch;
    StoredServer stored(scratch.file("storage"));
    stored.decide(2);
    const omnipaxos::WritePosition position(stored.server.storage());
    stored.decide(1);
    Server::StorageType storage;
    CHECK(error_of(Changes::of(stored.server.storage(), position).apply_to(storage))
              .ends_with("apply every write, in order"));
    Changes whole = Changes::of(stored.server.storage());
    whole.entries.pop_back();
    CHECK(error_of(whole.apply_to(storage)).starts_with("this write is corrupt"));
    CHECK(content_of(storage) == content_of({}));
  }

  TEST_CASE("a storage file is refused for another server or cluster, and left unchanged") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    const auto other = Server::with(1, 2, {1, 3}, {}).value();
    {
      File file = File::create(path, "blue").value();
      REQUIRE(file.write(Server::with(1, 1, {2, 3}, file.storage()).value().storage()));
    }
    const std::string bytes = read_file(path);
    CHECK(error_of(File::open(path, "green")).find("belongs to the cluster 'blue'") != std::string::npos);
    CHECK(File::open(path, "blue"));
    File file = File::open(path).value();
    const std::string not_yours = "this storage belongs to server 1, so server 2 cannot start from it";
    const auto& config = other.config();
    CHECK(error_of(Server::with(config, file.storage())).starts_with(not_yours));
    CHECK(error_of(Server::spare(2, file.storage())).starts_with(not_yours));
    CHECK(error_of(omnipaxos::Service<KeyValue>::with(config, true, file.storage())).starts_with(not_yours));
    CHECK(error_of(omnipaxos::OmniPaxos<KeyValue>::with(config, file.storage())).starts_with(not_yours));
    CHECK(error_of(Server::with(1, 1, {8, 9}, file.storage())).find("the members 1, 2, 3") !=
          std::string::npos);
    CHECK(error_of(file.write(other.storage())).find("belongs to server 1") != std::string::npos);
    CHECK(read_file(path) == bytes);
    CHECK(Server::with(1, 1, {2, 3}, file.storage()));
    CHECK(Server::with(2, 1, {2, 4}, file.storage()));  // It may have missed a reconfiguration.
  }
}

}  // namespace test_library::compaction
