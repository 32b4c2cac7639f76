#include "swarm/controlled_network.h"

#include <algorithm>

#include "swarm/swarm_faults.h"

namespace paxoscope {

namespace {

// Clients and timers can keep servers busy indefinitely, so both kinds of waiting are bounded.
constexpr int kMaxExchangeHops = 8;
constexpr int kMaxWriteWaits = 64;
constexpr TimeUs kHoldElectionTimeouts = 6;

}  // namespace

bool ControlledNetwork::perform(const Action& action) {
  return !simulation_.failed() && simulation_.perform(action);
}

ControlledNetwork::Mark ControlledNetwork::mark() const {
  const auto flights = world().flights();
  return flights.empty() ? 0 : flights.back()->info.id;
}

ControlledNetwork::MessageIds ControlledNetwork::in_flight(Mark since, ServerSet senders,
                                                           ServerSet receivers) const {
  MessageIds messages;
  for (const World::Flight* flight : world().flights()) {
    const FlightInfo& info = flight->info;
    if (info.id <= since || !contains(senders, info.from) || !contains(receivers, info.to)) continue;
    if (world().host(info.to)->status != ServerStatus::up) continue;
    if (!std::binary_search(duplicates_.begin(), duplicates_.end(), info.id)) messages.push_back(info.id);
  }
  return messages;
}

void ControlledNetwork::deliver(const MessageIds& messages) {
  for (const uint64_t id : messages) perform(message_action(ActionKind::deliver, id));
}

TimeUs ControlledNetwork::next_write_us() const {
  TimeUs earliest = -1;
  for (const World::Host& host : world().hosts()) {
    const SimDisk::Write* write = host.status == ServerStatus::up ? host.disk.next() : nullptr;
    if (write != nullptr && (earliest < 0 || write->due_us < earliest)) earliest = write->due_us;
  }
  return earliest;
}

void ControlledNetwork::hold_messages_due_by(TimeUs time_us) {
  MessageIds due;
  for (const World::Flight* flight : world().flights())
    if (!flight->info.is_parked() && flight->info.deliver_us <= time_us) due.push_back(flight->info.id);
  const TimeUs hold_us = kHoldElectionTimeouts * world().config().election_timeout_us;
  for (const uint64_t id : due) perform(message_action(ActionKind::delay, id, hold_us));
}

void ControlledNetwork::finish_writes() {
  for (int waits = 0; waits < kMaxWriteWaits && !simulation_.failed(); ++waits) {
    const TimeUs write_us = next_write_us();
    if (write_us < 0) return;
    const TimeUs until_us = std::max(write_us, world().now_us());
    hold_messages_due_by(until_us);
    // A scenario acts before the events of the same instant, so the next action must come after `until_us`.
    simulation_.play_before(until_us + 1);
  }
}

ControlledNetwork::MessageIds ControlledNetwork::exchange(Mark since, ServerSet group, ServerSet recorded) {
  MessageIds copies;
  for (int hop = 0; hop < kMaxExchangeHops && !simulation_.failed(); ++hop) {
    finish_writes();
    const MessageIds messages = in_flight(since, group, group);
    if (messages.empty()) break;
    for (const uint64_t id : in_flight(since, group, group & recorded)) {
      if (!perform(message_action(ActionKind::duplicate, id))) continue;
      duplicates_.push_back(mark());
      copies.push_back(duplicates_.back());
    }
    deliver(messages);
  }
  return copies;
}

void ControlledNetwork::restart(ServerId server) {
  if (world().host(server)->status != ServerStatus::up) return;
  if (perform(server_action(ActionKind::crash, server))) perform(server_action(ActionKind::restart, server));
}

}  // namespace paxoscope
