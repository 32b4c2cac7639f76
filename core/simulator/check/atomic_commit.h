// Which of the built-in invariants apply to a protocol.
#pragma once

#include <cstdint>

#include "kinds/kinds.h"

namespace paxoscope {

enum class CheckId : uint8_t;  // check/checker.h

/// Returns whether the protocol's kind lists the invariant, and its traits do not exclude it.
bool invariant_applies(CheckId id, const ProtocolInfo& protocol);

}  // namespace paxoscope
