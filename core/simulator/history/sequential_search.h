// The backtracking search behind check_sequential().
#pragma once

#include "history/sequential_consistency.h"

namespace paxoscope {

/// Searches the interleavings of the processes, and subtracts the steps that it takes from `budget`. The
/// result has no conflict.
SequentialResult search_sequential_order(const ProcessHistory& history, LinearizabilityBudget& budget);

/// Returns whether the operation has a known result, which constrains the order.
inline bool has_known_result(const HistoryOperation& operation) {
  if (operation.pending()) return false;
  return (operation.kind == HistoryKind::read && operation.value_seen) ||
         (operation.kind == HistoryKind::cas && operation.applied != Applied::unknown);
}

}  // namespace paxoscope
