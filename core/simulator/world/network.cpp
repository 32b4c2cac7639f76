#include "world/network.h"

#include <algorithm>
#include <utility>

#include "base/hash_members.h"
#include "base/sort_items.h"
#include "view/observation.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

SimLink configured_link(const WorldConfig& config, ServerId from, ServerId to) {
  return {has_link(config, from, to), link_latency(config, from, to), config.loss_permille,
          config.duplication_permille};
}

/// Faults that divide the servers leave the clients connected to all of them.
bool spares_client_links(const Action& action) {
  return action.kind == ActionKind::partition || action.kind == ActionKind::only ||
         (action.kind == ActionKind::isolate && !is_client(action.a)) ||
         (action.kind == ActionKind::flap && action.a == 0);
}

/// Returns whether a partition puts two hosts into one group. A host that no group lists is alone.
bool share_partition_group(const Action& partition, ServerId one, ServerId other) {
  const auto group_of = [&](ServerId address) {
    const std::vector<ServerSet>& groups = is_twin(address) ? partition.twin_groups : partition.groups;
    for (size_t group = 0; group < groups.size(); ++group)
      if (contains(groups[group], address)) return static_cast<int>(group);
    return -1;
  };
  return group_of(one) >= 0 && group_of(one) == group_of(other);
}

LatencyConfig with_added_jitter(TimeUs latency_us) {
  const TimeUs jitter_us = latency_us * kAddedJitterPermille / 1000;
  return {latency_us - jitter_us, latency_us + jitter_us};
}

bool topology_has_link(const WorldConfig& config, ServerId from, ServerId to) {
  return is_client(from) || is_client(to) || has_link(config, identity_of(from), identity_of(to));
}

}  // namespace

SimNetwork::SimNetwork(const Protocol<Command>& protocol, const WorldConfig& config)
    : protocol_(&protocol), is_fifo_(!config.datagram) {
  links_.reserve(config.servers.size() * config.servers.size());
  for (const ServerId from : config.servers) {
    hosts_.add(from);
    for (const ServerId to : config.servers) links_.push_back(configured_link(config, from, to));
  }
}

size_t SimNetwork::client_link_position(ServerId from, ServerId to) const {
  const ServerId client = is_client(from) ? from : to, host = is_client(from) ? to : from;
  PAXO_ASSERT(is_client(client) && has_endpoint(client) && hosts_.position_of(host) >= 0);
  const size_t row = hosts_.size() + 2 * size_t{client_number(client) - 1} + (is_client(from) ? 0 : 1);
  return row * hosts_.size() + static_cast<size_t>(hosts_.position_of(host));
}

void SimNetwork::add_host(ServerId address, const WorldConfig& config) {
  const auto first_link = [&](ServerId from, ServerId to) {
    if (from != address && to != address) return link(from, to);
    if (!is_twin(address)) return configured_link(config, from, to);
    return link(from == address ? identity_of(from) : from, to == address ? identity_of(to) : to);
  };
  std::vector<ServerId> hosts = hosts_.addresses();
  hosts.push_back(address);
  std::vector<SimLink> links;
  for (const ServerId from : hosts)
    for (const ServerId to : hosts) links.push_back(first_link(from, to));
  for (ServerId client = client_address(1); has_endpoint(client); ++client) {
    for (const ServerId to : hosts) links.push_back(first_link(client, to));
    for (const ServerId from : hosts) links.push_back(first_link(from, client));
  }
  links_ = std::move(links);
  hosts_.add(address);
}

void SimNetwork::add_client(const std::vector<SimLink>& links) {
  PAXO_ASSERT(links.size() == hosts_.size());
  for (int direction = 0; direction < 2; ++direction)
    for (const SimLink& link : links) links_.push_back(link);
  ++client_count_;
}

void SimNetwork::change_links(const Action& action, const WorldConfig& config, TimeUs now_us,
                              const LossHandler& on_loss) {
  const std::vector<ServerId> hosts = hosts_.addresses();
  for (const ServerId from : hosts)
    for (const ServerId to : hosts)
      if (identity_of(from) != identity_of(to)) change_link(from, to, action, config, now_us, on_loss);
  if (spares_client_links(action)) return;
  for (ServerId client = client_address(1); has_endpoint(client); ++client)
    for (const ServerId host : hosts) {
      change_link(client, host, action, config, now_us, on_loss);
      change_link(host, client, action, config, now_us, on_loss);
    }
}

