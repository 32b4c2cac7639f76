#include "scenarios/availability/repair_search.h"

#include <algorithm>
#include <utility>

#include "world/placement.h"

namespace paxoscope {
namespace {

/// Returns one action for each server, disk or link between running servers that is worse than the
/// scenario's.
std::vector<Action> undoing_actions(const World& world) {
  std::vector<Action> actions;
  const WorldConfig& config = world.config();
  for (const ServerId a : config.servers) {
    const World::Host& host = *world.host(a);
    // A server that has lost its disk has forgotten its promises, so restarting it could break safety.
    if (host.status != ServerStatus::up && !(host.state_lost && world.traits().keeps_disks))
      actions.push_back(
          {.kind = host.status == ServerStatus::down ? ActionKind::restart : ActionKind::resume, .a = a});
    if (host.disk.state() == DiskState::full) actions.push_back(disk_action(a, DiskState::ok));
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

/// Returns whether one election may have settled the trial for good. Heavy loss starts new ones anyway.
bool hinges_on_race(const ProgressTrial& trial) {
  constexpr uint32_t kHeavyLossPermille = 50;
  for (const ServerId from : servers_in(trial.initial_network().running()))
    for (const ServerId to : servers_in(trial.initial_network().peers_of(from)))
      if (from != to && trial.world().link(from, to).loss_permille >= kHeavyLossPermille) return false;
  return trial.outcome().elections > 0;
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
    Candidate candidate{std::move(action), count_of(network.possible_leaders())};
    for (const ServerId id : servers_in(network.eligible()))
      candidate.widest_reach = std::max(candidate.widest_reach, count_of(network.peers_of(id)));
    const auto is_as_good = [&](const Candidate& other) {
      return std::pair(other.possible_leaders, other.widest_reach) >=
             std::pair(candidate.possible_leaders, candidate.widest_reach);
    };
    const auto position = std::find_if(candidates_.begin(), candidates_.end(), is_as_good);
    candidates_.insert(position, std::move(candidate));
  }
  untested_ = candidates_.size();
}

bool FaultRepairSearch::choose_next(uint64_t& budget) {
  if (repair_ ? droppable_ == 0 : trials_ == kMaxTrials || candidates_.empty()) return false;
  if (repair_) {
    tested_ = repair_->actions;
    tested_.erase(tested_.begin() + static_cast<std::ptrdiff_t>(--droppable_));
    // Without a server's restart, the later actions on its links are pointless.
    const Connectivity network(after(tested_));
    std::erase_if(tested_, [&](const Action& action) {
      return action.b != 0 && !(network.is_running(action.a) && network.is_running(action.b));
    });
  } else if (untested_ > 0 && candidates_[untested_ - 1].possible_leaders > 0) {
    tested_ = kept_;
    tested_.push_back(candidates_[--untested_].action);
  } else {
    kept_.push_back(candidates_.back().action);
    rank_candidates();
    // Ranking a candidate takes about as long as one event for each server.
    budget -= std::min<uint64_t>(budget, candidates_.size() * world_.hosts().size());
    return true;
  }
  ++trials_;
  timing_ = 0;
  trial_.emplace(after(tested_));
  return true;
}

bool FaultRepairSearch::advance(uint64_t& budget) {
  do {
    if (budget == 0 || (trial_ && !trial_->advance(budget))) return false;
    if (trial_ && trial_->outcome().is_stable) {
      if (timing_ == 0) first_answer_us_ = trial_->outcome().first_answer_us;
      if ((timing_ > 0 || hinges_on_race(*trial_)) && ++timing_ < kTimings) {
        trial_.emplace(after(tested_), timing_);
        continue;
      }
      // The last action is necessary, and so is the other of two, because single actions were tried first.
      if (!repair_ && tested_.size() > 2) droppable_ = tested_.size() - 1;
      repair_ = Repair{tested_, first_answer_us_};
    }
    trial_.reset();
  } while (trial_ || choose_next(budget));
  return true;
}

std::optional<Repair> find_repair(const World& world) {
  FaultRepairSearch search(world);
  uint64_t budget = UINT64_MAX;
  search.advance(budget);
  return search.repair();
}

}  // namespace paxoscope
