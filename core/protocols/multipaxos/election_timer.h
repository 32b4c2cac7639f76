// The failure detector (M5): when a server gives up on its leader, and how that timeout adapts.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/hash_members.h"
#include "multipaxos/progress_rules.h"
#include "replica/late_reply_backoff.h"

namespace paxoscope::multipaxos::detail {

/// The timeout grows if suspected leaders keep turning out to be alive, or if promises keep arriving after
/// their ballot was abandoned. It shrinks under a leader that decides something.
class ElectionTimer {
 public:
  explicit ElectionTimer(uint32_t election_ticks)
      : election_ticks_(election_ticks), backoff_(election_ticks) {}

  /// Returns when a follower campaigns, or when a candidate repeats its Prepare.
  [[nodiscard]] uint64_t deadline() const { return deadline_; }
  [[nodiscard]] uint32_t timeout_ticks() const { return election_ticks_ * backoff_.heartbeat_factor(); }
  [[nodiscard]] uint32_t factor() const { return backoff_.factor(); }

  /// Each rank waits one step longer. All steps and a heartbeat interval add up to less than half a timeout,
  /// so the last in line hears of a campaign before its own timeout expires.
  void wait_for_leader(const Config& config, ServerId leader, uint64_t now) {
    const uint32_t steps = std::max<uint32_t>(count_of(config.members), 5) - 2;
    const uint32_t step = std::max<uint32_t>(election_ticks_ * 24 / 100 / steps, 1);
    backoff_.record_heartbeat(now);
    const uint64_t delay = uint64_t{election_rank(config, leader)} * step * backoff_.heartbeat_factor();
    deadline_ = now + timeout_ticks() + delay;
  }
  void wait_for_promises(uint64_t now) { deadline_ = now + election_ticks_; }
  void record_victory(const Ballot& ballot) {
    led_ = ballot;
    deadline_ = kNoDeadline;
  }

  // ---- Adapting the timeout

  void record_suspicion(const Ballot& leader_ballot, uint64_t now, LogIndex decided) {
    suspected_ = leader_ballot;
    suspected_at_ = now;
    decided_before_ballot_ = decided;
  }
  /// Returns whether the timeout grows after this expiry, or would grow if its rule were enabled.
  bool back_off(const RuleSet& rules) { return backoff_.record_failure(rules.has(Switch::M5_backoff)); }
  void record_heartbeat(const Ballot& ballot, uint64_t now) {
    if (ballot > suspected_ || ballot <= heard_late_) return;
    heard_late_ = ballot;
    backoff_.record_late_reply(timeout_ticks() + now - suspected_at_);
  }
  void record_stale_promise(const Ballot& ballot) {
    if (ballot > led_) backoff_.record_late_reply();
  }
  void record_new_leader(LogIndex decided) {
    backoff_.interrupt_stability();
    decided_before_ballot_ = decided;
    forget_overtaking();
  }
  void record_time_with_leader(uint32_t ticks, LogIndex decided) {
    if (decided > decided_before_ballot_) backoff_.record_stability(ticks);
  }

  // ---- A ballot that this server has promised to reject

  /// Returns whether the leader's ballot has been below the promise for so long that a candidate with a
  /// quorum would have won.
  bool record_overtaking(uint64_t now) {
    constexpr uint64_t kTimeoutsToWait = 3;
    overtaken_at_ = std::min(overtaken_at_, now);
    return now >= overtaken_at_ + kTimeoutsToWait * backoff_.timeout_ticks();
  }
  void forget_overtaking() { overtaken_at_ = kNoDeadline; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add_clock(deadline_, backoff_, suspected_, suspected_at_, heard_late_, led_,
                                decided_before_ballot_, overtaken_at_),
                      skip(election_ticks_));
  }

 private:
  uint32_t election_ticks_;
  uint64_t deadline_ = 0;
  LateReplyBackoff backoff_;
  Ballot suspected_;  ///< The ballot that it followed when its timeout last expired.
  uint64_t suspected_at_ = 0;
  Ballot heard_late_;  ///< The highest ballot whose owner was heard after it had been suspected.
  Ballot led_;         ///< The highest ballot with which this server has led.
  LogIndex decided_before_ballot_ = 0;  ///< A ballot counts as working once it has decided more than this.
  uint64_t overtaken_at_ = kNoDeadline;
};

}  // namespace paxoscope::multipaxos::detail
