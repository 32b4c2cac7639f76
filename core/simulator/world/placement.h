// What a WorldConfig implies for one server or one link: region, latency, and per-server settings.
#pragma once

#include <cstddef>

#include "world/world_config.h"

namespace paxoscope {

/// Returns how long a client of a signing protocol waits before it retransmits, unless a scenario says
/// otherwise.
TimeUs signing_client_timeout(const WorldConfig& config);

inline constexpr size_t kMaxRegions = 6;
inline constexpr size_t kMaxRegionNameBytes = 24;

/// Returns the position of the server's region. A server that no region lists, such as a spare added during
/// the run, is in the last one. Returns 0 if there are no regions.
size_t region_of(const WorldConfig& config, ServerId id);
/// Returns the one-way latency between two different regions.
TimeUs region_latency_us(const WorldConfig& config, size_t one, size_t other);
/// Returns the range from which a link's latency is drawn at the start of the run, jitter included.
LatencyConfig link_latency(const WorldConfig& config, ServerId from, ServerId to);
/// Returns whether the topology links these two servers.
bool has_link(const WorldConfig& config, ServerId from, ServerId to);

/// Returns the server's own settings, which are all unset if it has none.
ServerSettings settings_of(const WorldConfig& config, ServerId id);
/// Returns the pseudo-code features (view/pseudo_code.h) that the settings of single servers turn on.
const char* server_code_features(const WorldConfig& config);
/// Returns the servers that are configured as learners.
ServerSet standing_learners(const WorldConfig& config);
/// Returns the members of the first configuration, learners included. A protocol that does not reconfigure
/// has no spares.
ServerSet first_members(const WorldConfig& config, bool reconfigures = true);

inline constexpr TimeUs kNegligibleDiskUs = 1;

/// Disks are asynchronous on all servers or on none. If only some servers have a disk latency, this gives
/// the others one of at most a microsecond; it takes that latency back when no server needs it.
void match_disks(WorldConfig& config);

/// Changes the cluster to the servers 1..count. Settings of removed servers are dropped, their clients move
/// to other servers, and new servers join the smallest region.
void resize_cluster(WorldConfig& config, uint32_t count);

}  // namespace paxoscope
