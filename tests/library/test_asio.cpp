// The Asio adapter, with an Asio that has cancellation.
#include <doctest/doctest.h>

// Older versions of Asio do not detect the standard coroutines of Clang.
#if defined(__clang__) && !defined(ASIO_HAS_CO_AWAIT)
#define ASIO_HAS_CO_AWAIT 1
#define ASIO_HAS_STD_COROUTINE 1
#endif

// Asio's own configuration selects it in the adapter, so it comes first.
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#if __has_include(<asio/cancel_after.hpp>)
#include <asio/as_tuple.hpp>
#include <asio/bind_executor.hpp>
#include <asio/cancel_after.hpp>
#include <asio/cancel_at.hpp>
#include <asio/use_future.hpp>
#endif

#include "node/asio_adapter.h"
#include "tests/library/driver_network.h"
#include "tests/library/stalled_driver.h"

namespace test_library::asio_test {

using namespace std::chrono_literals;
using omnipaxos::AppendFuture;
using omnipaxos::AppendResult;
using Log = omnipaxos::Driver<KeyValue>;

/// Sets `index` to that of the entry, or to 0 if the timer was first.
::asio::awaitable<void> race_with_timer(AppendFuture future, std::chrono::milliseconds timeout,
                                        LogIndex* index) {
  using ::asio::experimental::awaitable_operators::operator||;
  ::asio::steady_timer timer(co_await ::asio::this_coro::executor, timeout);
  const auto first =
      co_await (async_result_of(future, ::asio::use_awaitable) || timer.async_wait(::asio::use_awaitable));
  *index = first.index() == 0 ? std::get<0>(first).index : 0;
}

LogIndex race(::asio::io_context& context, const AppendFuture& future, std::chrono::milliseconds timeout) {
  LogIndex index = 99;
  context.restart();
  ::asio::co_spawn(context, race_with_timer(future, timeout, &index), ::asio::detached);
  context.run_for(test::kBound);
  CHECK(context.stopped());
  return index;
}

TEST_SUITE("library") {
  TEST_CASE("a timer cancels an Asio wait without a quorum, and the entry's fate can be awaited later") {
    ::asio::io_context context;
    DriverNetwork<Log> network;
    const AppendFuture future = network.start(1, Log::start).append({"a", 1});
    CHECK(race(context, future, 100ms) == 0);
    for (const ServerId id : {2U, 3U}) network.start(id, Log::start);
    CHECK(race(context, future, 1h) == 1);
  }

  TEST_CASE("a future's deadline ends an Asio wait while the disk stalls") {
    ::asio::io_context context;
    StalledDriver driver;
    CHECK(race(context, driver.log().append({"a", 1}).within(10ms), 1h) == 0);
  }

  TEST_CASE("Asio's cancellations race with completions") {
    ::asio::io_context context;
    DriverNetwork<Log> network;
    Log& log = network.start(1, Log::start);
    for (const ServerId id : {2U, 3U}) network.start(id, Log::start);
    for (LogIndex index = 1; index <= 100; ++index) {
      const AppendFuture future = log.append({"a", index});
      const LogIndex seen = race(context, future, std::chrono::milliseconds(index % 2));
      CHECK((seen == 0 || seen == index));
      CHECK(future.wait().index == index);
    }
  }

#if __has_include(<asio/cancel_after.hpp>)
  ::asio::awaitable<void> await_with_timeouts(AppendFuture future, StalledDriver * driver) {
    AppendResult result = co_await async_result_of(future, ::asio::cancel_after(1ms, ::asio::use_awaitable));
    CHECK(result.state == omnipaxos::FutureState::unknown);
    result = co_await async_result_of(future, ::asio::cancel_at(std::chrono::steady_clock::now()));
    CHECK(result.state == omnipaxos::FutureState::unknown);
    driver->resume();
    std::tie(result) =
        co_await async_result_of(future, ::asio::as_tuple(::asio::cancel_after(1h, ::asio::use_awaitable)));
    CHECK(result.index == 1);
  }

  TEST_CASE("Asio's own timeouts end a wait, unless the result comes first") {
    ::asio::io_context context;
    StalledDriver driver;
    const AppendFuture future = driver.log().append({"a", 1});
    ::asio::co_spawn(context, await_with_timeouts(future, &driver), ::asio::detached);
    context.run_for(test::kBound);
    CHECK(context.stopped());
    CHECK(async_result_of(future, ::asio::cancel_after(1h, ::asio::use_future)).get().index == 1);
  }

  TEST_CASE("the timer of Asio's timeout ends with the handler's io_context") {
    const auto captured = std::make_shared<int>();
    {
      ::asio::io_context context;
      DriverNetwork<Log> network;
      const AppendFuture future = network.start(1, Log::start).append({"a", 1});
      async_result_of(future, ::asio::cancel_after(
                                  1h, ::asio::bind_executor(context, [captured](const AppendResult&) {})));
    }
    CHECK(captured.use_count() == 1);
  }
#endif
}

}  // namespace test_library::asio_test
