#include "history/sequential_consistency.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <tuple>
#include <utility>

#include "base/sort_indexes.h"
#include "history/sequential_search.h"

namespace paxoscope {
namespace {

/// One attempt at narrowing a conflict gets this fraction of the remaining steps.
constexpr uint64_t kNarrowingShare = 16;

/// Merges the keys' orders by their linearization points.
std::vector<uint32_t> merge_linearizations(const ProcessHistory& history,
                                           const LinearizabilityResult& result) {
  std::vector<uint32_t> order;
  std::vector<std::pair<uint64_t, size_t>> ranks(history.operations.size());
  for (const KeyOrder& key : result.keys) {
    const std::vector<uint64_t> points = linearization_points(history.operations, key.order);
    for (size_t i = 0; i < points.size(); ++i) {
      ranks[key.order[i]] = {points[i], order.size()};
      order.push_back(key.order[i]);
    }
  }
  sort_indexes(order, [&](uint32_t a, uint32_t b) { return ranks[a] < ranks[b]; });
  return order;
}

/// Searches with at most `steps` of the budget's steps.
ConsistencyVerdict search_with_share(const ProcessHistory& history, uint64_t steps,
                                     LinearizabilityBudget& budget) {
  if (steps <= history.operations.size()) return ConsistencyVerdict::undecided;
  LinearizabilityBudget share{steps, budget.cache_bytes};
  const ConsistencyVerdict verdict = search_sequential_order(history, share).verdict;
  budget.steps -= steps - share.steps;
  return verdict;
}

/// Forgets as many of the `suspects`' results as possible while `history` still has no valid order, by
/// bisection. Adds the others to the conflict.
void narrow_conflict(ProcessHistory& history, std::span<const uint32_t> suspects,
                     LinearizabilityBudget& budget, SequentialResult& result) {
  if (suspects.empty() || result.conflict.size() > kMaxSequentialConflict) return;
  std::vector<Applied> recorded;
  for (const uint32_t index : suspects) {
    history.operations[index].value_seen = false;
    recorded.push_back(std::exchange(history.operations[index].applied, Applied::unknown));
  }
  const ConsistencyVerdict verdict = search_with_share(history, budget.steps / kNarrowingShare, budget);
  if (verdict == ConsistencyVerdict::no) return;
  for (size_t i = 0; i < suspects.size(); ++i) {
    HistoryOperation& operation = history.operations[suspects[i]];
    operation.value_seen = operation.kind == HistoryKind::read;
    operation.applied = recorded[i];
  }
  if (suspects.size() == 1) {
    result.conflict.insert(result.conflict.begin(), suspects.front());
    result.conflict_is_minimal &= verdict == ConsistencyVerdict::yes;
    return;
  }
  // Forgetting the later half first keeps the earliest violation.
  narrow_conflict(history, suspects.subspan(suspects.size() / 2), budget, result);
  narrow_conflict(history, suspects.first(suspects.size() / 2), budget, result);
}

SequentialResult explain_sequential_violation(ProcessHistory history, LinearizabilityBudget& budget) {
  std::vector<uint32_t> suspects;
  for (uint32_t i = 0; i < history.operations.size(); ++i)
    if (has_known_result(history.operations[i])) suspects.push_back(i);
  SequentialResult result;
  result.verdict = ConsistencyVerdict::no;
  result.conflict_is_minimal = true;
  narrow_conflict(history, suspects, budget, result);
  if (result.conflict.size() > kMaxSequentialConflict) {
    result.conflict.clear();
    result.conflict_is_minimal = false;
  }
  return result;
}

/// Spends up to half of the budget on looking for a key whose operations have no valid order on their own.
/// That refutes the whole history cheaply. The converse is false, so the verdict is never `yes`.
SequentialResult refute_by_one_key(const ProcessHistory& history, size_t keys,
                                   LinearizabilityBudget& budget) {
  const std::vector<HistoryOperation>& operations = history.operations;
  std::vector<uint32_t> by_key(operations.size());
  std::iota(by_key.begin(), by_key.end(), 0U);
  sort_indexes(by_key, [&](uint32_t a, uint32_t b) {
    return std::tie(operations[a].key, a) < std::tie(operations[b].key, b);
  });
  const uint64_t share = budget.steps / 2 / keys;
  for (size_t first = 0, end = 0; first < by_key.size(); first = end) {
    ProcessHistory part{{}, {}, history.initial, history.observed};
    for (; end < by_key.size() && operations[by_key[end]].key == operations[by_key[first]].key; ++end) {
      part.operations.push_back(operations[by_key[end]]);
      part.processes.push_back(history.processes[by_key[end]]);
    }
    if (search_with_share(part, share, budget) != ConsistencyVerdict::no) continue;
    SequentialResult result = explain_sequential_violation(std::move(part), budget);
    for (uint32_t& index : result.conflict) index = by_key[first + index];
    return result;
  }
  return {};
}

}  // namespace

SequentialResult check_sequential(const ProcessHistory& history, const LinearizabilityResult& linearizability,
                                  const LinearizabilityBudget& budget) {
  SequentialResult result;
  if (linearizability.verdict == Linearizable::yes) {
    result.verdict = ConsistencyVerdict::yes;
    result.order = merge_linearizations(history, linearizability);
    return result;
  }
  LinearizabilityBudget remaining = budget;
  if (linearizability.keys.size() > 1)
    result = refute_by_one_key(history, linearizability.keys.size(), remaining);
  if (result.verdict == ConsistencyVerdict::no) return result;
  result = search_sequential_order(history, remaining);
  if (result.verdict == ConsistencyVerdict::no) return explain_sequential_violation(history, remaining);
  return result;
}

}  // namespace paxoscope
