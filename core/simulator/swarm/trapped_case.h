// Plays a fuzzer's case so that a failed assertion is reported with its run, instead of ending the program.
#pragma once

#include "swarm/swarm.h"

namespace paxoscope {

/// The SwarmFailure::check of a failed PAXO_ASSERT. No scenario can expect it, because playing the run
/// aborts.
inline constexpr const char* kFailedAssertion = "assertion";

/// Like play_case(), but a failed assertion is a failure of the case. The memory of its event may leak.
SwarmResult play_trapped_case(const Protocol<Command>& protocol, const SwarmCase& drawn,
                              const SwitchSet& switches);

}  // namespace paxoscope
