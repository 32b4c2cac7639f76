#include "check/atomic_commit.h"

#include <algorithm>

#include "check/checker.h"

namespace paxoscope {

bool invariant_applies(CheckId id, const ProtocolInfo& protocol) {
  const std::span<const char* const> listed = kind_of(protocol).built_in_invariants;
  const std::string_view wanted = check_info(id).id;
  return std::find(listed.begin(), listed.end(), wanted) != listed.end() && applies(id, protocol.traits);
}

}  // namespace paxoscope
