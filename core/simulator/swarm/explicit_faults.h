// Replaces a case's random loss and duplication with faults on single messages.
//
// The world draws losses, latencies, client operations and timeouts from one stream of random numbers.
// Without the losses all later draws differ, so no replacement is certain to fail. These are candidates to be
// played.
#pragma once

#include <cstdint>
#include <vector>

#include "swarm/message_fault.h"
#include "swarm/swarm.h"
#include "swarm/swarm_case.h"

namespace paxoscope {

/// Returns whether the setup, a fault or the script loses or duplicates messages at random.
bool has_random_message_faults(const SwarmCase& played);

/// Returns the case whose script is all that was done in `result`, up to its failure.
SwarmCase as_scripted_case(SwarmCase played, const SwarmResult& result);

/// Returns whether a scenario file has enough steps for the actions of this run.
bool fits_scenario_file(const SwarmResult& result);

/// How closely a candidate follows the original run.
enum class Imitation : uint8_t {
  fates,     ///< It loses and duplicates the same messages.
  arrivals,  ///< It also delays each message until its original arrival, which takes many more actions.
};

/// Returns a case like `original` that has MessageFaults instead of random loss and duplication. `messages`
/// is the record of playing `original`. The first attempts keep every fault, and later ones vary ever more.
SwarmCase with_explicit_faults(const SwarmCase& original, const std::vector<SentMessage>& messages,
                               Imitation imitation, uint32_t attempt);

}  // namespace paxoscope
