// A recorded history with its verdict, and the words that the History view and the HTML file use for it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "history/readers/diagnosis.h"
#include "history/sequential_consistency.h"

namespace paxoscope::histories {

/// The property that a verdict and its picture are about.
enum class Consistency : uint8_t { linearizable, sequential };

struct CheckedHistory {
  /// `outcome` must be the result of checking `recorded` within `limits`. A violation is narrowed down to a
  /// conflict. Sequential consistency, if it is asked for, is checked here.
  CheckedHistory(std::string file_name, RecordedHistory recorded, LinearizabilityResult outcome,
                 const LinearizabilityBudget& limits, Consistency consistency = Consistency::linearizable);

  /// Returns whether the history has the property that was asked for.
  [[nodiscard]] ConsistencyVerdict holds() const { return sequential ? sequential->verdict : result.verdict; }
  /// Fails if the sequential order swaps two operations of one client. The search treats them as concurrent
  /// if they overlap, so its verdict would not be about that client's program order.
  [[nodiscard]] Result<void> check_program_order() const;
  /// Returns the operation of the conflict that completed last. The conflict must not be empty.
  [[nodiscard]] uint32_t failing_operation() const;
  /// Returns the key to show the conflict on; nothing if all keys matter. The conflict must not be empty.
  [[nodiscard]] std::optional<uint64_t> conflict_key() const;
  /// Returns, for example, "Linearizable", "Not sequentially consistent" or "Inconclusive".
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
  Conflict conflict;                           ///< Empty unless the verdict is `no`.
  std::optional<SequentialResult> sequential;  ///< Set for Consistency::sequential.
  /// Each operation's position in the sequential order, from 1, or 0 if it has none. Empty without an order.
  std::vector<uint32_t> positions;

 private:
  [[nodiscard]] std::string verdict_explanation() const;
};

/// Returns text from a file as one line of at most `max_characters` characters, with "…" in place of its
/// middle.
std::string abbreviated(std::string_view text, size_t max_characters);

}  // namespace paxoscope::histories
