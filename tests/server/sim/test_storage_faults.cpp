// The WAL and snapshot files survive sequences of faults: disk errors, killed processes and power losses.
#include <doctest/doctest.h>

#include <optional>
#include <string>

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

TEST_CASE("storage faults: a backup outlives its snapshot and a power loss, whether it is a link or a copy") {
  int failures = 0, copies = 0;
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Rig rig(seed);
    rig.start();
    for (const char* part : {"a", ""}) rig.storage->write_state(7, part, rig.done());
    const auto name_in = [](const std::string& path) { return path.substr(path.find('/') + 1); };
    const std::optional<std::string> bytes = rig.disk.peek(name_in(rig.storage->path_of_state(7)));
    std::string name;
    rig.disk.set_failing(true);
    rig.storage->keep_backup(7, [&](const auto& path) { name = name_in(path.value_or("")); });
    rig.disk.set_failing(false);
    failures += name.empty() ? 1 : 0;
    if (name.empty()) continue;
    // The only write that can fail without failing the backup is the link.
    copies += rig.simulation.count_of(FaultEffect::write_error) != 0 ? 1 : 0;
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

}  // namespace test_storage_faults
