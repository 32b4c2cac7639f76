#include "swarm/server_variation.h"

#include <algorithm>

#include "base/text.h"
#include "view/describe_text.h"
#include "view/observation.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

constexpr TimeUs kMaxTimeoutRatio = 8;
constexpr TimeUs kMinHeartbeatUs = 1'000;

TimeUs shortest_election_timeout_us(const WorldConfig& world) {
  TimeUs shortest_us = world.election_timeout_us;
  for (const ServerSettings& server : world.server_settings)
    if (server.election_timeout_us != 0) shortest_us = std::min(shortest_us, server.election_timeout_us);
  return shortest_us;
}

/// The cluster's timeout is long enough for its network, so a server's own is only ever longer.
void vary_timeouts(Rng& rng, WorldConfig& world) {
  for (ServerSettings& server : world.server_settings) {
    // A server with a long timeout seldom wins an election, so the first leader gets one more often.
    if (!rng.chance_permille(server.id == world.first_leader ? 700 : 400)) continue;
    server.election_timeout_us = world.election_timeout_us * draw_log(rng, 11, 10 * kMaxTimeoutRatio) / 10;
  }
}

/// A disk is anything from instant to as slow as an election timeout.
void vary_disks(Rng& rng, const DrawOptions& options, WorldConfig& world) {
  const TimeUs slowest_us =
      options.elections_write ? world.election_timeout_us / 4 : world.election_timeout_us;
  for (ServerSettings& server : world.server_settings) {
    if (!rng.chance_permille(400)) continue;
    const TimeUs max_us = rng.chance_permille(200) ? 0 : draw_log(rng, slowest_us / 16, slowest_us);
    server.disk_latency = LatencyConfig{max_us * rng.between(0, 100) / 100, max_us};
  }
}

}  // namespace

void vary_servers(uint64_t seed, const DrawOptions& options, WorldConfig& world) {
  Rng rng(seed ^ 0x73657474696e6773ull);
  if (!rng.chance_permille(500)) return;
  for (const ServerId id : world.servers) world.server_settings.push_back({.id = id});
  if (rng.chance_permille(600) && options.server_timeouts) vary_timeouts(rng, world);
  if (rng.chance_permille(500) && options.server_disks) vary_disks(rng, options, world);
  if (rng.chance_permille(400) && options.server_pre_vote)
    for (ServerSettings& server : world.server_settings)
      if (rng.chance_permille(500)) server.pre_vote = rng.chance_permille(500);
  if (rng.chance_permille(300) && options.learners)
    for (ServerSettings& server : world.server_settings) server.learner = rng.chance_permille(300);
  if (rng.chance_permille(600) && options.heartbeats)
    world.heartbeat_us = std::max(kMinHeartbeatUs, world.election_timeout_us * rng.between(10, 40) / 100);
  repair_server_settings(world);
}

void repair_server_settings(WorldConfig& world) {
  const ServerSet members = first_members(world);
  const bool has_voter = (members & ~standing_learners(world)) != 0;
  for (ServerSettings& server : world.server_settings)
    if (!has_voter || !contains(members, server.id) || server.id == world.first_leader)
      server.learner = false;
  std::erase_if(world.server_settings, [&](const ServerSettings& server) {
    const bool differs =
        server.disk_latency || server.election_timeout_us != 0 || server.pre_vote || server.learner;
    return !differs || !contains(set_of(world.servers), server.id);
  });
  if (world.heartbeat_us >= shortest_election_timeout_us(world)) world.heartbeat_us = 0;
}

TimeUs longest_election_timeout_us(const WorldConfig& world) {
  TimeUs longest_us = world.election_timeout_us;
  for (const ServerSettings& server : world.server_settings)
    longest_us = std::max(longest_us, server.election_timeout_us);
  return longest_us;
}

TimeUs longest_write_us(const WorldConfig& world) {
  TimeUs longest_us = world.disk.max_us;
  for (const ServerSettings& server : world.server_settings)
    if (server.disk_latency) longest_us = std::max(longest_us, server.disk_latency->max_us);
  return longest_us;
}

std::string describe_server_settings(const ServerSettings& settings) {
  std::string text;
  const auto add = [&](const std::string& setting) { text += concat(text.empty() ? "" : ", ", setting); };
  if (settings.election_timeout_us != 0) add("election timeout " + time_label(settings.election_timeout_us));
  if (const auto& disk = settings.disk_latency)
    add(disk->max_us == 0 ? "instant disk"
                          : concat("disk ", time_label(disk->min_us), " to ", time_label(disk->max_us)));
  if (settings.pre_vote) add(*settings.pre_vote ? "PreVote on" : "PreVote off");
  if (settings.learner) add("learner");
  return text;
}

}  // namespace paxoscope
