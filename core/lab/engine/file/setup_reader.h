// Reads the keys that place and configure individual servers: regions, [[server]] tables and initial logs.
#pragma once

#include "engine/file/step_reader.h"

namespace paxoscope {

inline constexpr TimeUs kMinLinkLatencyUs = 100;
inline constexpr TimeUs kMinElectionTimeoutUs = 5'000;
/// The upper bound of latencies and timeouts.
inline constexpr TimeUs kMaxDelayUs = 60'000'000;
inline constexpr uint32_t kMaxJitterPermille = 900;
inline constexpr uint32_t kMaxCheckpointInterval = 128;
inline constexpr uint32_t kMaxWatermarkWindow = 2 * kMaxCheckpointInterval;
/// By Topology.
inline constexpr std::string_view kTopologyNames[] = {"mesh", "chain", "star"};

/// Reads "10ms" or ["8ms", "12ms"]. Returns nothing if the key is absent or has an error, which it reports.
std::optional<LatencyConfig> read_latency(TomlReader& reader, const TomlNode& table, std::string_view key,
                                          TimeUs min_us);

/// Gives each log to the server with its name. Returns false, and changes nothing, unless all have one.
bool move_to_named_servers(std::vector<InitialLog>& logs, const std::vector<std::string>& names);

/// Reads [[region]], [[server]], `heartbeat` and `logs` in [cluster], and `jitter` and `topology` in
/// [network]. The servers, the members and the election timeout must have been read.
void read_setup(StepReader& source, const TomlNode& root);

}  // namespace paxoscope
