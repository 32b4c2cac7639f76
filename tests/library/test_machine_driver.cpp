// MachineDriver: replies, sessions, reads, and snapshots across restarts and reconfigurations.
#include <doctest/doctest.h>

#include <future>
#include <map>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "library/machine_driver.h"
#include "node/storage_file/storage_file.h"
#include "tests/files.h"
#include "tests/library/driver_network.h"

namespace test_library::machine_driver {

using omnipaxos::AppendResult;
using omnipaxos::FutureState;
using omnipaxos::MachineEntry;
using Counting = omnipaxos::MachineDriver<uint64_t>;

/// Adds each command to its sum. It does not accept 0, and cannot apply 13.
struct Sum final : StateMachine<uint64_t> {
  std::string apply(LogIndex /*index*/, const uint64_t& amount) override {
    return std::to_string(total += amount);
  }
  Result<std::string> try_apply(LogIndex index, const uint64_t& amount) override {
    if (amount == 13) return fail("unlucky");
    return apply(index, amount);
  }
  [[nodiscard]] bool is_well_formed(const uint64_t& amount) const override { return amount != 0; }
  std::unique_ptr<Parts> snapshot() override { return parts_of(total); }
  Result<void> restore(Parts& parts) override {
    ++restores;
    if (!read_parts(parts, total)) return fail("not a sum");
    return {};
  }

  uint64_t total = 0;
  size_t restores = 0;
};

/// Each server's disk is a storage in memory, which gets every write as bytes.
class SumCluster {
 public:
  explicit SumCluster(uint64_t snapshot_after_bytes) : snapshot_after_bytes_(snapshot_after_bytes) {}

  Counting& start(ServerId id) {
    network_.stop(id);
    sums[id] = {};
    Counting::Settings settings{.send = network_.sender(), .snapshot_after_bytes = snapshot_after_bytes_};
    settings.write_changes = [&disk = disks[id]](const auto& changes, const auto& done) {
      done(from_bytes<omnipaxos::StorageChanges<MachineEntry>>(to_bytes(changes)).value().apply_to(disk));
    };
    const auto start = id <= 3 ? Counting::start : Counting::start_spare;
    return *(
        drivers_[id] = &network_.add(
            id, start(Network::config_of(id), disks[id], Network::kTimeout, sums[id], settings, {}).value()));
  }
  void stop(ServerId id) { network_.stop(id); }
  std::string read(ServerId id) {
    AppendResult result;
    const auto query = [&sum = sums.at(id)] { return std::to_string(sum.total); };
    REQUIRE(test::eventually(
        [&] { return (result = drivers_.at(id)->read(query).wait()).state == FutureState::resolved; }));
    return result.reply.value_or("none");
  }

  std::map<ServerId, Sum> sums;
  std::map<ServerId, omnipaxos::Storage<MachineEntry>> disks;

 private:
  using Network = DriverNetwork<Counting>;

