// Waits that end by a deadline or a stop token, and what GCC 12 must not compile.
#include <doctest/doctest.h>

#include <atomic>
#include <stop_token>
#include <thread>
#include <vector>

#include "tests/library/awaiting.h"
#include "tests/library/driver_network.h"
#include "tests/library/stalled_driver.h"

namespace test_library::deadlines {

using namespace std::chrono_literals;
using omnipaxos::AppendFuture;
using omnipaxos::AppendResult;
using omnipaxos::FutureState;
using Log = omnipaxos::Driver<KeyValue>;

template <class Future>
concept CanBeAwaited = requires(Future&& future) {
  std::forward<Future>(future).operator co_await();
};
using OfTemporary = decltype(std::declval<Log&>().append({"key", 1}));
static_assert(CanBeAwaited<OfTemporary> != kIsMiscompiledInAwait<KeyValue>);
static_assert(CanBeAwaited<decltype(std::declval<OfTemporary>().within(1s))> !=
              kIsMiscompiledInAwait<KeyValue>);
static_assert(CanBeAwaited<OfTemporary&> && CanBeAwaited<decltype(std::declval<OfTemporary&>().within(1s))>);
static_assert(CanBeAwaited<decltype(std::declval<Log&>().append(std::declval<KeyValue&>()))>);

TEST_SUITE("library") {
  TEST_CASE("a wait without a quorum ends as unknown, and the entry's fate is learned later") {
    DriverNetwork<Log> network;
    Log& log = network.start(1, Log::start);
    const AppendFuture future = log.append({"a", 1}), change = log.reconfigure({1, 2});
    const auto began = std::chrono::steady_clock::now();
    CHECK(future.within(30ms).wait().state == FutureState::unknown);
    CHECK(std::chrono::steady_clock::now() - began >= 30ms);
    CHECK(change.until(began).wait().state == FutureState::unknown);

    std::stop_source source;
    auto stopped = awaited(future.within(std::chrono::milliseconds::max(), source.get_token()));
    CHECK(stopped.wait_for(30ms) == std::future_status::timeout);
    source.request_stop();
    const auto resumed = stopped.get();
    CHECK(resumed.result.state == FutureState::unknown);
    CHECK(resumed.thread != std::this_thread::get_id());
    CHECK(future.until(source.get_token()).wait().state == FutureState::unknown);

    for (const ServerId id : {2U, 3U}) network.start(id, Log::start);
    CHECK(future.wait().index == 1);
    CHECK(future.until(began, source.get_token()).wait().state == FutureState::resolved);
  }

  TEST_CASE(
      "a limit ends a wait while the disk stalls, and a coroutine then resumes on the driver's thread") {
    StalledDriver driver;
    const AppendFuture future = driver.log().append({"a", 1});
    std::stop_source source;
    const AppendFuture stoppable = future.until(source.get_token());
    auto resumed = awaited(stoppable);
    const std::vector<AppendFuture> limited = {stoppable, stoppable.within(1h), future.within(10ms),
                                               future.within(10ms).within(1h)};
    source.request_stop();
    for (const AppendFuture& one : limited) CHECK(one.wait_for(test::kBound).state == FutureState::unknown);
    CHECK(resumed.wait_for(0ms) == std::future_status::timeout);

    driver.resume();
    const auto ended = resumed.get();
    CHECK(ended.result.state == FutureState::unknown);
    CHECK(ended.thread == driver.thread());
    CHECK(future.wait_for(std::chrono::milliseconds::max()).state == FutureState::resolved);
  }

  TEST_CASE("deadlines, stops and completions race, and each wait ends exactly once") {
    constexpr size_t kRounds = 20, kAppends = 100;
    for (size_t round = 0; round < kRounds; ++round) {
      auto log = Log::start(omnipaxos::Config::with(1, 1, {}).value(), {}, 5ms,
                            {.send = [](ServerId, const std::string&) {}})
                     .value();
      REQUIRE(log->append({"first", 0}).wait().index == 1);
      std::vector<std::stop_source> sources(kAppends);
      std::atomic<size_t> made = 0, ended = 0;
      std::thread stopper([&] {
        for (size_t i = 0; i < kAppends; ++i) {
          while (made <= i) std::this_thread::yield();
          if (i % 2 == 0) sources[i].request_stop();
          if (i == 5 * round) (void)log->stop();
        }
      });
      std::vector<std::pair<AppendFuture, AppendFuture>> futures;
      futures.reserve(kAppends);
      for (size_t i = 0; i < kAppends; ++i) {
        const AppendFuture future = log->append({"k", i});
        ++made;
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::microseconds(i * 3);
        futures.emplace_back(future, future.until(deadline, sources[i].get_token()))
            .second.then([&](const AppendResult&) { ++ended; });
      }
      stopper.join();
      log.reset();
      CHECK(ended == kAppends);
      for (const auto& [future, limited] : futures)
        if (const AppendResult result = limited.wait(); result.state != FutureState::unknown)
          CHECK((result.state == future.wait().state && result.index == future.wait().index));
    }
  }
}

}  // namespace test_library::deadlines
