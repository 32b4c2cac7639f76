// Coroutines that await a Driver's futures. They hand data between threads, so that ThreadSanitizer has
// something to check.
#include <doctest/doctest.h>

#include <coroutine>
#include <future>

#include "library/driver.h"
#include "tests/library/awaiting.h"
#include "tests/library/key_value.h"
#include "tests/server/process/processes.h"

namespace test_library::coroutines {

using namespace std::chrono_literals;
using omnipaxos::AppendFuture;
using omnipaxos::AppendResult;
using omnipaxos::FutureState;
using Log = omnipaxos::Driver<KeyValue>;
using Resumed = test_library::Resumed<AppendResult>;

Task append_many(Log* log, LogIndex count, std::promise<LogIndex> last) {
  LogIndex index = 0;
  for (LogIndex i = 0; i < count; ++i) {
    const KeyValue entry{"k", i};
    index = (co_await log->append(entry)).index;
  }
  last.set_value(index);
}

/// With peers, which never answer, it decides nothing.
std::unique_ptr<Log> start(const std::vector<ServerId>& peers, uint32_t max_waiting = 0) {
  omnipaxos::Config config = omnipaxos::Config::with(1, 1, peers).value();
  if (max_waiting != 0) config.max_waiting = max_waiting;
  return Log::start(config, {}, 20ms, {.send = [](ServerId, const std::string&) {}}).value();
}

TEST_SUITE("library") {
  TEST_CASE("a coroutine awaits one append after another") {
    const auto log = start({});
    std::promise<LogIndex> promised;
    std::future<LogIndex> last = promised.get_future();
    append_many(log.get(), 500, std::move(promised));
    REQUIRE(last.wait_for(test::kBound) == std::future_status::ready);
    CHECK(last.get() == 500);
  }

  TEST_CASE("a thread that reuses a stopped driver's thread ID can destroy that driver") {
    auto log = start({});
    REQUIRE(log->stop());
    std::thread([&log] { log.reset(); }).join();
    CHECK(log == nullptr);
  }

  TEST_CASE("a stop resumes a waiting coroutine on the driver's thread, and a later one does not wait") {
    const auto log = start({2, 3});
    std::future<Resumed> waiting = awaited(log->append({"a", 1}));
    std::promise<void> proposed;
    REQUIRE(log->post([&](Log::Replica&) { proposed.set_value(); }));
    proposed.get_future().wait();
    (void)log->stop();
    const Resumed stopped = waiting.get(), late = awaited(log->reconfigure({1, 2})).get();
    CHECK(stopped.result.state == FutureState::unknown);
    CHECK(stopped.thread != std::this_thread::get_id());
    CHECK(late.result.state == FutureState::refused);
    CHECK(late.thread == std::this_thread::get_id());
  }

  TEST_CASE("a cancellation reaches the coroutine") {
    const auto log = start({2, 3}, 1);
    log->append({"a", 1});
    CHECK(awaited(log->append({"b", 2})).get().result.state == FutureState::cancelled);
  }

  TEST_CASE("a coroutine that is destroyed while it waits is not resumed") {
    const auto log = start({2, 3});
    const AppendFuture future = log->append({"a", 1});
    std::promise<Resumed> resumed;
    std::future<Resumed> destroyed = resumed.get_future();
    await_one(future, std::move(resumed)).handle.destroy();
    std::future<Resumed> other = awaited(future);
    (void)log->stop();
    CHECK(other.get().result.state != FutureState::pending);
    CHECK_THROWS_AS(destroyed.get(), std::future_error);
  }

  TEST_CASE("a coroutine awaits a reconfiguration") {
    const auto log = start({});
    const AppendResult result = awaited(log->reconfigure({1})).get().result;
    CHECK(result.state == FutureState::resolved);
    CHECK(result.index == 1);
  }

  TEST_CASE("a resumed coroutine may destroy another one that waits for the same future") {
    const auto log = start({2, 3});
    const AppendFuture future = log->append({"a", 1});
    std::coroutine_handle<> second;
    [](AppendFuture first, std::coroutine_handle<>* other) -> Task {
      co_await first;
      other->destroy();
    }(future, &second);
    std::promise<Resumed> resumed;
    std::future<Resumed> destroyed = resumed.get_future();
    second = await_one(future, std::move(resumed)).handle;
    (void)log->stop();
    CHECK_THROWS_AS(destroyed.get(), std::future_error);
  }

  TEST_CASE("a coroutine is either detached or resumed, however that races with the result") {
    const auto log = start({});
    log->append({"elected", 0}).wait();
    for (int round = 0; round < 2'000; ++round) {
      const AppendFuture future = log->append({"a", 1});
      std::promise<Resumed> resumed;
      std::future<Resumed> outcome = resumed.get_future();
      const Task task = await_one(future, std::move(resumed));
      for (int pause = 0; pause < round % 50; ++pause) std::this_thread::yield();
      if (future.detach_coroutines()) {
        task.handle.destroy();
        CHECK_THROWS_AS(outcome.get(), std::future_error);
      } else {
        CHECK(outcome.get().result.state == FutureState::resolved);
      }
      CHECK(future.wait().state == FutureState::resolved);
    }
  }

  TEST_CASE("a detached coroutine stays suspended, and a completed future detaches none") {
    const auto log = start({2, 3});
    const AppendFuture future = log->append({"a", 1});
    CHECK(!future.detach_coroutines());
    std::promise<Resumed> resumed;
    const std::future<Resumed> outcome = resumed.get_future();
    const Task task = await_one(future, std::move(resumed));
    CHECK(future.detach_coroutines());
    (void)log->stop();
    REQUIRE(outcome.wait_for(0s) == std::future_status::timeout);
    CHECK(!future.detach_coroutines());
    task.handle.destroy();
  }
}

}  // namespace test_library::coroutines
