// The text on message labels, in which every number has its word.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "view/observation.h"
#include "view/timeline.h"

namespace paxoscope {

/// Returns "entry 2", "entries 3–5" or "no entries".
std::string entry_range_text(LogIndex first, uint64_t count);
/// Returns "1 entry", "3 entries" or "no entries".
std::string entry_count_text(uint64_t count);
/// Returns a command, shortened if it would crowd a label.
std::string short_command(std::string_view command);
/// Returns "x=1 at index 2", or "entry 2" for a placeholder. `place` is the protocol's word for an index.
std::string command_at_text(const Command& command, const char* place, LogIndex index);
/// Returns "x=1", or "x=1 and 2 more" if it is the first of three commands.
std::string first_command_text(std::string_view command, uint64_t count);
/// Returns "ballot 2·B, accepted 1·A", or "ballot 2·B, none accepted".
std::string promise_text(const std::vector<std::string>& names, const Epoch& promised, const Epoch& accepted);

/// Like first_command_text(), for a list of entries.
template <class List>
std::string commands_text(const List& entries) {
  return entries.empty() ? "no entries" : first_command_text(entries[0].label(), entries.size());
}

inline MessageBrief command_brief(std::string_view command) {
  return {.format = "{c}", .command = ShortText(command)};
}
/// Returns a brief that reads like commands_text().
template <class List>
MessageBrief commands_brief(const List& entries) {
  if (entries.empty()) return {"no entries"};
  return {entries.size() == 1 ? "{c}" : "{c} and {n} more", entries.size() - 1U, 0,
          ShortText(entries[0].label())};
}

/// Sets MessageView::summary and detail.
void set_text(MessageView& view, std::string summary, std::string detail);

/// Fills in a brief's template for a message of this epoch.
std::string brief_text(const MessageBrief& brief, const Epoch& epoch,
                       const std::vector<std::string>& names = {});
/// Returns what MessageView::brief was while the arrow's message was in flight.
inline std::string brief_text(const ArrowRecord& arrow, const std::vector<std::string>& names = {}) {
  return brief_text(arrow.brief, arrow.epoch, names);
}

/// Sets MessageView::stale for each message, from the epoch of its receiver.
void mark_stale_messages(Observation& seen);

}  // namespace paxoscope
