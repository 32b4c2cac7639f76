#include "analysis/account/repair_detector.h"

#include <algorithm>
#include <utility>

#include "world/connectivity.h"
#include "world/world.h"

namespace paxoscope {
namespace {

using Occasion = RepairDetail::Occasion;

bool is_following(const ClusterChange& change, const ServerFacts& server, const Epoch& leader,
                  LogIndex target) {
  // A server whose log is accepted as a whole takes the leader's before it has elected that leader itself.
  const bool has_joined =
      change.catalogue.log_order == LogOrder::accepted_epoch
          ? is_same_epoch(server.facts.promised, leader) && is_same_epoch(server.accepted, leader)
          : server.aims.follows == leader;
  if (!has_joined || server.facts.decided < target) return false;
  return change.facts().describe(server.id).role == Role::follower ||
         contains(change.facts().newest_configuration(server.id).learners, server.id);
}

}  // namespace

void RepairDetector::open(const ClusterChange& change, ServerId id, Occasion occasion,
                          const ServerFacts& leader) {
  const ServerFacts& server = *change.running(id);
  if (server.facts.standing == Standing::spare) occasion = Occasion::new_server;
  OpenRepair repair{{.occasion = occasion}, leader.facts.decided};
  if (occasion == Occasion::new_leader) repair.length = leader.facts.length;
  repair.settled = change.first_known(server, std::max(server.facts.decided, server.disk.gone) + 1) - 1;
  repair.compacted = server.disk.gone;
  for (LogIndex index = repair.settled + 1; index <= server.disk.length; ++index)
    repair.rest.push_back(change.facts().identity(id, index));
  open_[id] = std::move(repair);
}

void RepairDetector::update_reach(const ClusterChange& change, const ServerFacts* leader,
                                  bool is_new_leader) {
  const ClusterFacts& facts = change.facts();
  const ServerSet running = change.running_where([](const ServerFacts&) { return true; });
  const ServerSet reached = leader == nullptr ? 0
                            : facts.world() == nullptr
                                ? running
                                : running & Connectivity(*facts.world()).peers_of(leader->id);
  stopped_ |= facts.servers() & ~running;
  repaired_ = 0;
  for (const ServerId id : servers_in(is_new_leader ? facts.servers() : facts.servers() & ~reached))
    open_.erase(id);
  const ServerSet back = std::exchange(unreached_, facts.servers() & ~reached) & reached;
  for (const ServerId id : servers_in((is_new_leader ? reached : back) & ~server_bit(leader_.owner))) {
    if (is_new_leader)
      open(change, id, Occasion::new_leader, *leader);
    else if (contains(stopped_, id) ||
             !is_following(change, *change.running(id), leader_, leader->facts.decided))
      open(change, id, Occasion::comeback, *leader);
  }
  stopped_ &= ~back;
}

void RepairDetector::observe_newcomers(const ClusterChange& change, const ServerFacts& leader) {
  const ServerSet spares = change.running_where(
      [](const ServerFacts& server) { return server.facts.standing == Standing::spare; });
  if ((spares & ~unreached_) == 0) return;
  const Configuration newest = change.facts().newest_configuration(leader.id);
  for (const ServerId id : servers_in(spares & ~unreached_)) {
    // A server that fetches its log before it joins has stages of its own.
    if (!contains(newest.members | newest.learners, id) || change.has_stage(Stage::joined))
      open_.erase(id);
    else if (!open_.contains(id))
      open(change, id, Occasion::new_server, leader);
  }
}

void RepairDetector::observe_messages(const ClusterChange& change, const ServerFacts& server,
                                      OpenRepair& repair) const {
  RepairDetail& detail = repair.detail;
  if (const std::optional<MessageFacts>& message = change.step.delivered;
      message && message->to == server.id && !message->type.empty()) {
    if (message->has_snapshot) repair.offer = message;
    if (std::max(std::exchange(repair.stored, server.disk.length),
                 repair.settled + LogIndex{repair.rest.size()}) < server.disk.length)
      repair.suppliers |= server_bit(message->from);
    // Only a leader sends entries in ordinary messages. Of several transfers, the leader's is the one that
    // counts.
    const bool is_from_leader = message->from == leader_.owner;
    if (message->is_transfer ? !repair.has_transfer || is_from_leader
                             : !repair.has_transfer && is_from_leader) {
      detail.source = message->from;
      repair.has_transfer = message->is_transfer;
    }
  }
  // A slow disk stores the snapshot in a later event.
  if (std::exchange(repair.compacted, server.disk.gone) < server.disk.gone &&
      server.disk.gone > repair.settled)
    if (repair.offer) detail.snapshot = repair.offer;
  for (const MessageFacts& reply : change.step.sent)
    if (reply.from == server.id && reply.to == leader_.owner && reply.reply == ReplyKind::negative &&
        is_same_epoch(reply.epoch, leader_) && reply.type != change.catalogue.support_type &&
        reply.type != change.catalogue.poll_reply_type)
      ++detail.refusals;
}

void RepairDetector::count_entries(const ClusterChange& change, const ServerFacts& server,
                                   OpenRepair& repair) {
  const ClusterFacts& facts = change.facts();
  RepairDetail& detail = repair.detail;
  detail.index = server.facts.decided;
  detail.missed = detail.index - std::min(detail.index, repair.settled);
  for (LogIndex offset = std::min<LogIndex>(detail.missed, repair.rest.size()); offset > 0; --offset) {
    const LogIndex index = repair.settled + offset;
    const uint64_t held = repair.rest[offset - 1];
    const std::optional<ChosenEntry> chosen = change.replay.chosen_at(index);
    const bool is_same = held == facts.identity(server.id, index) || (chosen && held == chosen->identity);
    if (held == 0 ? facts.may_lack_entries() : is_same) --detail.missed;
  }
  // A replica without a disk installs the leader's log with the last reply that it needs, whoever sends that.
  const bool recovers = facts.world() != nullptr && !facts.world()->traits().keeps_disks;
  if (count_of(repair.suppliers) > 1 || (!recovers && (repair.suppliers & ~server_bit(detail.source)) != 0))
    detail.source = 0;
  if (facts.may_lack_entries()) return;
  for (LogIndex index = server.disk.length; index > std::max(repair.settled, server.disk.gone); --index) {
    const LogIndex offset = index - repair.settled - 1;
    const uint64_t identity = facts.identity(server.id, index);
    if (identity == 0 || (offset < repair.rest.size() && repair.rest[offset] == identity)) continue;
    detail.first_sent = index;
    ++detail.sent;
  }
}

void RepairDetector::conclude(const ClusterChange& change, const Epoch& leader, Milestones& found) {
  const bool is_new_leader = std::exchange(leader_, leader) != leader;
  const ServerFacts* leading = change.running(leader.owner);
  if (leading != nullptr && leading->facts.leads != leader) leading = nullptr;
  if (is_new_leader || change.step.is_action) update_reach(change, leading, is_new_leader);
  if (leading == nullptr) return open_.clear();
  if (contains(change.step.touched, leading->id)) observe_newcomers(change, *leading);
  for (const ServerId id : servers_in(change.step.touched)) {
    const auto repair = open_.find(id);
    const ServerFacts* server = change.running(id);
    if (repair == open_.end() || server == nullptr) continue;
    observe_messages(change, *server, repair->second);
    const LogIndex target = repair->second.target, length = repair->second.length;
    if (server->facts.decided < length &&
        change.facts().identity(id, length) != change.facts().identity(leading->id, length))
      continue;
    if (!is_following(change, *server, leader, target)) continue;
    count_entries(change, *server, repair->second);
    const RepairDetail detail = repair->second.detail;
    open_.erase(repair);
    // The leader change tells of the servers that simply take the new leader's log.
    if (detail.occasion == Occasion::new_leader && detail.refusals == 0 && !detail.snapshot) continue;
    repaired_ = (repaired_ | server_bit(id)) & change.running_where([&](const ServerFacts& one) {
      return is_following(change, one, leader, detail.index);
    });
    found.push_back({.stage = Stage::caught_up,
                     .server = id,
                     .other = leader.owner,
                     .servers = repaired_,
                     .epoch = leader,
                     .detail = detail});
  }
}

}  // namespace paxoscope
