// Changes to a scenario's setup, as the lab's Setup panel makes them. The interface may not include
// world/, so this header also gives it the queries on a WorldConfig.
#pragma once

#include <string>
#include <string_view>

#include "engine/file/scenario.h"
#include "world/describe_names.h"
#include "world/initial_logs.h"
#include "world/placement.h"

namespace paxoscope {

enum class NetworkPreset : uint8_t { lan, three_regions, chain, star };

/// Returns the preset that `world` resembles. Any set of regions counts as `three_regions`.
NetworkPreset network_preset(const WorldConfig& world);
/// Replaces the regions and the topology. `three_regions` also raises an election timeout that is too short
/// for its round trips.
void apply_preset(WorldConfig& world, NetworkPreset preset);
/// Makes the first `members` servers the first configuration, followed by `spares` more.
void set_cluster_size(WorldConfig& world, uint32_t members, uint32_t spares);
/// Returns the cluster size for a lab that switches to `protocol`: four, if the protocol could tolerate no
/// Byzantine server in `world`, or else 0 to keep the size.
uint32_t size_for_protocol(const WorldConfig& world, std::string_view protocol);
/// Moves a server to the region at `position`.
void move_to_region(WorldConfig& world, ServerId id, size_t position);
/// Removes the last clients, or adds copies of the last one.
void set_client_count(WorldConfig& world, uint32_t count);
/// Removes the servers outside `servers` from `action`. Returns false if nothing is left of it.
bool restrict_action(Action& action, ServerSet servers);
/// Returns whether `edited` has typed logs or terms, and not the same ones as `before`.
bool has_new_logs(const WorldConfig& before, const WorldConfig& edited);

/// Returns the TOML of `scenario` with `world` as its setup and `protocol` as its first protocol. The script
/// keeps its faults, except those that name a removed server. It loses the user's steps, and the narration,
/// questions and expectations, which describe the original run. Fails with the loader's message if the result
/// is invalid.
Result<std::string> rewrite_setup(const Scenario& scenario, const WorldConfig& world,
                                  const std::string& protocol);
/// Reads what rewrite_setup() returned. The scenario keeps `id`, and links to its runs store `source`.
Result<Scenario> load_edited_scenario(const std::string& source, const std::string& id);

}  // namespace paxoscope
