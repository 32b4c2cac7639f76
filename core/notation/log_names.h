// Maps the names in initial logs, such as "S1", to servers.
#pragma once

#include "notation/log_words.h"
#include "world/initial_logs.h"

namespace paxoscope::log_syntax {

inline constexpr size_t kMaxTypedNameBytes = 12;

/// Gives each named log its server. A series such as S1, S2, … or s0, s1, … maps to A, B, … by number. Other
/// names take the free letters in the order in which they were typed.
void assign_letters(std::vector<InitialLog>& logs);

/// The servers that one log is given for, as in "A, B and C: 1 1", "S1-S3: 1" or "A and B are down".
struct SharedLine {
  std::vector<std::string> names = {};  ///< Empty unless there are several.
  size_t length = 0;                    ///< The number of their tokens.
};
SharedLine shared_line(std::span<const Token> tokens);

}  // namespace paxoscope::log_syntax
