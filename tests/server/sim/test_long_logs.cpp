// A log that is too long to be written or sent in one piece.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "host_fakes.h"
#include "node/files/file_storage.h"
#include "node/files/log_files.h"
#include "node_simulation/machine/disk.h"
#include "running_cluster.h"
#include "storage/burst.h"

namespace long_logs_test {

using namespace host_fakes;
using namespace running_cluster;

/// A lone server's replica and WAL. No checkpoint has more than 100 bytes of entries.
struct SegmentedWal {
  explicit SegmentedWal(const Protocol<Payload>& protocol)
      : replica(*protocol.start({.id = 1, .members = 1, .synchronous = false}, *protocol.empty())) {
    metadata.identity.protocol = protocol.info().id;
    REQUIRE(storage->load([](std::string_view, bool) { return Result<void>(); }));
    for (int round = 0; round < 30; ++round) {
      replica->tick(50);
      write(SIZE_MAX);
    }
  }
  std::unique_ptr<Storage> open() {
    return std::make_unique<FileStorage>(
        disk.open(), [](const auto& job) { job(); }, 65'536);
  }
  void write(size_t room) {
    replica->take(output);
    const WalWrite begun = wal.begin(replica->durable(), output.write, room, [this] { return metadata; });
    const auto check = [](const Result<void, StorageError>& written) { REQUIRE(written); };
    if (begun.kind == WalWrite::Kind::segment)
      storage->begin_segment(begun.outline, begun.record, check);
    else if (begun.kind == WalWrite::Kind::changes)
      storage->write(begun.record, check);
    else
      storage->begin(begun.record, check);
    written_bytes += begun.outline.size() + begun.record.size();
    replica->completed(wal.completed(0));
    while (wal.take_obsolete_segment()) storage->drop_segment();
  }
  /// Commits an entry of 1,000 bytes, for which the current file has no room.
  void append(char letter) {
    REQUIRE(replica->propose(Payload(std::string(1'000, letter))));
    write(0);
    for (int round = 0; round < 3; ++round) write(SIZE_MAX);
  }
  /// Returns why a server would refuse to start from the disk, or "" if it recovers what was stored.
  std::string recover() {
    FakeRuntime runtime;
    auto startup = Startup::load(server_protocols(), {}, false, *open(), runtime);
    if (!startup) return startup.error().text;
    const auto initial = std::move(*startup).finish();
    if (!initial) return initial.error().text;
    return initial->stored.durable->bytes() == wal.stored()->bytes() ? "" : "another state";
  }
  std::string oldest_file() { return numbered_files(*disk.open(), ".log").value().front().name(".log"); }

  Simulation simulation{1};
  Disk disk{simulation, 0};
  std::unique_ptr<Storage> storage = open();
  PathCounters paths;
  WalScheduler wal{1'000, paths, 100};
  ServerMetadata metadata{{1, "", 7, 101, 1, 1, 1, 0, {{{1, "127.0.0.1", 1}, 0}}}};
  std::unique_ptr<Replica<Payload>> replica;
  Output<Payload> output;
  size_t written_bytes = 0;
};

TEST_CASE("long logs: a full WAL file is continued in another, and deleted once its entries are compacted") {
  for_protocols_with(&ProtocolTraits::has_log, [](const Protocol<Payload>* protocol) {
    SegmentedWal server(*protocol);
    for (const char letter : {'a', 'b', 'c'}) server.append(letter);
    const LogIndex third = server.replica->facts().decided;
    const size_t before = server.written_bytes;
    server.append('d');
    CHECK(server.written_bytes - before < 3'000);
    CHECK(server.recover() == "");

    const size_t files = server.disk.count_files(".log");
    REQUIRE(server.replica->compact(third - 1, Compaction::here));
    server.write(SIZE_MAX);
    CHECK(server.disk.count_files(".log") < files);
    CHECK(server.recover() == "");
    REQUIRE(server.replica->compact(third + 1, Compaction::here));
    server.write(SIZE_MAX);
    CHECK(server.disk.count_files(".log") == 2);  // The next file is created in advance.
    CHECK(server.recover() == "");
  });
}

TEST_CASE("long logs: a server refuses to start without all of an earlier WAL file") {
  SegmentedWal server(*server_protocols().front());
  for (const char letter : {'a', 'b'}) server.append(letter);
  const std::string oldest = server.oldest_file();
  SUBCASE("it is cut short") {
    server.disk.put(oldest, server.disk.peek(oldest).value_or("").substr(0, 400));
    CHECK(server.recover().find("records were synced to it") != std::string::npos);
  }
  SUBCASE("it is missing") {
    for (int file = 0; file < 2; ++file) REQUIRE(server.disk.open()->remove(server.oldest_file()));
    CHECK(server.recover().find("is missing") != std::string::npos);
  }
}

TEST_CASE("long logs: a leader sends a follower what it has missed in bursts") {
  constexpr size_t kEntryBytes = size_t{1} << 20;
  static constexpr size_t kEntries = 30;
  bool restarts = false;
  SUBCASE("it has lost messages") {}
  SUBCASE("it has restarted") restarts = true;
  for_protocols_with(&ProtocolTraits::has_log, [restarts](const Protocol<Payload>* protocol) {
    std::vector<std::unique_ptr<Replica<Payload>>> servers;
    for (ServerId id = 1; id <= 3; ++id)
      servers.push_back(*protocol->start({.id = id, .members = 0b111, .seed = id}, *protocol->empty()));
    ServerId isolated = 0;
    size_t largest_burst = 0;
    const auto run = [&](int ticks) {
      for (int step = 0; step < 4 * ticks; ++step) {
        for (const auto& server : servers) {
          if (step % 4 == 0) server->tick(1);
          Output<Payload> output;
          server->take(output);
          size_t burst = 0;
          for (const Envelope& message : output.messages) {
            if (message.from == isolated || message.to == isolated) continue;
            burst += protocol->bytes(message).size();
            servers[message.to - 1]->deliver(message);
          }
          largest_burst = std::max(largest_burst, burst);
        }
      }
    };
    run(200);
    const auto leads = [](const auto& server) { return static_cast<bool>(server->facts().leads); };
    Replica<Payload>& leader = **std::ranges::find_if(servers, leads);
    const ServerId lagging = isolated = leads(servers[0]) ? 2 : 1;
    for (size_t entry = 0; entry < kEntries; ++entry)
      REQUIRE(leader.propose(Payload(std::string(kEntryBytes, 'x'))));
    run(2);
    REQUIRE(leader.facts().decided >= kEntries);
    isolated = 0;
    largest_burst = 0;
    auto& follower = servers[lagging - 1];
    if (restarts) follower = *protocol->start({.id = lagging, .members = 0b111}, *follower->durable().copy());
    run(300);
    CHECK(follower->facts().decided >= kEntries);
    CHECK(largest_burst < kMaxBurstBytes + 2 * kEntryBytes);
  });
}

}  // namespace long_logs_test
