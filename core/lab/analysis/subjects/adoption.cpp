#include "analysis/subjects/adoption.h"

#include <algorithm>
#include <tuple>

#include "world/connectivity.h"

namespace paxoscope {
namespace {

ServerSet supporters_of(const Timeline& timeline, const SubjectCatalogue& catalogue,
                        const Milestone& established) {
  const Epoch& epoch = established.epoch;
  ServerSet supporters = 0;
  for (const ArrowRecord& message : timeline.arrows) {
    if (message.sent_event > established.event) break;
    const bool has_arrived = message.to == established.server && message.fate == MessageFate::delivered &&
                             message.end_event <= established.event;
    const bool is_for_epoch = message.epoch.is_term ? message.epoch.number == epoch.number
                                                    : message.epoch.number == epoch.number &&
                                                          message.epoch.owner == epoch.owner &&
                                                          message.epoch.configuration == epoch.configuration;
    if (has_arrived && is_for_epoch && message.family != MessageFamily::refusal &&
        type_of(message) == catalogue.support_type)
      supporters |= server_bit(message.from);
  }
  return supporters;
}

/// Returns whether `donor`'s log in `before` begins `leader`'s in `now`. Compacted entries are decided, so
/// they count as equal, and so do the decided ones that a recording lacks.
bool is_prefix_of(const ClusterFacts& before, ServerId donor, const ClusterFacts& now, ServerId leader) {
  const DiskFacts log = before.server(donor).disk, other = now.server(leader).disk;
  if (log.length > other.length) return false;
  for (LogIndex index = log.length; index > std::max(log.gone, other.gone); --index) {
    const uint64_t one = before.identity(donor, index), two = now.identity(leader, index);
    if (one != two) return (one == 0 || two == 0) && index <= std::min(log.decided, other.decided);
    if (one == 0 && now.may_lack_entries()) break;
  }
  return true;
}

}  // namespace

ComparedLog rank_of(const ServerFacts& server, LogOrder order) {
  if (order == LogOrder::per_index) return {server.id};
  return {server.id, order == LogOrder::last_entry ? server.disk.last : server.accepted, server.disk.length};
}

std::vector<ComparedLog> compared_logs(const Timeline& timeline, const SubjectCatalogue& catalogue,
                                       const ClusterFacts& before, const ClusterFacts& now,
                                       const Milestone& established) {
  const ServerId leader = established.server;
  const ServerSet supporters = supporters_of(timeline, catalogue, established);
  if (((supporters | server_bit(leader)) & ~before.servers()) != 0) return {};
  std::vector<ComparedLog> ranks = {rank_of(before.server(leader), catalogue.log_order)};
  for (const ServerId id : servers_in(supporters & ~server_bit(leader)))
    ranks.push_back(rank_of(before.server(id), catalogue.log_order));
  std::stable_sort(ranks.begin(), ranks.end(), [](const ComparedLog& one, const ComparedLog& other) {
    return std::tie(one.epoch, one.length) > std::tie(other.epoch, other.length);
  });
  const bool continues_best =
      catalogue.log_order == LogOrder::per_index || is_prefix_of(before, ranks.front().server, now, leader);
  // A supporter that has since followed a later leader no longer has the log that it reported.
  const bool is_outdated = supersedes(ranks.front().epoch, established.epoch);
  if (!continues_best || is_outdated ||
      before.quorum_among(leader, QuorumUse::electing, supporters | server_bit(leader)) == 0)
    ranks.clear();
  return ranks;
}

}  // namespace paxoscope
