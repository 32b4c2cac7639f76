// Errors are values with a sentence that a person can act on.
#pragma once

#include <exception>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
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

}  // namespace tl
