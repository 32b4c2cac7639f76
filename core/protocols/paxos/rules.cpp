#include "paxos/rules.h"

namespace paxoscope::paxos {

namespace {

constexpr RuleInfo kRules[] = {
    {"S1", "A ballot consists of a round number and the proposer's ID, so every proposal uses a unique ballot.",
     "Paxos Made Simple §2.2, §2.5"},
    {"S2",
     "Phase 1: an acceptor promises a ballot that is higher than its promise, and reports the highest-numbered proposal that it "
     "has accepted.",
     "Paxos Made Simple §2.2"},
    {"S3",
     "Once a quorum has promised, the proposer must use the reported value with the highest ballot. It may use its own only if "
     "none was reported.",
     "Paxos Made Simple §2.2, P2c"},
    {"S4", "Phase 2: an acceptor accepts a proposal unless it has promised a higher ballot, and it persists what it accepts.",
     "Paxos Made Simple §2.2"},
    {"S5", "A value is chosen as soon as a quorum has accepted it in the same ballot, even if no server knows that yet.",
     "Paxos Made Simple §2.2, §2.3"},
    {"S6",
     "A proposer whose ballot is refused or unanswered tries again. It waits for a random time before it uses a higher ballot, "
     "and that time adapts to how long a ballot takes.",
     "Paxos Made Simple §2.4 for retrying; the backoff replaces its distinguished proposer"},
    {"S7", "Every proposer learns the chosen value. A read returns a value only after a quorum has accepted it again.",
     "Paxos Made Simple §2.3, which has no reads but finds the chosen value in this way"},
};
static_assert(sizeof(kRules) / sizeof(kRules[0]) == static_cast<size_t>(Rule::count));

constexpr auto kSafety = SwitchKind::safety;
constexpr auto kLiveness = SwitchKind::liveness;

constexpr SwitchInfo kSwitches[] = {
    {"S1.server", kSafety, "Ballots are plain numbers, so two proposers can use the same one."},
    {"S1.restart", kSafety, "A proposer starts again from ballot 1 after a restart."},
    {"S2.lower", kSafety, "An acceptor promises any ballot, even one lower than its current promise."},
    {"S2.durable", kSafety, "An acceptor sends its Promise before persisting it."},
    {"S3.quorum", kSafety, "A proposer starts phase 2 after a single Promise."},
    {"S3.own", kSafety, "A proposer always proposes its own value, ignoring what the acceptors report."},
    {"S3.highest", kSafety, "A proposer uses the first reported value instead of the one with the highest ballot."},
    {"S3.two", kSafety, "An acceptor stores only one ballot, and reports its promised ballot as its accepted ballot."},
    {"S4.lower", kSafety, "An acceptor accepts ballots lower than the one it promised."},
    {"S4.equal", kLiveness, "An acceptor accepts only ballots strictly higher than the one it promised."},
    {"S4.raise", kSafety, "Accepting a proposal does not raise the acceptor's promised ballot, and a lower ballot can overwrite it."},
    {"S4.durable", kSafety, "An acceptor sends Accepted before persisting the value."},
    {"S5.one", kSafety, "A value counts as chosen once a single acceptor has accepted it."},
    {"S5.across", kSafety, "Acceptances of the same value in different ballots count toward one quorum."},
    {"S5.intersect", kSafety, "Phase 1 quorums and phase 2 quorums need not intersect."},
    {"S6.resend", kLiveness, "A proposer or learner that gets no answer never tries again."},
    {"S6.backoff", kLiveness, "A proposer retries with a higher ballot without a random backoff."},
    {"S7.read", kSafety, "A read returns the value that the acceptors report, without running phase 2."},
    {"S6.adapt", kLiveness, "The backoff does not adapt to how long a ballot takes."},
};
static_assert(sizeof(kSwitches) / sizeof(kSwitches[0]) == static_cast<size_t>(Switch::count));

}  // namespace

std::span<const RuleInfo> rules() { return kRules; }
std::span<const SwitchInfo> switches() { return kSwitches; }

}  // namespace paxoscope::paxos
