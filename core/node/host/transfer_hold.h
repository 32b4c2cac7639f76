// Stops a follower's clock while a long message from its leader is arriving.
//
// The leader's heartbeats are queued after that message. If it takes longer than the election timeout, the
// follower would depose a leader that it can see at work, and the next leader would send the same entries
// again. The clock is also paused for as long as a backlog of shorter messages arrives without a gap.
// A slow clock is safe at a follower, whose lease promises then only last longer. It is not at a
// leader.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/types.h"

namespace paxoscope::native {

class TransferHold {
 public:
  /// The hold ends if no bytes arrive for `max_gap_ms`.
  explicit TransferHold(int64_t max_gap_ms) : max_gap_ms_(max_gap_ms) {}

  /// Reports that bytes of an unfinished message have arrived from `sender`, which this server follows.
  void extend(ServerId sender, int64_t now_ms) {
    settle(now_ms);
    sender_ = sender;
    until_ms_ = now_ms + max_gap_ms_;
  }
  /// Reports that the message is complete, or that its sender is not followed any more.
  void end(int64_t now_ms) {
    settle(now_ms);
    sender_ = 0;
  }
  /// Ends the hold as of the last call, because the connection has been found closed since.
  void cancel() { sender_ = 0; }
  /// Returns the sender for which the clock is held, or 0.
  [[nodiscard]] ServerId sender() const { return sender_; }

  /// Returns for how long the clock was held since the last call.
  int64_t take_held_ms(int64_t now_ms) {
    settle(now_ms);
    return std::exchange(held_ms_, 0);
  }

 private:
  void settle(int64_t now_ms) {
    if (sender_ != 0) held_ms_ += std::min(now_ms, until_ms_) - settled_ms_;
    if (now_ms >= until_ms_) sender_ = 0;
    settled_ms_ = now_ms;
  }

  int64_t max_gap_ms_;
  ServerId sender_ = 0;
  int64_t until_ms_ = 0;
  int64_t settled_ms_ = 0;  ///< Up to this time, the hold is included in `held_ms_`.
  int64_t held_ms_ = 0;
};

}  // namespace paxoscope::native
