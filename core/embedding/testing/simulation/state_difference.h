// Says how two states differ, in words and as a table.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "testing/simulation/machine_instance.h"

namespace paxoscope::simulation {

/// Returns a user's text in quotation marks, shortened to one printable line.
std::string in_quotes(std::string_view text);

/// A state, and where it was found.
struct LocatedState {
  std::string where = {};  ///< Such as "at server A".
  ObservedState state = {};
  std::optional<std::string> answer = {};  ///< To the entry that led to the state.
};

/// The two states that show a failure. Both are empty if it has none.
struct StatePair {
  LocatedState one = {}, other = {};
};

/// Returns a sentence for each of the first few rows that differ, and one that counts the others.
std::vector<std::string> state_difference(const StatePair& states);

/// Returns the table that a recording shows: the headings, the answers, the rows that differ and the other
/// rows. The snapshots' bytes are added if no row differs. An empty pair gives no rows.
std::vector<std::array<std::string, 3>> state_table(const StatePair& states);

}  // namespace paxoscope::simulation
