// Lengthens a timeout that keeps expiring just because replies are slow.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/hash_members.h"

namespace paxoscope {

/// The factor by which a server multiplies its election timeout.
///
/// The factor doubles when several attempts (heartbeat rounds, view changes or ballots) have failed although
/// their replies arrived later. Failures without a late reply do not count: a longer timeout does not help
/// against a crash or a partition, and would only delay recovery. The factor affects liveness only.
class LateReplyBackoff {
 public:
  /// Failures before the first doubling. A single pause or latency spike causes fewer.
  static constexpr uint32_t kFirstFailures = 5;
  /// Failures before each later doubling. The first of them may be due to replies to shorter attempts.
  static constexpr uint32_t kFurtherFailures = 2;
  static constexpr uint32_t kMaxFactor = 1024;
  /// Failures are forgotten after this many timeouts of stability.
  static constexpr uint64_t kTimeoutsToForget = 10;
  /// The factor halves after this many timeouts of stability.
  static constexpr uint64_t kTimeoutsToRelax = 30;

  explicit LateReplyBackoff(uint32_t base_ticks) : base_ticks_(base_ticks) {}

  /// A power of two from 1 to kMaxFactor.
  uint32_t factor() const { return factor_; }
  uint32_t timeout_ticks() const { return base_ticks_ * factor_; }

  /// Records a reply that would have counted if its attempt had not been abandoned. `needed_ticks` is the
  /// timeout that would have sufficed, if the caller knows it.
  void record_late_reply(uint64_t needed_ticks = 0) {
    has_late_reply_ = true;
    needed_ticks_ = std::max(needed_ticks_, needed_ticks);
  }
  bool has_late_reply() const { return has_late_reply_; }

  /// Records that an attempt was abandoned. Returns true if that raises the factor. It doubles, and doubles
  /// further until the timeout would have sufficed for one of the last two failures. If `enabled` is false,
  /// the factor stays as it is, and the result says whether it would have been raised.
  bool record_failure(bool enabled = true) {
    interrupt_stability();
    if (!std::exchange(has_late_reply_, false)) return false;
    const uint64_t needed = std::min(needed_ticks_, needed_before_ticks_);
    needed_before_ticks_ = std::exchange(needed_ticks_, 0);
    if (!can_grow() || ++failures_ < (has_grown_ ? kFurtherFailures : kFirstFailures)) return false;
    failures_ = 0;
    if (!enabled) return true;
    has_grown_ = true;
    factor_ *= 2;
    while (can_grow() && timeout_ticks() < needed) factor_ *= 2;
    return true;
  }

  /// Records time in which the server had a working leader.
  void record_stability(uint32_t ticks) {
    stable_ticks_ += ticks;
    if (stable_ticks_ >= kTimeoutsToForget * timeout_ticks()) {
      failures_ = 0;
      has_late_reply_ = false;
      needed_ticks_ = 0;
    }
    if (stable_ticks_ >= kTimeoutsToRelax * timeout_ticks()) relax();
  }
  void interrupt_stability() { stable_ticks_ = steady_ticks_ = 0; }

  /// Records a message from the leader at time `now`, in ticks.
  void record_heartbeat(uint64_t now) {
    const uint64_t gap = now - std::exchange(heartbeat_at_, now);
    steady_ticks_ = 2 * gap < base_ticks_ ? steady_ticks_ + gap : 0;
  }
  /// The factor for waiting for the next such message. It is 1 once they have come steadily for a while: an
  /// election may need longer than that, but noticing a failure does not.
  uint32_t heartbeat_factor() const { return steady_ticks_ >= kTimeoutsToForget * base_ticks_ ? 1 : factor_; }

  /// Halves the factor.
  void relax() {
    has_grown_ = factor_ > 1;
    factor_ = std::max<uint32_t>(factor_ / 2, 1);
    stable_ticks_ = 0;
  }

  /// Returns whether late replies have left a trace that can change the next factor.
  bool is_adapting() const { return failures_ != 0 || has_grown_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(factor_),
                      add_clock(failures_, stable_ticks_, steady_ticks_, heartbeat_at_, needed_ticks_,
                                needed_before_ticks_, has_late_reply_, has_grown_),
                      skip(base_ticks_));
    // In other states, the factor changes only after kFirstFailures more timeouts, which takes time.
    if (is_adapting())
      hasher.add(failures_, needed_ticks_, needed_before_ticks_, has_late_reply_, has_grown_);
  }

 private:
  bool can_grow() const { return factor_ < kMaxFactor && timeout_ticks() <= UINT32_MAX / 4; }

  uint32_t base_ticks_;
  uint32_t factor_ = 1;
  uint32_t failures_ = 0;  ///< Since the factor last changed; only those with a late reply.
  uint64_t stable_ticks_ = 0;
  uint64_t steady_ticks_ = 0;  ///< For how long heartbeats have come within half the configured timeout.
  uint64_t heartbeat_at_ = 0;
  uint64_t needed_ticks_ = 0;         ///< For the present attempt.
  uint64_t needed_before_ticks_ = 0;  ///< For the last failure.
  bool has_late_reply_ = false;
  bool has_grown_ = false;  ///< The factor is above 1, or has only just returned to it.
};

}  // namespace paxoscope