void SimNetwork::change_link(ServerId from, ServerId to, const Action& action, const WorldConfig& config,
                             TimeUs now_us, const LossHandler& on_loss) {
  SimLink& link = links_[link_position(from, to)];
  const auto set_up = [&](bool up) { set_link_up(from, to, up, on_loss); };
  switch (action.kind) {
    case ActionKind::cut:
      if (action.names(from, to)) set_up(false);
      break;
    case ActionKind::heal:
      if (!action.names(from, to)) break;
      link.flap_us = 0;
      set_up(true);
      break;
    case ActionKind::heal_all:
      link.flap_us = 0;
      if (topology_has_link(config, from, to)) set_up(true);
      break;
    case ActionKind::isolate:
      if (from == action.a || to == action.a) set_up(false);
      break;
    case ActionKind::only:
      if (from != action.a && to != action.a) set_up(false);
      break;
    case ActionKind::partition:
      set_up(share_partition_group(action, from, to) && (link.up || topology_has_link(config, from, to)));
      break;
    case ActionKind::flap:
      if (!action.names(from, to)) break;
      link.flap_us = action.amount;
      link.flap_start_us = now_us;
      break;
    case ActionKind::set_latency:
      if (action.names(from, to))
        link.latency =
            adds_jitter_ ? with_added_jitter(action.amount) : LatencyConfig{action.amount, action.amount};
      break;
    case ActionKind::set_loss:
      if (action.names(from, to)) link.loss_permille = static_cast<uint32_t>(action.amount);
      break;
    case ActionKind::set_duplication:
      if (action.names(from, to)) link.duplication_permille = static_cast<uint32_t>(action.amount);
      break;
    default:
      break;
  }
}

void SimNetwork::set_link_up(ServerId from, ServerId to, bool up, const LossHandler& on_loss) {
  SimLink& link = links_[link_position(from, to)];
  if (link.up == up) return;
  link.up = up;
  link.last_deliver_us = 0;
  if (up) return;
  for (Slot slot = 0; slot < slots_.size(); ++slot) {
    if (!slots_[slot] || slots_[slot]->info.from != from || slots_[slot]->info.to != to) continue;
    on_loss(slots_[slot]->info);
    free_slot(slot);
  }
}

void SimNetwork::delay_type(const ShortText& type, TimeUs extra_us) {
  std::erase_if(delayed_types_, [&](const DelayedType& delayed) { return delayed.type == type; });
  delayed_types_.push_back({type, extra_us});
  PAXO_ASSERT(delayed_types_.size() <= kMaxDelayedTypes);
}

TimeUs SimNetwork::type_delay_us(const Envelope& message) const {
  for (const DelayedType& delayed : delayed_types_)
    if (delayed.type.view() == type_of(protocol_->label(message))) return delayed.extra_us;
  return 0;
}

std::vector<const SimFlight*> SimNetwork::flights() const {
  std::vector<const SimFlight*> all;
  all.reserve(flight_count());
  for (const std::optional<SimFlight>& slot : slots_)
    if (slot) all.push_back(&*slot);
  std::sort(all.begin(), all.end(),
            [](const SimFlight* a, const SimFlight* b) { return a->info.id < b->info.id; });
  return all;
}

std::optional<SimNetwork::Slot> SimNetwork::find(uint64_t message_id) const {
  for (const std::optional<SimFlight>& flight : slots_)
    if (flight && flight->info.id == message_id) return static_cast<Slot>(&flight - slots_.data());
  return std::nullopt;
}

std::optional<SimNetwork::Slot> SimNetwork::find(const Action& action) const {
  if (action.message_id != 0 || action.text.empty()) return find(action.message_id);
  std::optional<Slot> newest;
  for (Slot slot = 0; slot < slots_.size(); ++slot) {
    if (!slots_[slot] || slots_[slot]->info.from != action.a || slots_[slot]->info.to != action.b) continue;
    const bool is_newer = !newest || flight(*newest).info.id < flight(slot).info.id;
    if (is_newer && action.text == type_of(protocol_->label(flight(slot).message))) newest = slot;
  }
  return newest;
}

bool SimNetwork::send(FlightInfo info, Envelope&& message, bool was_held, EventQueue& queue, Rng& rng,
                      Recorder* recorder) {
  SimLink& link = links_[link_position(info.from, info.to)];
  const auto report = [&] { was_held ? recorder->released(info, message) : recorder->sent(info, message); };
  if (!link.up || link.is_in_outage(queue.now_us()) || flight_count() >= kMaxFlights ||
      rng.chance_permille(link.loss_permille)) {
    if (recorder != nullptr) {
      report();
      recorder->lost(info, false);
    }
    return false;
  }
  for (bool duplicates = rng.chance_permille(link.duplication_permille);; duplicates = was_held = false) {
    info.deliver_us = queue.now_us() + rng.between(link.latency.min_us, link.latency.max_us);
    if (!delayed_types_.empty()) info.deliver_us += type_delay_us(message);
    if (is_fifo_) info.deliver_us = std::max(info.deliver_us, link.last_deliver_us);
    link.last_deliver_us = std::max(link.last_deliver_us, info.deliver_us);
    if (recorder != nullptr) report();
    if (!duplicates) break;
    launch(info, Envelope(message), queue);
    info.id = next_message_id_++;
  }
  launch(info, std::move(message), queue);
  return true;
}

void SimNetwork::launch(const FlightInfo& info, Envelope&& message, EventQueue& queue) {
  Slot slot = 0;
  if (free_slots_.empty()) {
    slot = static_cast<Slot>(slots_.size());
    slots_.emplace_back();
  } else {
    slot = free_slots_.back();
    free_slots_.pop_back();
  }
  slots_[slot].emplace(SimFlight{info, std::move(message)});
  queue.schedule(info.deliver_us, ScheduledEvent::Kind::delivery, slot, info.id);
}

