// Keeps GCC 12 from compiling a co_await that it would compile wrongly.
//
// If an awaited expression has a temporary aggregate or lambda with a member such as a string, GCC 12 copies
// its bytes and destroys both copies. No callee can repair that, so a request that gets such an argument
// returns a future that must be stored before it is awaited.
#pragma once

#include <type_traits>
#include <utility>

namespace paxoscope {

/// A `Future` that cannot be awaited in the expression that made it.
template <class Future>
class StoreBeforeAwaiting : public Future {
 public:
  StoreBeforeAwaiting(Future future) : Future(std::move(future)) {}  // NOLINT(google-explicit-constructor)

  auto operator co_await() const& { return Future::operator co_await(); }
  void operator co_await() && =
      delete;  // GCC 12 would miscompile this: store the future in a variable first.

  template <class... Limits>
  [[nodiscard]] Future until(const Limits&... limits) const& {
    return Future::until(limits...);
  }
  template <class... Limits>
  [[nodiscard]] StoreBeforeAwaiting until(const Limits&... limits) && {
    return Future::until(limits...);
  }
  template <class... Limits>
  [[nodiscard]] Future within(const Limits&... limits) const& {
    return Future::within(limits...);
  }
  template <class... Limits>
  [[nodiscard]] StoreBeforeAwaiting within(const Limits&... limits) && {
    return Future::within(limits...);
  }
};

#if defined(__GNUC__) && !defined(__clang__) && __GNUC__ < 13
/// A lambda with captures is a class without a default constructor.
template <class Argument>
inline constexpr bool kIsMiscompiledInAwait =
    std::is_class_v<Argument> && !std::is_trivially_copyable_v<Argument> &&
    (std::is_aggregate_v<Argument> || !std::is_default_constructible_v<Argument>);
#else
template <class Argument>
inline constexpr bool kIsMiscompiledInAwait = false;
#endif

/// What a request returns for an `Argument&&`. It is `Future` itself unless that is such a temporary.
template <class Future, class Argument>
using FutureFor = std::conditional_t<kIsMiscompiledInAwait<Argument>, StoreBeforeAwaiting<Future>, Future>;

}  // namespace paxoscope
