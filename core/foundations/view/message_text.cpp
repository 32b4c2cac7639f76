#include "view/message_text.h"

#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

constexpr size_t kMaxLabelCommandBytes = 10;

/// Terms are compared by number, because their owner is only what one server happens to know.
bool is_older_epoch(const Epoch& a, const Epoch& b) {
  return a.is_term ? a.number < b.number : a < b;
}

}  // namespace

std::string entry_range_text(LogIndex first, uint64_t count) {
  return count == 0 ? "no entries" : concat(count == 1 ? "entry " : "entries ", range_text(first, count));
}

std::string entry_count_text(uint64_t count) {
  return count == 0 ? "no entries" : quantity(count, "entry", "entries");
}

std::string short_command(std::string_view command) {
  if (command.size() <= kMaxLabelCommandBytes) return std::string(command);
  size_t end = kMaxLabelCommandBytes - 1;
  // The cut must not split a UTF-8 sequence.
  while (end > 0 && (static_cast<unsigned char>(command[end]) & 0xc0) == 0x80) --end;
  return concat(command.substr(0, end), "…");
}

std::string command_at_text(const Command& command, const char* place, LogIndex index) {
  if (is_placeholder(command)) return entry_range_text(index, 1);
  return concat(short_command(command.label()), " at ", place, " ", index);
}

std::string first_command_text(std::string_view command, uint64_t count) {
  return count <= 1 ? short_command(command) : concat(short_command(command), " and ", count - 1, " more");
}

std::string promise_text(const std::vector<std::string>& names, const Epoch& promised,
                         const Epoch& accepted) {
  return concat("ballot ", ballot_name(names, promised),
                accepted ? ", accepted " + ballot_name(names, accepted) : ", none accepted");
}

void set_text(MessageView& view, std::string summary, std::string detail) {
  view.summary = std::move(summary);
  view.detail = std::move(detail);
}

std::string brief_text(const MessageBrief& brief, const Epoch& epoch, const std::vector<std::string>& names) {
  std::string text;
  for (std::string_view rest = brief.format; !rest.empty();) {
    const bool is_placeholder = rest.size() >= 3 && rest[0] == '{' && rest[2] == '}';
    if (!is_placeholder)
      text += rest[0];
    else if (rest[1] == 'e')
      text += ballot_name(names, epoch);
    else if (rest[1] == 'n')
      append_number(text, brief.number);
    else if (rest[1] == 'r')
      text += entry_range_text(brief.number, brief.count);
    else if (rest[1] == 'w')
      text += brief.command.view();
    else
      text += short_command(brief.command.view());
    rest.remove_prefix(is_placeholder ? 3 : 1);
  }
  return text;
}

void mark_stale_messages(Observation& seen) {
  for (MessageView& message : seen.messages) {
    const ServerView* receiver = server_of(seen, message.to);
    message.stale = receiver != nullptr && message.fencing_epoch &&
                    is_older_epoch(message.fencing_epoch, receiver->epoch);
  }
}

}  // namespace paxoscope
