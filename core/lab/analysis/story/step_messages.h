// The messages that have led to a step of a story.
#pragma once

#include <cstdint>
#include <vector>

#include "view/timeline.h"

namespace paxoscope {

/// Messages of one type that travel together, such as a broadcast or the replies to it. A link has at most
/// one.
using MessageWave = std::vector<ArrowRecord>;

/// Returns the last two waves that have led to `event`, oldest first, and then the messages that it has lost.
/// Waves that were over by `since_event` are left out. Each message's fate is the one that it has at `event`.
std::vector<MessageWave> messages_leading_to(const Timeline& timeline, uint64_t since_event, uint64_t event);

inline bool was_lost(const ArrowRecord& message) {
  return message.fate == MessageFate::lost || message.fate == MessageFate::dropped;
}

}  // namespace paxoscope
