// The error that a protocol returns when it does not accept a proposal.
#pragma once

#include <string>
#include <utility>

#include "base/result.h"

namespace paxoscope {

/// A refused proposal. It is an Error, so the result of a proposal converts to a plain Result.
template <class T>
struct ProposeError : Error {
  ProposeError(T refused, Error cause) : Error(cause), entry(std::move(refused)), reason(std::move(cause)) {}

  T entry;       ///< The caller's entry, which had no effect and can be proposed again.
  Error reason;  ///< The same message as `text`.
};

/// Like fail(), for a proposal of `entry`.
template <class T>
[[gnu::noinline]] tl::unexpected<ProposeError<T>> fail_proposal(const T& entry, std::string text) {
  return tl::unexpected<ProposeError<T>>(ProposeError<T>(entry, Error{std::move(text)}));
}

}  // namespace paxoscope
