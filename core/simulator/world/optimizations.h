// Resolves which of a protocol's optimizations a simulation uses.
#pragma once

#include <string_view>
#include <vector>

#include "replica/protocol_info.h"
#include "replica/textbook.h"
#include "world/world_config.h"

namespace paxoscope {

/// The optimizations that the simulator, the checker and the fuzzer must know about, in any protocol that has
/// them.
namespace optimization_id {
/// While it is off, a crash loses the decided index and the state machine.
inline constexpr std::string_view kStoredCommitIndex = "stored_commit_index";
/// While it is off, a new leader commits nothing until a client sends it a write.
inline constexpr std::string_view kNoOp = "no_op";
/// While it is off, repairing a log takes a round trip for each entry.
inline constexpr std::string_view kRejectionHint = "rejection_hint";
/// While it is off, a follower's entries advance by at most one message in each round trip.
inline constexpr std::string_view kPipelining = "pipelining";
/// While it is off, the first leader is preferred only at its first start, as the only candidate.
inline constexpr std::string_view kLeaderPriority = "leader_priority";
/// While it is off, the heartbeat rounds of all servers start together.
inline constexpr std::string_view kStaggeredRounds = "staggered_rounds";
/// While it is off, only servers with a link to the leader get proposals decided.
inline constexpr std::string_view kRelays = "relays";
/// While it is off, an idle leader that was overtaken may learn so only when the network heals.
inline constexpr std::string_view kOrphanReports = "orphan_reports";
}  // namespace optimization_id

/// Returns whether the protocol has optimizations for textbook mode to turn off.
bool has_textbook_mode(const ProtocolInfo& protocol);
bool is_enabled(const WorldConfig& config, std::string_view optimization_id);
/// Returns whether the protocol has this optimization and the simulation runs without it.
bool runs_without(const WorldConfig& config, const ProtocolInfo& protocol, std::string_view optimization_id);
/// Returns the value of ReplicaOptions::optimizations.
SwitchSet optimization_set(const WorldConfig& config, const ProtocolInfo& protocol);
/// Returns the optimizations that are on, in the protocol's order.
std::vector<const OptimizationInfo*> enabled_optimizations(const WorldConfig& config,
                                                           const ProtocolInfo& protocol);

}  // namespace paxoscope
