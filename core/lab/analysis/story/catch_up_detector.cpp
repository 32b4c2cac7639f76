#include "analysis/story/catch_up_detector.h"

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
    decided_[id] = change.running(id)->facts.decided;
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
    if (!is_following(change, *change.running(id), leader, target_)) continue;
    returning_ &= ~server_bit(id);
    returned_ = (returned_ | server_bit(id)) & change.running_where([&](const ServerFacts& one) {
      return is_following(change, one, leader, target_);
    });
    found.push_back({.stage = Stage::caught_up,
                     .server = id,
                     .other = leader.owner,
                     .servers = returned_,
                     .epoch = leader,
                     .index = target_,
                     .count = target_ - std::min(target_, decided_[id])});
  }
}

}  // namespace paxoscope
