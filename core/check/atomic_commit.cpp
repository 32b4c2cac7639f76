#include "check/atomic_commit.h"

#include "check/checker.h"

namespace paxoscope {

bool invariant_applies(CheckId id, const ProtocolInfo& protocol) {
  if (!is_atomic_commit(protocol)) return applies(id, protocol.traits);
  switch (id) {
    case CheckId::decided_agree:
    case CheckId::decided_grow:
    case CheckId::decided_proposed:
    case CheckId::decided_durable:
    case CheckId::applied_once:
    case CheckId::failed_never:
    case CheckId::stores_agree:
    case CheckId::linearizable:
      return true;
    default:
      return false;
  }
}

}  // namespace paxoscope
