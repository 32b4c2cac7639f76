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
#include <asio/system_executor.hpp>
#if __has_include(<asio/associated_cancellation_slot.hpp>)
#include <asio/associated_cancellation_slot.hpp>
#define PAXOSCOPE_ASIO_CANCELS
#endif
#if __has_include(<asio/cancel_after.hpp>)
#include <asio/any_io_executor.hpp>
#include <asio/bind_executor.hpp>
#include <asio/cancel_after.hpp>
#include <asio/cancel_at.hpp>
#include <asio/deferred.hpp>
#include <asio/dispatch.hpp>
#include <asio/strand.hpp>
#define PAXOSCOPE_ASIO_TIMES_OUT
#endif
#else
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/execution.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/prefer.hpp>
#include <boost/asio/system_executor.hpp>
#if __has_include(<boost/asio/associated_cancellation_slot.hpp>)  // Boost has cancellation since 1.77.
#include <boost/asio/associated_cancellation_slot.hpp>
#define PAXOSCOPE_ASIO_CANCELS
#endif
#if __has_include(<boost/asio/cancel_after.hpp>)  // Boost has timeouts since 1.86.
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancel_after.hpp>
#include <boost/asio/cancel_at.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/dispatch.hpp>
#include <boost/asio/strand.hpp>
#define PAXOSCOPE_ASIO_TIMES_OUT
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

/// Starts the operation of async_result_of(). `cancel_after` creates its timer on this class's executor.
template <class Executor>
class Initiation {
 public:
  using executor_type = Executor;
  explicit Initiation(Executor executor) : executor_(std::move(executor)) {}
  [[nodiscard]] executor_type get_executor() const noexcept { return executor_; }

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

 private:
  Executor executor_;
};

/// A future has no executor of its own, so the operation has the system's.
template <class Value, class Token>
auto initiate(Awaitable<Value> future, Token&& token) {
  return net::async_initiate<Token, void(Value)>(Initiation(net::system_executor()), token,
                                                 std::move(future));
}

#ifdef PAXOSCOPE_ASIO_TIMES_OUT
/// Starts the operation with the token `limit(handler)`, whose timer runs on the handler's executor. A timer
/// on the system's executor would outlive an io_context that is destroyed first, and then post to it.
template <class Value, class Token, class Limit>
auto initiate_with_timer(Awaitable<Value> future, Token token, Limit limit) {
  const auto start = [limit](auto handler, const Awaitable<Value>& started) {
    using Executor = net::associated_executor_t<decltype(handler)>;
    const auto start_on = [limit, started](const net::any_io_executor& executor, auto bound) {
      auto limited = limit(std::move(bound));
      net::async_initiate<decltype(limited), void(Value)>(Initiation(executor), limited, started);
    };
    if constexpr (std::is_constructible_v<net::any_io_executor, Executor> &&
                  !std::is_same_v<Executor, net::system_executor>) {
      const net::any_io_executor executor(net::get_associated_executor(handler));
      start_on(executor, std::move(handler));
    } else {
      // The timer and the operation share state, so they must not run on two of the system's threads at once.
      const auto strand = net::make_strand(net::system_executor());
      net::dispatch(strand, [start_on, strand, handler = std::move(handler)]() mutable {
        start_on(strand, net::bind_executor(strand, std::move(handler)));
      });
    }
  };
  return net::async_initiate<Token, void(Value)>(start, token, std::move(future));
}

template <class Value, class Token, class Clock, class Traits>
auto initiate(Awaitable<Value> future, net::cancel_after_t<Token, Clock, Traits> token) {
  return initiate_with_timer(std::move(future), std::move(token.token_),
                             net::partial_cancel_after<Clock, Traits>(token.timeout_, token.cancel_type_));
}
template <class Value, class Token, class Clock, class Traits>
auto initiate(Awaitable<Value> future, net::cancel_at_t<Token, Clock, Traits> token) {
  return initiate_with_timer(std::move(future), std::move(token.token_),
                             net::partial_cancel_at<Clock, Traits>(token.expiry_, token.cancel_type_));
}
template <class Value, class Clock, class Traits>
auto initiate(Awaitable<Value> future, net::partial_cancel_after<Clock, Traits> limit) {
  return initiate_with_timer(std::move(future), net::deferred, limit);
}
template <class Value, class Clock, class Traits>
auto initiate(Awaitable<Value> future, net::partial_cancel_at<Clock, Traits> limit) {
  return initiate_with_timer(std::move(future), net::deferred, limit);
}
#endif

}  // namespace detail::asio_adapter

/// Returns an Asio operation that completes with the future's result, on the executor of whoever waits for
/// it. A terminal or partial cancellation, such as that of `cancel_after`, completes it as unknown. The
/// request goes on, so `future` can be awaited again.
template <class Value, class Token>
auto async_result_of(Awaitable<Value> future, Token&& token) {
  return detail::asio_adapter::initiate(std::move(future), std::forward<Token>(token));
}

template <class Future, class Token>
void async_result_of(StoreBeforeAwaiting<Future>&&,
                     Token&&) = delete;  // GCC 12 would miscompile this: store the future first.

}  // namespace paxoscope

#undef PAXOSCOPE_ASIO_CANCELS
#undef PAXOSCOPE_ASIO_TIMES_OUT
