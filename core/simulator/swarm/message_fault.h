// Faults that hit single messages, and the record of a run from which the shrinker derives them.
#pragma once

#include <compare>
#include <cstdint>

#include "base/types.h"

namespace paxoscope {

/// The messages of one type on one direction of a link.
struct MessageStream {
  ServerId from = 0;
  ServerId to = 0;
  uint8_t kind = 0;  ///< As in Envelope.

  auto operator<=>(const MessageStream&) const = default;
};

/// What the network's random numbers decided for one message.
struct SentMessage {
  MessageStream stream;
  TimeUs sent_us = 0;
  TimeUs arrival_us = 0;  ///< When it, or the earlier of its two copies, was due. `sent_us` if it was lost.
  bool is_lost = false;   ///< Random loss took it. A cut link does not count.
  bool is_duplicated = false;
  TimeUs copy_lag_us = 0;  ///< If it was duplicated: the time between the two copies.
};

/// A fault that waits for its message. Unlike an action, it still finds that message when the removal of
/// other faults has shifted times and message numbers.
struct MessageFault {
  enum class Effect : uint8_t { lose, delay, duplicate };

  MessageStream stream;
  TimeUs from_us = 0;  ///< The stream's messages are counted from this time on.
  uint32_t skip = 0;   ///< This many of them pass, and the next one is hit.
  Effect effect = Effect::lose;
  TimeUs arrival_us = 0;   ///< For `delay`: the message arrives no earlier than this.
  TimeUs copy_lag_us = 0;  ///< For `duplicate`: the copy arrives this long after the original.
};

}  // namespace paxoscope
