// Checks sequential consistency (Lamport 1979): one order of all operations must explain every result and
// respect each process's program order. Real time between processes does not matter.
#pragma once

#include <vector>

#include "history/observed_prefixes.h"

namespace paxoscope {

/// Every consistency check has the same three outcomes.
using ConsistencyVerdict = Linearizable;

/// An operation precedes another in program order if both belong to one process and it returned before the
/// other was invoked. An operation with an unknown outcome therefore precedes nothing, and may be left out.
struct ProcessHistory {
  std::vector<HistoryOperation> operations;
  std::vector<uint32_t> processes;  ///< One per operation.
  HistoryDigest initial{};
  const ObservedPrefixes* observed = nullptr;  ///< Optional; speeds up histories with appends.
};

inline constexpr size_t kMaxSequentialConflict = 32;

struct SequentialResult {
  ConsistencyVerdict verdict = ConsistencyVerdict::undecided;
  /// For `yes`: a valid order of the operations on all keys, as indexes into the history.
  std::vector<uint32_t> order;
  /// For `no`: reads and cas operations whose results no order explains together, whatever the others
  /// returned. Ascending. Empty if the budget did not suffice to narrow them to kMaxSequentialConflict.
  std::vector<uint32_t> conflict;
  bool conflict_is_minimal = false;  ///< Every result in `conflict` is needed for the violation.
  bool out_of_memory = false;        ///< For `undecided`: the cache filled up before the steps ran out.
};

/// `linearizability` must be check_linearizable()'s result for the same history: a linearization is already
/// a valid order. Narrowing a violation down uses the steps that the verdict has left over.
SequentialResult check_sequential(const ProcessHistory& history, const LinearizabilityResult& linearizability,
                                  const LinearizabilityBudget& budget = {});

}  // namespace paxoscope
