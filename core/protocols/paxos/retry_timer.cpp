#include "paxos/retry_timer.h"

#include <algorithm>
#include <utility>

#include "paxos/progress_rules.h"

namespace paxoscope::paxos::detail {

void RetryTimer::start_phase(ServerState& server) {
  const bool retransmits = server.rules.has(Optimization::ballot_retransmission);
  const uint64_t timeout = retransmits ? server.config.resend_ticks : draw_ballot_timeout(server);
  server.observer.report(PhaseTimerStarted{timeout});
  deadline_ = server.now + timeout;
}

/// A higher ballot follows this timeout at once, so the timeout includes the random wait that ends duels.
uint64_t RetryTimer::draw_ballot_timeout(const ServerState& server) {
  const uint64_t fixed = uint64_t{server.config.resend_ticks} << timeout_doublings_;
  if (server.rules.is_disabled(Switch::S6_backoff)) return fixed;
  const uint64_t adapted = server.rules.has(Switch::S6_adapt) ? kWaitFactor * phase_one_ticks_ : 0;
  return fixed + rng_.below(std::max<uint64_t>(server.config.retry_ticks, adapted));
}

uint32_t RetryTimer::start_backoff(ServerState& server) {
  // The shorter of the last two ballots counts, because one may have waited for a partition to heal.
  const uint64_t ticks = server.now - ballot_started_at_;
  const uint64_t previous_ticks = std::exchange(refused_ballot_ticks_, ticks);
  const BackoffInputs inputs{server.config.retry_ticks, refusals_, std::min(ticks, previous_ticks)};
  const uint64_t wait = 1 + rng_.below(backoff_limit(inputs, server.rules));
  server.observer.report(BackoffStarted{inputs});
  deadline_ = server.now + wait;
  ++refusals_;
  return rounds_to_skip(refusals_, wait, server.config.resend_ticks, server.rules);
}

void RetryTimer::adapt_timeout(ServerState& server) {
  server.observer.report(TimeoutAdapted{timeout_doublings_, was_promise_late_});
  timeout_doublings_ = next_timeout_doublings(timeout_doublings_, was_promise_late_, server.rules);
  was_promise_late_ = false;
}

}  // namespace paxoscope::paxos::detail
