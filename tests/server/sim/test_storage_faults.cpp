// The WAL and snapshot files survive sequences of faults: disk errors, killed processes and power losses.
#include <doctest/doctest.h>

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/files/file_storage.h"
#include "node_simulation/machine/disk.h"

namespace test_storage_faults {

using namespace paxoscope;
using namespace paxoscope::native;
using namespace paxoscope::native::sim;

constexpr uint64_t kSeeds = 600;

struct Rig {
  explicit Rig(uint64_t seed) : simulation(seed), random(seed) {}

  /// Starts a process, and returns the concatenated WAL records, or nothing if they cannot be read.
  std::optional<std::string> start(std::optional<uint32_t> calls_until_kill = {}) {
    disk.halt_after(0);
    storage.reset();
    storage.emplace(
        disk.open(), [](const auto& job) { job(); }, 4'096);
    if (calls_until_kill) disk.halt_after(*calls_until_kill);
    std::string records;
    const auto loaded = storage->load([&records](std::string_view bytes, bool /*everything*/) {
      records += bytes;
      return Result<void>();
    });
    return loaded ? std::optional(records) : std::nullopt;
  }
  Storage::Done done() {
    return [this](const Result<void, StorageError>& outcome) { succeeded = outcome.has_value(); };
  }

  Simulation simulation;
  Rng random;
  Disk disk{simulation, 0};
  std::optional<FileStorage> storage;
  bool succeeded = false;
};

TEST_CASE("storage faults: a write that was queued after a failed one does not damage the WAL") {
  int failures = 0;
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    rig.start();
    rig.storage->begin("a", rig.done());
    // The server does not wait for the outcome of a rest record before it writes again.
    rig.disk.set_failing(true);
    rig.storage->rest(rig.done());
    failures += rig.succeeded ? 0 : 1;
    rig.disk.set_failing(false);
    rig.storage->write("b", rig.done());
    rig.disk.lose_power(rig.random);
    REQUIRE(rig.start().value_or("unreadable") == (rig.succeeded ? "ab" : "a"));
  }
  CHECK(failures > 0);
}

TEST_CASE("storage faults: a new data directory opens after a killed first start and a power loss") {
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    for (int start = 0; start < 2; ++start)
      if (rig.start(rig.random.below(6))) rig.storage->begin("a", rig.done());
    rig.disk.lose_power(rig.random);
    REQUIRE(rig.start().has_value());
  }
}

TEST_CASE(
    "storage faults: writing a snapshot again never loses the first copy before the second is durable") {
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    rig.start();
    for (const char* part : {"a", "", "a"}) rig.storage->write_state(7, part, rig.done());
    // A read error makes the first copy look torn.
    rig.disk.set_failing_reads(true);
    rig.disk.halt_after(static_cast<uint32_t>(rig.random.below(5)));
    rig.storage->write_state(7, "", rig.done());
    rig.disk.set_failing_reads(false);
    rig.disk.lose_power(rig.random);
    rig.start();
    REQUIRE(rig.storage->read_state(7).has_value());
  }
}

TEST_CASE("storage faults: a snapshot whose sync failed is removed, so that it is not named later") {
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    rig.start();
    rig.storage->write_state(7, "a", rig.done());
    rig.disk.set_failing(true);
    rig.storage->write_state(7, "", rig.done());
    rig.disk.set_failing(false);
    // A file that cannot be removed either stays, and looks whole while it is in the page cache.
    if (rig.simulation.count_of(FaultEffect::write_error) != 0) continue;
    rig.start();
    for (const char* part : {"a", ""}) rig.storage->write_state(7, part, rig.done());
    const std::string path = rig.storage->path_of_state(7);
    const std::string name = path.substr(path.find('/') + 1);
    const std::string bytes = *rig.disk.peek(name);
    rig.disk.lose_power(rig.random);
    REQUIRE(rig.disk.peek(name) == bytes);
  }
}

