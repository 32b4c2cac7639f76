// Coroutines that await a Driver's futures. They hand data between threads, so that ThreadSanitizer has
// something to check.
#include <doctest/doctest.h>

#include <coroutine>
#include <future>

#include "library/driver.h"
#include "tests/library/key_value.h"
#include "tests/server/process/processes.h"

namespace test_library::coroutines {

using namespace std::chrono_literals;
using omnipaxos::AppendFuture;
using omnipaxos::AppendResult;
using omnipaxos::FutureState;
using Log = omnipaxos::Driver<KeyValue>;

/// Starts at once, and frees itself at its end.
struct Task {
  struct promise_type {
    Task get_return_object() { return {std::coroutine_handle<promise_type>::from_promise(*this)}; }
    std::suspend_never initial_suspend() { return {}; }
    std::suspend_never final_suspend() noexcept { return {}; }
    void return_void() {}
    void unhandled_exception() { std::terminate(); }
  };
  std::coroutine_handle<> handle;
};

struct Resumed {
  AppendResult result;
  std::thread::id thread;
};

Task await_one(AppendFuture future, std::promise<Resumed> resumed) {
  const AppendResult result = co_await future;
  resumed.set_value({result, std::this_thread::get_id()});
}

std::future<Resumed> awaited(const AppendFuture& future) {
  std::promise<Resumed> resumed;
  std::future<Resumed> result = resumed.get_future();
  await_one(future, std::move(resumed));
  return result;
}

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
}

}  // namespace test_library::coroutines
