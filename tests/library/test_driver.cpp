// omnipaxos::Driver: real threads and timers. Every wait is for an event, so a slow machine cannot fail a
// test.
#include <doctest/doctest.h>

#include <atomic>
#include <future>
#include <map>
#include <set>

#include "library/driver.h"
#include "tests/library/key_value.h"
#include "tests/server/process/processes.h"

namespace test_library {

namespace {

using namespace std::chrono_literals;
using omnipaxos::AppendResult;
using omnipaxos::FutureState;
using KeyValueDriver = omnipaxos::Driver<KeyValue>;

constexpr std::chrono::milliseconds kElectionTimeout = 40ms;

/// Drivers 1, 2 and 3, and the spare 4. Server 3 is the first leader.
class DriverCluster {
 public:
  explicit DriverCluster(const omnipaxos::Options& options = {}) {
    const std::lock_guard lock(mutex_);
    for (ServerId pid = 1; pid <= 4; ++pid) {
      std::vector<ServerId> peers = {1, 2, 3};
      std::erase(peers, pid);
      const auto config = omnipaxos::Config::with(1, pid, peers, {1, 0, 3}).value();
      KeyValueDriver::Callbacks callbacks;
      callbacks.send = [this, pid](ServerId to, std::string message) {
        const std::lock_guard sending(mutex_);
        const auto body = from_bytes<omnipaxos::Message<KeyValue>>(message).value().body;
        if (to == misses_trims_ && std::holds_alternative<omnipaxos::Compact>(body)) return;
        if (pid != isolated_ && to != isolated_) at(to).receive(std::move(message));
      };
      callbacks.decided = [this, pid](const Decided<KeyValue>& entry) {
        const std::lock_guard applying(mutex_);
        applied_[pid] += describe(entry) + " ";
      };
      const auto start = pid <= 3 ? KeyValueDriver::start : KeyValueDriver::start_spare;
      drivers_[pid] = start(config, {}, kElectionTimeout, callbacks, options).value();
    }
  }
  ~DriverCluster() {
    for (auto& [pid, driver] : drivers_) (void)driver->stop();
  }

  KeyValueDriver& at(ServerId pid) { return *drivers_.at(pid); }
  AppendResult append(ServerId pid, const std::string& key) {
    return at(pid).append({key, 1}).wait_for(test::kBound);
  }
  /// Repeats the reconfiguration if the other threads were too slow to answer its probes.
  AppendResult reconfigure(ServerId pid, const std::vector<ServerId>& members, ServerId first_leader = 0,
                           const ConfigurationOptions& options = {}) {
    AppendResult result;
    REQUIRE(test::eventually([&] {
      result = at(pid).reconfigure_with_options(members, first_leader, options).wait_for(test::kBound);
      return result.refusal.find("not answered") == std::string::npos;
    }));
    return result;
  }
  void isolate(ServerId pid) {
    const std::lock_guard lock(mutex_);
    isolated_ = pid;
  }
  void lose_trims_to(ServerId pid) {
    const std::lock_guard lock(mutex_);
    misses_trims_ = pid;
  }
  std::string applied(ServerId pid) {
    const std::lock_guard lock(mutex_);
    return applied_[pid];
  }

 private:
  std::mutex mutex_;
  ServerId isolated_ = 0;
  ServerId misses_trims_ = 0;
  std::map<ServerId, std::string> applied_;
  std::map<ServerId, std::unique_ptr<KeyValueDriver>> drivers_;
};

/// Returns once the driver has run everything that was queued before.
void drain(KeyValueDriver& driver) {
  const auto ran = std::make_shared<std::promise<void>>();
  REQUIRE(driver.post([ran](auto&) { ran->set_value(); }));
  ran->get_future().wait();
}

/// Starts a cluster of one, whose storage is asynchronous if `write` is given.
Result<std::unique_ptr<KeyValueDriver>> start_alone(decltype(KeyValueDriver::Callbacks::write) write = {}) {
  const MemoryState state(write == nullptr);
  return KeyValueDriver::start(omnipaxos::Config::with(1, 1, {}).value(), {{}, {}, state, {}},
                               kElectionTimeout, {[](ServerId, const std::string&) {}, {}, std::move(write)});
}

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("the driver's own timers replace a lost leader") {
    DriverCluster cluster;
    CHECK(cluster.append(1, "a").index == 1);
    cluster.isolate(3);
    CHECK(cluster.append(1, "b").index == 2);
    CHECK(cluster.applied(1) == "1:a 2:b ");  // An entry is applied before its future completes.
  }

