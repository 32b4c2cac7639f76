// Errors are values with a sentence that a person can act on.
#pragma once

#include <exception>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <type_traits>
#include <utility>

namespace paxoscope {

/// A sentence for a person: what is wrong and what to do.
struct Error {
  std::string text;
  /// Identifies the errors that a caller handles, so that it never has to read `text`. It refers to a constant that is
  /// declared beside the failing function, and is empty for all other errors.
  std::string_view id = {};
};

template <class T, class E = Error>
using Result = tl::expected<T, E>;

inline tl::unexpected<Error> fail(std::string text) { return tl::unexpected<Error>(Error{std::move(text)}); }
inline tl::unexpected<Error> fail_as(std::string_view id, std::string text) {
  return tl::unexpected<Error>(Error{std::move(text), id});
}

/// Returns the message of an Error, or of another of Paxoscope's error types.
template <class E>
auto error_c_str(const E& error) -> decltype(error.text.c_str()) {
  return error.text.c_str();
}

}  // namespace paxoscope

namespace tl {

/// What Result::value() throws. Its what() is the error's message, so an uncaught one explains itself.
/// Argument-dependent lookup limits this specialization to Paxoscope's error types.
template <class E>
  requires requires(const E& error) { error_c_str(error); }
class bad_expected_access<E> : public std::exception {
 public:
  explicit bad_expected_access(E error) : error_(std::move(error)) {}

  const char* what() const noexcept override { return error_c_str(error_); }
  const E& error() const& { return error_; }
  E& error() & { return error_; }
  const E&& error() const&& { return std::move(error_); }
  E&& error() && { return std::move(error_); }

 private:
  E error_;
};

/// Result<void>. tl::expected<void, E> has no value(), so this specialization offers the same interface with one, for Paxoscope's
/// error types. A derived class would not do, because programs may spell the type either way.
template <class E>
  requires requires(const E& error) { error_c_str(error); }
class expected<void, E> {
 public:
  using value_type = void;
  using error_type = E;
  using unexpected_type = unexpected<E>;

  expected() = default;
  template <class G>
    requires std::is_constructible_v<E, const G&>
  explicit(!std::is_convertible_v<const G&, E>) expected(const unexpected<G>& failure) : error_(std::in_place, failure.value()) {}
  template <class G>
    requires std::is_constructible_v<E, G>
  explicit(!std::is_convertible_v<G, E>) expected(unexpected<G>&& failure) : error_(std::in_place, std::move(failure.value())) {}
  template <class... Arguments>
  explicit expected(unexpect_t, Arguments&&... arguments) : error_(std::in_place, std::forward<Arguments>(arguments)...) {}

  bool has_value() const noexcept { return !error_; }
  explicit operator bool() const noexcept { return !error_; }

  /// Throws bad_expected_access<E> if the call failed.
  void value() const {
    // The primary template knows what to do in a build without exceptions.
    if (error_) (void)expected<bool, E>(unexpect, *error_).value();
  }

  E& error() & { return *error_; }
  const E& error() const& { return *error_; }
  E&& error() && { return std::move(*error_); }
  const E&& error() const&& { return std::move(*error_); }

  void swap(expected& other) noexcept(std::is_nothrow_swappable_v<std::optional<E>>) { error_.swap(other.error_); }

  // The monadic operations are tl::expected's own, in each of the four value categories.
  // clang-format off
#define PAXOSCOPE_FORWARD(name, operation)                                                                             \
  template <class F> auto name(F&& f) & { return detail::operation(*this, std::forward<F>(f)); }                       \
  template <class F> auto name(F&& f) const& { return detail::operation(*this, std::forward<F>(f)); }                  \
  template <class F> auto name(F&& f) && { return detail::operation(std::move(*this), std::forward<F>(f)); }           \
  template <class F> auto name(F&& f) const&& { return detail::operation(std::move(*this), std::forward<F>(f)); }
  PAXOSCOPE_FORWARD(and_then, and_then_impl)
  PAXOSCOPE_FORWARD(map, expected_map_impl)
  PAXOSCOPE_FORWARD(transform, expected_map_impl)
  PAXOSCOPE_FORWARD(map_error, map_error_impl)
  PAXOSCOPE_FORWARD(transform_error, map_error_impl)
  PAXOSCOPE_FORWARD(or_else, or_else_impl)
#undef PAXOSCOPE_FORWARD
  // clang-format on

 private:
  std::optional<E> error_;
};

}  // namespace tl
