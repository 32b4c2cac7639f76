// Checks a simulated run's client history against the consistency models.
#pragma once

#include <vector>

#include "history/sequential_consistency.h"
#include "view/client_history.h"

namespace paxoscope {

struct RunConsistency {
  ConsistencyVerdict linearizable = ConsistencyVerdict::undecided;
  SequentialResult sequential;
  std::vector<uint64_t> operations;  ///< The operation_key() for each index that `sequential` uses.
};

/// Each client is a process. Operations that are proposed by hand count as one process per server.
RunConsistency check_run_consistency(const History& history,
                                     const LinearizabilityBudget& budget = {5'000'000, 16U << 20});

/// Returns check_causal()'s verdict, with the same processes.
ConsistencyVerdict check_run_causal(const History& history);

}  // namespace paxoscope
