#include "analysis/metrics/fault_tracker.h"

#include "base/text.h"

namespace paxoscope {
namespace {

/// Returns whether some two servers have no path between them, in either direction.
bool is_partitioned(const World& world) {
  std::vector<ServerId> reached = {world.hosts().front().id};
  for (size_t i = 0; i < reached.size(); ++i) {
    for (const World::Host& host : world.hosts()) {
      const bool linked = world.link(reached[i], host.id).up || world.link(host.id, reached[i]).up;
      if (linked && std::find(reached.begin(), reached.end(), host.id) == reached.end())
        reached.push_back(host.id);
    }
  }
  return reached.size() < world.hosts().size();
}

}  // namespace

FaultTracker::FaultTracker(const World& world) : servers_(world.hosts().size()) {
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts()) initial_links_.push_back(world.link(from.id, to.id));
}

std::string FaultTracker::describe_faults(const World& world) const {
  bool cut = false, lossy = false, slow = false, flaps = false;
  for (size_t from = 0; from < servers_; ++from) {
    for (size_t to = 0; to < servers_; ++to) {
      if (from == to) continue;
      const World::Link& initial = initial_links_[from * servers_ + to];
      const World::Link& link = world.link(world.hosts()[from].id, world.hosts()[to].id);
      cut = cut || (initial.up && !link.up);
      lossy = lossy || link.loss_permille > initial.loss_permille;
      flaps = flaps || (link.up && link.flap_us != 0);
      slow = slow || link.latency.max_us > initial.latency.max_us;
    }
  }
  std::string label;
  const auto add = [&](const std::string& fault) { append_item(label, ", ", fault); };
  if (cut) add(is_partitioned(world) ? "Partition" : "Cut links");
  for (const World::Host& host : world.hosts()) {
    if (host.status != ServerStatus::up)
      add(concat(server_name(world.config().names, host.id),
                 host.status == ServerStatus::down ? " down" : " paused"));
    else if (host.disk.state() == DiskState::full)
      add(concat(server_name(world.config().names, host.id), "'s disk full"));
    else if (host.disk.slow_us() != 0)
      add(concat(server_name(world.config().names, host.id), "'s disk slow"));
  }
  for (const ServerId server : servers_in(world.marked()))
    add(concat(server_name(world.config().names, server), " Byzantine"));
  if (flaps) add("Flapping");
  if (lossy) add("Packet loss");
  if (slow) add("Slow links");
  return label;
}

void FaultTracker::observe(const World& world) {
  std::string label = describe_faults(world);
  if (label == current_.label) return;
  ended_ = intervals(world.now_us());
  current_ = {world.now_us(), 0, std::move(label)};
}

std::vector<FaultInterval> FaultTracker::intervals(TimeUs end_us) const {
  std::vector<FaultInterval> all = ended_;
  if (current_.label.empty() || current_.from_us >= end_us) return all;
  // Healing one link and cutting another at the same moment does not interrupt a fault.
  if (!all.empty() && all.back().label == current_.label && all.back().to_us == current_.from_us)
    all.back().to_us = end_us;
  else
    all.push_back({current_.from_us, end_us, current_.label});
  return all;
}

}  // namespace paxoscope
