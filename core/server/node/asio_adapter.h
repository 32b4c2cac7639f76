// Turns the future of a Driver or a Node into an Asio operation, which asio::awaitable needs. It uses
// Boost.Asio, or the standalone Asio if ASIO_STANDALONE is defined.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <type_traits>
#include <utility>

#include "node/node.h"

#ifdef ASIO_STANDALONE
#include <asio/associated_executor.hpp>
#include <asio/async_result.hpp>
#include <asio/execution.hpp>
#include <asio/post.hpp>
#include <asio/prefer.hpp>
#if __has_include(<asio/associated_cancellation_slot.hpp>)
#include <asio/associated_cancellation_slot.hpp>
#define PAXOSCOPE_ASIO_CANCELS
#endif
#else
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/execution.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/prefer.hpp>
#if __has_include(<boost/asio/associated_cancellation_slot.hpp>)  // Boost has cancellation since 1.77.
#include <boost/asio/associated_cancellation_slot.hpp>
#define PAXOSCOPE_ASIO_CANCELS
#endif
#endif

namespace paxoscope {
namespace detail::asio_adapter {

#ifdef ASIO_STANDALONE
namespace net = ::asio;
#else
namespace net = ::boost::asio;
#endif

/// A Driver's result has such a function too, which argument-dependent lookup finds.
inline Ending unknown_outcome(std::type_identity<Ending> /*type*/, const char* reason) {
  return {Ending::Kind::unknown, reason};
}

/// Holds a handler until the result or a cancellation takes it, whichever comes first.
template <class Value, class Handler>
class Operation {
 public:
  explicit Operation(Handler handler) {
    Executor executor = tracked_executor(handler);
    waiting_.emplace(std::move(executor), std::move(handler));
  }

  /// Any thread may call it.
  void complete(Value result) {
    std::unique_lock lock(mutex_);
    if (!waiting_) return;
    auto waiting = std::move(*waiting_);
    waiting_.reset();
    lock.unlock();
    net::post(waiting.first, [handler = std::move(waiting.second), result = std::move(result)]() mutable {
#ifdef PAXOSCOPE_ASIO_CANCELS
      net::get_associated_cancellation_slot(handler).clear();
#endif
      std::move(handler)(std::move(result));
    });
  }

 private:
  /// Without outstanding work, io_context::run() would return while the handler waits.
  static auto tracked_executor(const Handler& handler) {
    return net::prefer(net::get_associated_executor(handler), net::execution::outstanding_work.tracked);
  }
  using Executor = decltype(tracked_executor(std::declval<const Handler&>()));

  std::mutex mutex_;
  std::optional<std::pair<Executor, Handler>> waiting_;
};

/// Starts the operation of async_result_of().
class Initiation {
 public:
  template <class Handler, class Value>
  void operator()(Handler handler, const Awaitable<Value>& future) const {
#ifdef PAXOSCOPE_ASIO_CANCELS
    using Cancellation = net::cancellation_type;
    auto slot = net::get_associated_cancellation_slot(handler);
#endif
    const auto operation = std::make_shared<Operation<Value, Handler>>(std::move(handler));
#ifdef PAXOSCOPE_ASIO_CANCELS
    if (slot.is_connected())
      slot.assign([operation](Cancellation type) {
        if ((type & (Cancellation::terminal | Cancellation::partial)) != Cancellation::none)
          operation->complete(unknown_outcome(std::type_identity<Value>(), "the wait was cancelled"));
      });
#endif
    future.observe([operation](const Value& result) { operation->complete(result); });
  }
};

}  // namespace detail::asio_adapter

/// Returns an Asio operation that completes with the future's result, on the executor of whoever waits for
/// it. A terminal or partial cancellation completes it as unknown. The request goes on, so `future` can be
/// awaited again.
template <class Value, class Token>
auto async_result_of(Awaitable<Value> future, Token&& token) {
  namespace asio_adapter = detail::asio_adapter;
  return asio_adapter::net::async_initiate<Token, void(Value)>(asio_adapter::Initiation(), token,
                                                               std::move(future));
}

template <class Future, class Token>
void async_result_of(StoreBeforeAwaiting<Future>&&,
                     Token&&) = delete;  // GCC 12 would miscompile this: store the future first.

}  // namespace paxoscope

#undef PAXOSCOPE_ASIO_CANCELS
