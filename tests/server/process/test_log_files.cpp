// The logs of a server's storage: what was acknowledged is there after every crash, and damage is never read as something else.
#ifdef PAXOSCOPE_SERVERS

#include <algorithm>
#include <optional>

#include <doctest/doctest.h>

#include "memory_folder.h"
#include "node/files/file_storage.h"
#include "tests/effort.h"

using namespace paxoscope;
using namespace paxoscope::native;
using namespace paxoscope::test;

namespace {

constexpr uint64_t kFileBytes = 4096;

std::unique_ptr<FileStorage> storage_on(const std::shared_ptr<MemoryDisk>& disk) {
  return std::make_unique<FileStorage>(std::make_unique<MemoryFolder>(disk), [](const auto& job) { job(); }, kFileBytes);
}

/// A server that keeps a number, and writes down by how much it grows.
struct Counter {
  uint64_t asked = 0;   ///< what it has tried to write last…
  uint64_t kept = 0;    ///< …and what the storage has acknowledged
  bool alive = true;

  Storage::Done done(uint64_t value) {
    return [this, value](const Result<void, StorageError>& how) {
      if (how && alive)
        kept = value;
      else
        alive = false;
    };
  }
  void run(Storage& storage, int steps) {
    storage.begin(std::to_string(asked), done(asked));
    for (int i = 0; alive && i < steps; ++i) {
      const std::string change = std::string(i % 7 * 40, '+') + '+';
      asked += change.size();
      if (storage.room() < change.size())
        storage.begin(std::to_string(asked), done(asked));
      else
        storage.write(change, done(asked));
      if (i % 5 == 0) storage.rest(done(asked));
    }
  }
};

/// Nothing: it cannot be read.
std::optional<uint64_t> load(Storage& storage) {
  uint64_t value = 0;
  const auto loaded = storage.load([&](std::string_view bytes, bool everything) -> Result<void> {
    value = everything ? std::stoull(std::string(bytes)) : value + bytes.size();
    return {};
  });
  return loaded ? std::optional(value) : std::nullopt;
}

MemoryDisk::Names::iterator file_ending_in(MemoryDisk& disk, const char* ending) {
  const auto found = std::ranges::find_if(disk.names, [&](const auto& file) { return file.first.ends_with(ending); });
  REQUIRE(found != disk.names.end());
  return found;
}

/// Power fails at each system call in turn, twice. How often something acknowledged was missing, or could not be read.
int losses(bool lies) {
  std::mt19937 random(1);
  int lost = 0;
  for (uint64_t call = 1;; ++call) {
    const auto disk = std::make_shared<MemoryDisk>();
    disk->lies = lies;
    Counter counter;
    bool died = false;
    for (const int steps : {30, 10, 0}) {
      const auto storage = storage_on(disk);
      disk->dies_at = steps == 0 ? 0 : call;
      const std::optional<uint64_t> found = load(*storage);
      if (disk->calls < disk->dies_at || disk->dies_at == 0) {
        if (!found || *found < counter.kept || *found > counter.asked) {
          ++lost;
          break;
        }
        counter = {*found, *found};
      }
      if (found && steps != 0) counter.run(*storage, steps);
      died = died || (steps != 0 && disk->calls >= disk->dies_at);
      if (steps != 0) disk->crash(random);
    }
    if (!died) return lost;
  }
}

}  // namespace

TEST_SUITE("log files") {
  TEST_CASE("whatever system call a crash comes at, what was acknowledged is there afterwards") {
    CHECK(losses(false) == 0);
    CHECK(losses(true) > 0);  // a disk that lies about its syncs is found out
  }

  TEST_CASE("each flipped bit is found, or changes nothing; a truncated log is refused") {
    const auto disk = std::make_shared<MemoryDisk>();
    Counter counter;
    {
      const auto storage = storage_on(disk);
      load(*storage);
      counter.run(*storage, 6);
    }
    std::string& bytes = file_ending_in(*disk, ".log")->second->bytes;
    const std::string whole = bytes;
    const size_t used = whole.find_last_not_of('\0') + 1;
    int found = 0, harmless = 0;
    for (size_t bit = 0; bit < used * 8; bit += effort(1, 3, 17)) {
      bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ 1 << bit % 8);
      const std::optional<uint64_t> value = load(*storage_on(disk));
      ++(value ? harmless : found);
      if (value) CHECK(*value == counter.kept);
      bytes = whole;
    }
    CHECK(found > harmless * 10);
    for (size_t length = 0; length < used; ++length) {
      bytes.resize(length);
      CHECK_FALSE(load(*storage_on(disk)));
      bytes = whole;
    }
    bytes.resize(used + 64);  // Only unused space is gone.
    CHECK(load(*storage_on(disk)) == counter.kept);
  }

  TEST_CASE("a log that has lost synced records at its end is refused, until its sync mark is deleted") {
    const auto disk = std::make_shared<MemoryDisk>();
    Counter counter;
    {
      const auto storage = storage_on(disk);
      load(*storage);
      counter.run(*storage, 5);  // No idle mark follows the last write, as after a kill under load.
    }
    std::string& bytes = file_ending_in(*disk, ".log")->second->bytes;
    const std::string whole = bytes;
    const size_t used = whole.find_last_not_of('\0') + 1;
    for (const char damage : {'\0', '?'}) {
      for (size_t intact = 0; intact < used; ++intact) {
        bytes = whole.substr(0, intact) + std::string(whole.size() - intact, damage);
        CHECK_FALSE(load(*storage_on(disk)));
      }
    }
    const auto refusal = storage_on(disk)->load([](std::string_view, bool) { return Result<void>(); });
    REQUIRE_FALSE(refusal);
    CHECK(refusal.error().text.find("8 records were synced to it, but only the first 7 are intact") != std::string::npos);

    SUBCASE("the mark is deleted") {
      disk->names.erase(file_ending_in(*disk, ".synced"));
      CHECK(load(*storage_on(disk)) == counter.kept - 161);
    }
    SUBCASE("the whole log is gone") {
      disk->names.erase(file_ending_in(*disk, ".log"));
      CHECK_FALSE(load(*storage_on(disk)));
    }
  }

  TEST_CASE("an incomplete record that was never synced is dropped with a warning") {
    const auto disk = std::make_shared<MemoryDisk>();
    Counter counter;
    auto storage = storage_on(disk);
    load(*storage);
    counter.run(*storage, 5);
    storage = storage_on(disk);
    CHECK(load(*storage) == counter.kept);
    CHECK(storage->load_warning().empty());

    std::string& bytes = file_ending_in(*disk, ".log")->second->bytes;
    const size_t end = (bytes.find_last_not_of('\0') + 8) / 8 * 8;
    bytes.replace(end, 4, "torn");
    storage = storage_on(disk);
    CHECK(load(*storage) == counter.kept);
    CHECK(storage->load_warning().starts_with("dropped an incomplete record of about 4 bytes at byte " + std::to_string(end)));
  }

  TEST_CASE("a full disk is told before anything is lost, and the next try goes on") {
    const auto disk = std::make_shared<MemoryDisk>();
    const auto storage = storage_on(disk);
    load(*storage);
    disk->room = 100;
    bool full = false;
    storage->begin("7", [&](const Result<void, StorageError>& how) { full = !how && how.error().full; });
    CHECK(full);
    disk->room = 0;
    storage->begin("7", [&](const Result<void, StorageError>& how) { full = !how; });
    CHECK_FALSE(full);
    CHECK(load(*storage_on(disk)) == 7);
  }
}

#endif
