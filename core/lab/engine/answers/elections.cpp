#include "engine/answers/elections.h"

#include <set>

#include "engine/answers/campaigns.h"

namespace paxoscope {
namespace {

CastVote::Reason reason_for_vote(const ServerLog& voter, const ServerLog& candidate, uint64_t term,
                                 bool asks_first) {
  using enum CastVote::Reason;
  const bool is_same_term = term != 0 && voter.promised.number == term;
  if (voter.id == candidate.id) return own;
  if (is_same_term && voter.promised.owner == candidate.id && candidate.promised.number == term)
    return already_given;
  if (voter.rank > candidate.rank) return better_log;
  if (term != 0 && voter.promised.number > term) return later_term;
  if (is_same_term && voter.promised.owner != 0 && voter.promised.owner != candidate.id) return already_voted;
  return is_same_term && asks_first ? later_term : up_to_date;
}

/// A candidate asks each voter once, so it depends on the messages in flight whether it can still win.
bool can_finish_campaign(const World& world, const Holdings& holdings, const Candidacy& candidacy) {
  TrialRun trial(world);
  trial.remove_faults();
  return trial.exchange(server_bit(candidacy.server), candidacy.next.supporters() & holdings.voters,
                        [&] { return trial.leads(candidacy.server); });
}

}  // namespace

ServerSet Election::supporters() const {
  ServerSet servers = 0;
  for (const CastVote& vote : votes)
    if (vote.granted()) servers |= server_bit(vote.voter);
  return servers;
}

Election election_in(const Holdings& holdings, const Candidacy& candidacy, uint64_t term) {
  const ServerLog& candidate = holdings.of(candidacy.server);
  const bool asks_first = candidacy.asks_first && term > candidate.promised.number;
  Election election{term};
  for (const ServerLog& voter : holdings.logs)
    election.votes.push_back({voter.id, reason_for_vote(voter, candidate, term, asks_first)});
  election.won = count_of(election.supporters()) >= holdings.quorums.read;
  return election;
}

Candidacy assess_candidacy(const World& world, const Holdings& holdings, ServerId candidate) {
  Candidacy candidacy{candidate};
  if (holdings.rule != RecoveryRule::by_votes) {
    candidacy.earliest = candidacy.next = election_in(holdings, candidacy, 0);
    return candidacy;
  }
  const World::Host& host = *world.host(candidate);
  const uint64_t own_term = holdings.of(candidate).promised.number;
  candidacy.is_under_way = host.server && host.server->aims().stands && !host.facts.leads;
  candidacy.asks_first = asks_before_campaigning(world, candidate);
  candidacy.next = election_in(holdings, candidacy, own_term + (candidacy.is_under_way ? 0 : 1));
  if (candidacy.is_under_way && candidacy.next.won)
    candidacy.next.won = can_finish_campaign(world, holdings, candidacy);
  candidacy.earliest = candidacy.next;

  // A vote can change only in the voter's own term and in the one after it.
  std::set<uint64_t> terms;
  for (const ServerLog& voter : holdings.logs)
    terms.insert({voter.promised.number, voter.promised.number + 1});
  for (auto term = terms.upper_bound(candidacy.next.term); term != terms.end() && !candidacy.can_win();
       ++term)
    if (Election later = election_in(holdings, candidacy, *term); later.won)
      candidacy.earliest = std::move(later);
  return candidacy;
}

}  // namespace paxoscope
