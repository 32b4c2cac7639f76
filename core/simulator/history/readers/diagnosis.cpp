#include "history/readers/diagnosis.h"

#include <algorithm>

#include "base/sort_items.h"
#include "base/text.h"
#include "history/readers/event.h"
#include "history/readers/history_reader.h"

namespace paxoscope::histories {

namespace {

/// How many completed operations before the failing response are considered for a conflict. Each costs a
/// check.
constexpr size_t kMaxConflictCandidates = 32;

/// Makes an operation's outcome unknown. That only permits more orders, so it never creates a violation.
void forget_outcome(HistoryOperation& operation) {
  operation.returned = kNever;
  operation.value_seen = false;
  operation.applied = Applied::unknown;
}

/// Returns how many of the `completed` operations, which are in order of completion, lie too far back to be
/// part of a conflict with `failing`.
size_t count_earlier_operations(const std::vector<HistoryOperation>& prefix,
                                const std::vector<size_t>& completed, const HistoryOperation& failing) {
  const size_t oldest = completed.size() - std::min(completed.size(), kMaxConflictCandidates);
  // A stale read conflicts with every write of its value, but only the latest ones tell the reader anything.
  const HistoryValue& observed = failing.kind == HistoryKind::cas ? failing.expected : failing.value;
  uint64_t latest_invoked = 0;
  for (size_t count = completed.size(); count > oldest; --count) {
    const HistoryOperation& operation = prefix[completed[count - 1]];
    if ((operation.kind != HistoryKind::write && operation.applied != Applied::yes) ||
        operation.value != observed)
      continue;
    if (operation.returned < latest_invoked) return count;
    latest_invoked = std::max(latest_invoked, operation.invoked);
  }
  return oldest;
}

}  // namespace

LinearizabilityBudget default_budget(const RecordedHistory& history) {
  const uint64_t operations = history.operations.size();
  const LinearizabilityBudget least;
  return {std::max(least.steps, 200 * operations), std::max(least.cache_bytes, 256 * operations)};
}

Conflict find_conflict(const RecordedHistory& history, const LinearizabilityResult& result,
                       const LinearizabilityBudget& budget) {
  // The history of the failing key as it stood at the failing response.
  std::vector<HistoryOperation> prefix;
  std::vector<uint32_t> origins;
  std::vector<size_t> candidates;
  for (uint32_t index = 0; index < history.operations.size(); ++index) {
    HistoryOperation operation = history.operations[index];
    if (operation.key != history.operations[result.failing_operation].key ||
        operation.invoked > result.failing_event)
      continue;
    if (operation.returned > result.failing_event)
      forget_outcome(operation);
    else if (index != result.failing_operation)
      candidates.push_back(prefix.size());
    prefix.push_back(operation);
    origins.push_back(index);
  }
  sort_items(candidates, [&](size_t a, size_t b) {
    return std::pair(prefix[a].returned, a) < std::pair(prefix[b].returned, b);
  });

  Conflict conflict{{result.failing_operation}, result.prefix_is_shortest, 0};
  conflict.earlier_operations =
      count_earlier_operations(prefix, candidates, history.operations[result.failing_operation]);
  candidates.erase(candidates.begin(),
                   candidates.begin() + static_cast<std::ptrdiff_t>(conflict.earlier_operations));
  // Reads go first: unlike writes with unknown outcomes, they leave the search no more orders to try.
  sort_items(candidates, [&](size_t a, size_t b) {
    return prefix[a].kind == HistoryKind::read && prefix[b].kind != HistoryKind::read;
  });
  // Even an easy check of a long prefix needs a few steps for each operation.
  const uint64_t steps =
      std::max<uint64_t>(budget.steps / kMaxConflictCandidates, 16 * uint64_t{prefix.size()});
  const LinearizabilityBudget share{std::min(steps, budget.steps), budget.cache_bytes};
  for (const size_t at : candidates) {
    const HistoryOperation recorded = prefix[at];
    forget_outcome(prefix[at]);
    const Linearizable verdict =
        check_linearizable(prefix, history.initial, share, history.observed ? &*history.observed : nullptr)
            .verdict;
    if (verdict == Linearizable::no) continue;
    prefix[at] = recorded;
    conflict.operations.push_back(origins[at]);
    if (verdict == Linearizable::undecided) conflict.minimal = false;
  }
  std::sort(conflict.operations.begin(), conflict.operations.end());
  return conflict;
}

std::optional<std::string> suggest_initial_value(const RecordedHistory& history,
                                                 const LinearizabilityResult& result,
                                                 const LinearizabilityBudget& budget) {
  const HistoryOperation& observer = history.operations[result.failing_operation];
  const auto overwrites = [&](const HistoryOperation& other) {
    return other.key == observer.key && other.returned < observer.invoked &&
           (other.kind == HistoryKind::write || other.applied == Applied::yes);
  };
  if (std::any_of(history.operations.begin(), history.operations.end(), overwrites)) return std::nullopt;
  std::string value = history.records[result.failing_operation].value;
  if (observer.kind != HistoryKind::read) {
    if (observer.applied != Applied::yes) return std::nullopt;
    value = parse_json_value(value)[0].dump();
  }
  // The record shows a keyword as a string, so its bare text is the second spelling to try.
  std::vector<std::string> spellings = {value};
  if (recorded_name(value) != value) spellings.push_back(recorded_name(value));
  for (const std::string& spelling : spellings) {
    const LinearizabilityResult retried =
        history.check(parse_initial_state(spelling, history.model, history.format), budget);
    if (retried.verdict != Linearizable::no || retried.failing_event > result.failing_event) return spelling;
  }
  return std::nullopt;
}

bool fails_at_null_read(const RecordedHistory& history, const LinearizabilityResult& result) {
  return history.operations[result.failing_operation].kind == HistoryKind::read &&
         history.records[result.failing_operation].value == "null";
}

std::string failed_write_hint(const RecordedHistory& history, const LinearizabilityResult& result) {
  const HistoryOperation& failing = history.operations[result.failing_operation];
  if (failing.kind != HistoryKind::read && failing.applied != Applied::yes) return {};
  const HistoryValue& seen = failing.kind == HistoryKind::cas ? failing.expected : failing.value;
  const auto has_written_it = [&](const HistoryOperation& other) {
    return other.key == failing.key && other.kind != HistoryKind::read && other.applied != Applied::no &&
           other.value == seen && other.invoked < failing.returned;
  };
  const auto failed =
      std::find_if(history.failed_writes.begin(), history.failed_writes.end(), [&](const FailedWrite& write) {
        return write.key == failing.key && write.value == seen && write.invoked < failing.returned;
      });
  if (failed == history.failed_writes.end() || seen.digest == history.initial ||
      std::any_of(history.operations.begin(), history.operations.end(), has_written_it))
    return {};
  return concat(
      "The value that was read comes only from a write that line ", failed->line,
      " records as failed. If that write may have taken effect, as after a timeout, record it as info.");
}

std::string recorded_name(const std::string& json) {
  if (!json.starts_with('"')) return json;
  const Value value = parse_json_value(json);
  return value.is_string() ? value.get<std::string>() : json;
}

std::string operation_text(const RecordedHistory& history, uint32_t index) {
  const RecordedOperation& record = history.records[index];
  const HistoryOperation& operation = history.operations[index];
  std::string text = concat("process ", recorded_name(history.processes[record.process]), ": ", record.f);
  if (const std::string& key = history.keys[operation.key]; !key.empty()) text += " " + recorded_name(key);
  if (!record.value.empty()) text += " " + record.value;
  if (operation.applied != Applied::unknown)
    text += operation.applied == Applied::yes ? ", applied" : ", not applied";
  if (operation.pending()) return concat(text, ", outcome unknown, invoked on line ", record.invoked_line);
  if (record.is_whole_line) return concat(text, ", line ", record.invoked_line);
  if (shares_line(record)) return concat(text, ", events ", operation.invoked, " to ", operation.returned);
  return concat(text, ", lines ", record.invoked_line, " to ", record.returned_line);
}

}  // namespace paxoscope::histories
