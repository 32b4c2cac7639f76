// Turns the recorded lives of futures into text: each stage, and why the outcome is certain or not yet.
#pragma once

#include <cstdint>
#include <vector>

#include "view/observation.h"

namespace paxoscope {

class World;
struct LifeRecord;  // world/future_lives.h

/// Fills in the server, the attempts and the verdict of `life`. `by_majorities` says what a quorum is called.
void describe_stages(const LifeRecord& record, const Observation& seen, bool by_majorities, FutureLife& life);

/// What shows that a cancelled entry can never be decided.
enum class CancellationProof : uint8_t { other, later_proposal_decided, higher_log_accepted };
CancellationProof proof_of(const LifeStage& cancellation);

/// Describes the lives that `world` keeps, oldest first. `seen` must already describe the world's servers.
std::vector<FutureLife> describe_lives(const World& world, const Observation& seen);

}  // namespace paxoscope
