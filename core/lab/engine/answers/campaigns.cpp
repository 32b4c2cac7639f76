#include "engine/answers/campaigns.h"

#include <algorithm>

namespace paxoscope {
namespace {

uint64_t highest_term_among(const TrialRun& trial, ServerSet servers) {
  uint64_t highest = 0;
  for (const ServerId id : servers_in(servers)) highest = std::max(highest, trial.term_of(id));
  return highest;
}

ServerSet in_term_at_most(const TrialRun& trial, ServerSet servers, uint64_t term) {
  for (const ServerId id : servers_in(servers))
    if (trial.term_of(id) > term) servers &= ~server_bit(id);
  return servers;
}

/// Brings a candidate to `term` without letting it win on the way.
void reach_term(TrialRun& trial, ServerSet voters, ServerId candidate, uint64_t term) {
  for (uint64_t before = UINT64_MAX; trial.term_of(candidate) < term && trial.term_of(candidate) != before;) {
    before = trial.term_of(candidate);
    trial.time_out(candidate);
    // A refusal from a server in a later term saves timeouts.
    const ServerSet reached = in_term_at_most(trial, voters, term);
    const uint64_t latest = highest_term_among(trial, reached);
    if (latest > trial.term_of(candidate))
      trial.exchange(server_bit(candidate),
                     server_bit(first_of(reached & ~in_term_at_most(trial, voters, latest - 1))),
                     [&] { return trial.term_of(candidate) == latest; });
    trial.drop_messages();
  }
}

/// In a view change, the candidate is the primary of only every n-th view, and the backups talk to each
/// other.
bool win_view(TrialRun& trial, const Holdings& holdings, ServerId candidate, ServerSet quorum) {
  const uint64_t highest = highest_term_among(trial, holdings.voters);
  const World::Host& host = *trial.world().host(candidate);
  while ((trial.term_of(candidate) <= highest || !host.server->aims().stands) &&
         trial.moves().size() < TrialRun::kMaxMoves) {
    trial.drop_messages();
    trial.time_out(candidate);
  }
  return trial.exchange(quorum, quorum, [&] { return trial.leads(candidate); });
}

/// A refused candidate tries a higher ballot, and an election by heartbeats takes several rounds.
bool win_ballot(TrialRun& trial, const Holdings& holdings, ServerId candidate, ServerSet quorum) {
  constexpr int kQuietRounds = 4, kMaxRounds = 16;
  const bool by_heartbeats = trial.world().traits().has_ballot_election;
  // Heartbeats may have to reach a larger quorum than Prepare does.
  const bool needs_others = by_heartbeats && holdings.quorums.write > count_of(quorum);
  const auto leads = [&] { return trial.leads(candidate); };
  for (int round = 0; round < kMaxRounds; ++round) {
    // If that was not enough, the others end rounds in which they hear nobody. They then stop competing, and
    // stop waiting for the leader that they have promised to follow.
    const bool unsettles = by_heartbeats && round >= kQuietRounds;
    for (const ServerId id : servers_in(unsettles ? holdings.voters & ~server_bit(candidate) : 0))
      trial.time_out(id);
    trial.drop_messages();
    const Epoch promised = trial.world().host(candidate)->facts.promised;
    trial.time_out(candidate);
    const bool prepares = trial.world().host(candidate)->facts.promised != promised;
    if (trial.exchange(server_bit(candidate), needs_others && !prepares ? holdings.voters : quorum, leads))
      return true;
    if (unsettles && trial.insist(candidate, quorum, leads)) return true;
  }
  return false;
}

}  // namespace

ServerId sitting_leader(const World& world) {
  uint64_t highest = 0;
  for (const World::Host& host : world.hosts())
    highest = std::max(highest, host.storage().facts().promised.number);
  for (const World::Host& host : world.hosts())
    if (host.status != ServerStatus::down && host.facts.leads && host.facts.leads.number >= highest)
      return host.id;
  return 0;
}

bool win_term(TrialRun& trial, const Holdings& holdings, ServerId candidate, uint64_t term) {
  if (trial.leads(candidate)) trial.reboot(candidate);
  trial.drop_messages();
  reach_term(trial, holdings.voters, candidate, term - 1);
  if (trial.term_of(candidate) < term) trial.time_out(candidate);
  // A reply from a later term would end the campaign. A candidate that asks for PreVotes is still one term
  // below.
  return trial.exchange(server_bit(candidate),
                        in_term_at_most(trial, holdings.voters, trial.term_of(candidate)),
                        [&] { return trial.leads(candidate); });
}

bool win_election(TrialRun& trial, const Holdings& holdings, ServerId candidate, ServerSet quorum) {
  if (holdings.rule == RecoveryRule::by_votes)
    return win_term(trial, holdings, candidate, highest_term_among(trial, holdings.voters) + 1);
  if (trial.world().traits().rotates_leaders) return win_view(trial, holdings, candidate, quorum);
  if (trial.leads(candidate)) trial.reboot(candidate);
  return win_ballot(trial, holdings, candidate, quorum);
}

bool asks_before_campaigning(const World& world, ServerId candidate) {
  TrialRun trial(world);
  trial.act({.kind = ActionKind::crash, .a = candidate});
  trial.act({.kind = ActionKind::restart, .a = candidate});
  const uint64_t before = trial.term_of(candidate);
  trial.time_out(candidate);
  return trial.term_of(candidate) == before;
}

bool new_leaders_append(const World& world, const Holdings& holdings) {
  const ServerLog& best =
      *std::max_element(holdings.logs.begin(), holdings.logs.end(),
                        [](const ServerLog& a, const ServerLog& b) { return a.rank < b.rank; });
  TrialRun trial(world);
  trial.remove_faults();
  trial.complete_writes();
  for (const ServerId id : servers_in(holdings.voters)) trial.reboot(id);
  return win_election(trial, holdings, best.id, holdings.voters) &&
         trial.world().host(best.id)->facts.length > best.rank.length;
}

}  // namespace paxoscope
