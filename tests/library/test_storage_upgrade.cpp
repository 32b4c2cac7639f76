// Storage files of earlier releases. 9676fd3 (32-bit member sets) and 94a3fe2 (64-bit) used the same format
// mark.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "library/encoding.h"
#include "node/storage_file/storage_file.h"
#include "tests/compat/sample_entries.h"
#include "tests/files.h"
#include "tests/library/key_value.h"
#include "tests/places.h"
#include "tests/server/process/processes.h"

namespace test_storage_upgrade {

namespace {

using namespace paxoscope;
namespace fs = std::filesystem;
using CharFile = native::StorageFile<char>;
using test_library::KeyValue;

constexpr const char* kReleases[] = {"9676fd3",  "94a3fe2",  "6f9e6d80", "a6b796cd", "4b5bd5d4",
                                     "a58d9801", "399863af", "6a78ff73", "b8a68595"};

std::string fixture(const std::string& release) {
  return read_file(source_path("tests/compat/" + release + "/storage-reconfigured.bin"));
}

std::string log_of(const CharFile& file) {
  const Entries<char> entries = file.storage().log.slice(1, file.storage().log.length() + 1);
  return {entries.begin(), entries.end()};
}

/// Checks everything that tests/compat/record_storage_file.cpp wrote.
void check_whole(const Result<CharFile>& file) {
  REQUIRE_MESSAGE(file, file.error().text);
  const PaxosValues& values = file->storage().state.values();
  const Ballot ballot{1, 0, 2};
  CHECK(log_of(*file) == "ab#c!");
  CHECK(values.promised == ballot);
  CHECK(values.accepted == ballot);
  CHECK(values.named == ballot);
  CHECK(values.decided == 4);
  CHECK(values.incarnation == 1);
  CHECK(values.configuration == 2);
  CHECK(values.members == set_of({2}));
  CHECK(values.sealed == std::vector<SealedConfiguration>{{1, set_of({2}), 3, {}}});
  // A program's own storage may hold these as plain bytes.
  static_assert(std::is_trivially_copyable_v<SealedConfiguration> && sizeof(SealedConfiguration) == 40);
  REQUIRE(values.stop);
  CHECK(values.stop->next == 3);
  CHECK(values.stop->members == set_of({2, 5, 16}));
  CHECK(values.stop->named == Ballot{1, 0, 5});
  CHECK(values.stop->metadata == "moving");
  for (LogIndex index = 1; index <= 5; ++index) {
    CHECK(file->storage().attempts.at(index).proposer == 2);
    CHECK(file->storage().attempts.at(index).counter == index);
  }
}

/// Checks everything that write_compacted_storage() in tests/compat/record_formats.cpp wrote.
void check_compacted(const omnipaxos::Storage<KeyValue>& storage) {
  CHECK(storage.owner.server == 2);
  const PaxosValues& values = storage.state.values();
  const Ballot ballot{1, 0, 2};
  CHECK(values.promised == ballot);
  CHECK(values.accepted == ballot);
  CHECK(values.decided == 4);
  CHECK(values.incarnation == 1);
  CHECK(values.configuration == 1);
  CHECK(values.members == set_of({2}));
  CHECK(values.sealed.empty());
  CHECK_FALSE(values.stop);
  REQUIRE(storage.snapshot);
  CHECK(storage.snapshot->index == 2);
  CHECK(storage.snapshot->has_state);
  CHECK_FALSE(storage.snapshot->is_delta());
  CHECK(storage.snapshot->state == "[a][b]");
  REQUIRE(storage.log.trimmed_to() == 2);
  REQUIRE(storage.log.length() == 4);
  CHECK(storage.log.at(3).key + storage.log.at(4).key == "cd");
  for (LogIndex index = 3; index <= 4; ++index) {
    CHECK(storage.log.at(index).value == index);
    CHECK(storage.attempts.at(index).proposer == 2);
    CHECK(storage.attempts.at(index).counter == index);
  }
}

// write_configuration_options() in tests/compat/record_formats.cpp chose these.
const ConfigurationOptions kSecondOptions{.metadata = "second"};
const ConfigurationOptions kThirdOptions{.read_quorum = 3, .write_quorum = 2, .metadata = "third"};

void check_options(const PaxosValues& values) {
  CHECK(values.configuration == 2);
  CHECK(values.sealed == std::vector<SealedConfiguration>{{1, set_of({2}), 1, {}}});
  CHECK(values.options == OptionsByConfiguration{{2, kSecondOptions}});
  REQUIRE(values.stop);
  CHECK(values.stop->next == 3);
  CHECK(values.stop->members == set_of({2, 5, 7, 16}));
  CHECK(values.stop->named == Ballot{1, 0, 5});
  CHECK(values.stop->options == kThirdOptions);
}

struct StoredFile {
  explicit StoredFile(const std::string& bytes) { std::ofstream(path, std::ios::binary) << bytes; }
  test::Scratch scratch;
  std::string path = scratch.file("storage");
};

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("storage files of every release open whole, and take further writes") {
    for (const std::string release : kReleases) {
      CAPTURE(release);
      const StoredFile stored(fixture(release));
      check_whole(CharFile::open(stored.path));
      CHECK(read_file(stored.path).starts_with(release == "9676fd3" ? CharFile::kMark : fixture(release)));
      {
        auto file = CharFile::open(stored.path);
        check_whole(file);
        CharFile::StorageType storage = file->storage();
        storage.state.edit().members = set_of({2, 64});
        storage.owner.server = 2;
        REQUIRE(file->write(storage));
      }
      CHECK(read_file(stored.path).starts_with(CharFile::kMark));
      const auto file = CharFile::open(stored.path);
      REQUIRE(file);
      CHECK(file->storage().state.values().members == set_of({2, 64}));
      CHECK(file->storage().owner.server == 2);
      CHECK(file->storage().state.values().stop->metadata == "moving");
      CHECK(log_of(*file) == "ab#c!");
    }
  }

