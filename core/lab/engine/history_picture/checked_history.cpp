#include "engine/history_picture/checked_history.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "history/readers/history_reader.h"

namespace paxoscope::histories {

namespace {

bool starts_character(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0) != 0x80;
}

std::string explain_sequential(const CheckedHistory& checked, const SequentialResult& sequential) {
  const Linearizable linearizable = checked.result.verdict;
  if (sequential.verdict == ConsistencyVerdict::yes)
    return concat(
        "The numbers on the bars give one order that explains every result and respects each process's "
        "program order. ",
        linearizable == Linearizable::yes ? "The history is also linearizable."
        : linearizable == Linearizable::no
            ? "The history is not linearizable: no such order respects real time."
            : "The linearizability check was inconclusive.");
  if (sequential.verdict == ConsistencyVerdict::undecided)
    return concat("The search reached its limit of ",
                  sequential.out_of_memory ? concat(checked.budget.cache_bytes >> 20, " MiB")
                                           : quantity(checked.budget.steps, "step"),
                  ". The history may or may not be sequentially consistent.");
  const size_t size = sequential.conflict.size();
  return concat("No order that respects each process's program order explains ",
                size == 0   ? "all results"
                : size == 1 ? "the marked result"
                            : concat("the ", size, " marked results together"),
                ", so the history is not linearizable either.",
                sequential.conflict_is_minimal
                    ? ""
                    : " The search reached its limit while narrowing the violation down.");
}

}  // namespace

std::string abbreviated(std::string_view text, size_t max_characters) {
  // Returns the length in bytes of the first `count` characters from `first` on. A character has at most four
  // bytes.
  const auto span = [](auto first, const auto& last, size_t count, bool backwards) {
    size_t bytes = 0;
    for (size_t seen = 0; first != last && bytes < 4 * count; ++first, ++bytes) {
      if (backwards ? seen == count : seen == count && starts_character(*first)) break;
      seen += starts_character(*first) ? 1 : 0;
    }
    return bytes;
  };
  std::string line;
  if (span(text.begin(), text.end(), max_characters, false) == text.size()) {
    line = text;
  } else if (max_characters > 0) {
    const size_t tail = span(text.rbegin(), text.rend(), (max_characters - 1) / 2, true);
    line = concat(text.substr(0, span(text.begin(), text.end(), max_characters / 2, false)), "\u2026",
                  text.substr(text.size() - tail));
  }
  std::replace_if(
      line.begin(), line.end(),
      [](char byte) { return static_cast<unsigned char>(byte) < 0x20 || byte == 0x7f; }, ' ');
  return line;
}

CheckedHistory::CheckedHistory(std::string file_name, RecordedHistory recorded, LinearizabilityResult outcome,
                               const LinearizabilityBudget& limits, Consistency consistency)
    : name(std::move(file_name)), history(std::move(recorded)), result(std::move(outcome)), budget(limits) {
  if (consistency == Consistency::linearizable) {
    if (result.verdict == Linearizable::no) conflict = find_conflict(history, result, budget);
    return;
  }
  ProcessHistory input{
      history.operations, {}, history.initial, history.observed ? &*history.observed : nullptr};
  for (const RecordedOperation& record : history.records) input.processes.push_back(record.process);
  const SequentialResult& found = sequential.emplace(check_sequential(input, result, budget));
  conflict = {found.conflict, found.conflict_is_minimal, 0};
  if (!found.order.empty()) positions.resize(history.operations.size());
  for (uint32_t i = 0; i < found.order.size(); ++i) positions[found.order[i]] = i + 1;
}

Result<void> CheckedHistory::check_program_order() const {
  std::map<std::string_view, size_t> previous;  // By client: its latest completed operation.
  for (size_t i = 0; i < positions.size(); ++i) {
    if (positions[i] == 0 || history.operations[i].pending()) continue;
    size_t& earlier = previous.try_emplace(history.processes[history.records[i].process], i).first->second;
    if (positions[earlier] > positions[i])
      return fail(concat(name, ":", history.records[i].invoked_line,
                         ": this operation overlaps its client's operation on line ",
                         history.records[earlier].invoked_line,
                         ", and sequential consistency depends on their order; give each \"call\" a later "
                         "time than its client's "
                         "previous \"return\", or give concurrent operations different clients"));
    earlier = i;
  }
  return {};
}

uint32_t CheckedHistory::failing_operation() const {
  return *std::max_element(conflict.operations.begin(), conflict.operations.end(),
                           [&](uint32_t a, uint32_t b) {
                             return history.operations[a].returned < history.operations[b].returned;
                           });
}

