// When a proposer tries again. Nothing here affects safety.
#pragma once

#include <cstdint>

#include "base/hash_members.h"
#include "base/rng.h"
#include "paxos/server_state.h"

namespace paxoscope::paxos::detail {

/// A proposer's only timer: either the timeout of a phase, or the backoff after a refusal. Both adapt to how
/// long ballots take.
class RetryTimer {
 public:
  explicit RetryTimer(uint64_t seed) : rng_(seed) {}

  /// Meaningless while the proposer is idle.
  [[nodiscard]] uint64_t deadline() const { return deadline_; }
  /// Returns the next random number without drawing it.
  [[nodiscard]] uint64_t peek_random() const { return Rng(rng_).next(); }

  /// Starts waiting for the replies to a Prepare or an Accept.
  void start_phase(ServerState& server);
  /// Starts a random wait after a refusal. Returns how many rounds the next ballot should skip.
  [[nodiscard]] uint32_t start_backoff(ServerState& server);
  /// Lengthens or shortens later timeouts, after a ballot was abandoned for lack of replies.
  void adapt_timeout(ServerState& server);
  void reseed(uint64_t seed) { rng_ = Rng(seed); }
  void reset_backoff() { refusals_ = 0; }

  void on_ballot_started(uint64_t now) { ballot_started_at_ = now; }
  void on_phase_one_completed(uint64_t now) { phase_one_ticks_ = now - ballot_started_at_; }
  void on_late_promise() { was_promise_late_ = true; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(ballot_started_at_, refusals_, refused_ballot_ticks_),
                      add_clock(rng_, deadline_, timeout_doublings_, was_promise_late_, phase_one_ticks_));
  }

 private:
  uint64_t draw_ballot_timeout(const ServerState& server);

  Rng rng_;
  uint64_t deadline_ = 0;
  uint64_t ballot_started_at_ = 0;

  uint32_t refusals_ = 0;
  uint64_t refused_ballot_ticks_ = 0;  ///< How long the last refused ballot ran.

  // Without retransmission, a timeout ends the ballot, so it must adapt to the network too.
  uint32_t timeout_doublings_ = 0;
  bool was_promise_late_ = false;  ///< A Promise for an earlier ballot has arrived since the last timeout.
  uint64_t phase_one_ticks_ = 0;   ///< How long the last complete phase 1 took.
};

}  // namespace paxoscope::paxos::detail
