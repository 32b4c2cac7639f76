#include "analysis/availability/repair_search.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "analysis/availability/stall_causes.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

/// Returns the servers that have no place in the newest configuration, if there has been a reconfiguration.
ServerSet removed_servers(const World& world) {
  const std::optional<SettledConfiguration> settled = settled_configuration(world);
  if (!settled || settled->configuration.id <= 1) return 0;
  return ~(settled->configuration.members | settled->configuration.outgoing |
           settled->configuration.learners | Connectivity(world).voters());
}

/// Returns one action for each server, disk or link between running servers that is worse than the
/// scenario's, and for each removed server that may disturb the others.
std::vector<Action> undoing_actions(const World& world) {
  std::vector<Action> actions;
  const WorldConfig& config = world.config();
  const ServerSet disturbing =
      world.traits().removed_must_stop ? unknowingly_removed(world, Connectivity(world)) : 0;
  const ServerSet removed = removed_servers(world);
  for (const ServerId a : config.servers) {
    const World::Host& host = *world.host(a);
    if (host.status != ServerStatus::up && contains(removed, a) && world.traits().removed_must_stop) continue;
    // A server that has lost its disk has forgotten its promises, so restarting it could break safety.
    if (host.status != ServerStatus::up && !(host.state_lost && world.traits().keeps_disks))
      actions.push_back(
          {.kind = host.status == ServerStatus::down ? ActionKind::restart : ActionKind::resume, .a = a});
    if (contains(disturbing, a)) actions.push_back({.kind = ActionKind::crash, .a = a});
    if (host.disk.state() == DiskState::full || host.disk.slow_us() != 0)
      actions.push_back(disk_action(a, DiskState::ok));
    for (const ServerId b : config.servers) {
      if (b <= a || host.status != ServerStatus::up || world.host(b)->status != ServerStatus::up) continue;
      const World::Link &there = world.link(a, b), &back = world.link(b, a);
      const TimeUs usual_us = link_latency(config, a, b).max_us;
      if (!there.up || !back.up || there.flap_us + back.flap_us > 0)
        actions.push_back({.kind = ActionKind::heal, .a = a, .b = b});
      if (there.loss_permille + back.loss_permille > 0)
        actions.push_back({.kind = ActionKind::set_loss, .a = a, .b = b});
      if (std::max(there.latency.min_us, back.latency.min_us) > usual_us)
        actions.push_back({.kind = ActionKind::set_latency, .a = a, .b = b, .amount = usual_us});
    }
  }
  return actions;
}

/// Returns the same with one action for all cut links, one for all lossy links and one for each slow one.
std::vector<Action> actions_undoing_everything(const World& world) {
  std::vector<Action> actions;
  World repaired = world;
  // A restart brings the server's links into play, so the list is made again until it is empty.
  for (std::vector<Action> left; !(left = undoing_actions(repaired)).empty();) {
    Action action = left.front();
    const bool is_in_topology = action.b != 0 && has_link(world.config(), action.a, action.b);
    if (action.kind == ActionKind::heal && is_in_topology) action = {.kind = ActionKind::heal_all};
    if (action.kind == ActionKind::set_loss) action = {.kind = ActionKind::set_loss};
    const Result<void> done = repaired.perform(action);
    PAXO_ASSERT(done.has_value());
    actions.push_back(std::move(action));
  }
  return actions;
}

}  // namespace

FaultRepairSearch::FaultRepairSearch(World world) : world_(std::move(world)) {
  rank_candidates();
}

World FaultRepairSearch::after(const std::vector<Action>& actions) const {
  World world = world_;
  for (const Action& action : actions) {
    const Result<void> done = world.perform(action);
    PAXO_ASSERT(done.has_value());
  }
  return world;
}

