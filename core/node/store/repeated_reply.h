// A repeated ONCE returns its session's stored reply, whichever command it wraps, so even ONCE … INCR can
// return a value of 1 MiB. Reserving that much for every ONCE would limit how many are in flight. Instead the
// server's state machine replaces such a reply with a short reference, which is resolved when it is
// delivered. References never reach the log, the state or a client.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "node/store/commands.h"

namespace paxoscope::native {

/// Returns whether `words` are a ONCE whose own command returns no value.
bool is_once_without_value(resp::Words words);

/// Replaces `reply` with a reference if it is a long value that the entry's `command` did not ask for.
void refer_to_repeated_reply(std::string_view command, std::string& reply);

inline bool is_reply_reference(std::string_view reply) {
  return reply.starts_with('&');
}

/// Returns the stored reply, or an error if it is gone or has more than `room` bytes.
std::string resolve_reply_reference(const StoreState& state, std::string_view reference, size_t room);

}  // namespace paxoscope::native