void SimNetwork::free_slot(Slot slot) {
  PAXO_ASSERT(slots_[slot].has_value());
  slots_[slot].reset();
  free_slots_.push_back(slot);
}

Envelope SimNetwork::take(Slot slot) {
  Envelope message = std::move(slots_[slot]->message);
  free_slot(slot);
  return message;
}

void SimNetwork::duplicate(Slot slot, EventQueue& queue, Recorder* recorder) {
  const SimFlight& original = flight(slot);
  Envelope copy = original.message;
  FlightInfo info = new_flight(original.info.from, original.info.to, queue);
  info.deliver_us = std::max(original.info.due_us(), queue.now_us());
  info.lie = original.info.lie;
  if (recorder != nullptr) recorder->sent(info, copy);
  launch(info, std::move(copy), queue);
}

void SimNetwork::delay(Slot slot, TimeUs extra_us, EventQueue& queue) {
  FlightInfo& info = slots_[slot]->info;
  info.deliver_us = std::max(info.due_us(), queue.now_us()) + extra_us;
  queue.schedule(info.deliver_us, ScheduledEvent::Kind::delivery, slot, info.id);
}

void SimNetwork::redraw_latencies(EventQueue& queue, Rng& rng) {
  adds_jitter_ = true;
  for (SimLink& link : links_)
    if (link.latency.min_us == link.latency.max_us) link.latency = with_added_jitter(link.latency.max_us);
  std::vector<Slot> scheduled;
  for (Slot slot = 0; slot < slots_.size(); ++slot)
    if (slots_[slot] && !flight(slot).info.is_parked()) scheduled.push_back(slot);
  sort_items(scheduled, [&](Slot one, Slot other) {
    return std::pair(flight(one).info.deliver_us, flight(one).info.id) <
           std::pair(flight(other).info.deliver_us, flight(other).info.id);
  });
  std::vector<TimeUs> earliest_us(links_.size());
  for (const Slot slot : scheduled) {
    FlightInfo& info = slots_[slot]->info;
    const size_t position = link_position(info.from, info.to);
    SimLink& link = links_[position];
    const TimeUs first_us = info.sent_us + link.latency.min_us, last_us = info.sent_us + link.latency.max_us;
    const bool is_usual = first_us <= info.deliver_us && info.deliver_us <= last_us;
    if (is_usual) info.deliver_us = rng.between(std::max(first_us, queue.now_us()), last_us);
    info.deliver_us = std::max(info.deliver_us, earliest_us[position]);
    // At the same time, an old entry of the queue could deliver the next message first.
    if (is_fifo_) earliest_us[position] = info.deliver_us + 1;
    if (is_usual) link.last_deliver_us = std::max(link.last_deliver_us, info.deliver_us);
    queue.schedule(info.deliver_us, ScheduledEvent::Kind::delivery, slot, info.id);
  }
}

void SimNetwork::alter(Slot slot, Envelope message, LieKind lie) {
  slots_[slot]->message = std::move(message);
  slots_[slot]->info.lie = lie;
}

void SimNetwork::park(Slot slot, TimeUs due_us) {
  PAXO_ASSERT(due_us >= 0);
  slots_[slot]->info.park_until(due_us);
}

void SimNetwork::unpark(ServerId receiver, EventQueue& queue) {
  for (Slot slot = 0; slot < slots_.size(); ++slot)
    if (slots_[slot] && slots_[slot]->info.to == receiver && slots_[slot]->info.is_parked())
      delay(slot, 0, queue);
}

void SimNetwork::drop_parked(ServerId receiver, const LossHandler& on_loss) {
  for (Slot slot = 0; slot < slots_.size(); ++slot) {
    if (!slots_[slot] || slots_[slot]->info.to != receiver || !slots_[slot]->info.is_parked()) continue;
    on_loss(slots_[slot]->info);
    free_slot(slot);
  }
}

void SimNetwork::postpone(TimeUs duration_us) {
  for (std::optional<SimFlight>& flight : slots_) {
    if (!flight) continue;
    if (flight->info.is_parked())
      flight->info.park_until(flight->info.due_us() + duration_us);
    else
      flight->info.deliver_us += duration_us;
  }
  for (SimLink& link : links_) {
    link.last_deliver_us += duration_us;
    link.flap_start_us += duration_us;
  }
}

void SimNetwork::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(links_, delayed_types_, next_message_id_),
                    skip(protocol_, is_fifo_, adds_jitter_, client_count_, hosts_, slots_, free_slots_));
  if (adds_jitter_) hasher.add(adds_jitter_);  // Stored hashes of other runs do not have it.
  for (const SimFlight* flight : flights()) {
    hasher.add(flight->info.id, flight->info.from, flight->info.to, flight->info.sent_us,
               flight->info.due_us());
    protocol_->add_to(flight->message, hasher);
  }
}

}  // namespace paxoscope
