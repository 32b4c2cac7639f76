// A server's timers, in ticks.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/hash_members.h"

namespace paxoscope::pbft {

class Countdown {
 public:
  void start(uint32_t ticks) { left_ = period_ = std::max(ticks, 1U); }
  void stop() { left_ = period_ = 0; }
  bool is_running() const { return left_ != 0; }
  /// Returns UINT32_MAX while it is stopped.
  uint32_t ticks_left() const { return is_running() ? left_ : UINT32_MAX; }
  uint32_t period() const { return period_; }

  /// Returns whether it has expired, which also stops it.
  bool advance(uint32_t ticks) {
    if (!is_running()) return false;
    left_ -= std::min(left_, ticks);
    return left_ == 0;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add_clock(left_, period_));
    hasher.add(is_running());
  }

 private:
  uint32_t left_ = 0;
  uint32_t period_ = 0;
};

/// The view-change timeout, which doubles until a view makes progress (Z9).
class Backoff {
 public:
  explicit Backoff(uint32_t base_ticks) : base_ticks_(base_ticks) {}

  uint32_t ticks() const {
    return static_cast<uint32_t>(std::min<uint64_t>(uint64_t{base_ticks_} << doublings_, INT32_MAX));
  }
  uint32_t factor() const { return 1U << doublings_; }
  void double_timeout() { doublings_ = std::min(doublings_ + 1, kMaxDoublings); }
  void reset() { doublings_ = 0; }
  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add_clock(doublings_), skip(base_ticks_)); }

 private:
  /// Without a limit, a few timeouts that the user fires by hand would suspend view changes for minutes.
  static constexpr uint32_t kMaxDoublings = 6;

  uint32_t base_ticks_;
  uint32_t doublings_ = 0;
};

}  // namespace paxoscope::pbft
