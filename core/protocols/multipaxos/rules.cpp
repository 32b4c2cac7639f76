#include "multipaxos/rules.h"

namespace paxoscope::multipaxos {

namespace {

constexpr RuleInfo kRules[] = {
    {"S1", "A ballot consists of a round number and a server ID, so every attempt to become leader uses a unique ballot.",
     "Paxos Made Simple §2.5"},
    {"S2", "An acceptor promises a ballot unless it has already promised a higher one. One promise covers all slots.",
     "Paxos Made Simple §2.2 and §3, where an equal ballot is not promised again"},
    {"S3", "In each slot, a new leader must propose the value with the highest accepted ballot reported in the promises.",
     "Paxos Made Simple §2.2, P2c"},
    {"S4", "An acceptor accepts a proposal unless it has promised a higher ballot, and it persists what it accepts.",
     "Paxos Made Simple §2.2"},
    {"S5", "An entry is chosen as soon as a quorum has accepted it in the same ballot, even if no server knows that yet.",
     "Paxos Made Simple §2.2"},
    {"M1",
     "A Promise reports every accepted entry from the candidate's first undecided slot onward. Compacted slots are sent as a "
     "snapshot.",
     "Paxos Made Simple §3, which has no snapshots"},
    {"M2", "A new leader re-proposes the entries reported in the promises and fills the gaps between them with no-ops.",
     "Paxos Made Simple §3"},
    {"M3", "Slots can be chosen in any order, but they are applied in slot order.", "Paxos Made Simple §3"},
    {"M4",
     "A follower marks a slot as decided only if it accepted that slot in the leader's ballot. Otherwise it fetches the decided "
     "entry.",
     "Paxoscope's form of the distinguished learner in Paxos Made Simple §2.3"},
    {"M5",
     "Leaders and, by default, candidates send heartbeats. Followers time out one after another, in a fixed order, and run for leader; a rejected "
     "server steps down. The timeout grows if messages keep arriving late. Where candidates are quiet, a server gives up a "
     "ballot that has been below its own promise for three timeouts, because an idle leader is never rejected.",
     "Omni-Paxos §7 (Multi-Paxos baseline)"},
    {"M6", "A snapshot replaces a prefix of decided slots. It never replaces a longer decided log.", "Paxos Made Live §5.5"},
    {"M7",
     "A leader serves a read only after every slot it inherited is decided and a quorum has confirmed that it is still the "
     "leader.",
     "Raft dissertation §6.4"},
};
static_assert(sizeof(kRules) / sizeof(kRules[0]) == static_cast<size_t>(Rule::count));

constexpr SwitchInfo kSwitches[] = {
    {"M1.dropped", SwitchKind::safety, "A Promise reports compacted slots as if nothing had been accepted in them."},
    {"M2.gaps", SwitchKind::liveness, "A new leader leaves a gap in every slot that no Promise reports."},
    {"M4.ballot", SwitchKind::safety,
     "A follower treats whatever it accepted in a decided slot as the decided value, even from an older ballot."},
    {"M7.read", SwitchKind::safety, "A new leader serves reads before it has learned what earlier leaders decided."},
    {"M5.backoff", SwitchKind::liveness, "The election timeout keeps its configured length, however late messages arrive."},
    {"M5.overtaken", SwitchKind::liveness,
     "Where candidates are quiet, a server keeps following or leading a ballot that it has promised to reject."},
};
static_assert(sizeof(kSwitches) / sizeof(kSwitches[0]) == static_cast<size_t>(Switch::count));

}  // namespace

std::span<const RuleInfo> rules() { return kRules; }
std::span<const SwitchInfo> switches() { return kSwitches; }

}  // namespace paxoscope::multipaxos
