// A storage file tells a first start from a restart, stores entries by their `fields`, and is private.
#include <doctest/doctest.h>

#include <filesystem>

#include "node/storage_file/storage_file.h"
#include "tests/files.h"
#include "tests/library/key_value.h"

namespace test_library::storage_safety {

/// storage-format-3.bin holds {7, 100} and {8, 250} in this struct's memory layout, as 0.6.0 wrote them.
struct Booking {
  uint16_t seat = 0;
  uint32_t price = 0;
};
template <class A>
void fields(A& a, Booking& m) {
  a(m.price, m.seat);
}

struct ReorderedBooking {
  uint32_t price = 0;
  uint16_t seat = 0;
};
template <class A>
void fields(A& a, ReorderedBooking& m) {
  a(m.price, m.seat);
}

struct BookingWithoutFields {
  uint16_t seat = 0;
  uint32_t price = 0;
};

namespace {

namespace fs = std::filesystem;
using Server = omnipaxos::Paxos<KeyValue>;
using File = native::StorageFile<KeyValue>;

constexpr fs::perms kPrivate = fs::perms::owner_read | fs::perms::owner_write;

template <class Value>
std::string error_of(const Result<Value>& result) {
  return result ? "" : result.error().text;
}

/// Returns the log as "seat:price seat:price ".
template <class Entry>
std::string bookings_in(const std::string& path) {
  const auto file = native::StorageFile<Entry>::open(path).value();
  std::string text;
  for (const Entry& entry : file.storage().log.slice(1, file.storage().log.length() + 1))
    text += concat(entry.seat, ":", entry.price, " ");
  return text;
}

fs::perms permissions_of(const std::string& path) {
  return fs::status(path).permissions();
}

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a storage file is created once, and must exist at every restart") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    CHECK(error_of(File::open(path)).find("StorageFile::create") != std::string::npos);
    CHECK(fs::is_empty(scratch.file("")));

    scratch.write("storage.upgrade", "paxoscope sto");  // Left by a crash during create().
    REQUIRE(File::create(path));
    CHECK_FALSE(fs::exists(path + ".upgrade"));
    {
      // Nothing was written after create(), as after a crash at that point.
      File file = File::open(path).value();
      REQUIRE(file.write(Server::with(1, 1, {2, 3}, file.storage()).value().storage()));
    }
    const std::string bytes = read_file(path);
    CHECK(error_of(File::create(path)).find("StorageFile::open") != std::string::npos);
    CHECK(read_file(path) == bytes);
  }

  TEST_CASE("a storage file that was emptied is not taken for a new one") {
    const test::Scratch scratch;
    for (const std::string bytes : {"", "paxoscope storage 3"}) {
      const std::string path = scratch.write("storage", bytes);
      CHECK(error_of(File::open(path)).find("empty or cut off") != std::string::npos);
      CHECK(read_file(path) == bytes);
    }
  }

  TEST_CASE("a replica that did not start from its storage file cannot overwrite it") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    File file = File::create(path).value();
    const auto fresh = Server::with(1, 1, {}, {}).value();
    Server::StorageType stored = fresh.storage();
    SUBCASE("a promise") stored.state.edit().promised = {1, 0, 1};
    SUBCASE("a restart") stored.state.edit().incarnation = 2;
    SUBCASE("a decided entry of a later configuration") {
      stored.log.append({"a", 1});
      stored.attempts.append(omnipaxos::Attempt{1, 1, 1, {1, 0, 1}, 0});
      stored.state.edit().decided = 1;
      stored.state.edit().configuration = 2;
    }
    REQUIRE(file.write(stored));
    const std::string bytes = read_file(path);
    CHECK(error_of(file.write(fresh.storage())).ends_with("start the replica from the file's storage()"));
    CHECK_FALSE(file.write(omnipaxos::StorageChanges<KeyValue>::of(fresh.storage())));
    CHECK(read_file(path) == bytes);
  }

  TEST_CASE("an entry without fields keeps its memory layout, and cannot read what fields wrote") {
    const test::Scratch scratch;
    const std::string path = scratch.write("storage", source_text("tests/library/storage-format-3.bin"));
    {
      auto file = native::StorageFile<BookingWithoutFields>::open(path).value();
      auto storage = file.storage();
      storage.log.append({9, 30});
      storage.attempts.append(omnipaxos::Attempt{1, 1, storage.log.length(), {1, 0, 1}, 0});
      REQUIRE(file.write(storage));
    }
    CHECK(bookings_in<Booking>(path) == "7:100 8:250 9:30 ");
    REQUIRE(native::StorageFile<Booking>::create(scratch.file("new")));
    CHECK(error_of(native::StorageFile<BookingWithoutFields>::open(scratch.file("new"))).find("has none") !=
          std::string::npos);
  }

  TEST_CASE("entries that 0.6.0 stored in their memory layout are converted to the order of their fields") {
    const test::Scratch scratch;
    const std::string bytes = source_text("tests/library/storage-format-3.bin");
    CHECK(bookings_in<Booking>(scratch.write("torn", bytes.substr(0, bytes.size() - 5))) == "7:100 ");
    const std::string path = scratch.write("storage", bytes);
    CHECK(bookings_in<Booking>(path) == "7:100 8:250 ");
    {
      auto file = native::StorageFile<Booking>::open(path).value();
      omnipaxos::Storage<Booking> storage = file.storage();
      for (const Booking& booking : {Booking{9, 30}, Booking{10, 40}}) {
        storage.log.append(booking);
        storage.attempts.append(omnipaxos::Attempt{1, 1, storage.log.length(), {1, 0, 1}, 0});
        REQUIRE(file.write(storage));
      }
    }
    CHECK(bookings_in<ReorderedBooking>(path) == "7:100 8:250 9:30 10:40 ");
  }

  TEST_CASE("a storage file is private, even if it was not before") {
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    fs::permissions(scratch.write("storage.upgrade", ""), fs::perms::others_read, fs::perm_options::add);
    REQUIRE(File::create(path));
    CHECK(permissions_of(path) == kPrivate);
    fs::permissions(path, fs::perms::group_read | fs::perms::others_read, fs::perm_options::add);
    REQUIRE(File::open(path));
    CHECK(permissions_of(path) == kPrivate);
  }

  TEST_CASE("a trace is private, and so is the earlier one that it sets aside") {
    const test::Scratch scratch;
    const std::string path = scratch.write("trace", "{\"trace\":1}\n");
    fs::permissions(path, fs::perms::others_read, fs::perm_options::add);
    const auto label = [](const KeyValue& entry) { return entry.key; };
    auto first = Server::with(1, 1, {}, {}).value();
    REQUIRE(first.trace_to(path, label));
    CHECK(permissions_of(path) == kPrivate);
    CHECK(permissions_of(path + ".1") == kPrivate);

    fs::permissions(path, fs::perms::others_read, fs::perm_options::add);
    REQUIRE(Server::with(1, 1, {}, first.storage()).value().trace_to(path, label));
    CHECK_FALSE(fs::exists(path + ".2"));
    CHECK(permissions_of(path) == kPrivate);
  }
}

}  // namespace test_library::storage_safety
