// The names in initial logs, such as "S1", and the servers that they stand for.
#pragma once

#include "world/initial_logs.h"

namespace paxoscope::log_syntax {

inline constexpr size_t kMaxTypedNameBytes = 12;

std::optional<uint32_t> whole_number(std::string_view text);
bool is_name_character(char c);
bool begins_with_letter(std::string_view text);

/// Returns the server that a single letter names, or 0.
ServerId lettered_server(std::string_view name);

/// A name such as "S1".
struct NumberedName {
  std::string prefix;  ///< In lower case.
  uint32_t number = 0;
};
std::optional<NumberedName> numbered_name(std::string_view name);

/// Returns whether `word` is a name that needs no colon: "A" or "S1".
bool is_short_name(std::string_view word);

/// Gives each named log its server. A series such as S1, S2, … or s0, s1, … maps to A, B, … by number. Other
/// names take the free letters in the order in which they were typed.
void assign_letters(std::vector<InitialLog>& logs);

}  // namespace paxoscope::log_syntax
