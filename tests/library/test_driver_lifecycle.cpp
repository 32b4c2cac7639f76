// omnipaxos::Driver across refusals, failed writes and restarts. The tests hand data between threads, so that
// ThreadSanitizer has something to check.
#include <doctest/doctest.h>

#include <future>
#include <map>

#include "library/driver.h"
#include "node/storage_file/storage_file.h"
#include "tests/library/driver_network.h"
#include "tests/library/key_value.h"
#include "tests/server/process/processes.h"

namespace test_library::lifecycle {

namespace {

using namespace std::chrono_literals;
using omnipaxos::AppendResult;
using omnipaxos::FutureState;
using Log = omnipaxos::Driver<KeyValue>;
using Changes = omnipaxos::StorageChanges<KeyValue>;
using File = native::StorageFile<KeyValue>;

/// Starts a cluster of one. `applied` may be read after a future has completed, or after stop().
std::unique_ptr<Log> start(const Log::StorageType& storage, Log::Callbacks callbacks,
                           std::string* applied = nullptr, std::chrono::milliseconds timeout = 20ms) {
  callbacks.send = [](ServerId, const std::string&) {};
  if (applied != nullptr)
    callbacks.decided = [applied](const auto& entry) { *applied += describe(entry) + " "; };
  return Log::start(omnipaxos::Config::with(1, 1, {}).value(), storage, timeout, callbacks).value();
}

FutureState append(Log& log, const std::string& key) {
  return log.append({key, 1}).wait_for(test::kBound).state;
}

/// Runs `job` on the driver's thread, and returns its result.
template <class Job>
auto call(Log& log, Job job) {
  const auto task =
      std::make_shared<std::packaged_task<decltype(job(std::declval<Log::Replica&>()))(Log::Replica&)>>(job);
  auto result = task->get_future();
  REQUIRE(log.post([task](Log::Replica& replica) { (*task)(replica); }));
  return result.get();
}

/// Returns a storage in which "a" to "d" are decided.
Log::StorageType four_entries() {
  const auto log = start({}, {});
  for (const char* key : {"a", "b", "c", "d"}) REQUIRE(append(*log, key) == FutureState::resolved);
  return call(*log, [](const Log::Replica& replica) { return deep_copy(replica.storage()); });
}

/// Runs jobs in order on a thread of its own.
class DiskThread {
 public:
  void run(JobQueue::Job job) { queue_->push(std::move(job)); }

