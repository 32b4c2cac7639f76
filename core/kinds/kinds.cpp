#include "kinds/kinds.h"

#include "view/observation.h"

namespace paxoscope {
namespace {

/// Programs written before there were kinds, and traces of unknown protocols, give only these two traits.
const ProtocolKind& kind_from_traits(bool has_log, bool decides_one_value) {
  if (!has_log) return kRegisterKind;
  return decides_one_value ? kSingleValueKind : kReplicatedLogKind;
}

}  // namespace

const ProtocolKind& kind_of(const ProtocolInfo& protocol) {
  if (protocol.kind != nullptr) return *protocol.kind;
  return kind_from_traits(protocol.traits.has_log, protocol.traits.decides_one_value);
}

const ProtocolKind& kind_of(const Observation& seen) {
  if (seen.kind != nullptr) return *seen.kind;
  return kind_from_traits(seen.has_log, seen.decides_one_value);
}

}  // namespace paxoscope
