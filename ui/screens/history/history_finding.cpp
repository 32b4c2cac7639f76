#include "ui/screens/history/history_finding.h"

#include <cstdint>
#include <optional>

#include "base/text.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxQuotedCharacters = 24;

std::string process_of_operation(const histories::RecordedHistory& history, uint32_t operation) {
  return histories::abbreviated(
      histories::recorded_name(history.processes[history.records[operation].process]), kMaxQuotedCharacters);
}

std::string value_of_operation(const histories::RecordedHistory& history, uint32_t operation) {
  return histories::abbreviated(history.records[operation].value, kMaxQuotedCharacters);
}

/// Of the conflict's reads and writes of other values, returns the last that completed before `read` began.
std::optional<uint32_t> last_other_value(const histories::CheckedHistory& checked,
                                         const HistoryOperation& read) {
  const std::vector<HistoryOperation>& operations = checked.history.operations;
  std::optional<uint32_t> last;
  for (const uint32_t index : checked.conflict.operations) {
    const HistoryOperation& other = operations[index];
    const bool has_value =
        other.kind == HistoryKind::write || (other.kind == HistoryKind::read && other.value_seen);
    if (!has_value || other.returned >= read.invoked || other.value == read.value ||
        checked.history.records[index].value.empty())
      continue;
    if (!last || other.returned > operations[*last].returned) last = index;
  }
  return last;
}

/// Returns whether the value that `read` saw was written, but only by operations that completed before
/// `write` began.
bool was_overwritten(const histories::RecordedHistory& history, const HistoryOperation& read,
                     const HistoryOperation& write) {
  bool written = false;
  for (const HistoryOperation& other : history.operations) {
    if (other.key != read.key || other.kind == HistoryKind::read || other.invoked > read.returned) continue;
    if (other.kind == HistoryKind::append) return false;  // It may produce the value too.
    if (other.applied == Applied::no || other.value != read.value) continue;
    if (other.returned >= write.invoked) return false;
    written = true;
  }
  return written;
}

}  // namespace

std::string history_finding(const histories::CheckedHistory& checked) {
  if (checked.sequential || checked.result.verdict != Linearizable::no) return "";
  const histories::RecordedHistory& history = checked.history;
  const uint32_t index = checked.result.failing_operation;
  const HistoryOperation& failing = history.operations[index];
  const std::string process = process_of_operation(history, index),
                    value = value_of_operation(history, index);
  if (failing.kind != HistoryKind::read || value.empty())
    return concat("No valid order explains why the ", history.records[index].f, value.empty() ? "" : " ",
                  value, " of process ", process,
                  failing.applied == Applied::no ? " was not applied." : " succeeded.");

  const std::optional<uint32_t> earlier = last_other_value(checked, failing);
  if (!earlier)
    return concat("Process ", process, " read ", value, ", and no valid order explains that result.");
  const HistoryOperation& other = history.operations[*earlier];
  const std::string other_process = process_of_operation(history, *earlier),
                    other_value = value_of_operation(history, *earlier);
  if (other.kind == HistoryKind::write && was_overwritten(history, failing, other))
    return concat("Stale read: process ", process, " read ", value, ", but process ", other_process,
                  " had overwritten it with ", other_value, " before the read began.");
  return concat("Process ", process, " read ", value, " after process ", other_process,
                other.kind == HistoryKind::write ? " had finished writing " : " had already read ",
                other_value, ". No valid order explains that result.");
}

}  // namespace paxoscope::ui
