#include "world/placement.h"

#include <algorithm>

#include "view/server_names.h"

namespace paxoscope {

TimeUs signing_client_timeout(const WorldConfig& config) {
  // A request takes five message delays, and three disk writes on the way.
  const TimeUs round_trip_us = 5 * config.latency.max_us + 3 * config.disk.max_us;
  return std::max(2 * config.election_timeout_us, 2 * round_trip_us);
}

size_t region_of(const WorldConfig& config, ServerId id) {
  size_t position = 0;
  while (position + 1 < config.regions.size() && !contains(config.regions[position].servers, id)) ++position;
  return position;
}

TimeUs region_latency_us(const WorldConfig& config, size_t one, size_t other) {
  const std::vector<TimeUs>& latencies = config.regions[std::max(one, other)].latency_us;
  const size_t earlier = std::min(one, other);
  return earlier < latencies.size() ? latencies[earlier] : config.latency.max_us;
}

LatencyConfig link_latency(const WorldConfig& config, ServerId from, ServerId to) {
  LatencyConfig latency = config.latency;
  const size_t source = region_of(config, from), target = region_of(config, to);
  if (source != target) latency.min_us = latency.max_us = region_latency_us(config, source, target);
  latency.min_us -= latency.min_us * config.jitter_permille / 1000;
  latency.max_us += latency.max_us * config.jitter_permille / 1000;
  return latency;
}

bool has_link(const WorldConfig& config, ServerId from, ServerId to) {
  if (config.topology == Topology::mesh || from == to) return true;
  const ServerId low = std::min(from, to), high = std::max(from, to);
  if (config.topology == Topology::star) return low == config.servers.front();
  return std::none_of(config.servers.begin(), config.servers.end(),
                      [&](ServerId id) { return low < id && id < high; });
}

const char* server_code_features(const WorldConfig& config) {
  for (const ServerSettings& server : config.server_settings)
    if (server.pre_vote.value_or(false)) return "prevote loyal-followers";
  return "";
}

ServerSettings settings_of(const WorldConfig& config, ServerId id) {
  for (const ServerSettings& settings : config.server_settings)
    if (settings.id == id) return settings;
  return {.id = id};
}

ServerSet standing_learners(const WorldConfig& config) {
  ServerSet learners = 0;
  for (const ServerSettings& settings : config.server_settings)
    if (settings.learner) learners |= server_bit(settings.id);
  return learners;
}

ServerSet first_members(const WorldConfig& config, bool reconfigures) {
  return set_of(config.members.empty() || !reconfigures ? config.servers : config.members);
}

void match_disks(WorldConfig& config) {
  DiskConfig& disk = config.disk;
  if (config.server_settings.empty()) return;
  if (disk.min_us == 0 && disk.max_us == kNegligibleDiskUs && !disk.torn && !disk.values_first)
    disk.max_us = 0;
  if (disk.max_us == 0 && config.writes_take_time()) disk.max_us = kNegligibleDiskUs;
}

void resize_cluster(WorldConfig& config, uint32_t count) {
  config.servers.clear();
  for (ServerId id = 1; id <= count; ++id) config.servers.push_back(id);
  std::erase_if(config.members, [&](ServerId id) { return id > count; });
  if (config.first_leader > count) config.first_leader = 0;
  for (ClientConfig& client : config.clients) client.server = (client.server - 1) % count + 1;
  if (!config.priorities.empty()) config.priorities.resize(count);
  config.read_quorum = config.write_quorum = 0;
  config.roles = {};
  config.names = resize_server_names(std::move(config.names), count);
  std::erase_if(config.initial_logs, [&](const InitialLog& log) { return log.server > count; });
  std::erase_if(config.server_settings, [&](const ServerSettings& settings) { return settings.id > count; });
  if ((first_members(config) & ~standing_learners(config)) == 0)
    for (ServerSettings& settings : config.server_settings) settings.learner = false;

  if (config.regions.empty()) return;
  ServerSet unplaced = set_of(config.servers);
  for (Region& region : config.regions) {
    region.servers &= unplaced;
    unplaced &= ~region.servers;
  }
  const auto smaller = [](const Region& a, const Region& b) {
    return count_of(a.servers) < count_of(b.servers);
  };
  for (const ServerId id : servers_in(unplaced))
    std::min_element(config.regions.begin(), config.regions.end(), smaller)->servers |= server_bit(id);
}

}  // namespace paxoscope
