#include "node/store/repeated_reply.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "base/text.h"
#include "node/store/command_entry.h"

namespace paxoscope::native {

bool is_once_without_value(resp::Words words) {
  constexpr size_t kFirstSetOption = 6;  // ONCE session sequence SET key value
  if (words.size() < 4 || !resp::equals_keyword(words[0], "ONCE")) return false;
  return words.size() <= kFirstSetOption || !resp::equals_keyword(words[3], "SET") ||
         std::ranges::none_of(words.subspan(kFirstSetOption),
                              [](std::string_view word) { return resp::equals_keyword(word, "GET"); });
}

void refer_to_repeated_reply(std::string_view command, std::string& reply) {
  constexpr size_t kMaxUnreservedBytes = 256;
  if (reply.size() <= kMaxUnreservedBytes || !reply.starts_with('$')) return;
  const Result<CommandEntry> entry = decode_command_entry(command);
  if (entry && is_once_without_value(entry->words))
    concat("&", entry->words[1], " ", entry->words[2]).swap(reply);
}

std::string resolve_reply_reference(const StoreState& state, std::string_view reference, size_t room) {
  const char* const end = reference.data() + reference.size();
  uint64_t session = 0, sequence = 0;
  std::from_chars(std::from_chars(reference.data() + 1, end, session).ptr + 1, end, sequence);
  if (state.sessions.check(session, sequence) != SequenceCheck::repeat)
    return resp::error_reply(
        concat("ERR sequence number ", sequence, " is stale: the session has moved on or has expired"));
  const std::string& stored = state.sessions.find(session)->answer;
  if (stored.size() <= room) return stored;
  return resp::error_reply(
      concat("TRYAGAIN sequence number ", sequence,
             " was used for another command, and there is no memory to repeat its reply"));
}

}  // namespace paxoscope::native
