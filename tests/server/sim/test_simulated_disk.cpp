// The simulated disk keeps what was synced, and really loses, tears and refuses the rest.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "node_simulation/machine/disk.h"

namespace test_simulated_disk {

using namespace paxoscope;
using namespace paxoscope::native;
using namespace paxoscope::native::sim;

struct Rig {
  explicit Rig(uint64_t seed) : simulation(seed), random(seed) {}

  Folder::File create_durably(const std::string& name, const std::string& bytes) const {
    const Folder::File file = *folder->create(name);
    REQUIRE(folder->write(file, 0, bytes));
    REQUIRE(folder->sync(file));
    REQUIRE(folder->sync_names());
    return file;
  }

  Simulation simulation;
  Rng random;
  Disk disk{simulation, 0};
  std::unique_ptr<Folder> folder = disk.open();
};

TEST_CASE("simulated disk: a power loss keeps synced bytes, and any subset of the unsynced sectors") {
  const std::string synced(Disk::kSectorBytes, 's');
  std::set<std::string> outcomes;
  for (uint64_t seed = 0; seed < 100; ++seed) {
    Rig rig(seed);
    const Folder::File file = rig.create_durably("log", synced);
    REQUIRE(rig.folder->write(file, synced.size(), std::string(2 * Disk::kSectorBytes, 'u')));
    rig.disk.lose_power(rig.random);
    std::string bytes = *rig.disk.peek("log");
    CHECK(bytes.starts_with(synced));
    bytes.resize(3 * Disk::kSectorBytes);
    std::string outcome;
    for (const size_t sector : {1, 2}) {
      const std::string content = bytes.substr(sector * Disk::kSectorBytes, Disk::kSectorBytes);
      CHECK(content == std::string(Disk::kSectorBytes, content[0]));
      outcome += content[0] == 'u' ? "u" : "-";
    }
    CHECK(rig.simulation.count_of(FaultEffect::write_lost) == (outcome == "--"));
    CHECK(rig.simulation.count_of(FaultEffect::write_torn) == (outcome[0] != outcome[1]));
    outcomes.insert(outcome);
  }
  CHECK(outcomes == std::set<std::string>{"--", "-u", "u-", "uu"});
}

TEST_CASE("simulated disk: names change for good only when the directory is synced") {
  std::set<std::pair<bool, bool>> outcomes;
  for (uint64_t seed = 0; seed < 50; ++seed) {
    for (const bool syncs : {false, true}) {
      Rig rig(seed);
      rig.create_durably("old", "1");
      REQUIRE(rig.folder->sync(*rig.folder->create("new")));
      REQUIRE(rig.folder->remove("old"));
      if (syncs) REQUIRE(rig.folder->sync_names());
      rig.disk.lose_power(rig.random);
      const std::pair exist(rig.disk.peek("old").has_value(), rig.disk.peek("new").has_value());
      if (syncs) CHECK(exist == std::pair(false, true));
      outcomes.insert(exist);
    }
  }
  CHECK(outcomes.size() == 4);
}

TEST_CASE(
    "simulated disk: a killed process changes nothing more, and its unsynced writes stay in the cache") {
  Rig rig(1);
  const Folder::File file = rig.create_durably("log", "a");
  rig.disk.halt_after(2);
  CHECK(rig.folder->write(file, 1, "b"));
  CHECK(rig.folder->sync_names());
  CHECK_FALSE(rig.folder->write(file, 2, "c"));
  CHECK_FALSE(rig.folder->remove("log"));
  CHECK(*rig.disk.open()->read("log", 0, 10) == "ab");
  CHECK_FALSE(rig.disk.has_failed());
}

TEST_CASE("simulated disk: a full disk takes writes only in reserved space, which costs no memory") {
  Rig rig(1);
  const Folder::File file = *rig.folder->create("log");
  constexpr uint64_t kReserved = uint64_t{1} << 40;
  REQUIRE(rig.folder->reserve(file, kReserved));
  const Folder::File unreserved = *rig.folder->create("snapshot");
  rig.disk.set_full(true);
  CHECK(rig.folder->write(file, 0, "abc"));
  CHECK(*rig.folder->size("log") == kReserved);
  CHECK(rig.folder->reserve(file, kReserved + 1).error().full);
  CHECK(rig.folder->write(unreserved, 0, "abc").error().full);
  rig.disk.set_full(false);
  CHECK(rig.folder->write(unreserved, 0, "abc"));
}

TEST_CASE("simulated disk: after a failed sync the next one succeeds, although the data may be lost") {
  int lost = 0;
  for (uint64_t seed = 0; seed < 100; ++seed) {
    Rig rig(seed);
    const Folder::File file = rig.create_durably("log", "a");
    REQUIRE(rig.folder->write(file, 1, "b"));
    rig.disk.set_failing(true);
    const auto synced = rig.folder->sync(file);
    CHECK(rig.disk.has_failed() == !synced);
    rig.disk.set_failing(false);
    REQUIRE(rig.folder->sync(file));
    CHECK(rig.disk.peek("log") == "ab");
    rig.disk.lose_power(rig.random);
    if (synced) CHECK(rig.disk.peek("log") == "ab");
    lost += rig.disk.peek("log") == "a" ? 1 : 0;
  }
  CHECK(lost > 0);
}

}  // namespace test_simulated_disk
