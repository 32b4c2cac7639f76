// The kind of PBFT: a replicated log that stays correct although some of its servers lie.
#include "kinds/consensus_invariants.h"
#include "kinds/kinds.h"

namespace paxoscope {

constinit const ProtocolKind kByzantineLogKind{.name = "Byzantine fault-tolerant log",
                                               .elects_leaders = true,
                                               .built_in_invariants = kConsensusInvariants,
                                               .legend = {.crown = "primary",
                                                          .hollow_crown = "old primary",
                                                          .ring = "view-change timeout",
                                                          .dot = "status",
                                                          .decision = "commit",
                                                          .transfer = "state transfer"}};

}  // namespace paxoscope
