#include "model/entry_numbers.h"

#include <algorithm>

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxLabelWordBytes = 12;

/// Appends the short texts in an entry, which are usually its operation, key and value.
void append_label_words(const Value& value, std::string& label) {
  if (value.kind == Value::Kind::text && !value.text.empty() && value.text.size() <= kMaxLabelWordBytes &&
      label.size() <= 2 * kMaxLabelWordBytes)
    label += (label.empty() ? "" : " ") + value.text;
  for (const Value& item : value.items) append_label_words(item, label);
}

}  // namespace

void EntryNumbers::assign(Message& message, Transcript& transcript) {
  RaftMessage& raft = message.raft;
  raft.commands.clear();
  for (LogEntry& entry : raft.entries) entry.command = 0;
  // A blank entry tells the checks that entries may travel in a way that they cannot follow.
  const auto lists_records = [](const Value& field) {
    return field.kind == Value::Kind::list && !field.items.empty() &&
           field.items[0].kind == Value::Kind::record;
  };
  if (raft.entries.empty() && std::ranges::any_of(message.body.items, lists_records) &&
      raft.type == RaftType::other)
    raft.entries.emplace_back();
  if (raft.type != RaftType::append || !raft.log_index || *raft.log_index > kMaxCommands) return;
  const uint8_t position = raft.positions[static_cast<size_t>(RaftField::entries)];
  const Value* list = position != 0 ? &message.body.items[position - 1] : nullptr;
  for (size_t i = 0; i < raft.entries.size(); ++i) {
    LogEntry& entry = raft.entries[i];
    const int64_t next = kFirstCommand + std::ssize(transcript.entry_labels);
    if (!(entry.term > 0) || !is_command(next)) continue;
    const auto [known, is_new] =
        commands_.try_emplace({*raft.log_index + static_cast<int64_t>(i), *entry.term}, next);
    raft.commands.push_back(entry.command = known->second);
    if (!is_new) continue;
    std::string& label = transcript.entry_labels.emplace_back();
    if (list != nullptr && list->kind == Value::Kind::list && i < list->items.size())
      append_label_words(list->items[i], label);
  }
}

}  // namespace paxoscope::testing