  TEST_CASE("a compacted storage file of 0.2.0 or later opens whole, and still belongs to its cluster") {
    using File = native::StorageFile<KeyValue>;
    std::string release;
    SUBCASE("0.2.0") release = "a6b796cd";
    SUBCASE("0.3.0") release = "4b5bd5d4";
    SUBCASE("0.4.0") release = "a58d9801";
    SUBCASE("0.5.0") release = "399863af";
    SUBCASE("0.6.0") release = "6a78ff73";
    SUBCASE("0.7.0") release = "b8a68595";
    const StoredFile stored(source_text("tests/compat/" + release + "/storage-compacted.bin"));
    CHECK_FALSE(File::open(stored.path, "green"));
    const auto file = File::open(stored.path, "blue");
    REQUIRE_MESSAGE(file, file.error().text);
    CHECK(file->truncated_bytes() == 0);
    check_compacted(file->storage());
  }

  TEST_CASE("a replica starts from a storage file of 0.7.0, which then keeps its new identity") {
    using File = native::StorageFile<KeyValue>;
    const StoredFile stored(source_text("tests/compat/b8a68595/storage-compacted.bin"));
    std::string identity;
    {
      File file = File::open(stored.path).value();
      const auto replica = omnipaxos::Paxos<KeyValue>::with(1, 2, {}, file.storage()).value();
      identity = replica.values().identity;
      REQUIRE(file.write(replica.storage()));
    }
    const File file = File::open(stored.path).value();
    CHECK(read_file(stored.path).starts_with(File::kMark));
    CHECK_FALSE(identity.empty());
    CHECK(file.storage().state.values().identity == identity);
    CHECK(file.storage().log.at(4).key == "d");
  }

  TEST_CASE("trivially copyable entries keep their values, although `fields` has another order") {
    using File = native::StorageFile<compat::Booking>;
    std::string release;
    SUBCASE("0.6.0") release = "6a78ff73";
    SUBCASE("0.7.0") release = "b8a68595";
    const StoredFile stored(source_text("tests/compat/" + release + "/storage-padded.bin"));
    std::vector<compat::Booking> expected(std::begin(compat::kSampleBookings),
                                          std::end(compat::kSampleBookings));
    // The second round reads the released entries together with one that this version has appended.
    for (const compat::Booking& appended : {compat::Booking{5, 6, 8, 10}, {11, 12, 13, 14}}) {
      auto file = File::open(stored.path);
      REQUIRE_MESSAGE(file, file.error().text);
      CHECK(file->truncated_bytes() == 0);
      File::StorageType storage = file->storage();
      CHECK(storage.state.values().decided == 3);
      REQUIRE(storage.log.length() == expected.size());
      for (LogIndex index = 1; index <= expected.size(); ++index)
        CHECK(storage.log.at(index) == expected[index - 1]);
      storage.log.append(appended);
      REQUIRE(file->write(storage));
      expected.push_back(appended);
    }
  }

