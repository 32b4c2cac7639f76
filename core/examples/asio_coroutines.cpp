// Awaits a Driver's futures in a Boost.Asio coroutine. It works for a Node's async() requests too.

// Older versions of Boost do not detect the standard coroutines of Clang.
#if defined(__clang__) && !defined(BOOST_ASIO_HAS_CO_AWAIT)
#define BOOST_ASIO_HAS_CO_AWAIT 1
#define BOOST_ASIO_HAS_STD_COROUTINE 1
#endif

#include <paxoscope/library/driver.h>
#include <paxoscope/node/asio_adapter.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <iostream>

namespace asio = boost::asio;
using namespace paxoscope;
using namespace paxoscope::omnipaxos;
using namespace std::chrono_literals;

asio::awaitable<void> submit_jobs(Driver<std::string>* driver) {
  const std::thread::id own_thread = std::this_thread::get_id();
  for (const char* job : {"build", "test"}) {
    const AppendResult result = co_await async_result_of(driver->append(job), asio::use_awaitable);
    if (result.state == FutureState::resolved) std::cout << job << " is at index " << result.index << '\n';
  }

  const std::vector<ServerId> members = {1};
  const AppendResult changed = co_await async_result_of(driver->reconfigure(members), asio::use_awaitable);
  if (changed.state == FutureState::resolved)
    std::cout << "the stop-sign is at index " << changed.index << '\n';

  (void)driver->stop();
  const AppendResult late = co_await async_result_of(driver->append("deploy"), asio::use_awaitable);
  if (late.state == FutureState::refused) std::cout << "deploy is refused: " << late.refusal << '\n';
  if (std::this_thread::get_id() == own_thread) std::cout << "the coroutine is still on Asio's thread\n";
}

int main() {
  // The context outlives the driver, whose destructor completes the remaining futures.
  asio::io_context context;
  // A cluster of one server has no messages to send.
  const auto driver = Driver<std::string>::start(Config::with(1, 1, {}).value(), {}, 20ms,
                                                 {.send = [](ServerId, const std::string&) {}});
  if (!driver) return std::cerr << driver.error().text << '\n', 1;
  asio::co_spawn(context, submit_jobs(driver->get()), [](const std::exception_ptr& error) {
    if (error) std::rethrow_exception(error);
  });
  context.run();
}