TEST_CASE("storage faults: a snapshot that a killed process has not synced is durable before it is named") {
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    rig.start();
    rig.storage->write_state(7, "a", rig.done());
    rig.disk.halt_after(static_cast<uint32_t>(rig.random.below(4)));
    rig.storage->write_state(7, "", rig.done());
    rig.start();
    for (const char* part : {"a", ""}) rig.storage->write_state(7, part, rig.done());
    const std::string path = rig.storage->path_of_state(7);
    const std::string name = path.substr(path.find('/') + 1);
    const std::string bytes = *rig.disk.peek(name);
    rig.disk.lose_power(rig.random);
    REQUIRE(rig.disk.peek(name) == bytes);
  }
}

std::string name_in(const std::string& path) {
  return path.substr(path.find('/') + 1);
}

TEST_CASE("storage faults: a backup outlives its snapshot and a power loss") {
  int failures = 0, copies = 0;
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    rig.start();
    for (const char* part : {"a", ""}) rig.storage->write_state(7, part, rig.done());
    const std::optional<std::string> bytes = rig.disk.peek(name_in(rig.storage->path_of_state(7)));
    std::string name;
    rig.disk.set_failing(true);
    rig.storage->keep_backup(7, [&](const auto& path) { name = name_in(path.value_or("")); });
    rig.disk.set_failing(false);
    failures += name.empty() ? 1 : 0;
    if (name.empty()) continue;
    ++copies;
    rig.disk.lose_power(rig.random);
    rig.start();
    for (const char* part : {"b", ""}) rig.storage->write_state(7, part, rig.done());
    rig.storage->drop_states_before(8);
    REQUIRE(rig.disk.count_files(".state") == 0);
    REQUIRE(rig.disk.peek(name) == bytes);
  }
  CHECK(failures > 0);
  CHECK(copies > 0);
}

TEST_CASE("storage faults: an interrupted backup is complete or absent after a restart") {
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    rig.start();
    for (const char* part : {"a", ""}) rig.storage->write_state(7, part, rig.done());
    const std::optional<std::string> bytes = rig.disk.peek(name_in(rig.storage->path_of_state(7)));
    rig.disk.halt_after(static_cast<uint32_t>(rig.random.below(6)));
    rig.storage->keep_backup(7, [](const auto& /*path*/) {});
    rig.disk.lose_power(rig.random);
    rig.start();
    const auto names = rig.disk.open()->names();
    for (const std::string& name : *names)
      if (name.ends_with(".backup")) REQUIRE(rig.disk.peek(name) == bytes);
    REQUIRE(rig.disk.count_files(".partial") == 0);
  }
}

TEST_CASE("storage faults: large backups let WAL writes pass, and keep a dropped snapshot until they end") {
  Rig rig(0);
  std::deque<std::function<void()>> jobs;
  const auto run_jobs = [&] {
    for (; !jobs.empty(); jobs.pop_front()) jobs.front()();
  };
  FileStorage storage(rig.disk.open(), [&](std::function<void()> job) { jobs.push_back(std::move(job)); });
  REQUIRE(storage.load([](std::string_view /*bytes*/, bool /*everything*/) { return Result<void>(); }));
  storage.begin("a", rig.done());
  for (char letter = 'a'; letter < 'k'; ++letter)
    storage.write_state(7, std::string(250'000, letter), rig.done());
  storage.write_state(7, "", rig.done());
  run_jobs();
  const std::optional<std::string> bytes = rig.disk.peek(name_in(storage.path_of_state(7)));
  REQUIRE(bytes.has_value());

  std::vector<std::string> events;
  for (const char* event : {"first backup", "second backup"})
    storage.keep_backup(7, [&, event](const auto& path) {
      CHECK((rig.disk.peek(name_in(path.value_or(""))) == bytes));
      events.emplace_back(event);
    });
  storage.drop_states_before(8);
  storage.write("b", [&](const auto& /*outcome*/) { events.emplace_back("write"); });
  run_jobs();
  CHECK(events == std::vector<std::string>{"write", "first backup", "second backup"});
  CHECK(rig.disk.count_files(".backup") == 2);
  CHECK(rig.disk.count_files(".state") == 0);
}

}  // namespace test_storage_faults
