// Peer messages, storage files, snapshot parts and server cases that the releases wrote
// (tests/compat/record_*.cpp) still read the same.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>

#include "library/encoding.h"
#include "node/storage_file/storage_file.h"
#include "processes.h"
#include "protocols.h"
#include "replica/codec.h"
#include "tests/files.h"
#include "tests/places.h"
#ifdef PAXOSCOPE_SERVERS
#include "node/io/peers.h"
#include "node/store/key_values.h"
#include "node_simulation/workload/case_file.h"
#endif

namespace test_release_formats {

using namespace paxoscope;

/// Makes the calling test case run once for each release.
std::string fixture_path(const std::string& name) {
  std::string release;
  SUBCASE("0.0.2") release = "94a3fe2";
  SUBCASE("0.1.0") release = "6f9e6d80";
  SUBCASE("0.2.0") release = "a6b796cd";
  SUBCASE("0.3.0") release = "4b5bd5d4";
  SUBCASE("0.4.0") release = "a58d9801";
  SUBCASE("0.5.0") release = "399863af";
  SUBCASE("0.6.0") release = "6a78ff73";
  SUBCASE("0.7.0") release = "b8a68595";
  return source_path("tests/compat/" + release + "/" + name);
}

/// Makes the calling test case run once for each release from 0.2.0 on, and returns the fixture's bytes.
std::string fixture_since_020(const std::string& name) {
  std::string release;
  SUBCASE("0.2.0") release = "a6b796cd";
  SUBCASE("0.3.0") release = "4b5bd5d4";
  SUBCASE("0.4.0") release = "a58d9801";
  SUBCASE("0.5.0") release = "399863af";
  SUBCASE("0.6.0") release = "6a78ff73";
  SUBCASE("0.7.0") release = "b8a68595";
  return source_text("tests/compat/" + release + "/" + name);
}

std::string from_hexadecimal(const std::string& text) {
  std::string bytes;
  for (size_t i = 0; i < text.size(); i += 2)
    bytes += static_cast<char>(std::stoi(text.substr(i, 2), nullptr, 16));
  return bytes;
}

/// Returns a server case as the current format has it, which lacks the older servers and their upgrade.
std::string in_current_case_format(std::string text) {
  if (text.find("disk_bytes_per_second") == std::string::npos)
    text.insert(text.find("servers = ["), "disk_bytes_per_second = 0\nlink_bytes_per_second = 0\n");
  const auto erase_all = [&text](std::string_view part) {
    for (size_t at = text.find(part); at != std::string::npos; at = text.find(part))
      text.erase(at, part.size());
  };
  erase_all("number_writes = true, ");
  erase_all("number_writes = false, ");
  erase_all("  { at_us = 1000000, action = \"upgrade\", server = 21, detail = 22 },\n");
  const std::string_view mark = "server_case = ";
  text[text.find(mark) + mark.size()] = '3';
  return text;
}

TEST_SUITE("release formats") {
  TEST_CASE(
      "peer messages decode to the same kind, sender, receiver and ballot, and encode to the same bytes") {
    std::ifstream file(source_path("tests/compat/b8a68595/peer-messages.txt"));
    std::string id, hexadecimal;
    uint64_t kind = 0, from = 0, to = 0, ballot = 0, count = 0;
    for (; file >> id >> kind >> from >> to >> ballot >> hexadecimal; ++count) {
      INFO(id, ", kind ", kind);
      const auto all = server_protocols();
      const auto protocol =
          std::find_if(all.begin(), all.end(), [&](auto* one) { return id == one->info().id; });
      REQUIRE(protocol != all.end());
      const std::string bytes = from_hexadecimal(hexadecimal);
      const Result<Envelope> message = (*protocol)->read_message(bytes);
      REQUIRE(message.has_value());
      CHECK(message->kind == kind);
      CHECK(message->from == from);
      CHECK(message->to == to);
      CHECK((*protocol)->label(*message).epoch.number == ballot);
      CHECK((*protocol)->bytes(*message) == bytes);
    }
    CHECK(count > 50);
  }

#ifdef PAXOSCOPE_SERVERS
  TEST_CASE("a peer's greeting keeps its framing, version and fields") {
    const std::string bytes = source_text("tests/compat/b8a68595/peer-greeting.bin");
    const native::FoundRecord found = native::find_record(bytes, 0);
    REQUIRE(found.state == native::FoundRecord::State::whole);
    CHECK(found.record.kind == native::RecordKind::hello);
    native::Hello hello;
    Reader reader(found.record.payload);
    reader.value(hello);
    REQUIRE(reader.done());
    CHECK(hello.version == native::Hello::kVersion);
    CHECK(hello.seed == 11);
    CHECK(hello.cluster == 12);
    CHECK(hello.protocol == "omnipaxos");
    CHECK(hello.id == 2);
    CHECK(hello.to == 3);
    CHECK(hello.incarnation == 4);
    CHECK(hello.folder == 13);
    CHECK(hello.address == ServerAddress{2, "two.example", 7102});
  }

  TEST_CASE("the flags in a recorded greeting are those that a server requires") {
    const std::string bytes = source_text("tests/compat/b8a68595/peer-greeting-flags.bin");
    const native::FoundRecord found = native::find_record(bytes, 0);
    REQUIRE(found.state == native::FoundRecord::State::whole);
    const auto hello = from_bytes<native::Hello>(found.record.payload);
    REQUIRE(hello);
    CHECK((hello->incarnation & native::Hello::kRequiredFlags) == native::Hello::kRequiredFlags);
  }

  TEST_CASE("a store's snapshot parts in format 2 keep their values, sessions and watched keys") {
    struct StoredParts final : Parts {
      std::string next() override { return taken < parts.size() ? parts[taken++] : ""; }
      std::vector<std::string> parts;
      size_t taken = 0;
    } stored;
    const std::string bytes = fixture_since_020("store-parts.bin");
    stored.parts = from_bytes<std::vector<std::string>>(bytes).value();
    native::KeyValues store;
    REQUIRE(store.restore(stored));
    const native::StoreState& state = store.state();
    CHECK(state.position == 4);
    CHECK(state.time_ms == 4000);
    REQUIRE(state.values.size() == 2);
    for (const auto& [key, value] : {std::pair{"counter", "41"}, {"changed", "value"}})
      CHECK((state.values.find(key) != nullptr && *state.values.find(key) == value));
    CHECK(state.sessions.size() == 1);
    const native::ClientSession* session = state.sessions.find(1);
    REQUIRE(session != nullptr);
    CHECK(session->number == 7);
    CHECK(session->answer == ":41\r\n");
    CHECK(session->time_ms == 2000);
    const auto is_unchanged = [&](const native::WatchedKey& key) {
      return state.watches.unchanged({&key, 1});
    };
    CHECK(is_unchanged({"kept", 3}));
    CHECK_FALSE(is_unchanged({"kept", 2}));
    CHECK_FALSE(is_unchanged({"changed", 3}));
  }

  TEST_CASE("a server case in format 1 keeps every setting, request, task and fault") {
    using namespace native::sim;
    const std::string text = fixture_since_020("server.case");
    const auto saved = workload::read_server_case(text, server_protocols());
    REQUIRE_MESSAGE(saved, saved.error().text);
    CHECK(workload::write_server_case(*saved) == in_current_case_format(text));
    // Reading and writing share their tables, so the round trip alone would miss a mistake in those.
    CHECK(saved->seed == UINT64_MAX);
    CHECK(saved->leases);
    CHECK_FALSE(saved->warm_up);
    CHECK(saved->duration == 2'000'000);
    const native::sim::ServerSettings& server = saved->servers.at(1);
    CHECK(concat(server.election_ms, " ", server.timeout_ms, " ", server.snapshot_bytes, " ",
                 server.retained_bytes, " ", server.peer_queue_bytes) == "110 510 2100 610 65000");
    CHECK(server.reads == ReadPath::lease);
    CHECK(saved->requests.at(4) == workload::CaseStep{200'000, workload::Action::pipeline, 4, 5, 6});
    CHECK(saved->tasks.at(0) == workload::CaseStep{900'000, workload::Action::move, 0, 19, 20});
    CHECK(saved->faults.at(2) ==
          Fault{FaultKind::kill, 120'000, 20'002, Trigger::wal_rotation, Victim::follower, 3, 4});
  }

  TEST_CASE("a server case in format 2 or 3 also keeps its bandwidths") {
    namespace workload = native::sim::workload;
    std::string release;
    SUBCASE("0.3.0") release = "4b5bd5d4";
    SUBCASE("0.4.0") release = "a58d9801";
    SUBCASE("0.5.0") release = "399863af";
    SUBCASE("0.6.0") release = "6a78ff73";
    SUBCASE("0.7.0") release = "b8a68595";
    const std::string text = source_text("tests/compat/" + release + "/server-bandwidth.case");
    CHECK(text.find(release == "b8a68595" ? "server_case = 3\n" : "server_case = 2\n") != std::string::npos);
    auto saved = workload::read_server_case(text, server_protocols());
    REQUIRE_MESSAGE(saved, saved.error().text);
    CHECK(workload::write_server_case(*saved) == in_current_case_format(text));
    CHECK(saved->bandwidth.disk == 1'000'000);
    CHECK(saved->bandwidth.link == 5'000'000);
  }
#endif

  TEST_CASE("a storage file opens with its log, ballots and shadow entries") {
    const test::Scratch scratch;
    std::filesystem::copy_file(fixture_path("storage-file.bin"), scratch.file("storage"));
    const auto file = native::StorageFile<char>::open(scratch.file("storage"));
    REQUIRE(file.has_value());
    const auto& storage = file->storage();
    REQUIRE(storage.log.length() == 3);
    CHECK(std::string{storage.log.at(1), storage.log.at(2), storage.log.at(3)} == "abc");
    CHECK(storage.state.values().promised == Ballot{7, 0, 1});
    CHECK(storage.state.values().accepted == Ballot{7, 0, 1});
    CHECK(storage.state.values().decided == 3);
    CHECK(storage.state.values().incarnation == 1);
    CHECK(storage.attempts.at(2).counter == 2);
  }
}

}  // namespace test_release_formats
