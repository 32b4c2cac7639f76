#include "swarm/trapped_case.h"

#include <optional>

#include "fuzzing/assertion_trap.h"
#include "swarm/swarm_play.h"

namespace paxoscope {

SwarmResult play_trapped_case(const Protocol<Command>& protocol, const SwarmCase& drawn,
                              const SwitchSet& switches) {
  std::optional<SwarmPlay> play;  // It stays empty if starting a server fails the assertion.
  SwarmResult result;
  const std::optional<std::string> assertion =
      trap_assertion([&] { result = play.emplace(protocol, drawn, switches).play(); });
  if (!assertion) return result;
  if (play) result = play->take_result();
  if (!result.failure)
    result.failure = SwarmFailure{.check = kFailedAssertion,
                                  .text = "an assertion failed at " + *assertion,
                                  .at_us = result.simulated_us,
                                  .event = result.events};
  return result;
}

}  // namespace paxoscope
