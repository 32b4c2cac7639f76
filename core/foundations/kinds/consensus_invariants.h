// The built-in invariants of consensus, which a replicated log and a single value share.
#pragma once

namespace paxoscope {

inline constexpr const char* kConsensusInvariants[] = {
    "decided-agree",   "decided-grow",     "decided-once",    "decided-proposed", "decided-durable",
    "one-leader",      "leader-complete",  "promises-grow",   "facts-hold",       "sealed-kept",
    "snapshots-agree", "resolved-decided", "cancelled-never", "applied-once",     "failed-never",
    "stores-agree",    "reads-fresh",      "linearizable"};

}  // namespace paxoscope
