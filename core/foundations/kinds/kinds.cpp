#include "kinds/kinds.h"

#include <algorithm>

#include "view/observation.h"

namespace paxoscope {
namespace {

/// A protocol that names no kind, or a trace of an unknown protocol, gives only these traits.
const ProtocolKind& kind_from_traits(bool has_log, bool decides_one_value, bool is_signed) {
  if (is_signed) return kByzantineLogKind;
  if (!has_log) return kRegisterKind;
  return decides_one_value ? kSingleValueKind : kReplicatedLogKind;
}

}  // namespace

const ProtocolKind& kind_of(const ProtocolInfo& protocol) {
  if (protocol.kind != nullptr) return *protocol.kind;
  const ProtocolTraits& traits = protocol.traits;
  return kind_from_traits(traits.has_log, traits.decides_one_value, traits.signs_messages);
}

const ProtocolKind& kind_of(const Observation& seen) {
  if (seen.kind != nullptr) return *seen.kind;
  return kind_from_traits(seen.has_log, seen.decides_one_value, seen.byzantine.is_signed);
}

bool lists_invariant(const ProtocolKind& kind, std::string_view id) {
  const std::span<const char* const> listed = kind.built_in_invariants;
  return std::find(listed.begin(), listed.end(), id) != listed.end();
}

const ProtocolKind& signing_kind_of(const ProtocolInfo& protocol) {
  return lists_invariant(kind_of(protocol), "no-forgery") ? kind_of(protocol) : kByzantineLogKind;
}

bool uses_certificates(const ProtocolKind& kind) {
  return lists_invariant(kind, "one-certificate");
}

bool leaders_may_lack_entries(const ProtocolInfo& protocol) {
  return protocol.traits.signs_messages && !lists_invariant(signing_kind_of(protocol), "leader-complete");
}

uint32_t servers_per_fault(const ProtocolInfo& protocol) {
  return protocol.traits.signs_messages ? kind_of(protocol).servers_per_liar : kServersPerCrash;
}

}  // namespace paxoscope