  TEST_CASE("waiting for a future that is cancelled returns") {
    DriverCluster cluster({.resubmit = false});
    // Without resubmission, any change of leader may cancel an append.
    const auto decide = [&](ServerId pid, const std::string& key) {
      FutureState state = FutureState::cancelled;
      while (state == FutureState::cancelled) state = cluster.append(pid, key).state;
      REQUIRE(state == FutureState::resolved);
    };
    decide(3, "a");
    cluster.isolate(3);
    const auto lost = cluster.at(3).append({"lost", 1});
    decide(1, "b");
    CHECK(lost.wait_for(1ms).state == FutureState::pending);
    // Removing its server settles the proposal, whichever server led when it was made.
    FutureState removal = FutureState::cancelled;
    while (removal == FutureState::cancelled) removal = cluster.reconfigure(1, {1, 2}).state;
    REQUIRE(removal == FutureState::resolved);
    cluster.isolate(0);
    const AppendResult result = lost.wait_for(test::kBound);
    CHECK(result.state == FutureState::cancelled);
    CHECK(result.reason != omnipaxos::CancelReason::none);
    CHECK(cluster.applied(3).find("lost") == std::string::npos);
  }

  TEST_CASE("a follower that has missed a trim is refused new members for good") {
    DriverCluster cluster({.elect = false});
    cluster.lose_trims_to(1);
    REQUIRE(cluster.append(3, "a").index == 1);
    REQUIRE(test::eventually([&] {
      bool trimmed = false;
      cluster.at(3).post([&](auto& replica) { trimmed = trim_without_state(replica).has_value(); });
      drain(cluster.at(3));
      return trimmed;
    }));
    const AppendResult result = cluster.reconfigure(1, {1, 2, 3, 4});
    CHECK(result.state == FutureState::refused);
    CHECK(result.refusal.starts_with("cannot add a member: the log was trimmed"));
  }

  TEST_CASE("a restarted driver delivers a snapshot and the stop-sign at its end under different indexes") {
    auto replica = omnipaxos::Paxos<KeyValue>::with(1, 1, {}, {}, Ballot{1, 0, 1}).value();
    REQUIRE(replica.propose_normal({"a", 1}));
    REQUIRE(replica.propose_reconfiguration({1}));
    replica.get_outgoing_msgs();
    REQUIRE(replica.snapshot(2));
    const char* expected[] = {"1:snapshot[a] 2:stop(2:1) ", "2:stop(2:1) ", ""};
    for (LogIndex applied = 0; applied <= 2; ++applied) {
      std::string delivered;
      KeyValueDriver::Callbacks callbacks;
      callbacks.send = [](ServerId, const std::string&) {};
      callbacks.decided = [&](const Decided<KeyValue>& entry) { delivered += describe(entry) + " "; };
      callbacks.resume_after = applied;
      REQUIRE(KeyValueDriver::start(replica.config(), replica.storage(), kElectionTimeout, callbacks)
                  .value()
                  ->stop());
      CHECK(delivered == expected[applied]);
    }
  }

  TEST_CASE("a spare driver joins through a reconfiguration") {
    DriverCluster cluster;
    CHECK(cluster.append(4, "early").refusal == "this server is not a member of any configuration");
    CHECK(cluster.at(1).reconfigure({1, 1}).wait().refusal == "the new cluster lists server 1 twice");
    CHECK(cluster.reconfigure(1, {1, 4}).index == 1);
    CHECK(cluster.append(1, "a").index == 2);  // Needs server 4's vote.
    CHECK(cluster.append(4, "b").index == 3);
    CHECK(cluster.applied(4) == "1:stop(2:1,4) 2:a 3:b ");
  }

  TEST_CASE("a driver reports each new leader, and passes on a stop-sign's options") {
    DriverCluster cluster;
    REQUIRE(cluster.append(1, "a").index == 1);
    const auto second = std::make_shared<std::promise<void>>();
    REQUIRE(cluster.at(1).on_leader_change([second, told = false](const omnipaxos::Leader& leader) mutable {
      if (leader.configuration == 2 && leader.ballot && !std::exchange(told, true)) second->set_value();
    }));
    CHECK(cluster.at(1).reconfigure_with_options({1, 2}, 0, {.write_quorum = 3}).wait().state ==
          FutureState::refused);
    CHECK(cluster.reconfigure(1, {1, 2}, 2, {.metadata = "v2"}).index == 2);
    CHECK(second->get_future().wait_for(test::kBound) == std::future_status::ready);
    std::string metadata;
    cluster.at(1).post([&](auto& replica) { metadata = replica.read_entries(2, 3).at(0).stop->metadata; });
    drain(cluster.at(1));
    CHECK(metadata == "v2");
  }

