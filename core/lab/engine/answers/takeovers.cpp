#include "engine/answers/takeovers.h"

#include <algorithm>

#include "base/sort_items.h"
#include "engine/answers/campaigns.h"

namespace paxoscope {

TakeoverFinder::TakeoverFinder(const World& world, const Holdings& holdings)
    : holdings_(holdings),
      prospects_(find_prospects(world, holdings)),
      sitting_leader_(sitting_leader(world)) {
  if (holdings.ranks_slots()) return;
  whole_logs_ = rank_logs(0);
  if (holdings.rule != RecoveryRule::by_votes) return;
  for (const ServerLog& log : holdings.logs) try_repairs(world, log, nullptr);
  for (const Prospect& prospect : prospects_.all) try_repairs(world, prospect.log, &prospect.change);
}

std::vector<PossibleLog> TakeoverFinder::at(LogIndex index) const {
  return holdings_.ranks_slots() ? rank_logs(index) : whole_logs_;
}

std::vector<PossibleLog> TakeoverFinder::rank_logs(LogIndex index) const {
  std::vector<PossibleLog> possible;
  possible.reserve(holdings_.logs.size());
  for (const ServerLog& log : holdings_.logs) possible.push_back({gather_quorum(log, index), &log});
  for (const Prospect& prospect : prospects_.all) {
    possible.push_back({gather_quorum(prospect.log, index), &prospect.log});
    possible.back().takeover.changes.push_back(prospect.change);
  }
  std::erase_if(possible, [&](const PossibleLog& one) {
    return count_of(one.takeover.quorum) < holdings_.quorums.read;
  });
  const auto effort = [&](const PossibleLog& one) {
    return std::pair(one.takeover.changes.size(), one.takeover.holder != sitting_leader_);
  };
  sort_items(possible, [&](const PossibleLog& a, const PossibleLog& b) { return effort(a) < effort(b); });
  return possible;
}

Takeover TakeoverFinder::gather_quorum(const ServerLog& log, LogIndex index) const {
  const LogRank rank = holdings_.rank(log, index);
  Takeover takeover{log.id, server_bit(log.id)};
  for (const bool allows_changes : {false, true}) {
    for (const ServerLog& voter : holdings_.logs) {
      if (contains(takeover.quorum, voter.id) || count_of(takeover.quorum) == holdings_.quorums.read)
        continue;
      const Prospect* lowered = allows_changes ? lowered_to(voter.id, rank, index) : nullptr;
      if (lowered != nullptr) takeover.changes.push_back(lowered->change);
      if (lowered != nullptr || holdings_.rank(voter, index) <= rank) takeover.quorum |= server_bit(voter.id);
    }
  }
  return takeover;
}

const Prospect* TakeoverFinder::lowered_to(ServerId voter, const LogRank& rank, LogIndex index) const {
  for (const Prospect& prospect : prospects_.all)
    if (prospect.log.id == voter && holdings_.rank(prospect.log, index) <= rank) return &prospect;
  return nullptr;
}

void TakeoverFinder::try_repairs(const World& world, const ServerLog& log, const PendingChange* change) {
  // A prefix of a possible log has no entry of its own, and can never gain a quorum that lacks the rest.
  const auto extends = [&](const PossibleLog& other) {
    return log.entries.empty() || other.log->at(log.rank.length).identity == log.entries.back().identity;
  };
  if (std::any_of(whole_logs_.begin(), whole_logs_.end(), extends)) return;
  Takeover takeover = gather_quorum(log, 0);
  std::vector<ServerLog> logs = holdings_.logs;
  for (const PendingChange& lowering : takeover.changes)
    logs[place_in(holdings_.voters, lowering.server)] = lowered_to(lowering.server, log.rank, 0)->log;
  if (change != nullptr) takeover.changes.push_back(*change);
  const size_t target = place_in(holdings_.voters, log.id);
  logs[target] = log;

  const uint32_t batch = world.config().message_entries;
  // Without batches the result is only a remark, which must not delay the answers. Both a step's cost and the
  // number of searches grow with the cluster.
  constexpr size_t kRemarkEffort = 600'000;
  const RepairLimits limits{holdings_.quorums.read, std::max<uint32_t>(batch, 1),
                            batch != 0 && new_leaders_append(world, holdings_),
                            batch == 0 ? kRemarkEffort / (logs.size() * logs.size()) : SIZE_MAX};
  RepairPlan plan = plan_partial_repair(logs, target, limits);
  if (batch == 0) {
    // A search that gave up has not ruled it out.
    if (!plan.steps.empty() || !plan.complete) by_single_entries_ |= server_bit(log.id);
    return;
  }
  prospects_.complete = prospects_.complete && plan.complete;
  if (plan.steps.empty()) return;
  takeover.repairs = std::move(plan.steps);
  takeover.quorum = holdings_.voters;
  whole_logs_.push_back({std::move(takeover), &log});
}

}  // namespace paxoscope
