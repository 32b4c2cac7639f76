#include "raft/rules/rules.h"

namespace paxoscope::raft {

namespace {

constexpr RuleInfo kRules[] = {
    {"R1",
     "A server votes at most once per term. It persists currentTerm and votedFor before sending RequestVote or a reply to one.",
     "Raft §5.2"},
    {"R2",
     "Election restriction: a server votes only for a candidate whose log is at least as up-to-date as its own (by last term, "
     "then length).",
     "Raft §5.4.1"},
    {"R3",
     "Log Matching: a follower appends entries only if its log matches at prevLogIndex and prevLogTerm. It deletes only entries "
     "that conflict.",
     "Raft §5.3"},
    {"R4",
     "A follower persists entries before acknowledging them. The leader counts its own copy only once that copy is on disk.",
     "Raft §5.3; dissertation §10.2.1"},
    {"R5",
     "A leader commits by counting replicas only for entries from its current term. It may start its term by appending a no-op.",
     "Raft §5.4.2; the no-op is from §8"},
    {"R6",
     "A follower advances its commitIndex to the leader's, but never past the last entry known to match the leader's log.",
     "Raft §5.3"},
    {"R7",
     "Membership changes commit one at a time. Changing more than one voter uses joint consensus, which needs both the old and "
     "the new majority.",
     "Raft §6; single-server changes are from dissertation §4.1"},
    {"R8", "PreVote: before it increments its term, a server checks that a majority would vote for it.",
     "Raft dissertation §9.6, which writes Pre-Vote; PreVote is etcd's name"},
    {"R9",
     "CheckQuorum: a leader steps down if it does not hear from a majority, or if its stalled disk keeps it from "
     "committing. A server that has recently heard from a leader ignores RequestVote.",
     "Raft dissertation §4.2.3, §6.2; CheckQuorum is etcd's name, and the stalled disk is our addition"},
    {"R10",
     "Learners receive the log but do not count toward any majority. They are promoted to voters once they have caught up.",
     "Raft dissertation §4.2.1, as non-voting members; learner is etcd's name"},
    {"R11",
     "Leadership transfer: the leader brings the target's log up to date, then sends TimeoutNow so that it starts an election "
     "immediately.",
     "Raft dissertation §3.10"},
    {"R12",
     "A read waits until the leader has confirmed its leadership (ReadIndex, a lease or a log entry), and sees every earlier "
     "committed write.",
     "Raft §8; dissertation §6.4; ReadIndex is etcd's name for it, after the variable readIndex there"},
    {"R13",
     "Log compaction: a snapshot may replace committed entries. A follower that needs those entries receives InstallSnapshot "
     "instead.",
     "Raft §7; dissertation §5"},
    {"R14", "Client sessions in the state machine filter out duplicates, so a retried command takes effect only once.",
     "Raft §8; dissertation §6.3"},
    {"R15",
     "Followers forward proposals to the leader. The leader may pipeline entries within a window, and retransmits any that "
     "were lost. If a follower has lost its log, the leader resets its matchIndex.",
     "Raft §5.3; dissertation §6.2, §10.2.2; the reset is our addition"},
    {"R16", "A cluster is bootstrapped from a single server. Every new server gets an ID that has never been used.",
     "Raft dissertation §4.4, §6.1"},
    {"R17",
     "A server lengthens its election timeout while replies keep arriving too late, and waits for a slow disk to persist its "
     "vote. The timeout shrinks again under a stable leader.",
     "Our addition to Raft §5.6"},
};
static_assert(sizeof(kRules) / sizeof(kRules[0]) == static_cast<size_t>(Rule::count));

constexpr auto kSafety = SwitchKind::safety;
constexpr auto kLiveness = SwitchKind::liveness;

constexpr SwitchInfo kSwitches[] = {
    {"R1.once", kSafety, "A server votes for every candidate that asks, even twice in one term."},
    {"R1.durable", kSafety, "A server sends RequestVote and its replies before persisting currentTerm and votedFor."},
    {"R2.uptodate", kSafety, "A server votes for a candidate no matter how out of date its log is."},
    {"R3.previous", kSafety, "A follower skips the prevLogIndex and prevLogTerm consistency check."},
    {"R3.conflict", kSafety, "Every AppendEntries truncates the log after the last entry it carries, even if nothing conflicts."},
    {"R4.durable", kSafety, "A follower acknowledges entries before persisting them."},
    {"R4.own", kSafety, "The leader counts itself toward the majority before its own write is durable."},
    {"R4.number", kSafety, "When a disk write completes, its entries are acknowledged even if they have since been overwritten."},
    {"R5.term", kSafety, "A leader commits entries from earlier terms by counting replicas."},
    {"R5.noop", kLiveness, "A new leader does not append a no-op."},
    {"R6.last_new", kSafety, "A follower commits up to the leader's commitIndex, even where its log may not match."},
    {"R6.heartbeat", kSafety, "Heartbeats carry the leader's full commitIndex, even beyond the follower's matchIndex."},
    {"R7.joint", kSafety, "Every membership change takes effect in one step, without joint consensus."},
    {"R7.one", kSafety, "A membership change may start while another is still uncommitted."},
    {"R7.own_term", kSafety, "A leader may change the membership before it has committed an entry in its own term."},
    {"R7.restore", kSafety, "A configuration stays in effect after its entry is truncated from the log."},
    {"R7.members", kSafety, "A leader counts itself toward the majority even after it has been removed."},
    {"R7.step_down", kLiveness, "A removed leader never steps down."},
    {"R7.removed", kLiveness, "A removed server never starts an election, even while its removal is uncommitted."},
    {"R8.prevote", kLiveness, "Servers start elections without a PreVote round."},
    {"R9.quorum", kLiveness, "A leader does not step down even if it does not hear from a majority."},
    {"R9.sticky", kLiveness, "Servers grant votes even while they are hearing from a leader."},
    {"R9.free", kLiveness, "A server does not tell a leader from an older term about its newer term."},
    {"R10.caught_up", kLiveness, "Learners are promoted before they have caught up."},
    {"R10.vote", kLiveness, "A server that believes it is still a learner refuses to vote."},
    {"R11.abort", kLiveness, "A leader never abandons a leadership transfer, even if the target does not respond."},
    {"R11.lease", kSafety, "The leader keeps using its lease during a leadership transfer."},
    {"R12.round", kSafety, "A read counts replies to heartbeats that were sent before the read arrived."},
    {"R12.term", kSafety, "A new leader serves reads before it has committed an entry in its own term."},
    {"R12.send", kSafety, "A lease starts when the heartbeat replies arrive instead of when the heartbeat was sent."},
    {"R12.drift", kSafety, "The lease duration makes no allowance for clock drift."},
    {"R13.commit", kSafety, "A follower installs a snapshot that is older than its commitIndex."},
    {"R15.window", kLiveness, "Lost entries are never retransmitted."},
    {"R9.disk", kLiveness, "A leader that cannot commit because its own disk has stalled stays leader."},
    {"R15.reset", kLiveness, "A leader never lowers matchIndex, even for a follower that has lost its log."},
    {"R12.promise", kSafety, "A lease lasts for the leader's own election timeout, whatever the followers have promised."},
    {"R17.backoff", kLiveness, "Election timeouts never adapt, however late replies and disk writes arrive."},
};
static_assert(sizeof(kSwitches) / sizeof(kSwitches[0]) == static_cast<size_t>(Switch::count));
static_assert(static_cast<size_t>(Switch::count) <= 64);

}  // namespace

std::span<const RuleInfo> rules() { return kRules; }
std::span<const SwitchInfo> switches() { return kSwitches; }

}  // namespace paxoscope::raft
