// Keeps a drawn workload within what the protocol's replication can carry.
#pragma once

#include "replica/protocol_info.h"
#include "world/world_config.h"

namespace paxoscope {

/// Without pipelining, a follower receives at most `message_entries` entries in each round trip. A leader
/// that commits without that follower can append faster, and the follower would then never catch up, although
/// nothing is wrong. This slows the clients to half of that rate. It changes nothing in any other
/// configuration.
void pace_clients(WorldConfig& config, const ProtocolInfo& protocol);

}  // namespace paxoscope
