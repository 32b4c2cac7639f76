#include "model/node_entries.h"

#include <algorithm>
#include <bit>

namespace paxoscope::testing {
namespace {

struct EntryContents {
  int64_t message_id = 0;
  int64_t highest_command = 0;
  bool says_read = false;
};

void scan_entry(const Value& value, EntryContents& contents) {
  if (value.kind == Value::Kind::number && is_command(value.number)) {
    contents.highest_command = std::max(contents.highest_command, value.number);
    if (value.name == "msg_id") contents.message_id = std::max(contents.message_id, value.number);
  }
  contents.says_read |= value.kind == Value::Kind::text && value.text == "read";
  for (const Value& item : value.items) scan_entry(item, contents);
}

/// Returns whether the numbers at this position rise from prevLogTerm to at most the sender's term.
bool may_hold_terms(const Value& list, size_t position, const RaftMessage& append) {
  int64_t previous = append.log_term.value_or(0);
  for (size_t i = 0; i < list.items.size(); ++i) {
    const std::vector<Value>& parts = list.items[i].items;
    if (position >= parts.size() || parts[position].kind != Value::Kind::number) return false;
    const int64_t term = parts[position].number;
    const bool from_client = append.entries[i].command != 0 || append.entries[i].unnumbered_read;
    if (term < previous || term > append.term || (from_client && term <= 0)) return false;
    previous = term;
  }
  return true;
}

}  // namespace

LogEntry identify_node_entry(const Value& entry) {
  EntryContents contents;
  scan_entry(entry, contents);
  const int64_t command = contents.message_id != 0 ? contents.message_id : contents.highest_command;
  return {.command = command, .unnumbered_read = command == 0 && contents.says_read};
}

void TermFinder::find_terms(const Value& list, RaftMessage& append) {
  if (list.kind != Value::Kind::list || list.items.empty() || list.items.size() != append.entries.size())
    return;
  for (uint64_t left = positions_; left != 0; left &= left - 1)
    if (const int position = std::countr_zero(left); !may_hold_terms(list, position, append))
      positions_ &= ~(uint64_t{1} << position);
  if (positions_ == 0) return;
  for (size_t i = 0; i < list.items.size(); ++i) {
    const std::vector<Value>& parts = list.items[i].items;
    const int64_t term = parts[std::countr_zero(positions_)].number;
    bool agree = true;
    for (uint64_t left = positions_; left != 0; left &= left - 1)
      agree = agree && parts[std::countr_zero(left)].number == term;
    if (agree) append.entries[i].term = term;
  }
}

}  // namespace paxoscope::testing
