// Removes the settings that a protocol ignores, so that a generated scenario does not warn about its own
// keys.
#pragma once

#include "replica/protocol_info.h"
#include "world/world_config.h"

namespace paxoscope {

/// Returns whether another member's priority beats the head start that the first leader is given.
bool first_leader_is_outranked(const WorldConfig& world);

bool has_optimization(const ProtocolInfo& protocol, std::string_view id);

/// Returns `world` with those settings at their defaults. Some of them also shift the simulator's timers, so
/// the result need not play exactly as `world` does.
WorldConfig without_ignored_settings(WorldConfig world, const ProtocolInfo& protocol);

}  // namespace paxoscope
