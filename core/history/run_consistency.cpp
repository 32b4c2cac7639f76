#include "history/run_consistency.h"

#include <utility>

#include "history/live_history.h"

namespace paxoscope {

RunConsistency check_run_consistency(const History& history, const LinearizabilityBudget& budget) {
  WholeHistory whole = whole_history(history);
  ProcessHistory checked{std::move(whole.operations), {}, initial_state(HistoryModel::kv)};
  for (const HistoryOperation& operation : checked.operations) {
    const HistoryEvent& invocation = history.at(operation.invoked);
    const uint32_t client = invocation.command.client;
    checked.processes.push_back(client != 0 ? client : UINT32_MAX - invocation.server);
  }
  const LinearizabilityResult linearizability =
      check_linearizable(checked.operations, checked.initial, budget);
  return {linearizability.verdict, check_sequential(checked, linearizability, budget), std::move(whole.keys)};
}

}  // namespace paxoscope
