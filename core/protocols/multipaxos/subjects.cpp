// The subjects that the lab shows of Multi-Paxos, step by step.
#include "replica/subjects.h"

#include "multipaxos/rules.h"

namespace paxoscope::multipaxos {
namespace {

constexpr StageText kPrepares = {
    Stage::campaign, "{o} sends Prepare", "{o} starts phase 1 with ballot {b}.",
    "{why} It asks for promises, with one Prepare for all the log slots that it has not seen decided."};
constexpr StageText kRivals = {
    Stage::rival_campaigns, "{set} send Prepare", "{set} each start phase 1.",
    "{cause} [An acceptor that has promised one of these ballots refuses the lower ones.]"};
constexpr StageText kRefuses = {Stage::support_refused, "{o} gets no promise",
                                "{set} {does|do} not promise {o}'s ballot, {b}.", "{event} {why}"};
constexpr StageText kPromised = {
    Stage::majority_joined, "A quorum promises", "{set} {has|have} promised {b}.",
    "{cause} [An acceptor rejects ballots below its promise, and reports what it has accepted.]"};

constexpr StageText kElectionStages[] = {
    kPrepares,
    kRivals,
    kRefuses,
    kPromised,
    {Stage::leader_established, "{s} leads", "{s} leads with ballot {b}.",
     "{why} So it can skip phase 1 for all later slots."},
};

constexpr StageText kLeaderChangeStages[] = {
    kPrepares,
    kRivals,
    kRefuses,
    kPromised,
    {Stage::leader_established, "{s} merges the logs",
     "{s} leads with ballot {b}, and merges the promised logs.",
     "{reasons} [In each slot, the value with the highest ballot wins.]"},
    {Stage::first_decision, "First decision", "{s} decides {e} in slot {i}.",
     "{why} It is the first new decision in ballot {b}."},
};

constexpr StageText kLogStages[] = {
    {Stage::proposed, "{s} receives {e}", "{s} receives {proposal}.", "{event} {why}"},
    {Stage::appended, "{s} accepts {e}", "{s} accepts {e} in slot {i}.",
     "[Each slot is its own instance of Paxos, with its own accepted ballot.]"},
    {Stage::chosen, "{e} is chosen", "{set} {has|have} accepted {e}, so it is chosen.",
     "Every later leader will find it in phase 1. [A leader knows that only from Accepted messages.]"},
    {Stage::decided, "{s} decides {e}", "{s} decides {e} in slot {i}.",
     "{why} [A slot is decided once it and all earlier slots are known to be chosen.]"},
    {Stage::decided_everywhere, "Decided everywhere", "{set} {has|have} decided {e}.",
     "Every running server has the same values up to slot {i}, and can apply them."},
};

constexpr SubjectInfo kSubjectList[] = {
    {Subject::election, "Ballots", kElectionStages},
    {Subject::leader_change, "Leader change", kLeaderChangeStages},
    {Subject::logs, "Logs", kLogStages},
};

}  // namespace

constinit const SubjectCatalogue kSubjects = {.subjects = kSubjectList,
                                              .log_order = LogOrder::per_index,
                                              .epoch_heading = "Promised",
                                              .log_epoch_heading = nullptr,
                                              .support_type = "Promise",
                                              .support_word = "Promised",
                                              .request_type = "Prepare",
                                              .epoch_variable = "promised",
                                              .decided_variable = "decidedIdx"};

}  // namespace paxoscope::multipaxos
