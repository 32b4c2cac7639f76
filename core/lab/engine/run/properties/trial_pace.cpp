#include "engine/run/properties/trial_pace.h"

#include <algorithm>

#include "world/connectivity.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

ServerSet servers_connected_to(const Connectivity& network, ServerId server) {
  ServerSet connected = server_bit(server);
  for (ServerSet before = 0; before != connected;) {
    before = connected;
    for (const ServerId id : servers_in(network.running()))
      if ((network.heard_by(id) & connected) != 0) connected |= network.heard_by(id);
  }
  return connected;
}

/// Returns an interval of about `usual_us` that never keeps step with the flapping. Otherwise every attempt
/// could fall into an outage.
TimeUs retry_interval_us(TimeUs usual_us, TimeUs flap_us) {
  if (flap_us == 0) return usual_us;
  const TimeUs cycle_us = 2 * flap_us;
  if (cycle_us > 4 * usual_us) return std::max(usual_us, cycle_us / 16);
  return usual_us / cycle_us * cycle_us +
         cycle_us * 382 / 1000;  // The golden section spreads the phases best.
}

}  // namespace

TrialPace trial_pace(const World& world, ServerId server) {
  constexpr TimeUs kTimeoutsPerRetry = 3;
  constexpr uint64_t kEventsPerLink = 800, kMinEventLimit = 20'000, kMaxEventLimit = 60'000;
  const WorldConfig& config = world.config();
  const Connectivity network(world);
  const ServerSet servers = server == 0 ? network.running() : servers_connected_to(network, server);
  TrialPace pace;
  TimeUs timeout_us = config.election_timeout_us, disk_us = 0, usual_disk_us = 0, latency_us = 0, flap_us = 0;
  for (const World::Host& from : world.hosts()) {
    if (!contains(servers, from.id)) continue;
    timeout_us = std::max(timeout_us, settings_of(config, identity_of(from.id)).election_timeout_us);
    disk_us = std::max(disk_us, world.disk_latency(from).max_us);
    if (from.disk.slow_us() == 0) usual_disk_us = std::max(usual_disk_us, world.disk_latency(from).max_us);
    for (const World::Host& to : world.hosts()) {
      if (from.id == to.id || !contains(servers, to.id) || !link_works(world, from.id, to.id)) continue;
      const World::Link& link = world.link(from.id, to.id);
      latency_us = std::max(latency_us, link.latency.max_us);
      flap_us = std::max(flap_us, link.flap_us);
      pace.loses |= link.loss_permille > 0;
    }
  }
  const TimeUs round_trip_us = 2 * latency_us + disk_us;
  // A slow link need not be on the path of a request, so it must not delay the next attempt.
  const TimeUs usual_retry_us = std::max(kTimeoutsPerRetry * timeout_us, config.resend_us);
  pace.retry_us = retry_interval_us(usual_retry_us, flap_us);
  // One phase of a flapping link must pass neither for a stall nor for stability.
  pace.min_period_us = std::max(usual_retry_us, flap_us) / kTimeoutsPerRetry;
  pace.period_us = std::max(pace.min_period_us, round_trip_us);
  pace.prompt_us = std::max(timeout_us, 4 * (2 * latency_us + usual_disk_us));
  pace.flaps = flap_us > 0;
  const uint64_t hosts = world.hosts().size();
  pace.max_events = std::clamp(kEventsPerLink * hosts * hosts, kMinEventLimit, kMaxEventLimit);
  return pace;
}

}  // namespace paxoscope