  TEST_CASE("appends from many threads each get an index of their own") {
    DriverCluster cluster;
    std::vector<std::future<std::vector<LogIndex>>> clients;
    for (ServerId pid : {1, 1, 2, 3})
      clients.push_back(std::async(std::launch::async, [&cluster, pid] {
        std::vector<LogIndex> indexes(25);
        for (LogIndex& index : indexes) index = cluster.append(pid, "k").index;
        return indexes;
      }));
    std::set<LogIndex> indexes;
    for (auto& client : clients)
      for (const LogIndex index : client.get()) indexes.insert(index);
    CHECK(indexes.size() == 100);
    CHECK(*indexes.begin() == 1);
    CHECK(*indexes.rbegin() == 100);
  }

  TEST_CASE("stopping the driver completes every future") {
    DriverCluster cluster;
    cluster.isolate(1);
    const auto pending = cluster.at(1).append({"a", 1});
    std::atomic<int> calls = 0;
    pending.then([&](const AppendResult&) { ++calls; });
    auto waiter = std::async(std::launch::async, [&] { return pending.wait(); });
    drain(cluster.at(1));
    CHECK(cluster.at(1).stop());
    CHECK(calls == 1);
    CHECK(waiter.get().state == FutureState::unknown);
    pending.then([&](const AppendResult&) { ++calls; });
    CHECK(calls == 2);
    CHECK(cluster.append(1, "late").state == FutureState::refused);
    CHECK_FALSE(cluster.at(1).post([](auto&) {}));
    CHECK(cluster.at(1).stop());
  }

  TEST_CASE("a callback can append, wait and stop without deadlock, and bad bytes are ignored") {
    const auto driver = start_alone().value();
    driver->receive("not a message");
    CHECK(driver->append({"a", 1}).wait_for(test::kBound).index == 1);
    std::promise<omnipaxos::AppendFuture> inner;
    FutureState seen = FutureState::unknown;
    driver->post([&](auto&) {
      const auto future = driver->append({"b", 1});
      seen = future.wait().state;
      (void)driver->stop();
      inner.set_value(future);
    });
    CHECK(inner.get_future().get().wait().refusal == "this server has stopped");
    CHECK(seen == FutureState::pending);
    CHECK(driver->stop());
  }

  TEST_CASE("an entry is decided only when the write callback reports completion") {
    std::promise<KeyValueDriver::WriteDone> held;
    std::atomic<int> writes_with_entry = 0;
    auto driver = start_alone([&](const auto& storage, const auto& done) {
                    if (storage.log.length() == 1 && ++writes_with_entry == 1) return held.set_value(done);
                    done({});
                  }).value();
    const auto future = driver->append({"a", 1});
    const KeyValueDriver::WriteDone done = held.get_future().get();
    CHECK(future.wait_for(20ms).state == FutureState::pending);
    CHECK(writes_with_entry == 1);

    SUBCASE("success") {
      done({});
      CHECK(future.wait_for(test::kBound).state == FutureState::resolved);
    }
    SUBCASE("a failure stops the driver") {
      done(fail("the disk is full"));
      CHECK(future.wait_for(test::kBound).state == FutureState::unknown);
      CHECK(driver->stop().error().text == "the disk is full");
    }
    SUBCASE("the driver is destroyed first") {
      driver.reset();
      done({});
      CHECK(future.wait().state == FutureState::unknown);
    }
  }

  TEST_CASE("a driver whose callbacks do not fit its storage is refused") {
    const auto refusal = [](bool synchronous, std::chrono::milliseconds timeout,
                            const KeyValueDriver::Callbacks& callbacks) {
      const auto driver = KeyValueDriver::start(omnipaxos::Config::with(1, 1, {}).value(),
                                                {{}, {}, MemoryState(synchronous), {}}, timeout, callbacks);
      return driver ? "" : driver.error().text;
    };
    const auto send = [](ServerId, const std::string&) {};
    CHECK(refusal(true, 1s, {}) == "the driver needs a send callback");
    CHECK(refusal(true, 0s, {send}) == "the election timeout must be between 1 ms and 1 hour");
    CHECK(refusal(false, 1s, {send}) == "asynchronous storage needs a write callback");
    CHECK(refusal(true, 1s, {send, {}, [](const auto&, const auto&) {}})
              .starts_with("the write callback would"));
  }
}

}  // namespace test_library
