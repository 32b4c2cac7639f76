#include "history/run_consistency.h"

#include <utility>

#include "history/causal_consistency.h"
#include "history/live_history.h"

namespace paxoscope {
namespace {

ProcessHistory assign_processes(const History& history, std::vector<HistoryOperation> operations) {
  ProcessHistory checked{std::move(operations), {}, initial_state(HistoryModel::kv)};
  for (const HistoryOperation& operation : checked.operations) {
    const HistoryEvent& invocation = history.at(operation.invoked);
    const uint32_t client = invocation.command.client;
    checked.processes.push_back(client != 0 ? client : UINT32_MAX - invocation.server);
  }
  return checked;
}

}  // namespace

RunConsistency check_run_consistency(const History& history, const LinearizabilityBudget& budget) {
  WholeHistory whole = whole_history(history);
  const ProcessHistory checked = assign_processes(history, std::move(whole.operations));
  const LinearizabilityResult linearizability =
      check_linearizable(checked.operations, checked.initial, budget);
  return {linearizability.verdict, check_sequential(checked, linearizability, budget), std::move(whole.keys)};
}

ConsistencyVerdict check_run_causal(const History& history) {
  return check_causal(assign_processes(history, whole_history(history).operations)).verdict;
}

}  // namespace paxoscope
