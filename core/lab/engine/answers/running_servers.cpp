#include "engine/answers/running_servers.h"

namespace paxoscope {

ServerSet stopped_voters(const World& world, const Holdings& holdings) {
  ServerSet servers = 0;
  for (const ServerId id : servers_in(holdings.voters))
    if (world.host(id)->status != ServerStatus::up) servers |= server_bit(id);
  return servers;
}

ServerSet ranked_no_higher(const Holdings& holdings, const ServerLog& log, LogIndex index) {
  ServerSet servers = 0;
  for (const ServerLog& other : holdings.logs)
    if (holdings.rank(other, index) <= holdings.rank(log, index)) servers |= server_bit(other.id);
  return servers;
}

ExamAnswers answers_without_restarts(const World& world, const ExamAnswers& answers) {
  ExamAnswers running{answers.holdings};
  Holdings& holdings = running.holdings;
  holdings.voters &= ~stopped_voters(world, holdings);
  holdings.logs.clear();
  for (const ServerId id : servers_in(holdings.voters)) holdings.logs.push_back(answers.holdings.of(id));
  if (!holdings.ranks_slots())
    for (const ServerId id : servers_in(holdings.voters))
      running.candidacies.push_back(assess_candidacy(world, holdings, id));
  if (holdings.rule != RecoveryRule::single_value) return running;

  running.entries = answers.entries;
  for (EntryFate& fate : running.entries) fate.kept_by.reset();
  for (const ServerLog& log : holdings.logs) {
    const Takeover takeover{log.id, ranked_no_higher(holdings, log, 1)};
    if (count_of(takeover.quorum) < holdings.quorums.read) continue;
    if (log.at(1).identity == 0) running.free_choice = takeover;
    for (EntryFate& fate : running.entries)
      if (fate.entry.identity == log.at(1).identity) fate.kept_by = takeover;
  }
  return running;
}

ServerSet winners_of(const ExamAnswers& answers) {
  const Holdings& holdings = answers.holdings;
  if (holdings.ranks_slots()) return count_of(holdings.voters) >= holdings.quorums.read ? holdings.voters : 0;
  ServerSet winners = 0;
  for (const Candidacy& candidacy : answers.candidacies)
    if (candidacy.can_win()) winners |= server_bit(candidacy.server);
  return winners;
}

}  // namespace paxoscope
