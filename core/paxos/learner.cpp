// Paxos as a learner: it counts who accepted what.
#include <algorithm>

#include "paxos/paxos.h"

namespace paxoscope::paxos {

/// S5: a quorum that accepted the same ballot makes its value the chosen one.
void Paxos::handle_accepted(ServerId from, const Accepted& accepted) {
  if (phase_ == Phase::accepting && accepted.ballot == ballot_) answered_ |= server_bit(from);
  if (values().decided) return;
  ask_at_ = now_ + 2 * config_.resend_ticks;
  const auto same = [&](const Tally& tally) {
    return tally.ballot == accepted.ballot && tally.value.identity() == accepted.value.identity();
  };
  auto at = std::find_if(tallies_.begin(), tallies_.end(), same);
  if (at == tallies_.end()) {
    at = std::find_if(tallies_.begin(), tallies_.end(), [&](const Tally& tally) { return accepted.ballot < tally.ballot; });
    at = tallies_.insert(at, {accepted.ballot, accepted.value});
  }
  at->by |= server_bit(from);
  const ServerSet by = on(Switch::S5_across) ? at->by : acceptors_in_any_ballot(accepted.value);
  if (tallies_.size() > kMostBallots) tallies_.erase(tallies_.begin());
  if (count_of(by) < (on(Switch::S5_one) ? config_.accepts : 1)) return;
  note(Rule::S5, "{s} learns the chosen value: {1} acceptors have accepted it in ballot {0}",
       {note_ballot("ballot", accepted.ballot), note_count("servers", count_of(by))});
  decide(accepted.value);
}

/// One that never proposes may hear in no other way that there is something to learn.
bool Paxos::wonders() const {
  if (values().decided || !contains(config_.roles.learners, config_.id)) return false;
  return values().accepted || !tallies_.empty() || !contains(config_.roles.proposers, config_.id);
}

/// S6.
void Paxos::handle_query(ServerId from) {
  if (values().decided)
    send(from, Decided{values().decision});
  else if (values().accepted)
    send_durable(from, Accepted{values().accepted, values().value}, Switch::S4_durable);
}

void Paxos::decide(const Command& value) {
  if (!values().decided) {
    edit().decided = true;
    edit().decision = value;
  }
  fact(values().decision.identity() == value.identity(), "a learned value never changes");
  phase_ = Phase::idle;
  refusals_ = 0;
  tallies_.clear();
  for (const Request& request : std::exchange(requests_, {})) {
    News<Command>& end = settled_.emplace_back(News<Command>{.number = request.number, .fate = Fate::readable, .index = 1});
    if (request.reads) continue;
    end.fate = request.value.identity() == values().decision.identity() ? Fate::decided : Fate::never;
    if (end.fate == Fate::never) end.reason = "another value was chosen";
  }
}

}  // namespace paxoscope::paxos
