// The standard kinds of protocol, and how to find the kind of a protocol or an observation.
#pragma once

#include "replica/protocol_info.h"
#include "replica/protocol_kind.h"

namespace paxoscope {

/// Servers agree on a growing sequence of entries, which a leader orders.
extern const ProtocolKind kReplicatedLogKind;
/// Servers choose one value, for good. The simulator sees a log with room for one entry.
extern const ProtocolKind kSingleValueKind;
/// Servers emulate shared read/write registers, without consensus.
extern const ProtocolKind kRegisterKind;
/// Servers commit each transaction everywhere or nowhere. The simulator sees a log of outcomes.
extern const ProtocolKind kAtomicCommitKind;
/// Servers agree on a log of signed requests although some of them lie, and clients compare their replies.
extern const ProtocolKind kByzantineLogKind;

/// Returns the kind that the protocol names. If it names none, the kind follows from its traits.
const ProtocolKind& kind_of(const ProtocolInfo& protocol);
/// Returns the kind of the observed protocol, in the same way.
const ProtocolKind& kind_of(const Observation& seen);

/// Returns whether the built-in invariant with this ID is meaningful for the kind.
bool lists_invariant(const ProtocolKind& kind, std::string_view id);
/// Returns the kind that selects a signing protocol's checks. A kind that does not list Unforgeability was
/// not written for signatures, so kByzantineLogKind takes its place.
const ProtocolKind& signing_kind_of(const ProtocolInfo& protocol);
/// Returns whether a quorum's certificate, and not a leader's log, settles which request an index holds.
bool uses_certificates(const ProtocolKind& kind);
/// Returns whether a new leader may lack committed entries, so that Leader Completeness does not apply.
bool leaders_may_lack_entries(const ProtocolInfo& protocol);

/// A cluster that tolerates f crashes has 2f + 1 servers.
inline constexpr uint32_t kServersPerCrash = 2;
/// Returns how many servers the protocol needs for each fault that it tolerates, besides the first server.
uint32_t servers_per_fault(const ProtocolInfo& protocol);

}  // namespace paxoscope