std::optional<uint64_t> CheckedHistory::conflict_key() const {
  const uint64_t key = history.operations[conflict.operations.front()].key;
  for (const uint32_t operation : conflict.operations)
    if (history.operations[operation].key != key) return std::nullopt;
  return key;
}

const char* CheckedHistory::verdict() const {
  if (holds() == ConsistencyVerdict::undecided) return "Inconclusive";
  if (sequential)
    return holds() == ConsistencyVerdict::yes ? "Sequentially consistent" : "Not sequentially consistent";
  return result.verdict == Linearizable::yes ? "Linearizable" : "Not linearizable";
}

std::string CheckedHistory::summary() const {
  return concat(model_name(history.model), ", ", quantity(history.operations.size(), "operation"), ", ",
                quantity(result.keys.size(), "key"));
}

std::string CheckedHistory::explanation() const {
  std::string text = verdict_explanation();
  if (const std::string hint = result.verdict == Linearizable::no ? failed_write_hint(history, result) : "";
      !hint.empty())
    append_item(text, " ", hint);
  for (const std::string& warning : history.warnings) append_item(text, " ", warning);
  return text;
}

std::string CheckedHistory::verdict_explanation() const {
  if (history.operations.empty())
    return "No client operation in this file can have taken effect, so there is nothing to order.";
  if (sequential) return explain_sequential(*this, *sequential);
  if (result.verdict == Linearizable::yes)
    return "The line joins the linearization points of one valid order. Each lies between its operation's "
           "invocation and completion.";
  if (result.verdict == Linearizable::undecided) {
    const auto undecided = std::count_if(result.keys.begin(), result.keys.end(), [](const KeyOrder& key) {
      return key.verdict == Linearizable::undecided;
    });
    return concat("The search reached its limit of ",
                  result.steps >= budget.steps ? quantity(budget.steps, "step")
                                               : concat(budget.cache_bytes >> 20, " MiB"),
                  " with ", undecided, " of ", quantity(result.keys.size(), "key"),
                  " not fully checked. The history may or may not be linearizable.");
  }
  const RecordedOperation& failing = history.records[result.failing_operation];
  const size_t size = conflict.operations.size();
  return concat(
      "No valid order exists from event ", result.failing_event,
      shares_line(failing) ? "" : concat(" (line ", failing.returned_line, " of the file)"), " on",
      result.prefix_is_shortest ? "" : " (possibly earlier)", ". The ",
      size == 1 ? "marked operation" : concat(size, " marked operations"), " cannot be ordered",
      conflict.earlier_operations == 0
          ? ""
          : concat(", given the key's ", quantity(conflict.earlier_operations, "earlier operation")),
      !conflict.minimal ? "; the search reached its limit, so fewer may suffice"
      : size > 1        ? concat(", and all ", size, " are needed for the violation")
                        : "",
      ".");
}

bool CheckedHistory::in_conflict(uint32_t operation) const {
  return std::binary_search(conflict.operations.begin(), conflict.operations.end(), operation);
}

std::string CheckedHistory::label(uint32_t operation, bool with_key, size_t max_characters) const {
  const RecordedOperation& record = history.records[operation];
  const HistoryOperation& checked = history.operations[operation];
  const std::string key = with_key && !history.keys[checked.key].empty() ? " " + key_name(checked.key) : "";
  const std::string value =
      abbreviated(record.value, 60) + (checked.applied == Applied::no ? " not applied" : "");
  const bool has_result = checked.kind == HistoryKind::read && !value.empty();
  const std::string position =
      positions.empty() || positions[operation] == 0 ? "" : concat(positions[operation], ": ");
  std::string whole = concat(position, record.f, key,
                             has_result      ? " \u2192 "
                             : value.empty() ? ""
                                             : " ",
                             value);
  if (abbreviated(whole, max_characters) == whole) return whole;
  if (!position.empty() && position.size() + 3 > max_characters)
    return abbreviated(concat(positions[operation]), max_characters);
  return position + abbreviated(concat(std::string_view(record.f, 1), key, " ", value),
                                max_characters - position.size());
}

std::string CheckedHistory::description(uint32_t operation) const {
  std::string text = abbreviated(operation_text(history, operation), 240);
  if (positions.empty()) return text;
  return text + (positions[operation] == 0 ? ", left out of the order"
                                           : concat(", number ", positions[operation], " in the order"));
}

std::string CheckedHistory::key_name(uint64_t key) const {
  return history.keys[key].empty() ? "(unnamed)" : abbreviated(recorded_name(history.keys[key]), 24);
}

}  // namespace paxoscope::histories
