#include "analysis/account/catch_up_detector.h"

#include <algorithm>
#include <utility>

#include "world/connectivity.h"

namespace paxoscope {
namespace {

bool is_following(const ClusterChange& change, const ServerFacts& server, const Epoch& leader,
                  LogIndex target) {
  // A server whose log is accepted as a whole takes the leader's before it has elected that leader itself.
  return (change.catalogue.log_order == LogOrder::accepted_epoch
              ? is_same_epoch(server.facts.promised, leader) && is_same_epoch(server.accepted, leader)
              : server.aims.follows == leader) &&
         server.facts.decided >= target && change.facts().describe(server.id).role == Role::follower;
}

}  // namespace

CatchUpDetector::ReturnedLog CatchUpDetector::log_of(const ClusterChange& change, const ServerFacts& server) {
  ReturnedLog log{change.first_known(server, std::max(server.facts.decided, server.disk.gone) + 1) - 1,
                  {},
                  server.disk.gone};
  for (LogIndex index = log.settled + 1; index <= server.disk.length; ++index)
    log.rest.push_back(change.facts().identity(server.id, index));
  return log;
}

LogIndex CatchUpDetector::count_missed(const ClusterChange& change, const ServerFacts& server,
                                       const ReturnedLog& log) {
  LogIndex missed = server.facts.decided - std::min(server.facts.decided, log.settled);
  for (LogIndex offset = std::min<LogIndex>(missed, log.rest.size()); offset > 0; --offset) {
    const LogIndex index = log.settled + offset;
    const uint64_t held = log.rest[offset - 1];
    const std::optional<ChosenEntry> chosen = change.replay.chosen_at(index);
    const bool is_same =
        held == change.facts().identity(server.id, index) || (chosen && held == chosen->identity);
    if (held == 0 ? change.facts().may_lack_entries() : is_same) --missed;
  }
  return missed;
}

void CatchUpDetector::update_reach(const ClusterChange& change, const ServerFacts* leader) {
  const ClusterFacts& facts = change.facts();
  const ServerSet running = change.running_where([](const ServerFacts&) { return true; });
  const ServerSet reached = leader == nullptr ? 0
                            : facts.world() == nullptr
                                ? running
                                : running & Connectivity(*facts.world()).peers_of(leader->id);
  stopped_ |= facts.servers() & ~running;
  returned_ = 0;
  returning_ &= reached;
  const ServerSet back = std::exchange(unreached_, facts.servers() & ~reached) & reached;
  if (back == 0) return;
  target_ = leader->facts.decided;
  for (const ServerId id : servers_in(back & ~server_bit(leader->id))) {
    logs_[id] = log_of(change, *change.running(id));
    if (contains(stopped_, id) || !is_following(change, *change.running(id), leader_, target_))
      returning_ |= server_bit(id);
  }
  stopped_ &= ~back;
}

void CatchUpDetector::conclude(const ClusterChange& change, const Epoch& leader, Milestones& found) {
  const bool is_new_leader = std::exchange(leader_, leader) != leader;
  const ServerFacts* server = change.running(leader.owner);
  if (server != nullptr && server->facts.leads != leader) server = nullptr;
  if (is_new_leader || change.step.is_action) update_reach(change, server);
  // The leader change tells of the servers that the new leader reaches.
  if (is_new_leader || server == nullptr) returning_ = 0;
  for (const ServerId id : servers_in(returning_ & change.step.touched)) {
    const ServerFacts& returner = *change.running(id);
    ReturnedLog& log = logs_[id];
    if (const std::optional<MessageFacts>& message = change.step.delivered;
        std::exchange(log.compacted, returner.disk.gone) < returner.disk.gone && message &&
        message->has_snapshot)
      log.snapshot = message;
    if (!is_following(change, returner, leader, target_)) continue;
    returning_ &= ~server_bit(id);
    returned_ = (returned_ | server_bit(id)) & change.running_where([&](const ServerFacts& one) {
      return is_following(change, one, leader, target_);
    });
    found.push_back(
        {.stage = Stage::caught_up,
         .server = id,
         .other = leader.owner,
         .servers = returned_,
         .epoch = leader,
         .detail = RepairDetail{returner.facts.decided, count_missed(change, returner, log), log.snapshot}});
    logs_.erase(id);
  }
}

}  // namespace paxoscope
