// The kind of OmniPaxos, Raft, Multi-Paxos and Viewstamped Replication.
#include "kinds/consensus_invariants.h"
#include "kinds/kinds.h"

namespace paxoscope {

constinit const ProtocolKind kReplicatedLogKind{.name = "replicated log",
                                                .elects_leaders = true,
                                                .built_in_invariants = kConsensusInvariants,
                                                .legend = {.crown = "leader",
                                                           .hollow_crown = "old leader",
                                                           .ring = "election timeout",
                                                           .dot = "heartbeat",
                                                           .refusal = "rejection",
                                                           .decision = "decision",
                                                           .transfer = "log segment or snapshot"}};

}  // namespace paxoscope
