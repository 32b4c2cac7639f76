// Peer messages and a storage file that each release wrote (tests/compat/record_library.cpp) still read
// the same.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "node/storage_file/storage_file.h"
#include "processes.h"
#include "protocols.h"
#include "replica/codec.h"
#include "tests/places.h"
#ifdef PAXOSCOPE_SERVERS
#include "node/io/peers.h"
#endif

namespace test_release_formats {

using namespace paxoscope;

/// Makes the calling test case run once for each release.
std::string fixture_path(const std::string& name) {
  std::string release;
  SUBCASE("0.0.2") release = "94a3fe2";
  SUBCASE("0.1.0") release = "6f9e6d80";
  return source_path("tests/compat/" + release + "/" + name);
}

std::string from_hexadecimal(const std::string& text) {
  std::string bytes;
  for (size_t i = 0; i < text.size(); i += 2)
    bytes += static_cast<char>(std::stoi(text.substr(i, 2), nullptr, 16));
  return bytes;
}

TEST_SUITE("release formats") {
  TEST_CASE(
      "peer messages decode to the same kind, sender, receiver and ballot, and encode to the same bytes") {
    std::ifstream file(fixture_path("peer-messages.txt"));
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
    std::ostringstream content;
    content << std::ifstream(fixture_path("peer-greeting.bin"), std::ios::binary).rdbuf();
    const std::string bytes = content.str();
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
