// Randomized per-server settings. Real clusters are configured one server at a time, so a protocol must not
// assume that its peers have its own timeout, disk or options.
#pragma once

#include <cstdint>
#include <string>

#include "swarm/swarm_case.h"
#include "world/world_config.h"

namespace paxoscope {

/// Gives the servers of about half of all seeds their own settings, as far as `options` allow. It uses its
/// own random numbers, so the rest of a case does not depend on it.
void vary_servers(uint64_t seed, const DrawOptions& options, WorldConfig& world);

/// Makes the settings valid for a scenario file after a change to the cluster: it drops those of servers that
/// are gone, keeps a voter, and keeps the heartbeat interval below every election timeout.
void repair_server_settings(WorldConfig& world);

/// Returns the longest election timeout of any server.
TimeUs longest_election_timeout_us(const WorldConfig& world);
/// Returns the longest time that a write takes on any server.
TimeUs longest_write_us(const WorldConfig& world);

/// Returns, for example, "election timeout 800 ms, PreVote on"; empty if the server has no setting of its
/// own.
std::string describe_server_settings(const ServerSettings& settings);

}  // namespace paxoscope
