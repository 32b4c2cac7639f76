#include "check/atomic_commit.h"

#include <algorithm>

#include "check/checker.h"

namespace paxoscope {

bool invariant_applies(CheckId id, const ProtocolInfo& protocol) {
  const std::string_view name = check_info(id).id;
  const std::span<const char* const> further = protocol.further_invariants;
  return applies(id, protocol.traits) && (lists_invariant(kind_of(protocol), name) ||
                                          std::find(further.begin(), further.end(), name) != further.end());
}

}  // namespace paxoscope