 private:
  std::shared_ptr<JobQueue> queue_ = std::make_shared<JobQueue>();
  JobThread thread_{queue_};
};

}  // namespace

TEST_SUITE("library") {
  TEST_CASE("a refusal that no retry can overcome is not reported as cancelled") {
    DriverNetwork<Log> network;
    const auto config = omnipaxos::Config::with(1, 1, {}).value();
    Log* const log = &network.add(1, Log::start(config, {}, 20ms, {.send = network.sender()}).value());
    CHECK(log->reconfigure({1, 1}).wait().state == FutureState::refused);
    CHECK(log->reconfigure({}).wait().state == FutureState::refused);
    SUBCASE("the server was removed") {
      network.start(2, Log::start_spare);
      REQUIRE(test::eventually(
          [&] { return log->reconfigure({2}).wait_for(test::kBound).state == FutureState::resolved; }));
    }
    SUBCASE("the driver has stopped") {
      REQUIRE(log->stop());
    }
    SUBCASE("the driver stops while the proposal is queued") {
      const auto queued = call(*log, [&](auto&) {
        auto future = log->append({"a", 1});
        (void)log->stop();
        return future;
      });
      CHECK(queued.wait().state == FutureState::refused);
    }
    CHECK(append(*log, "b") == FutureState::refused);
  }

  TEST_CASE("a traced driver completes its futures, and records them under the user's labels") {
    const test::Scratch scratch;
    const auto log = start({}, {});
    const auto label = [](const KeyValue& entry) { return "put " + entry.key; };
    REQUIRE(log->trace_to(scratch.file("trace"), label));
    CHECK(append(*log, "a") == FutureState::resolved);
    REQUIRE(log->stop());
    CHECK(!log->trace_to(scratch.file("late"), label));
    for (const char* text : {R"("label":"put a")", R"("state":"resolved")"})
      CHECK(read_file(scratch.file("trace")).find(text) != std::string::npos);
  }

  TEST_CASE("a refusal that will pass is reported as cancelled") {
    auto config = omnipaxos::Config::with(1, 1, {2}).value();
    config.max_waiting = 2;
    const Log::Callbacks callbacks{[](ServerId, const std::string&) {}};
    CHECK(append(*Log::start_spare(config, {}, 20ms, callbacks).value(), "a") == FutureState::cancelled);
    const auto log = Log::start(config, {}, 20ms, callbacks).value();
    log->append({"a", 1});
    log->reconfigure({1});
    CHECK(log->reconfigure({2}).wait().state == FutureState::cancelled);
    CHECK(append(*log, "b") == FutureState::cancelled);
  }

  TEST_CASE("a failed write reaches the error callback once, before the futures complete") {
    std::string errors;
    Log::Callbacks callbacks;
    callbacks.write_changes = [](const Changes& changes, const Log::WriteDone& done) {
      done(changes.entries.empty() ? Result<void>() : fail("the disk is full"));
    };
    callbacks.error = [&](const Error& error) { errors += error.text; };
    const auto log = start({}, callbacks);
    CHECK(append(*log, "a") == FutureState::unknown);
    CHECK(errors == "the disk is full");
    CHECK_FALSE(log->stop());
    CHECK(errors == "the disk is full");
  }

  TEST_CASE("value() throws the error's text") {
    CHECK_THROWS_WITH(Result<int>(fail("no such file")).value(), "no such file");
    CHECK_THROWS_AS(Result<int>(fail("no such file")).value(), tl::bad_expected_access<Error>);
    CHECK_THROWS_WITH(Log::Replica::spare(4, {}).value().propose_normal({}).value(),
                      "this server is not a member of any configuration");
  }

  TEST_CASE("write_changes passes each entry once, and a driver restarts from those writes") {
    std::vector<std::string> journal;
    const std::string key(1000, 'x');
    {
      DiskThread disk;
      Log::Callbacks callbacks;
      callbacks.write_changes = [&](Changes changes, Log::WriteDone done) {
        disk.run([&journal, changes = std::move(changes), done = std::move(done)] {
          journal.push_back(to_bytes(changes));
          done({});
        });
      };
      const auto log = start({}, callbacks);
      for (int count = 0; count < 100; ++count) REQUIRE(append(*log, key) == FutureState::resolved);
    }
    size_t bytes = 0;
    Log::StorageType storage;
    for (const std::string& write : journal) {
      bytes += write.size();
      REQUIRE(from_bytes<Changes>(write).value().apply_to(storage));
    }
    CHECK(bytes < 200 * key.size());

    Log::Callbacks callbacks;
    callbacks.write_changes = [&](const Changes& changes, const Log::WriteDone& done) {
      done(changes.apply_to(storage));
    };
    callbacks.resume_after = 100;
    std::string applied;
    const auto log = start(deep_copy(storage), callbacks, &applied);
    CHECK(append(*log, "next") == FutureState::resolved);
    CHECK(log->stop());
    CHECK(applied == "101:next ");
    CHECK(storage.log.length() == 101);
  }

  TEST_CASE("a driver with a write callback restarts from the bytes of a whole storage") {
    Log::Callbacks callbacks;
    std::string disk = to_bytes(four_entries());
    callbacks.write = [&](const auto& storage, const auto& done) {
      disk = to_bytes(storage);
      done({});
    };
    const auto log = start(from_bytes<Log::StorageType>(disk).value(), callbacks);
    CHECK(append(*log, "e") == FutureState::resolved);
    CHECK(log->stop());
    CHECK(from_bytes<Log::StorageType>(disk).value().log.length() == 5);
  }

  TEST_CASE("a member with a new storage does not skip the entries that another log had") {
    const auto log = Log::start(omnipaxos::Config::with(1, 1, {}).value(), {}, 20ms,
                                {.send = [](ServerId, const std::string&) {}, .resume_after = 3});
    REQUIRE_FALSE(log);
    CHECK(log.error().text.starts_with("resume_after is 3, but the storage is new"));
  }

  TEST_CASE("a restarted driver resumes after the index that the application has applied") {
    std::string applied;
    const auto resume = [](Log::Replica& replica) { replica.resume_after(3); };
    SUBCASE("given at the start") {
      CHECK(start(four_entries(), {.resume_after = 3}, &applied)->stop());
      CHECK(applied == "4:d ");
    }
    SUBCASE("given by the first job") {
      const auto log = start(four_entries(), {}, &applied, 1h);
      call(*log, resume);
      CHECK(log->stop());
      CHECK(applied == "4:d ");
    }
    SUBCASE("given too late, which must not repeat an entry") {
      const auto log = start(four_entries(), {}, &applied);
      CHECK(append(*log, "e") == FutureState::resolved);
      call(*log, resume);
      CHECK(log->stop());
      CHECK(applied == "1:a 2:b 3:c 4:d 5:e ");
    }
    SUBCASE("not given, by an application that only listens") {
      std::promise<void> replayed;
      Log::Callbacks callbacks;
      callbacks.decided = [&](const auto& entry) {
        if (describe(entry) == "4:d") replayed.set_value();
      };
      const auto log = start(four_entries(), callbacks);
      CHECK(replayed.get_future().wait_for(test::kBound) == std::future_status::ready);
    }
  }

  TEST_CASE("a driver and its storage file share no memory with the caller's copy of the storage") {
    const test::Scratch scratch;
    File file = File::create(scratch.file("storage")).value();
    REQUIRE(file.write(four_entries()));
    DiskThread disk;
    Log::Callbacks callbacks;
    SUBCASE("writing on the driver's thread") {
      callbacks.write = [&](const auto& storage, const auto& done) { done(file.write(storage)); };
    }
    SUBCASE("writing on another thread") {
      callbacks.write_changes = [&](const Changes& changes, const Log::WriteDone& done) {
        disk.run([&file, changes, done] { done(file.write(changes)); });
      };
    }
    Log::StorageType own = file.storage();
    const auto log = start(own, callbacks);
    const auto future = log->append({"e", 1});
    // Each copy changes reference counts, while the other threads work on theirs.
    for (int count = 0; count < 1000; ++count) Log::StorageType(own).log.append({"own", 1});
    CHECK(future.wait_for(test::kBound).index == 5);
    CHECK(call(*log, [](const Log::Replica& replica) { return &replica.storage().log.at(1); }) !=
          &own.log.at(1));
  }

  TEST_CASE("a driver delivers a relayed entry before its future completes") {
    std::mutex mutex;
    std::map<ServerId, std::unique_ptr<Log>> logs;
    std::string applied;
    for (ServerId pid = 1; pid <= 5; ++pid) {
      std::vector<ServerId> peers = {1, 2, 3, 4, 5};
      std::erase(peers, pid);
      auto config = omnipaxos::Config::with(1, pid, peers, {1, 0, 5}).value();
      Log::Callbacks callbacks;
      callbacks.send = [&, pid](ServerId to, std::string message) {
        const std::lock_guard lock(mutex);
        const bool linked = std::min(pid, to) != 1 || std::max(pid, to) == 2;
        if (linked && logs.contains(to)) logs.at(to)->receive(std::move(message));
      };
      if (pid == 1) callbacks.decided = [&](const auto& entry) { applied += describe(entry); };
      const std::lock_guard lock(mutex);
      logs[pid] = Log::start(config, {}, 100ms, callbacks).value();
    }
    CHECK(append(*logs.at(1), "a") == FutureState::resolved);
    CHECK(applied == "1:a");
    for (const auto& [pid, log] : logs) CHECK(log->stop());
  }
}

}  // namespace test_library::lifecycle
