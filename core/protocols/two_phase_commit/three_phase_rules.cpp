#include "two_phase_commit/three_phase_rules.h"

#include <iterator>

namespace paxoscope::two_phase_commit::three_phase {
namespace {

constexpr const char* kSkeen = "Skeen, Nonblocking Commit Protocols";
constexpr const char* kBernstein = "Bernstein, Hadzilacos and Goodman, chapter 7";

constexpr RuleInfo kThreePhaseRules[] = {
    {"N1",
     "A participant votes Yes only after the prepared transaction is on its disk. The coordinator needs a "
     "Yes from every participant; a No or a timeout aborts the transaction.",
     kSkeen},
    {"N2",
     "No server commits while an operational server is in doubt. The coordinator first sends PreCommit, and "
     "commits once every participant has replied Ack or timed out, which it takes to mean a crash.",
     kSkeen},
    {"N3",
     "A participant that times out asks every server for the outcome. If none reports it within another "
     "timeout, the operational server with the lowest ID becomes the backup coordinator.",
     kBernstein},
    {"N4",
     "The backup coordinator collects the states of the operational servers. If all are in doubt, it aborts. "
     "If any is pre-committed, it sends PreCommit and then commits. It needs no quorum, so two sides of a "
     "partition can decide differently.",
     kBernstein},
    {"N5",
     "A server that restarts without an outcome is not operational for that transaction: it only asks for "
     "the outcome. It aborts if every server has restarted without one.",
     kBernstein},
};
static_assert(std::size(kThreePhaseRules) == static_cast<size_t>(Rule::count));

constexpr SwitchInfo kThreePhaseSwitches[] = {
    {"N1.durable", SwitchKind::safety, "A participant votes Yes before the transaction is on its disk."},
    {"N1.all", SwitchKind::safety, "The coordinator sends PreCommit as soon as a majority has voted Yes."},
    {"N2.acks", SwitchKind::safety, "The coordinator commits after the first Ack."},
    {"N2.timeout", SwitchKind::safety, "The coordinator aborts when it times out waiting for an Ack."},
    {"N3.lowest", SwitchKind::safety,
     "A participant takes over although a server with a lower ID has answered."},
    {"N3.elect", SwitchKind::liveness,
     "No participant takes over, so the participants block as in two-phase commit."},
    {"N4.commit", SwitchKind::safety, "The backup coordinator aborts even if a server is pre-committed."},
    {"N4.precommit", SwitchKind::safety, "The backup coordinator commits without first sending PreCommit."},
    {"N5.passive", SwitchKind::safety,
     "A restarted server takes part in termination as if it had never crashed."},
    {"N5.all", SwitchKind::safety,
     "A restarted server aborts as soon as one other server has restarted too."},
};
static_assert(std::size(kThreePhaseSwitches) == static_cast<size_t>(Switch::count));

}  // namespace

std::span<const RuleInfo> rules() {
  return kThreePhaseRules;
}
std::span<const SwitchInfo> switches() {
  return kThreePhaseSwitches;
}

}  // namespace paxoscope::two_phase_commit::three_phase
