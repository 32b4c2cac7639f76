// Draws the cases in which servers lie, and makes them smaller.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "swarm/swarm_case.h"

namespace paxoscope {

/// Draws a cluster with fixed members, its liars, its clients and its faults. The case's script marks the
/// liars at time 0. Progress is required only if the protocol tolerates that many. `profile` is a valid
/// SwarmProfile::id. Fails if no server would be correct.
Result<SwarmCase> draw_byzantine_case(uint64_t seed, std::string_view profile, const DrawOptions& options);

/// Returns the servers that the case marks as Byzantine.
ServerSet liars_of(const SwarmCase& drawn);

/// Returns variants of a case with fewer servers or fewer liars, the smallest cluster first. If the case has
/// at most f liars, so has each variant.
std::vector<SwarmCase> smaller_byzantine_clusters(const SwarmCase& drawn);

}  // namespace paxoscope