  uint64_t snapshot_after_bytes_;
  std::map<ServerId, Counting*> drivers_;
  Network network_;
};

/// Starts a cluster of one.
std::unique_ptr<Counting> start_alone(Sum& sum, const Counting::Log::StorageType& storage = {},
                                      Counting::Settings settings = {}) {
  settings.send = [](ServerId, const std::string&) {};
  const auto config = omnipaxos::Config::with(1, 1, {}).value();
  return Counting::start(config, storage, std::chrono::milliseconds(20), sum, settings).value();
}

TEST_SUITE("library") {
  TEST_CASE("each append gets its own reply, and a read at any server has every acknowledged one") {
    SumCluster cluster(UINT64_MAX);
    const std::vector<Counting*> drivers = {&cluster.start(1), &cluster.start(2), &cluster.start(3)};
    std::vector<omnipaxos::AppendFuture> futures;
    futures.reserve(90);
    for (size_t i = 0; i < 90; ++i) futures.push_back(drivers[i % 3]->append(1));
    for (const auto& future : futures) CHECK(future.wait().reply == std::to_string(future.wait().index));
    for (ServerId i = 0; i < 30; ++i) {
      const AppendResult added = drivers[i % 3]->append(1).wait();
      CHECK(cluster.read((i + 1) % 3 + 1) == std::to_string(91 + i));
      CHECK(added.state == FutureState::resolved);
    }
    CHECK(drivers[0]->append(0).wait().state == FutureState::refused);
    for (const ServerId id : {2U, 3U}) cluster.stop(id);
    CHECK(drivers[0]->read([] { return "stale"; }).within(std::chrono::milliseconds(200)).wait().state ==
          FutureState::unknown);
  }

  TEST_CASE("a command in a session takes effect once, although it is retried after its deadline") {
    SumCluster cluster(UINT64_MAX);
    Counting& driver = cluster.start(1);
    for (const ServerId id : {2U, 3U}) cluster.start(id);
    const uint64_t session = std::stoull(driver.open_session().wait().reply.value());
    for (const ServerId id : {2U, 3U}) cluster.stop(id);
    const omnipaxos::AppendFuture first = driver.append({session, 1}, 5);
    CHECK(first.within(std::chrono::milliseconds(10)).wait().state == FutureState::unknown);
    CHECK(cluster.start(2).append({session, 1}, 5).wait().reply == "5");
    CHECK(first.wait().reply == "5");
    CHECK(driver.append({session, 2}, 1).wait().reply == "6");

    const auto refusal_of = [&](CommandId id) {
      const AppendResult result = driver.append(id, 1).wait();
      CHECK(result.state == FutureState::refused);
      return result.cause;
    };
    CHECK(refusal_of({session, 1}) == AppendResult::Cause::stale_sequence);
    CHECK(refusal_of({session + 1, 1}) == AppendResult::Cause::session_expired);
    CHECK(refusal_of({session, 0}) == AppendResult::Cause::other);
    CHECK(cluster.read(2) == "6");
  }

  // With 0.7.0, a cluster of one added 101 to 140 to a Sum, and read it after each tenth command. Its
  // snapshot has an image and later commands, and its log has the last four. The journal is the list of its
  // writes.
  TEST_CASE("the storage file and the journal of format 1 open whole, and take sessions") {
    using File = native::StorageFile<MachineEntry>;
    const test::Scratch scratch;
    const std::string path = scratch.file("storage");
    SUBCASE("storage file") {
      scratch.write("storage", source_text("tests/library/machine-format-1-storage.bin"));
    }
    SUBCASE("journal") {
      File file = File::create(path).value();
      const auto journal =
          from_bytes<std::vector<std::string>>(source_text("tests/library/machine-format-1-journal.bin"));
      for (const std::string& record : journal.value())
        REQUIRE(file.write(from_bytes<omnipaxos::StorageChanges<MachineEntry>>(record).value()));
    }
    constexpr LogIndex kSession = 45;
    for (const bool is_first_start : {true, false}) {
      File file = File::open(path).value();
      Sum sum;
      const auto write = [&file](const auto& changes, const auto& done) { done(file.write(changes)); };
      const auto driver = start_alone(sum, file.storage(), {.write_changes = write});
      if (is_first_start) CHECK(driver->open_session().wait().index == kSession);
      CHECK(driver->append({kSession, 1}, 1).wait().reply == "4821");
      CHECK(sum.restores == 1);
    }
  }

  TEST_CASE("a session waits until every member has been upgraded") {
    SumCluster cluster(400);
    for (const ServerId id : {2U, 3U}) cluster.start(id);
    REQUIRE(cluster.start(1).append(1).wait().reply == "1");
    for (const ServerId id : {2U, 3U}) REQUIRE(cluster.read(id) == "1");
    for (const ServerId id : {1U, 2U, 3U}) {
      cluster.stop(id);
      cluster.disks[id].state.edit().identity.clear();
    }
    Counting& driver = cluster.start(1);
    cluster.start(2);
    REQUIRE(driver.append(1).wait().reply == "2");
    const AppendResult early = driver.open_session().wait();
    CHECK(early.state == FutureState::cancelled);
    CHECK(early.refusal.ends_with("3"));
    cluster.start(3);
    CHECK(test::eventually([&] { return driver.open_session().wait().state == FutureState::resolved; }));
  }

  TEST_CASE("snapshots keep the log short, and reach a restarted, a lagging and a new server") {
    SumCluster cluster(400);
    Counting& driver = cluster.start(1);
    DriverNetwork<Counting>::found_without_third(driver.log());
    for (const ServerId id : {2U, 4U}) cluster.start(id);
    for (size_t i = 0; i < 100; ++i) REQUIRE(driver.append(1).wait().state == FutureState::resolved);
    cluster.stop(2);
    const omnipaxos::Storage<MachineEntry>& disk = cluster.disks[2];
    CHECK(disk.log.trimmed_to() >= 50);
    CHECK(to_bytes(disk.snapshot->state).size() < 600);
    CHECK(disk.log.length() - disk.snapshot->state.image->index >= 400 / (sizeof(MachineEntry) + 8));
    for (const ServerId id : {2U, 3U}) cluster.start(id);
    CHECK(test::eventually([&] {
      return driver.reconfigure({1, 3, 4}).wait().state == FutureState::resolved;
    }));
    for (size_t i = 0; i < 30; ++i) REQUIRE(driver.append(2).wait().state == FutureState::resolved);
    for (const ServerId id : {3U, 4U}) CHECK(cluster.read(id) == "160");
    for (const ServerId id : {2U, 3U, 4U}) {
      cluster.stop(id);
      CHECK(cluster.sums[id].restores > 0);
    }
    for (const ServerId id : {1U, 3U, 4U}) cluster.start(id);
    for (const ServerId id : {1U, 3U, 4U}) CHECK(cluster.read(id) == "160");
  }

  TEST_CASE("a server that restarts before each second snapshot still compacts its log") {
    SumCluster cluster(400);
    for (size_t round = 0; round < 12; ++round) {
      Counting& driver = cluster.start(1);
      DriverNetwork<Counting>::found_without_third(driver.log());
      cluster.start(2);
      for (size_t i = 0; i < 4; ++i) REQUIRE(driver.append(1).wait().state == FutureState::resolved);
    }
    cluster.stop(1);
    CHECK(cluster.disks[1].log.trimmed_to() > 0);
  }

  TEST_CASE("a state machine that has applied entries starts again only once it is cleared") {
    Sum sum;
    REQUIRE(start_alone(sum)->append(5).wait().reply == "5");
    const auto refused =
        Counting::start(omnipaxos::Config::with(1, 1, {}).value(), {}, std::chrono::seconds(1), sum,
                        {.send = [](ServerId, const std::string&) {}});
    REQUIRE_FALSE(refused);
    CHECK(refused.error().text.find("already applied entries") != std::string::npos);
    sum.total = 0;
    CHECK(start_alone(sum)->append(2).wait().reply == "2");
  }

  TEST_CASE("a state that the protocol has folded is an image and the commands after it") {
    using Of = StateOf<MachineEntry>;
    const auto state = std::make_shared<Of::Type>();
    state->image = std::make_shared<omnipaxos::detail::MachineImage>(
        omnipaxos::detail::MachineImage{2, {to_bytes(uint64_t{10})}});
    Of::apply(*state, 3, {1, to_bytes(uint64_t{5})});
    Of::merge(*state, Of::changes({}, [](const auto& visit) {
      visit(4, MachineEntry());
      visit(5, MachineEntry{2, to_bytes(uint64_t{7})});
    }));
    Sum behind, ahead;
    omnipaxos::detail::MachineRunner<uint64_t> restoring(behind, 1, 0), continuing(ahead, 1, 0);
    REQUIRE(continuing.apply(omnipaxos::decided::Normal<MachineEntry>{3, {1, to_bytes(uint64_t{15})}}));
    for (auto* runner : {&restoring, &continuing})
      REQUIRE(runner->apply(omnipaxos::decided::Snapshot<MachineEntry>{5, state}));
    CHECK((behind.total == 22 && ahead.total == 22 && ahead.restores == 0));
  }

  TEST_CASE("an entry that cannot be applied stops the driver, and nothing reads the state after it") {
    Sum sum;
    const auto driver = start_alone(sum);
    const omnipaxos::AppendFuture unlucky = driver->append(13), next = driver->append(1),
                                  read = driver->read([] { return "read"; });
    for (const auto& future : {unlucky, next, read}) CHECK(future.wait().state != FutureState::resolved);
    CHECK(driver->stop().error().text == "the entry at index 1 cannot be applied: unlucky");
    CHECK(sum.total == 0);
  }
}

}  // namespace test_library::machine_driver
