// Checks a client history against what the manual promises.
#pragma once

#include <optional>

#include "node_simulation/workload/client_history.h"
#include "node_simulation/workload/failure.h"

namespace paxoscope::native::sim::workload {

struct HistoryVerdict {
  std::optional<Failure> failure = {};
  bool undecided = false;  ///< The search for a linearization ran out of steps. All other checks were made.
};

/// Most failures also break linearizability, so the checks that say more about the cause come first.
HistoryVerdict check_client_history(const ClientHistory& history);

}  // namespace paxoscope::native::sim::workload
