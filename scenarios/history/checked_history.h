// A recorded history with its verdict, and the words that the History view and the HTML file use for it.
#pragma once

#include <string>
#include <string_view>

#include "history/readers/diagnosis.h"

namespace paxoscope::histories {

struct CheckedHistory {
  /// `outcome` must be the result of checking `recorded` within `limits`. A violation is narrowed down to a
  /// conflict.
  CheckedHistory(std::string file_name, RecordedHistory recorded, LinearizabilityResult outcome,
                 const LinearizabilityBudget& limits);

  /// Returns "Linearizable", "Not linearizable" or "Inconclusive".
  [[nodiscard]] const char* verdict() const;
  /// Returns, for example, "cas-register, 77 operations, 1 key".
  [[nodiscard]] std::string summary() const;
  /// Returns a sentence or two about what the picture shows, without any text from the file.
  [[nodiscard]] std::string explanation() const;
  [[nodiscard]] bool in_conflict(uint32_t operation) const;
  /// Returns the text of an operation's bar, such as "read → 3", or "r 3" if that is too long.
  [[nodiscard]] std::string label(uint32_t operation, bool with_key, size_t max_characters) const;
  /// Returns an operation's process, values and place in the file.
  [[nodiscard]] std::string description(uint32_t operation) const;
  [[nodiscard]] std::string key_name(uint64_t key) const;

  std::string name;
  RecordedHistory history;
  LinearizabilityResult result;
  LinearizabilityBudget budget;
  Conflict conflict;  ///< Empty unless the verdict is `no`.
};

/// Returns text from a file as one line of at most `max_characters` characters, with "…" in place of its
/// middle.
std::string abbreviated(std::string_view text, size_t max_characters);

}  // namespace paxoscope::histories