  TEST_CASE("StorageChanges records of 0.2.0 add up to the same storage, and gain only a version mark") {
    const std::string journal = read_file(source_path("tests/compat/a6b796cd/storage-changes.bin"));
    const auto records = from_bytes<std::vector<std::string>>(journal).value();
    omnipaxos::Storage<KeyValue> storage;
    for (const std::string& record : records) {
      const auto changes = from_bytes<omnipaxos::StorageChanges<KeyValue>>(record).value();
      CHECK(to_bytes(changes) == "PSC\3" + record);
      REQUIRE(changes.apply_to(storage));
    }
    check_compacted(storage);
  }

  TEST_CASE(
      "marked StorageChanges records of 0.3.0 or later add up to the same storage, and get the new mark") {
    std::string release;
    SUBCASE("0.3.0") release = "4b5bd5d4";
    SUBCASE("0.4.0") release = "a58d9801";
    SUBCASE("0.5.0") release = "399863af";
    SUBCASE("0.6.0") release = "6a78ff73";
    SUBCASE("0.7.0") release = "b8a68595";
    const std::string journal = source_text("tests/compat/" + release + "/storage-changes.bin");
    const auto records = from_bytes<std::vector<std::string>>(journal).value();
    omnipaxos::Storage<KeyValue> storage;
    for (const std::string& record : records) {
      CHECK(record.starts_with("PSC\2"));
      const auto changes = from_bytes<omnipaxos::StorageChanges<KeyValue>>(record).value();
      CHECK(to_bytes(changes) == "PSC\3" + record.substr(4));
      REQUIRE(changes.apply_to(storage));
    }
    check_compacted(storage);
  }

  TEST_CASE("a storage file of 0.4.0 keeps the quorums and metadata of its configurations") {
    const StoredFile stored(source_text("tests/compat/a58d9801/storage-options.bin"));
    const auto file = CharFile::open(stored.path);
    REQUIRE_MESSAGE(file, file.error().text);
    check_options(file->storage().state.values());
  }

  TEST_CASE("a StorageChanges record of 0.4.0 keeps the quorums and metadata of its configurations") {
    const auto changes = from_bytes<omnipaxos::StorageChanges<char>>(
        source_text("tests/compat/a58d9801/storage-changes-options.bin"));
    REQUIRE(changes);
    omnipaxos::Storage<char> storage;
    REQUIRE(changes->apply_to(storage));
    check_options(storage.state.values());
  }

  TEST_CASE("a message of 0.7.0 that announces a configuration keeps its quorums and metadata") {
    const std::string bytes = source_text("tests/compat/b8a68595/peer-options.bin");
    const auto message = from_bytes<omnipaxos::Message<char>>(bytes);
    REQUIRE(message);
    const auto* announced = std::get_if<omnipaxos::NewConfiguration>(&message->body);
    REQUIRE(announced != nullptr);
    CHECK(announced->members == set_of({2, 5, 7, 16}));
    CHECK(announced->options == OptionsByConfiguration{{2, kSecondOptions}, {3, kThirdOptions}});
    CHECK(to_bytes(*message) == bytes);
  }

  TEST_CASE("a journal's record that is applied again is refused, or changes nothing") {
    using Changes = omnipaxos::StorageChanges<KeyValue>;
    const std::string journal = source_text("tests/compat/b8a68595/storage-changes.bin");
    const auto records = from_bytes<std::vector<std::string>>(journal).value();
    omnipaxos::Storage<KeyValue> storage;
    for (size_t last = 0; last < records.size(); ++last) {
      REQUIRE(from_bytes<Changes>(records[last]).value().apply_to(storage));
      const std::string before = to_bytes(storage);
      for (size_t earlier = 0; earlier < last; ++earlier) {
        (void)from_bytes<Changes>(records[earlier]).value().apply_to(storage);
        REQUIRE(to_bytes(storage) == before);
      }
    }
  }

