// Detects a disk that has stopped completing writes, so that its server can leave leadership to a healthy
// one.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/hash_members.h"

namespace paxoscope {

/// Times one outstanding write at a time, and reports a stall when that write is overdue.
///
/// A write is overdue after five election timeouts, or after three times as long as recent writes took,
/// whichever is longer. The second bound keeps a cluster whose disks are all slow from deposing one leader
/// after another. The verdict is used for liveness only: a false alarm costs a leader change, and never
/// affects safety.
class DiskWatchdog {
 public:
  static constexpr uint64_t kMinElectionTimeouts = 5;

  explicit DiskWatchdog(uint32_t election_ticks) : min_limit_(kMinElectionTimeouts * election_ticks) {}

  /// Call periodically. `elapsed_ticks` is the period, `written` the number of the newest write, and
  /// `durable` the number of the newest completed one. Returns true while the disk is stalled.
  bool check(uint32_t elapsed_ticks, uint64_t written, uint64_t durable) {
    if (durable < watched_write_) {
      waited_ticks_ += elapsed_ticks;
      return stalled();
    }
    if (waited_ticks_ != 0) {
      learned_limit_ = std::max(3 * (waited_ticks_ + elapsed_ticks), learned_limit_ * 7 / 8);
    } else if (durable > watched_write_) {
      // A write began and completed within one period, so the disk is fast. An idle disk proves nothing.
      learned_limit_ /= 2;
    }
    watched_write_ = written;
    waited_ticks_ = 0;
    return false;
  }

  /// The result of the last check.
  bool stalled() const { return waited_ticks_ != 0 && waited_ticks_ >= std::max(min_limit_, learned_limit_); }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add_clock(learned_limit_, watched_write_, waited_ticks_), skip(min_limit_));
  }

 private:
  uint64_t min_limit_;
  uint64_t learned_limit_ = 0;
  uint64_t watched_write_ = 0;
  uint64_t waited_ticks_ = 0;
};

}  // namespace paxoscope
