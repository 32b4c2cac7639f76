#include "engine/answers/trial.h"

#include <algorithm>

namespace paxoscope {

bool TrialRun::leads(ServerId id) const {
  const World::Host& host = *world_.host(id);
  return host.status == ServerStatus::up && host.facts.leads;
}

bool TrialRun::act(const Action& action) {
  if (moves_.size() >= kMaxMoves || !world_.perform(action)) return false;
  moves_.emplace_back(action);
  return true;
}

void TrialRun::reboot(ServerId id) {
  act({.kind = ActionKind::crash, .a = id});
  act({.kind = ActionKind::restart, .a = id});
}

void TrialRun::remove_faults() {
  const std::vector<ServerId> servers = world_.config().servers;
  for (const ServerId from : servers) {
    for (const ServerId to : servers) {
      if (from == to) continue;
      if (!world_.link(from, to).up) act({.kind = ActionKind::heal_all});
      if (!world_.link(from, to).up)
        act({.kind = ActionKind::heal, .a = from, .b = to});  // Not in the topology.
      if (world_.link(from, to).loss_permille != 0) act({.kind = ActionKind::set_loss});
      if (world_.link(from, to).duplication_permille != 0) act({.kind = ActionKind::set_duplication});
      if (world_.link(from, to).flap_us != 0) act({.kind = ActionKind::flap});
    }
  }
  for (const ServerId id : servers) {
    const World::Host& host = *world_.host(id);
    if (host.disk.state() != DiskState::ok || host.disk.slow_us() != 0) act(disk_action(id, DiskState::ok));
    if (host.status == ServerStatus::paused) act({.kind = ActionKind::resume, .a = id});
    if (host.status == ServerStatus::down) act({.kind = ActionKind::restart, .a = id});
  }
}

void TrialRun::drop_messages() {
  constexpr size_t kMaxPerAction = 48;  // Its text must fit into kMaxActionLength.
  while (world_.flight_count() > 0) {
    const std::vector<const World::Flight*> flights = world_.flights();
    Action drop{.kind = ActionKind::drop, .message_id = flights.front()->info.id};
    for (size_t i = 1; i < std::min(flights.size(), kMaxPerAction); ++i)
      drop.more_messages.push_back(flights[i]->info.id);
    if (!act(drop)) return;
  }
}

TimeUs TrialRun::last_write_due_us() const {
  TimeUs due_us = -1;
  for (const World::Host& host : world_.hosts())
    if (host.status == ServerStatus::up && host.disk.next() != nullptr)
      due_us = std::max(due_us, host.disk.queue().back().due_us);
  return due_us;
}

bool TrialRun::complete_writes() {
  const TimeUs due_us = last_write_due_us();
  // No action completes a write. But one that holds everything else back makes the writes the next events.
  if (due_us < 0 ||
      !act({.kind = ActionKind::heal_all, .hold_us = std::max<TimeUs>(due_us - world_.now_us(), 0)}))
    return false;
  while (last_write_due_us() >= 0 && world_.next_event_us() == world_.now_us() && moves_.size() < kMaxMoves) {
    world_.step();
    moves_.emplace_back();
  }
  return true;
}

bool TrialRun::exchange(ServerSet ones, ServerSet others, const Goal& goal) {
  const auto passes = [&](const World::Flight* flight) {
    const FlightInfo& info = flight->info;
    return (contains(ones, info.from) && contains(others, info.to)) ||
           (contains(others, info.from) && contains(ones, info.to));
  };
  while (!goal()) {
    const std::vector<const World::Flight*> flights = world_.flights();
    const auto next = std::find_if(flights.begin(), flights.end(), passes);
    const bool moved = next != flights.end()
                           ? act({.kind = ActionKind::deliver, .message_id = (*next)->info.id})
                           : complete_writes();
    if (!moved) return false;
  }
  return true;
}

bool TrialRun::insist(ServerId sender, ServerSet receivers, const Goal& goal) {
  constexpr int kRounds = 3;  // A leader may need a heartbeat's reply to notice a loss.
  if (exchange(server_bit(sender), receivers, goal)) return true;
  for (int round = 0; round < kRounds; ++round) {
    for (const std::string_view timer : world_.protocol().info().timers) {
      if (timer == "election") continue;
      act({.kind = ActionKind::fire, .a = sender, .text = std::string(timer)});
      if (exchange(server_bit(sender), receivers, goal)) return true;
    }
  }
  return false;
}

}  // namespace paxoscope
