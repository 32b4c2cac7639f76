// How a Byzantine server can alter each of PBFT's messages. It signs only with its own key, so whatever it
// needs from anybody else is either copied or visibly forged.
#pragma once

#include <vector>

#include "base/result.h"
#include "pbft/messages.h"
#include "replica/byzantine_support.h"

namespace paxoscope::pbft {

/// Returns the lies that apply to the message, in the order of LieKind.
std::vector<LieKind> possible_lies(const Body& body);
/// Returns the altered message, or an error that says why the lie does not apply.
Result<Body> tell_lie(const Body& body, const Lie& lie, const LiarMeans& means);

}  // namespace paxoscope::pbft
