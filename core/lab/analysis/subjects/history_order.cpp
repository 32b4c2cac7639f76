#include "analysis/subjects/history_order.h"

#include <string>
#include <utility>

#include "base/hash.h"
#include "history/linearizability.h"

namespace paxoscope {

namespace {

bool is_read_or_write(const OperationView& operation) {
  const OperationKind kind = parse_operation(operation.command).kind;
  return kind == OperationKind::get || kind == OperationKind::put;
}

HistoryOperation checked_operation(const OperationView& operation) {
  const bool is_read = parse_operation(operation.command).kind == OperationKind::get;
  const std::string value =
      is_read ? operation.result : operation.command.substr(operation.command.find('=') + 1);
  return {.kind = is_read ? HistoryKind::read : HistoryKind::write,
          .value_seen = is_read,
          .key = hash_of(operation.key),
          .value = HistoryValue::of(value),
          .expected = {},
          .invoked = operation.invoked_event,
          .returned = operation.end == OperationEnd::ok ? operation.returned_event : kNever};
}

}  // namespace

std::optional<HistoryModels> judge_history(const std::vector<OperationView>& operations) {
  ProcessHistory history;
  history.initial = initial_state(HistoryModel::kv);
  for (const OperationView& operation : operations) {
    if (!is_read_or_write(operation) || operation.end != OperationEnd::ok) return std::nullopt;
    history.operations.push_back(checked_operation(operation));
    history.processes.push_back(operation.server);
  }
  const LinearizabilityResult linearizable = check_linearizable(history.operations, history.initial);
  SequentialResult sequential = check_sequential(history, linearizable);
  CausalResult causal = check_causal(history);
  if (causal.verdict == ConsistencyVerdict::undecided) return std::nullopt;
  return HistoryModels{linearizable.verdict == Linearizable::yes,
                       sequential.verdict == ConsistencyVerdict::yes,
                       causal.verdict == ConsistencyVerdict::yes,
                       std::move(sequential.order),
                       std::move(sequential.conflict),
                       std::move(causal.views)};
}

HistoryOrder find_history_order(const std::vector<OperationView>& operations) {
  std::vector<HistoryOperation> history;
  std::vector<uint32_t> positions;
  for (const OperationView& operation : operations) {
    if (!is_read_or_write(operation) || operation.key != operations.front().key) return {};
    const HistoryOperation checked = checked_operation(operation);
    if (operation.end == OperationEnd::failed || (checked.kind == HistoryKind::read && checked.pending()))
      continue;
    positions.push_back(static_cast<uint32_t>(&operation - operations.data()));
    history.push_back(checked);
  }
  const LinearizabilityResult result = check_linearizable(history, initial_state(HistoryModel::kv));
  HistoryOrder found;
  for (const uint32_t index : result.cannot_be_ordered) found.unexplained.push_back(positions[index]);
  if (result.verdict == Linearizable::yes && !result.keys.empty())
    for (const uint32_t index : result.keys.front().order) found.order.push_back(positions[index]);
  return found;
}

bool make_last_read_stale(std::vector<OperationView>& operations) {
  for (auto operation = operations.rbegin(); operation != operations.rend(); ++operation) {
    if (operation->end != OperationEnd::ok || parse_operation(operation->command).kind != OperationKind::get)
      continue;
    operation->result.clear();
    return true;
  }
  return false;
}

}  // namespace paxoscope
