#include "engine/run/properties/outlook.h"

#include <algorithm>
#include <vector>

#include "engine/answers/holdings.h"

namespace paxoscope {

namespace {

constexpr int kMostCampaigns = 8;     ///< who is refused learns of higher numbers
constexpr int kMostDeliveries = 500;  ///< of one campaign
constexpr size_t kMostLate = 6;       ///< messages under way that are tried in all combinations: the first ones

Action end_timer(ServerId server, const char* timer) { return {.kind = ActionKind::fire, .a = server, .text = timer}; }

bool act_on_message(World& world, uint64_t id, ActionKind kind) {
  return world.perform({.kind = kind, .message_id = id}).has_value();
}

void lose_all(World& world) {
  while (world.flight_count() > 0 && act_on_message(world, world.flights().front()->info.id, ActionKind::drop)) continue;
}

/// When nothing is on its way, and no time passes but for its own election timer, which ends as often as it needs.
bool wins(World trial, ServerId server) {
  lose_all(trial);
  if (!trial.perform({.kind = ActionKind::heal_all})) return false;
  for (int campaign = 0; campaign < kMostCampaigns; ++campaign) {
    if (!trial.perform(end_timer(server, "election"))) return false;
    for (int i = 0; i < kMostDeliveries && trial.flight_count() > 0; ++i) {
      if (trial.host(server)->facts.leads) return true;
      if (!act_on_message(trial, trial.flights().front()->info.id, ActionKind::deliver)) return false;
    }
  }
  return false;
}

/// A world in which one value is being chosen.
struct Trial {
  World world;
  ChosenLog chosen;

  std::string value() const {
    for (const World::Host& host : world.hosts())
      if (chosen.length() > 0 && host.storage().identity(1) == chosen.at(1).identity) return std::string(host.storage().at(1)->label());
    return {};
  }
  void perform(const Action& action) {
    if (world.perform(action)) chosen.look(world);
  }
  void deliver(uint64_t id) {
    if (act_on_message(world, id, ActionKind::deliver)) chosen.look(world);
  }
  /// `proposer` tries until something is chosen; only `reached` hear it and are heard.
  void campaign(ServerId proposer, ServerSet reached) {
    for (int again = 0; again < kMostCampaigns && chosen.length() == 0; ++again) {
      perform(end_timer(proposer, "resend"));
      for (int i = 0; i < kMostDeliveries && world.flight_count() > 0 && chosen.length() == 0; ++i) {
        const FlightInfo& next = world.flights().front()->info;
        const bool arrives = contains(reached, next.from) && contains(reached, next.to);
        arrives ? deliver(next.id) : void(act_on_message(world, next.id, ActionKind::drop));
      }
    }
  }
};

}  // namespace

ServerSet electable(const World& world) {
  ServerSet set = 0;
  for (const World::Host& host : world.hosts())
    if (host.status == ServerStatus::up && !is_twin(host.id) && wins(world, host.id)) set |= server_bit(host.id);
  return set;
}

std::set<std::string> choosable(const World& world, const ChosenLog& chosen) {
  std::set<std::string> values;
  const auto note = [&](const Trial& trial) {
    if (trial.chosen.length() > 0) values.insert(trial.value());
    return trial.chosen.length() > 0;
  };
  const Result<RecoveryRule> rule = recovery_rule(world.protocol().info());
  if (!rule || *rule != RecoveryRule::single_value) return values;
  Trial now{world, chosen};
  if (note(now)) return values;
  if (!now.world.perform({.kind = ActionKind::heal_all})) return values;
  std::vector<uint64_t> under_way;
  for (const World::Flight* flight : now.world.flights()) under_way.push_back(flight->info.id);
  under_way.resize(std::min(under_way.size(), kMostLate));
  ServerSet up = 0;
  for (const World::Host& host : now.world.hosts())
    if (host.status == ServerStatus::up) up |= server_bit(host.id);
  const ServerSet acceptors = set_of(world.config().servers) & world.config().roles.acceptors;
  const uint32_t majority = count_of(acceptors) / 2 + 1;
  for (uint32_t late = 0; late < 1u << under_way.size(); ++late) {
    Trial first = now;
    for (size_t i = 0; i < under_way.size(); ++i)
      if ((late >> i & 1) != 0) first.deliver(under_way[i]);
    if (note(first)) continue;
    lose_all(first.world);
    for (ServerSet reached = 1; reached <= up; ++reached) {
      if ((reached & ~(up & acceptors)) != 0 || count_of(reached) != majority) continue;
      // One that is an acceptor itself has its own promise.
      for (ServerId proposer : servers_in(reached | (up & ~acceptors))) {
        Trial trial = first;
        trial.campaign(proposer, reached | server_bit(proposer));
        note(trial);
      }
    }
  }
  return values;
}

}  // namespace paxoscope
