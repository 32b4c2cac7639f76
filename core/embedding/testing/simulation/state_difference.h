// Says in words how two descriptions of a state differ.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "testing/state_machine_test.h"

namespace paxoscope::simulation {

/// Returns a user's text in quotation marks, shortened to one printable line.
std::string in_quotes(std::string_view text);

/// A state, and where it was found.
struct LocatedState {
  std::string where;  ///< Such as "at server A".
  const StateDescription& rows;
};

/// Returns a sentence for each of the first few rows that differ, and one that counts the others.
std::vector<std::string> state_difference(const LocatedState& one, const LocatedState& other);

}  // namespace paxoscope::simulation
