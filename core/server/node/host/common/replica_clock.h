// Turns the host's time into the replica's ticks, and pauses a follower's clock while a long message from its
// leader is arriving.
//
// The leader's heartbeats are queued after that message. If it takes longer than the election timeout, the
// follower would depose a leader that it can see at work, and the next leader would send the same entries
// again. The clock is also paused for as long as a backlog of shorter messages arrives without a gap.
// A slow clock is safe at a follower, whose lease promises then only last longer. It is not at a leader.
#pragma once

#include <cstdint>

#include "node/host/common/deadline.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"

namespace paxoscope::native {

class ReplicaClock {
 public:
  static constexpr int64_t kTickMs = 10;

  ReplicaClock(int64_t election_ms, const PeerNetwork& network, PathCounters& paths)
      : election_ms_(election_ms), network_(network), paths_(paths) {}

  /// Counts the ticks from this time on.
  void start(int64_t now_ms) { ticked_ms_ = now_ms; }
  /// Returns the ticks that have passed since the last call.
  uint32_t take_ticks(int64_t now_ms);
  /// Returns when that many further ticks will have passed, unless the clock is paused meanwhile.
  [[nodiscard]] int64_t time_after(uint32_t ticks) const { return ticked_ms_ + int64_t{ticks} * kTickMs; }

  /// Reports that bytes of an unfinished message have arrived from `leader`, which this server follows. The
  /// pause ends by itself if the connection closes, or if no bytes arrive for half an election timeout.
  void pause_for(ServerId leader, int64_t now_ms);
  /// Reports that the message is complete, or that its sender is not followed any more.
  void resume(int64_t now_ms);
  /// Returns the leader for which the clock is paused, or 0.
  [[nodiscard]] ServerId paused_for() const { return sender_; }
  /// Returns when the pause ends at the latest, unless more bytes arrive.
  [[nodiscard]] int64_t resumes_ms() const { return sender_ != 0 ? resumes_ms_ : kImmediately; }

 private:
  void settle(int64_t now_ms);

  int64_t election_ms_;
  const PeerNetwork& network_;
  PathCounters& paths_;
  int64_t ticked_ms_ = 0;  ///< The time up to which the replica has been ticked.
  ServerId sender_ = 0;
  int64_t resumes_ms_ = 0;
  int64_t settled_ms_ = 0;  ///< Up to this time, the pause is included in `paused_ms_`.
  int64_t paused_ms_ = 0;   ///< Since the last call of take_ticks().
};

}  // namespace paxoscope::native
