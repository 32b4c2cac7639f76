#include "analysis/account/membership_detector.h"

#include <utility>

#include "world/connectivity.h"
#include "world/world.h"

namespace paxoscope {
namespace {

bool knows_of(const ClusterFacts& facts, const ServerFacts& server, ConfigurationId configuration) {
  return server.facts.joins >= configuration || facts.newest_configuration(server.id).id >= configuration;
}

}  // namespace

void MembershipDetector::observe(const ServerChange& change, Milestones& found) {
  const ServerFacts &before = change.before, &server = change.after;
  const ClusterFacts& facts = change.cluster.facts();
  const auto add = [&](Stage stage, ConfigurationId id, ServerSet servers = 0) {
    found.push_back({.stage = stage,
                     .server = server.id,
                     .servers = servers,
                     .detail = MembersDetail{id, change_index_}});
  };
  const std::vector<Configuration> known = facts.configurations(server.id);

  if (server.facts.leads && server.disk.next != 0 && before.disk.next == 0) {
    const LogIndex index =
        !known.empty() && known.back().outgoing != 0 ? known.back().begins : server.disk.length;
    // A new leader may have adopted the entry that is known already.
    if (std::exchange(change_identity_, facts.identity(server.id, index)) != change_identity_ ||
        change_identity_ == 0) {
      change_index_ = index;
      add(Stage::change_appended, 0, server.disk.next);
    }
  }

  // A new leader may lack an uncommitted configuration, and later append another under the same ID.
  if (server.facts.leads && !before.facts.leads && !known.empty() && known.back().id < newest_.id &&
      !newest_.committed) {
    retracted_ = std::exchange(newest_, known.back()).id;
    awaits_commit_ = false;
    distant_ = unheard_ = 0;
  }
  for (const Configuration& next : known) {
    if (next.id == newest_.id) newest_.committed |= next.committed;
    if (next.id <= newest_.id) continue;
    // What is left of a retracted configuration is no news, unless a leader takes it up again.
    const bool is_taken_up = server.facts.leads && (!before.facts.leads || next.begins > before.disk.length);
    if (next.id <= retracted_ && !next.committed && !is_taken_up) break;
    const Configuration previous = std::exchange(newest_, next);
    if (previous.id == 0 || next.outgoing != 0) continue;
    const ServerSet new_learners = next.learners & ~previous.learners;
    awaits_commit_ = next.members != previous.members || previous.outgoing != 0 || new_learners == 0;
    joined_ = 0;
    if (awaits_commit_) {
      concerned_ = previous.members | previous.outgoing | next.members;
      herald_ = server.id;
      unheard_ = learned_ = 0;
      informants_.clear();
      if (facts.world() != nullptr)
        distant_ = (previous.members | previous.outgoing) & ~Connectivity(*facts.world()).heard_by(herald_);
      add(Stage::configuration_begun, next.id, next.members);
    } else {
      add(Stage::learners_added, next.id, new_learners);
    }
  }
  if (!known.empty() && known.back().id == newest_.id && known.back().committed &&
      std::exchange(awaits_commit_, false))
    add(Stage::configuration_committed, newest_.id, newest_.members);

  const bool was_joining = before.facts.standing == Standing::joining;
  if (server.facts.standing == Standing::joining && !was_joining)
    add(Stage::fetch_started, server.facts.joins, change.cluster.running_where([&](const ServerFacts& one) {
      return one.facts.standing == Standing::joining && one.facts.joins == server.facts.joins;
    }));
  if (server.facts.standing == Standing::member && was_joining) {
    joined_ |= server_bit(server.id);
    add(Stage::joined, server.facts.runs, joined_ & change.cluster.running_where([&](const ServerFacts& one) {
      return one.facts.runs == server.facts.runs;
    }));
    observe_join(change, found.back());
  }
}

void MembershipDetector::observe_join(const ServerChange& change, Milestone& joined) {
  // A server forgets its pieces in the very event that brings the last of them.
  const std::optional<MessageFacts>& last = change.cluster.step.delivered;
  for (CatchUpPiece& piece : pieces_[joined.server])
    if (!std::exchange(piece.done, true) && last) piece.donor = last->from;
  for (const ServerId id : servers_in(joined.servers))
    if (!pieces_[id].empty())
      std::get_if<MembersDetail>(&joined.detail)->migrations.push_back({id, pieces_[id]});
}

void MembershipDetector::conclude(const ClusterChange& change, Milestones& found) {
  for (const ServerId id : servers_in(change.step.touched))
    if (const ServerFacts* server = change.running(id);
        server != nullptr && server->facts.standing == Standing::joining)
      pieces_[id] = change.facts().describe(id).catch_up;
  if (const auto chosen = change_index_ != 0 ? change.replay.chosen_at(change_index_) : std::nullopt) {
    if (chosen->identity == change_identity_ && chosen->by != 0)
      found.push_back({.stage = Stage::change_chosen,
                       .servers = chosen->by,
                       .detail = MembersDetail{.index = change_index_}});
    change_index_ = 0;
  }
  if (change.facts().world() == nullptr) return;
  observe_request(change, found);
  observe_latecomers(change, found);
  observe_spread(change, found);
  if (change.step.action && change.step.action->kind == ActionKind::add_spare) observe_spare(change, found);
}

void MembershipDetector::observe_latecomers(const ClusterChange& change, Milestones& found) {
  for (const ServerId id : servers_in((distant_ | unheard_) & ~learned_ & change.step.touched)) {
    const ServerFacts* server = change.running(id);
    // A slow disk stores the news in a later event.
    if (const std::optional<MessageFacts>& news = change.step.delivered;
        news && news->to == id && !news->type.empty()) {
      if (knows_of(change.facts(), change.facts().server(news->from), newest_.id)) {
        informants_[id] = news->from;
      } else if (server != nullptr && knows_of(change.facts(), *server, newest_.id)) {
        // It has decided the change itself, so nobody has told it.
        distant_ &= ~server_bit(id);
        unheard_ &= ~server_bit(id);
        continue;
      }
    }
    if (server == nullptr || !informants_.contains(id) || !knows_of(change.facts(), *server, newest_.id))
      continue;
    distant_ &= ~server_bit(id);
    // A server that is back in reach is told by its repair.
    if (!contains(unheard_, id) && link_works(*change.facts().world(), herald_, id)) continue;
    learned_ |= server_bit(id);
    found.push_back({.stage = Stage::change_learned,
                     .server = id,
                     .other = informants_[id],
                     .servers = learned_,
                     .detail = MembersDetail{newest_.id}});
  }
}

void MembershipDetector::observe_spare(const ClusterChange& change, Milestones& found) {
  const Connectivity network(*change.facts().world());
  const ServerId spare = change.step.action->a;
  const ServerSet spares = change.running_where(
      [](const ServerFacts& server) { return server.facts.standing == Standing::spare; });
  const ServerSet others = network.running() & ~spares;
  ServerSet side = server_bit(first_of(others));
  for (ServerSet before = 0; std::exchange(before, side) != side;)
    for (const ServerId id : servers_in(others))
      if ((network.peers_of(id) & side) != 0) side |= server_bit(id);
  if (side != others && (others & ~network.peers_of(spare)) == 0)
    found.push_back({.stage = Stage::partition_bridged,
                     .server = spare,
                     .servers = server_bit(spare),
                     .detail = MembersDetail{}});
}

void MembershipDetector::observe_request(const ClusterChange& change, Milestones& found) {
  const FactsStep& step = change.step;
  if (step.action && step.action->kind == ActionKind::reconfigure && step.futures.empty()) {
    requested_at_ = change.facts().world()->touched();
    requested_ = step.action->groups.front();
  }
  if (requested_at_ == 0 || !contains(step.touched, requested_at_)) return;
  const ServerFacts* leader = change.running(requested_at_);
  if (leader != nullptr && leader->aims.wants != 0) return;
  if (change.facts().newest_configuration(requested_at_).members != requested_)
    found.push_back({.stage = Stage::change_abandoned,
                     .server = requested_at_,
                     .servers = requested_,
                     .detail = MembersDetail{}});
  requested_at_ = 0;
}

void MembershipDetector::observe_spread(const ClusterChange& change, Milestones& found) {
  if (concerned_ == 0 || !newest_.committed || change.is_busy(concerned_, concerned_)) return;
  const Connectivity network(*change.facts().world());
  ServerSet in_reach = change.running_where(
      [&](const ServerFacts& server) { return knows_of(change.facts(), server, newest_.id); });
  for (ServerSet before = 0; std::exchange(before, in_reach) != in_reach;)
    for (const ServerId id : servers_in(network.running()))
      if ((network.heard_by(id) & in_reach) != 0) in_reach |= server_bit(id);
  unheard_ = std::exchange(concerned_, 0) & network.running() & ~in_reach;
  if (unheard_ != 0)
    found.push_back(
        {.stage = Stage::change_unheard, .servers = unheard_, .detail = MembersDetail{newest_.id}});
}

}  // namespace paxoscope
