// What test_state_machine() and test_storage() return.
#pragma once

#include <cstdint>
#include <string>

#include "base/types.h"

namespace paxoscope {

/// It converts to true if the test has passed, so a unit test can write
/// `CHECK_MESSAGE(outcome, outcome.report)`.
struct TestOutcome {
  std::string check = {};   ///< The ID of the check that failed, such as "snapshot". Empty if none did.
  std::string report = {};  ///< A few lines for the user: what failed and how to repeat it, or what passed.
  uint64_t seed = 0;        ///< The seed that failed.
  LogIndex index = 0;       ///< The first index at which the failure shows; 0 if it has none.
  std::string recording = {};  ///< The path of the failure's recording, if one was saved.

  explicit operator bool() const { return check.empty(); }
};

}  // namespace paxoscope
