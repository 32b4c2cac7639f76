// The smallest coroutine type, and a coroutine that reports how it was resumed.
#pragma once

#include <coroutine>
#include <future>
#include <thread>

#include "node/awaitable.h"

namespace test_library {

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

template <class Value>
struct Resumed {
  Value result;
  std::thread::id thread;
};

template <class Value>
Task await_one(paxoscope::Awaitable<Value> future, std::promise<Resumed<Value>> resumed) {
  const Value result = co_await future;
  resumed.set_value({result, std::this_thread::get_id()});
}

template <class Value>
std::future<Resumed<Value>> awaited(const paxoscope::Awaitable<Value>& future) {
  std::promise<Resumed<Value>> resumed;
  std::future<Resumed<Value>> result = resumed.get_future();
  await_one(future, std::move(resumed));
  return result;
}

}  // namespace test_library
