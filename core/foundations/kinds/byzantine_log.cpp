// The kind of PBFT: a replicated log that stays correct although some of its servers lie.
#include "kinds/kinds.h"

namespace paxoscope {
namespace {

// A new primary need not hold the committed entries, and a faulty one may order a request twice. So neither
// leader-complete nor decided-once is listed.
constexpr const char* kByzantineInvariants[] = {
    "no-forgery",       "one-certificate", "reply-correct", "decided-agree", "decided-grow",
    "decided-proposed", "decided-durable", "one-leader",    "promises-grow", "facts-hold",
    "snapshots-agree",  "applied-once",    "stores-agree",  "linearizable"};

constexpr InvariantWording kByzantineWordings[] = {
    {"decided-agree", "Agreement", "correct servers execute the same requests",
     "No two correct servers ever execute different requests at the same index."},
    {"decided-grow", "Integrity", "an executed request stays executed",
     "The index up to which a correct server has durably executed requests never decreases."},
    {"decided-proposed", "Validity", "only signed requests are executed",
     "Every request that a correct server executes is a null request, or exactly what a client signed."},
    {"decided-durable", "Durability", "executed requests are on enough correct disks",
     "A request executes only after q − b correct servers have it on disk, where q is the quorum size and b "
     "servers are Byzantine."},
    {"one-leader", "One Primary", "at most one correct primary per view",
     "No two correct servers act as the primary of the same view."},
    {"promises-grow", "Monotonic Views", "no correct server returns to an earlier view",
     "A correct server never returns to an earlier view, even after a crash."}};

}  // namespace

constinit const ProtocolKind kByzantineLogKind{.name = "Byzantine fault-tolerant log",
                                               .elects_leaders = true,
                                               .built_in_invariants = kByzantineInvariants,
                                               .wordings = kByzantineWordings,
                                               .clients = {.always_has_sessions = true},
                                               .legend = {.crown = "primary",
                                                          .hollow_crown = "old primary",
                                                          .ring = "view-change timeout",
                                                          .dot = "status",
                                                          .decision = "commit",
                                                          .transfer = "state transfer"},
                                               .has_checkpoints = true,
                                               .exceeds_model_checker = true};

}  // namespace paxoscope