void FaultRepairSearch::rank_candidates() {
  candidates_.clear();
  const World base = after(kept_);
  for (Action& action : undoing_actions(base)) {
    World world = base;
    if (!world.perform(action)) continue;
    const Connectivity network(world);
    Candidate candidate{std::move(action), network.potential_leaders() != 0,
                        count_of(network.possible_leaders())};
    for (const ServerId id : servers_in(network.eligible()))
      candidate.widest_reach = std::max(candidate.widest_reach, count_of(network.peers_of(id)));
    const auto is_as_good = [&](const Candidate& other) {
      return std::tuple(other.may_work, other.possible_leaders, other.widest_reach) >=
             std::tuple(candidate.may_work, candidate.possible_leaders, candidate.widest_reach);
    };
    const auto position = std::find_if(candidates_.begin(), candidates_.end(), is_as_good);
    candidates_.insert(position, std::move(candidate));
  }
  untested_ = candidates_.size();
}

bool FaultRepairSearch::choose_next(uint64_t& budget) {
  const bool has_repair = !repair_.actions.empty();
  repair_.gave_up |= !has_repair && (attempts_ == kMaxAttempts || (candidates_.empty() && has_doubts_));
  if (is_last_attempt_ || repair_.gave_up || (has_repair ? droppable_ == 0 : candidates_.empty()))
    return false;
  if (has_repair) {
    tested_ = repair_.actions;
    droppable_ = std::min(droppable_, tested_.size());
    tested_.erase(tested_.begin() + static_cast<std::ptrdiff_t>(--droppable_));
    // Without a server's restart, stopping it is impossible, and the actions on its links are pointless.
    World world = world_;
    std::erase_if(tested_, [&](const Action& action) { return !world.perform(action); });
    const Connectivity network(world);
    std::erase_if(tested_, [&](const Action& action) {
      return action.b != 0 && !(network.is_running(action.a) && network.is_running(action.b));
    });
  } else if (untested_ > 0 && candidates_[untested_ - 1].may_work) {
    tested_ = kept_;
    tested_.push_back(candidates_[--untested_].action);
  } else {
    kept_.push_back(candidates_.back().action);
    rank_candidates();
    // Ranking a candidate takes about as long as one event for each server.
    budget -= std::min<uint64_t>(budget, candidates_.size() * world_.hosts().size());
    return true;
  }
  ++attempts_;
  check_.emplace(after(tested_));
  return true;
}

bool FaultRepairSearch::advance_check(uint64_t& budget) {
  const uint64_t granted = std::min(budget, events_left_);
  uint64_t unused = granted;
  const bool has_ended = check_->advance(unused);
  budget -= granted - unused;
  events_left_ -= granted - unused;
  if (!has_ended) return events_left_ > 0;
  if (check_->is_confirmed()) {
    // The search has already tried it without the last action, and with each action alone.
    if (repair_.actions.empty() && tested_.size() > 2) droppable_ = tested_.size() - 1;
    if (!tested_.empty()) {
      repair_ = {tested_, check_->first_answer_us(), check_->samples(), repair_.gave_up};
      for (const ServerId id : servers_in(check_->stopped_later()))
        repair_.later_actions.push_back({.kind = ActionKind::crash, .a = id});
    }
  }
  has_doubts_ |= check_->is_inconclusive();
  check_.reset();
  return true;
}

bool FaultRepairSearch::undo_everything() {
  if (!repair_.actions.empty() || !repair_.gave_up || std::exchange(is_last_attempt_, true)) return false;
  tested_ = actions_undoing_everything(world_);
  events_left_ = kMaxEvents;
  check_.emplace(after(tested_));
  return true;
}

bool FaultRepairSearch::advance(uint64_t& budget) {
  while (check_ || choose_next(budget) || undo_everything()) {
    if (budget == 0) return false;
    if (!check_ || advance_check(budget)) continue;
    repair_.gave_up = true;
    check_.reset();
  }
  return true;
}

Repair find_repair(const World& world) {
  FaultRepairSearch search(world);
  uint64_t budget = UINT64_MAX;
  search.advance(budget);
  return search.repair();
}

}  // namespace paxoscope
