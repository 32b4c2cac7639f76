#include "node/host/membership/leader_handover.h"

#include <algorithm>

#include "base/assert.h"

namespace paxoscope::native {

void LeaderHandover::start(NodeCore::Done done, int64_t now_ms) {
  waiting_.push_back(std::move(done));
  if (active()) return;
  timeout_ms_ = now_ms + kTimeoutMs;
  successor_ = 0;
  passed_over_ = 0;
  enter(State::committing);
}

void LeaderHandover::enter(State state) {
  state_ = state;
  ++transitions_;
  entry_ = Entry::unproposed;
  step_ms_ = state == State::reclaiming ? kImmediately : kNoDeadline;
  wake_ms_ = kImmediately;
}

void LeaderHandover::probe_answered(ServerId from, uint64_t number, LogIndex progress, int64_t now_ms) {
  if (!liveness_.record_answer(from, number, now_ms)) return;
  progress_[from] = progress;
  if (state_ == State::choosing) step_ms_ = std::min(step_ms_, now_ms + kChoiceMs);
}

void LeaderHandover::advance(const Status& status, int64_t now_ms) {
  constexpr int64_t kPollMs = 10;
  PAXO_ASSERT(active());
  if (now_ms >= timeout_ms_) return abort("no other server took over in time");
  wake_ms_ = now_ms + kPollMs;
  liveness_.probe(status.candidates, now_ms);
  if (state_ == State::draining) return drain(status, now_ms);
  const ServerId awaited = is_other(status.leader)         ? status.leader
                           : state_ == State::transferring ? successor_
                                                           : 0;
  if (state_ != State::reclaiming && is_silent(awaited, now_ms)) {
    paths_.count(HostPath::successor_silent);
    enter(State::reclaiming);
  }
  // A successor whose disk has stalled answers probes, but cannot campaign.
  if (state_ == State::transferring && status.leads && now_ms >= step_ms_ &&
      has_alternative(status, now_ms)) {
    passed_over_ |= server_bit(successor_);
    enter(State::reclaiming);
  }
  if (state_ == State::committing) return commit(status);
  if (state_ == State::choosing) return choose(status, now_ms);
  if (state_ == State::reclaiming) return reclaim(status, now_ms);
  if (is_other(status.leader)) enter(State::committing);
}

void LeaderHandover::commit(const Status& status) {
  if (entry_ == Entry::unproposed) {
    entry_ = Entry::open;
    actions_.commit([this, transition = transitions_](const Ending& ending) {
      if (transition != transitions_) return;
      entry_ = ending.kind == Ending::Kind::done ? Entry::committed : Entry::failed;
      wake_ms_ = kImmediately;
    });
  } else if (entry_ == Entry::failed) {
    end({Ending::Kind::unknown, "the cluster cannot commit an entry"});
  } else if (entry_ == Entry::committed && is_other(status.leader)) {
    caught_up_index_ = status.applied;
    progress_.clear();
    enter(State::draining);
  } else if (entry_ == Entry::committed && status.leads) {
    caught_up_index_ = status.applied;
    progress_.clear();
    liveness_.forget_all();
    enter(State::choosing);
  }
}

void LeaderHandover::choose(const Status& status, int64_t now_ms) {
  if (!status.leads) return enter(State::committing);
  const ServerId best = best_candidate(status.candidates & ~passed_over_, now_ms);
  if (best == 0) return;
  if (progress_.at(best) < caught_up_index_ && now_ms < step_ms_) return;
  if (!actions_.transfer(best)) return;
  paths_.count(HostPath::successor_chosen);
  successor_ = best;
  enter(State::transferring);
  step_ms_ = now_ms + 2 * patience_ms(best);
}

/// Returns the candidate that has answered with the most progress, or 0.
ServerId LeaderHandover::best_candidate(ServerSet candidates, int64_t now_ms) const {
  ServerId best = 0;
  for (const auto& [id, progress] : progress_)
    if (contains(candidates, id) && !is_silent(id, now_ms) && (best == 0 || progress > progress_.at(best)))
      best = id;
  return best;
}

bool LeaderHandover::has_alternative(const Status& status, int64_t now_ms) const {
  const ServerSet others = status.candidates & ~passed_over_ & ~server_bit(successor_);
  return (others & liveness_.answered() & ~liveness_.silent(kSilenceMs, now_ms)) != 0;
}

/// One timeout is enough to abort a transfer or to campaign. Ballot leader election may need a second one,
/// which ends a round of heartbeats that the first has begun.
void LeaderHandover::reclaim(const Status& status, int64_t now_ms) {
  const bool has_fired = step_ms_ != kImmediately;
  if ((has_fired && status.leads) || (is_other(status.leader) && !is_silent(status.leader, now_ms)))
    return enter(State::committing);
  if (now_ms < step_ms_) return;
  step_ms_ = now_ms + patience_ms(successor_);
  actions_.fire_election();
}

void LeaderHandover::drain(const Status& status, int64_t now_ms) {
  if (status.leads) return enter(State::committing);
  for (const ServerId id : servers_in(status.candidates)) {
    const bool has_caught_up = progress_.contains(id) && progress_.at(id) >= caught_up_index_;
    if (!has_caught_up && !is_silent(id, now_ms)) return;
  }
  end({});
}

int64_t LeaderHandover::patience_ms(ServerId peer) const {
  return std::max(kSilenceMs, 4 * liveness_.round_trip_ms(peer));
}

bool LeaderHandover::is_silent(ServerId peer, int64_t now_ms) const {
  return peer != 0 && contains(liveness_.silent(patience_ms(peer), now_ms), peer);
}

void LeaderHandover::abort(const std::string& reason) {
  if (active()) end(state_ == State::draining ? Ending{} : Ending{Ending::Kind::unknown, reason});
}

void LeaderHandover::end(const Ending& ending) {
  enter(State::idle);
  liveness_.forget_all();
  for (NodeCore::Done& done : std::exchange(waiting_, {})) replies_.push(std::move(done), ending);
}

}  // namespace paxoscope::native
