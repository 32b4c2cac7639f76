#include "omnipaxos/config/rules.h"

namespace paxoscope::omnipaxos {

namespace {

constexpr const char* kShadowLogSource = "Paxoscope, after a design proposal for the OmniPaxos library";

constexpr RuleInfo kRules[] = {
    {"B1",
     "Only a quorum-connected server takes part in ballot leader election: it must hear from a quorum, counting itself, in each "
     "heartbeat round. Rounds grow longer if replies keep arriving late.",
     "Omni-Paxos §5.2; longer rounds: Paxoscope"},
    {"B2",
     "The candidates are the ballots of the quorum-connected servers. A ballot with number 0 is never a candidate, and "
     "neither is a server whose disk has stalled.",
     "Omni-Paxos §5.2; the two exceptions: Paxoscope"},
    {"B3",
     "If every candidate ballot is lower than the leader's, the leader has failed or lost its quorum. The server raises its own "
     "ballot above the leader's, and the next round elects the highest raised ballot. With immediate takeover, the server "
     "elects itself at once.",
     "Omni-Paxos §5.2; immediate takeover: Paxoscope"},
    {"B4", "If the highest candidate ballot is higher than the leader's, its owner becomes the leader.", "Omni-Paxos §5.2"},
    {"B5",
     "A server elects only among the ballots that their owners report, never a leader that a peer says it follows. In the paper, "
     "a heartbeat reply does not name that leader at all; with relays or calm takeover it does, but that ballot is no candidate.",
     "Omni-Paxos §2, §5.2"},
    {"P1",
     "A server never promises a ballot lower than one it has already promised, and it persists the promise before sending it.",
     "Omni-Paxos §4; Paxos Made Simple §2.2"},
    {"P2", "A Promise carries a new session number and the log suffix that the leader may be missing.",
     "Omni-Paxos §4.1; session numbers: Paxoscope"},
    {"P3",
     "Once a quorum has promised, the leader adopts the log with the highest accepted ballot. Among those, the longest log "
     "wins.",
     "Omni-Paxos §4.1"},
    {"P4",
     "The leader sends AcceptSync to every server that has promised, which makes that server's log a prefix of the leader's.",
     "Omni-Paxos §4.1"},
    {"P5",
     "A follower applies an AcceptSync only once, and only if it answers the follower's latest Promise. Decided entries are "
     "never removed.",
     "Omni-Paxos §4.1; session numbers: Paxoscope"},
    {"P6", "In the accept phase, a follower's log is always a prefix of the leader's, so Accept identifies entries by index.",
     "Omni-Paxos §4.1; indexes in Accept: Paxoscope"},
    {"P7",
     "An entry is chosen once a write quorum has durably accepted it in the leader's ballot. A server decides it once it "
     "knows that.",
     "Omni-Paxos §4.1; Paxos Made Simple §2.2"},
    {"P8", "Any message that may have been lost is retransmitted when the resend timer fires.", "Paxoscope"},
    {"P9",
     "A server rejects a message from a lower ballot with NotAccepted, which carries its promised ballot. The rejected leader "
     "steps down. Without explicit rejection, the server does so only if it cannot reach the owner of its promise. It "
     "ignores a new ballot from a peer that has kept sending heartbeat requests but no replies. A promise whose owner it "
     "cannot reach is orphaned, and its heartbeat replies report it, because an idle leader sends nothing to reject. Suppose "
     "that, after any history, nothing changes any more, that each direction of each link is either cut or timely and "
     "lossless, and that some server has two-way links to a quorum. Then ballots stop rising, and a leader that can decide "
     "emerges and stays, whether or not there are requests.",
     "Paxoscope, after the OmniPaxos library; the paper ignores such a message, and has no one-way links"},
    {"P10",
     "After a restart, a server sends PrepareRequest to resynchronize, and it never leads with a ballot from before the "
     "restart.",
     "Omni-Paxos §4.1"},
    {"P11", "A follower forwards proposals to the leader. It buffers them until it has promised a ballot.",
     "The OmniPaxos library"},
    {"F1", "A leader appends a shadow entry only if the entry's ballot is the leader's own.", kShadowLogSource},
    {"F2", "A leader appends each proposer's shadow entries in order, with no gaps and no duplicates.",
     kShadowLogSource},
    {"F3", "A future is resolved when the decided index reaches the index of its shadow entry.", kShadowLogSource},
    {"F4",
     "A shadow entry is cancelled when a later entry from the same proposer, with the same or a higher ballot, is decided "
     "without it.",
     kShadowLogSource},
    {"F5",
     "A shadow entry is cancelled once a quorum has accepted the synchronized log of a higher ballot and that log does not "
     "contain it.",
     kShadowLogSource},
    {"F6",
     "AcceptSync alone never cancels a future. The shadow entry is either accepted at its index in the new log or pending "
     "again.",
     kShadowLogSource},
    {"F7", "A restart discards the futures of the previous incarnation, so their outcome is unknown.",
     kShadowLogSource},
    {"F8", "The shadow log keeps each shadow entry until a decided entry advances its proposer's low-water mark beyond it.",
     kShadowLogSource},
    {"F9",
     "A server that cannot reach the leader sends its proposals through a relay that can. The relay reports their outcome, "
     "and supplies the decided entries from which the server computes their results. Once a report shows that a quorum has "
     "accepted a newer ballot's log, the server proposes in that ballot.",
     "Paxoscope"},
    {"C1", "A decided stop-sign seals its configuration. The next configuration's log continues at the following index.",
     "Omni-Paxos §6"},
    {"C2", "A message for a sealed configuration is answered with information about the configuration that replaced it.",
     "Paxoscope"},
    {"C3",
     "A server that has decided the stop-sign keeps notifying each member of the next configuration until that member has the "
     "whole log.",
     "Omni-Paxos §6; repeating the notice: Paxoscope"},
    {"C4",
     "Log migration: a member that lacks the sealed log fetches everything after its decided index, in segments, from all "
     "donors in parallel.",
     "Omni-Paxos §6.1"},
    {"C5",
     "The next configuration can decide once a quorum of its members has the sealed log. Removed servers must keep running "
     "until then.",
     "Omni-Paxos §6; when a server may stop: Paxoscope"},
    {"C6",
     "A stop-sign may name the next configuration's first leader and its ballot. Every member starts with that ballot promised "
     "and accepted. While members are starting, that leader keeps its role even if it misses its quorum.",
     "The OmniPaxos library; the grace period: Paxoscope"},
    {"C7", "A server does not take part in a configuration until it has the entire sealed log of the previous one.",
     "Omni-Paxos §6"},
    {"C8", "A server that has lost its disk must rejoin under a new ID.", "Paxoscope; the paper assumes that disks survive"},
    {"C9",
     "A donor that has trimmed the entries that a removed server asks for sends its shadow-log records instead. They settle "
     "that server's futures.",
     "Paxoscope"},
    {"C10",
     "A trim never strands a new member. Only a leader that has the whole log, or a snapshot, appends a stop-sign that adds "
     "members, and a copy remains until they have fetched it.",
     "Paxoscope"},
};
static_assert(sizeof(kRules) / sizeof(kRules[0]) == static_cast<size_t>(Rule::count));

constexpr auto kSafety = SwitchKind::safety;
constexpr auto kLiveness = SwitchKind::liveness;

constexpr SwitchInfo kSwitches[] = {
    {"B1.quorum", kLiveness, "A server claims to be quorum-connected no matter how few servers it hears from."},
    {"B3.raise", kLiveness, "No server raises its ballot when the leader fails."},
    {"B5.gossip", kLiveness, "Heartbeat replies name the leader that their sender follows, and the receiver adopts that leader."},
    {"P1.order", kSafety, "A server also promises ballots lower than its current promise."},
    {"P1.durable", kSafety, "A server sends its Promise before persisting it."},
    {"P2.incarnation", kSafety, "Session numbers start over after a restart."},
    {"P3.order", kSafety, "The leader adopts the longest log, regardless of its accepted ballot."},
    {"P3.accepted", kSafety, "The leader does not update its own accepted ballot when it adopts a log."},
    {"P4.atmost", kSafety, "The sync index may point past the adopted log, into entries that were appended later."},
    {"P5.session", kSafety, "A follower applies an AcceptSync that answers an older Promise."},
    {"P5.phase", kSafety, "A follower applies a duplicate AcceptSync a second time."},
    {"P5.decided", kSafety, "AcceptSync overwrites the decided index, even with a lower value."},
    {"P6.phase", kSafety, "A follower processes an Accept before the AcceptSync of the same ballot."},
    {"P7.own", kSafety, "The leader counts itself toward the quorum before its own write is durable."},
    {"P7.own-ballot", kSafety,
     "The leader counts its durable log toward the quorum even if it accepted that log in an older ballot."},
    {"P7.clip", kSafety, "A server's decided index may run past the end of its durable log."},
    {"P7.phase", kSafety, "A follower processes a Decide before the AcceptSync of the same ballot."},
    {"P7.first", kLiveness, "The leader announces that a quorum has accepted its log only if the decided index has grown."},
    {"P9.promise", kLiveness, "Leader election ignores the ballot that the server itself has promised."},
    {"P9.refusal", kLiveness, "Leader election ignores a NotAccepted even when the owner of the higher ballot is unreachable."},
    {"P9.heard", kLiveness,
     "Leader election reacts to a NotAccepted even when its sender still hears from the owner of the higher ballot."},
    {"F1.tag", kSafety, "A leader also appends shadow entries from older ballots."},
    {"F1.only-tells", kSafety, "A proposer treats Rejected as a cancellation."},
    {"F2.gap", kSafety, "A leader appends a shadow entry even though an earlier one from the same proposer is missing."},
    {"F2.repeat", kSafety, "A leader appends a duplicate Forward a second time."},
    {"F2.incarnation", kSafety, "A leader appends shadow entries from a proposer's earlier incarnation."},
    {"F4.tag", kSafety, "A later shadow entry cancels earlier ones even if its ballot is lower."},
    {"F5.sync", kSafety, "A future is cancelled as soon as an AcceptSync arrives without its entry."},
    {"F5.field", kSafety, "A piggybacked decided index is taken as proof that a quorum accepted the synchronized log."},
    {"F5.own", kSafety, "A new leader cancels its own futures as soon as it adopts a log without their entries."},
    {"F8.mark", kSafety, "A proposer's low-water mark moves past shadow entries whose outcome is still unknown."},
    {"F8.records", kSafety, "Snapshots keep no records of individual shadow entries."},
    {"F8.last", kSafety, "A snapshot keeps each proposer's highest counter, regardless of its ballot."},
    {"F8.merge", kSafety, "Merging a delta snapshot keeps the old proposer records instead of replacing them."},
    {"F9.tag", kSafety, "A relay overwrites the ballot of each entry that it relays with its own."},
    {"F9.certain", kSafety, "A relay reports every entry in its log as decided, and every missing entry as cancelled."},
    {"C1.decided", kSafety, "The next configuration starts as soon as the stop-sign is accepted, before it is decided."},
    {"C4.pull", kSafety, "A new member keeps its undecided entries and fetches only the entries after them."},
    {"C4.donate", kSafety, "A donor serves entries that it does not know to be decided."},
    {"C5.quorum", kSafety, "A removed server shuts down as soon as one member of the next configuration has the log."},
    {"C6.all", kSafety, "Members start the next configuration without promising the designated leader's ballot."},
    {"C6.once", kSafety, "A designated leader reuses its ballot after a restart."},
    {"C7.whole", kSafety, "A member starts the next configuration without the sealed log."},
    {"P3.intersect", kSafety, "Prepare quorums and write quorums may be too small to intersect."},
    {"B2.disk", kLiveness, "A server whose disk writes do not complete remains a candidate."},
    {"B1.backoff", kLiveness, "Heartbeat rounds keep their configured length, however late the replies arrive."},
    {"C9.records", kLiveness, "A donor that has trimmed its log does not answer a removed server."},
    {"C10.refuse", kLiveness, "A leader that has trimmed its log appends a stop-sign that adds members."},
    {"C10.keep", kLiveness, "A server obeys a late Trim while a stop-sign that adds members may be chosen."},
    {"C10.confirm", kLiveness, "A member with a trimmed log lets removed servers shut down before the new members have the log."},
    {"P9.one-way", kLiveness, "A server keeps promising the ballots of a peer that never receives its messages."},
    {"F9.fetch", kLiveness, "A server behind a relay does not fetch the decided entries that it needs to compute a result."},
    {"C6.grace", kLiveness, "A member takes over from the designated leader while other members are still starting."},
    {"P9.orphan", kLiveness, "An idle leader ignores a peer's report of a higher promise whose owner is unreachable."},
    {"F9.newest", kLiveness, "A server keeps proposing in the ballot that its relay offered, although a report has named a newer one."},
};
static_assert(sizeof(kSwitches) / sizeof(kSwitches[0]) == static_cast<size_t>(Switch::count));
static_assert(static_cast<size_t>(Switch::count) <= 64);

}  // namespace

std::span<const RuleInfo> rules() { return kRules; }
std::span<const SwitchInfo> switches() { return kSwitches; }

}  // namespace paxoscope::omnipaxos
