// How the invariants of a replicated log apply to atomic commit, whose log holds one outcome per transaction.
#pragma once

#include <cstdint>

#include "replica/protocol_info.h"

namespace paxoscope {

enum class CheckId : uint8_t;  // check/checker.h

/// Returns whether the protocol solves atomic commit rather than consensus. Such a protocol has a fixed
/// coordinator instead of a leader, needs every server's vote, and may block while one server is down.
inline bool is_atomic_commit(const ProtocolInfo& protocol) {
  return protocol.has_rule("T1");
}

/// Returns whether the invariant is meaningful for this protocol, and should be listed for it.
bool invariant_applies(CheckId id, const ProtocolInfo& protocol);

}  // namespace paxoscope
