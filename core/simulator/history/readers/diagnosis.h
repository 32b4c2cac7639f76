// Explains the verdict on a recorded history: which operations conflict, and which convention may be to
// blame.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "history/readers/recorded_history.h"

namespace paxoscope::histories {

/// Returns the default limits. They grow with the history, because even an easy one needs steps and memory
/// for each operation.
LinearizabilityBudget default_budget(const RecordedHistory& history);

/// Operations on one key that cannot be ordered.
struct Conflict {
  std::vector<uint32_t> operations;  ///< In order of invocation.
  /// True if they conflict even when the outcomes of all other recent operations are unknown, but no longer
  /// do when the outcome of any one of them is unknown too. False if the budget ran out before that was
  /// established.
  bool minimal = false;
  /// The number of operations on the key that were too early to be considered, and keep their recorded
  /// outcomes.
  size_t earlier_operations = 0;
};

/// Narrows the violation in `result`, whose verdict must be `no`, down to a minimal set of operations.
Conflict find_conflict(const RecordedHistory& history, const LinearizabilityResult& result,
                       const LinearizabilityBudget& budget);

/// Returns a value, as JSON, that would explain the violation in `result` if it were the initial value.
std::optional<std::string> suggest_initial_value(const RecordedHistory& history,
                                                 const LinearizabilityResult& result,
                                                 const LinearizabilityBudget& budget);
/// Returns whether the violation in `result` is a read of null, which may mean that its result is unknown.
bool fails_at_null_read(const RecordedHistory& history, const LinearizabilityResult& result);
/// If the failing operation in `result` saw a value that only failed operations wrote, returns a sentence
/// that says so. Otherwise returns the empty string.
std::string failed_write_hint(const RecordedHistory& history, const LinearizabilityResult& result);

/// Returns a recorded key or process, without quotes if it is a string.
std::string recorded_name(const std::string& json);
/// Returns whether line numbers fail to locate the operation, because its file has several events on a line.
inline bool shares_line(const RecordedOperation& record) {
  return record.invoked_line == record.returned_line && !record.is_whole_line;
}
/// Returns, for example, "process 3: read 4, lines 90 to 93".
std::string operation_text(const RecordedHistory& history, uint32_t index);

}  // namespace paxoscope::histories
