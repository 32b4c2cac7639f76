#include "paxos/learner.h"

#include "paxos/progress_rules.h"

namespace paxoscope::paxos::detail {

bool Learner::handle_accepted(ServerState& server, ServerId acceptor, const Accepted& accepted) {
  const bool has_learned = server.stable().decided;
  server.observer.report(LearnedValueChecked{has_learned});
  if (has_learned) return false;

  postpone_query(server);
  const Acceptances acceptances = record_acceptance(acceptor, accepted);
  const bool chosen = is_chosen(acceptances, server.config.accepts, server.rules);
  server.observer.report(AcceptancesCounted{accepted, acceptances, server.config, chosen});
  return chosen;
}

void Learner::learn(ServerState& server, const Command& chosen) {
  if (!server.stable().decided) {
    server.edit_stable().decided = true;
    server.edit_stable().decision = chosen;
  }
  if (server.stable().decision.identity() != chosen.identity()) has_seen_conflict_ = true;
  tallies_.clear();
}

Acceptances Learner::record_acceptance(ServerId acceptor, const Accepted& accepted) {
  Tally& tally = tally_of(accepted);
  tally.acceptors |= server_bit(acceptor);

  Acceptances acceptances{.in_ballot = tally.acceptors};
  for (const Tally& other : tallies_)
    if (other.value.identity() == accepted.value.identity()) acceptances.in_any_ballot |= other.acceptors;
  if (tallies_.size() > kMaxTallies) tallies_.erase(tallies_.begin());
  return acceptances;
}

/// Finds or adds a proposal's tally. It compares values too, because a disabled rule can give a ballot two.
Learner::Tally& Learner::tally_of(const Accepted& accepted) {
  auto tally = tallies_.begin();
  for (; tally != tallies_.end() && tally->ballot <= accepted.ballot; ++tally)
    if (tally->ballot == accepted.ballot && tally->value.identity() == accepted.value.identity())
      return *tally;
  return *tallies_.insert(tally, {accepted.ballot, accepted.value});
}

// ---- Catching up after lost messages

/// A server asks only once it knows of an accepted value, so that an idle cluster sends nothing. A learner
/// that cannot propose always asks, because it has no other way to find out.
bool Learner::is_waiting_for_value(const ServerState& server) const {
  const Config& config = server.config;
  if (server.stable().decided || !contains(config.roles.learners, config.id)) return false;
  return server.stable().accepted || !tallies_.empty() || !contains(config.roles.proposers, config.id);
}

uint64_t Learner::deadline(const ServerState& server) const {
  return is_waiting_for_value(server) && server.rules.has(Switch::S6_resend) ? query_at_ : kNoDeadline;
}

void Learner::tick(ServerState& server) {
  if (!is_waiting_for_value(server) || server.now < query_at_) return;
  server.observer.report(QueryTimedOut{});
  if (server.rules.is_disabled(Switch::S6_resend)) return;

  postpone_query(server);
  for (const ServerId to : servers_in(server.config.members))
    if (to != server.config.id) server.send(to, Query{});
}

void Learner::handle_query(ServerState& server, ServerId learner) {
  const Values& stable = server.stable();
  const QueryReply reply = choose_query_reply(stable);
  server.observer.report(QueryReceived{learner, stable.accepted, reply});
  if (reply == QueryReply::decided) server.send(learner, Decided{stable.decision});
  if (reply == QueryReply::accepted)
    server.send_once_durable(learner, Accepted{stable.accepted, stable.value}, Switch::S4_durable);
}

}  // namespace paxoscope::paxos::detail
