#include "check/atomic_commit.h"

#include "check/checker.h"

namespace paxoscope {

bool invariant_applies(CheckId id, const ProtocolInfo& protocol) {
  return applies(id, protocol.traits) && lists_invariant(kind_of(protocol), check_info(id).id);
}

}  // namespace paxoscope
