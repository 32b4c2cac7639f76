// Unwraps a result that a test cannot continue without.
#pragma once

#include <doctest/doctest.h>

#include <string>
#include <utility>

#include "base/result.h"

/// Returns the value, or ends the test case with the error's text.
template <class T>
T required(paxoscope::Result<T> result) {
  REQUIRE_MESSAGE(result.has_value(), (result ? std::string() : result.error().text));
  return std::move(*result);
}
