// Paxos as a learner: it counts who accepted what.
#include <algorithm>

#include "paxos/paxos.h"

namespace paxoscope::paxos {

/// S5: a quorum that accepted the same ballot makes its value the chosen one.
void Paxos::handle_accepted(ServerId from, const Accepted& accepted) {
  PAXO_LINE(lines(), "learn.on", "{}, {}, {}", accepted.ballot, accepted.value, line_server(from));
  if (PAXO_IF(lines(), "learn.own", phase_ == Phase::accepting && accepted.ballot == ballot_, "")) answered_ |= server_bit(from);
  if (PAXO_IF(lines(), "learn.known", values().decided, "")) return;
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
  PAXO_LINE(lines(), "learn.add", "{}", line_servers(at->by));
  const bool same_ballot = PAXO_STEP(
      lines(), "learn.ballot", on(Switch::S5_across),
      count_of(at->by) < config_.accepts && count_of(acceptors_in_any_ballot(accepted.value)) >= config_.accepts, "{}",
      line_servers(at->by));
  const ServerSet by = same_ballot ? at->by : acceptors_in_any_ballot(accepted.value);
  if (tallies_.size() > kMostBallots) tallies_.erase(tallies_.begin());
  if (PAXO_RULE(lines(), "learn.quorum", on(Switch::S5_one), count_of(by) < config_.accepts, "{} < {}", count_of(by), config_.accepts))
    return;
  // The quorum sizes were settled when the server started.
  (void)PAXO_STEP(lines(), "learn.intersect", on(Switch::S5_intersect),
                  config_.promises + config_.accepts <= count_of(config_.acceptors()), "{} + {} > {}", config_.promises,
                  config_.accepts, count_of(config_.acceptors()));
  PAXO_LINE(lines(), "learn.decide", "{}", accepted.value);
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
  PAXO_LINE(lines(), "query.on", "from {}", line_server(from));
  if (PAXO_IF(lines(), "query.learned", values().decided, ""))
    send(from, Decided{values().decision});
  else if (PAXO_IF(lines(), "query.accepted", static_cast<bool>(values().accepted), "{}", values().accepted))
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
