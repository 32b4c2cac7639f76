// The rules that help Paxos to choose a value despite lost messages and competing proposers (S6), as pure
// functions. Paxos stays safe whatever they return.
#pragma once

#include <algorithm>
#include <cstdint>

#include "paxos/config.h"
#include "paxos/messages.h"

namespace paxoscope::paxos::detail {

// ---- The acceptor

inline constexpr uint8_t kRejectionsPerRefusal = 3;

/// Returns whether an acceptor replies Refused to the last of `rejections` outdated requests in a row from
/// one proposer. Even the paper's silent acceptor must reply at some point: a proposer that only counts
/// upwards could otherwise need any number of timeouts to pass the promise.
inline bool sends_refusal(uint8_t rejections, const RuleSet& rules) {
  return rules.has(Optimization::refusal_replies) || rejections >= kRejectionsPerRefusal;
}

// ---- The proposer

enum class TimeoutOutcome : uint8_t { end_backoff, retransmit, abandon_ballot, keep_waiting };

/// Decides what a proposer does when its timer expires.
inline TimeoutOutcome check_timeout(bool is_backing_off, const RuleSet& rules) {
  if (is_backing_off) return TimeoutOutcome::end_backoff;
  if (rules.is_disabled(Switch::S6_resend)) return TimeoutOutcome::keep_waiting;
  // A request or its reply may have been lost. The paper's acceptor ignores a repeated Prepare, so its
  // proposer needs a higher ballot.
  return rules.has(Optimization::ballot_retransmission) ? TimeoutOutcome::retransmit
                                                        : TimeoutOutcome::abandon_ballot;
}

enum class RefusalOutcome : uint8_t { ignore_stale, back_off, retry_at_once };

inline RefusalOutcome check_refusal(bool is_for_running_ballot, const RuleSet& rules) {
  if (!is_for_running_ballot) return RefusalOutcome::ignore_stale;
  // Two proposers that retried at once could preempt each other for ever (Paxos Made Simple §2.4).
  return rules.has(Switch::S6_backoff) ? RefusalOutcome::back_off : RefusalOutcome::retry_at_once;
}

inline constexpr uint32_t kMaxBackoffDoublings = 6;
/// A wait ends a duel only if the rival can complete both phases meanwhile, so it can last this many times as
/// long as a ballot was seen to take.
inline constexpr uint64_t kWaitFactor = 8;

struct BackoffInputs {
  uint64_t first_limit = 0;
  uint32_t earlier_refusals = 0;  ///< Since the server last started or learned a value.
  uint64_t ballot_ticks = 0;      ///< How long recent ballots ran before they were refused.
};

inline uint64_t doubled_backoff_limit(const BackoffInputs& in) {
  return in.first_limit << std::min(in.earlier_refusals, kMaxBackoffDoublings);
}

/// Returns the longest wait after a refusal. It doubles a few times. If the duel still goes on, the network
/// may be slower than that, so the limit follows the time that ballots take.
inline uint64_t backoff_limit(const BackoffInputs& in, const RuleSet& rules) {
  const bool adapts = in.earlier_refusals >= kMaxBackoffDoublings && rules.has(Switch::S6_adapt);
  return std::max(doubled_backoff_limit(in), adapts ? kWaitFactor * in.ballot_ticks : 0);
}

/// Returns how many rounds a proposer skips because of a backoff. Without retransmission, a rival that
/// reaches no quorum raises its ballot at every timeout, so the next round would be outdated after each wait.
/// A proposer that keeps losing skips the rounds that a rival can use meanwhile.
inline uint32_t rounds_to_skip(uint32_t refusals, uint64_t wait, uint32_t timeout, const RuleSet& rules) {
  constexpr uint32_t kRefusalsBeforeSkipping = 2;
  if (rules.has(Optimization::ballot_retransmission) || refusals <= kRefusalsBeforeSkipping) return 0;
  return static_cast<uint32_t>(wait / timeout) + 1;
}

/// Returns how often the timeout is doubled after a ballot is abandoned. Only a late Promise lengthens it,
/// because waiting longer does not help against a crash or a partition.
inline uint32_t next_timeout_doublings(uint32_t doublings, bool was_promise_late, const RuleSet& rules) {
  constexpr uint32_t kMaxTimeoutDoublings = 10;
  if (!was_promise_late) return doublings > 0 ? doublings - 1 : 0;
  return doublings < kMaxTimeoutDoublings && rules.has(Switch::S6_adapt) ? doublings + 1 : doublings;
}

}  // namespace paxoscope::paxos::detail