  TEST_CASE("a journal may mix records with and without a mark, and a later version is refused by name") {
    using Changes = omnipaxos::StorageChanges<KeyValue>;
    const std::string journal = read_file(source_path("tests/compat/a6b796cd/storage-changes.bin"));
    const auto records = from_bytes<std::vector<std::string>>(journal).value();
    omnipaxos::Storage<KeyValue> storage;
    bool marked = false;
    for (const std::string& record : records) {
      marked = !marked;
      const auto changes = from_bytes<Changes>((marked ? "PSC\2" : "") + record);
      REQUIRE(changes);
      REQUIRE(changes->apply_to(storage));
    }
    check_compacted(storage);

    const std::string later = "PSC\4" + records.front();
    CHECK(from_bytes<Changes>(later).error().text.starts_with("this journal record has format version 4,"));
    CHECK_FALSE(from_bytes<std::vector<Changes>>(to_bytes(uint32_t{1}) + later));
    CHECK_FALSE(from_bytes<Changes>("PSC"));
  }

  TEST_CASE("an upgrade keeps the storage file's lock and symbolic link, and leaves it private") {
    const StoredFile stored(fixture("9676fd3"));
    const std::string link = stored.scratch.file("link");
    fs::create_symlink(stored.path, link);
    const fs::perms permissions = fs::perms::owner_read | fs::perms::owner_write;
    fs::permissions(stored.path, permissions | fs::perms::group_read);
    std::ofstream(stored.path + ".upgrade")
        << std::string(10'000, 'x');  // Left by a crash during an upgrade.
    {
      auto file = CharFile::open(link);
      check_whole(file);
      REQUIRE(file->write(file->storage()));
      CHECK_FALSE(CharFile::open(stored.path));
    }
    check_whole(CharFile::open(stored.path));
    CHECK(fs::is_symlink(link));
    CHECK(fs::status(stored.path).permissions() == permissions);
    CHECK_FALSE(fs::exists(stored.path + ".upgrade"));
  }

  TEST_CASE("an upgrade that cannot be written leaves the storage file unchanged") {
    const StoredFile stored(fixture("9676fd3"));
    fs::create_directory(stored.path + ".upgrade");
    CHECK(CharFile::open(stored.path).error().text.starts_with("cannot upgrade"));
    CHECK(read_file(stored.path) == fixture("9676fd3"));
  }

  TEST_CASE("an old storage file loses only a torn last record, and is refused if it is corrupt") {
    for (const std::string release : kReleases) {
      CAPTURE(release);
      const std::string bytes = fixture(release);
      const StoredFile torn(bytes.substr(0, bytes.size() - 5));
      CHECK(log_of(CharFile::open(torn.path).value()) == "ab#c");
      const StoredFile torn_first(bytes.substr(0, CharFile::kMark.size() + 30));
      CHECK(CharFile::open(torn_first.path).value().truncated_bytes() == 30);
      // The first record is the hard case: no complete record has shown which layout the file has.
      for (size_t at = CharFile::kMark.size(); at < 200; at += 3) {
        std::string damaged = bytes;
        damaged[at] = static_cast<char>(damaged[at] ^ 0x40);
        const StoredFile stored(damaged);
        if (const auto file = CharFile::open(stored.path))
          check_whole(file);  // The reserved field of a header holds no data.
        else
          CHECK(read_file(stored.path) == damaged);
      }
    }
  }

  TEST_CASE("a storage file of a later format is refused and left unchanged") {
    const std::string bytes = "paxoscope storage 7\n" + fixture("94a3fe2").substr(CharFile::kMark.size());
    const StoredFile stored(bytes);
    CHECK(CharFile::open(stored.path).error().text.find("does not recognize") != std::string::npos);
    CHECK(read_file(stored.path) == bytes);
  }
}

}  // namespace test_storage_upgrade
