// The subjects that the lab shows of OmniPaxos, step by step.
#include "replica/subjects.h"

#include "omnipaxos/config/rules.h"

namespace paxoscope::omnipaxos {
namespace {

constexpr StageText kElected = {
    Stage::campaign, "{o} is elected", "{o} elects itself with ballot {b}, and sends Prepare.",
    "{why} [Nobody votes: each quorum-connected server picks the highest ballot that it knows.]"};
constexpr StageText kRivals = {
    Stage::rival_campaigns, "{set} send Prepare", "{set} each elect themselves, and send Prepare.",
    "{cause} [A server that has promised one of these ballots refuses the lower ones.]"};
constexpr StageText kRejected = {Stage::support_refused, "{o} gets no promise",
                                 "{set} {does|do} not promise {o}'s ballot, {b}.", "{event} {why}"};
constexpr StageText kPromised = {
    Stage::majority_joined, "A quorum promises {b}", "{set} {has|have} promised {b}.",
    "They now reject lower ballots. Each Promise reports a log's accepted ballot and its length, and {s} "
    "counts them as they arrive."};
constexpr StageText kTakesOver = {
    Stage::leader_established, "{s} takes over", "{s} takes over with ballot {b}, and {adopts}.",
    "A quorum has promised {b}, so no leader with a lower ballot can get a new entry chosen."};

constexpr StageText kElectionStages[] = {
    {Stage::ballots_raised, "Ballots are raised", "{set} {raises its ballot|raise their ballots}.",
     "{cause} [A ballot is like a Raft term with an owner, and the next round compares the new ones.]"},
    kElected,
    kRivals,
    kRejected,
    kPromised,
};

constexpr StageText kLeaderChangeStages[] = {
    kElected,
    kRivals,
    kRejected,
    kPromised,
    {Stage::leader_established, "{s} takes over", "{s} takes over, and {adopts}.",
     "{comparison} [The highest accepted ballot decides, and length only breaks a tie.]"},
    {Stage::followers_synchronized, "Followers synchronize", "{set} {has|have} accepted {s}'s log in {b}.",
     "[AcceptSync replaces whatever differs from the leader's log. With a quorum, that whole log is "
     "chosen.]"},
    {Stage::first_decision, "First decision", "{s} decides {e} at index {i}.",
     "A quorum has accepted it in ballot {b}. It is the first new decision in that ballot."},
};

constexpr StageText kLogStages[] = {
    {Stage::proposed, "{s} receives {e}", "{s} receives {proposal}.", "{event} {why}"},
    {Stage::appended, "{s} appends {e}", "{s} appends {e} at index {i}.",
     "It sends the entry to its followers. [One accepted ballot covers the whole log.]"},
    {Stage::chosen, "{e} is chosen", "{set} {has|have} accepted {e}, so it is chosen.",
     "It can no longer be lost, because every later leader will adopt a log that has it. [A leader knows "
     "that "
     "only from Accepted messages.]"},
    {Stage::decided, "{s} decides {e}", "{s} decides {e} at index {i}.",
     "A quorum of Accepted messages has told it that the entry is chosen, and it tells its followers."},
    {Stage::decided_everywhere, "Decided everywhere", "{set} {has|have} decided {e}.",
     "Every running member has the same entries up to index {i}, and can apply them."},
};

constexpr StageText kFutureStages[] = {
    {Stage::proposed, "{s} proposes {e}", "{s} proposes {e}, and its future is pending.",
     "The future will say whether {e} is decided. A shadow entry tags the proposal with a name and a ballot, "
     "so that {s} can recognize it in any log."},
    kTakesOver,
    {Stage::future_overwritten, "{s} loses {e}", "{e} is removed from {s}'s log, but its future stays open.",
     "As far as {s} knows, another server may still have the entry, and a later leader could adopt that "
     "log."},
    {Stage::future_resolved, "{e} resolves", "{s}'s future for {e} resolves at index {i}.",
     "[A future is the answer that a server owes its client.] {s} has learned that {e} is decided, so it can "
     "say so."},
    {Stage::future_cancelled, "{e} is cancelled", "{s} cancels its future for {e}.", "{reasons}"},
    {Stage::future_retried, "{s} retries {e}",
     "{s} cancels its attempt to get {e} decided, and proposes it again.", "{reasons}"},
    {Stage::mark_replicated, "{e} carries mark {n}", "{e} carries {o}'s low-water mark, {n}, to a quorum.",
     "The mark says that {o} has settled every future with a lower counter. It takes effect at each server "
     "that decides {e}."},
    {Stage::shadow_cleaned, "Clean-up",
     "{set} {has|have} cleaned up {o}'s shadow entries with counters below {n}.",
     "Every running member has decided {e}, which carries that low-water mark. No future waits for those "
     "shadow entries, and their commands stay in the log."},
};

constexpr StageText kReconfigurationStages[] = {
    {Stage::change_appended, "Stop-sign appended", "{s} appends a stop-sign that names {set}.",
     "[A stop-sign ends a configuration and names the next members. Only they can append after it.]"},
    {Stage::change_chosen, "Stop-sign chosen", "{set} {has|have} accepted the stop-sign.",
     "They are a quorum of the old configuration, so it is chosen like any other entry."},
    {Stage::configuration_begun, "Stop-sign decided",
     "{s} decides the stop-sign, so configuration {c} can begin.",
     "Its members are {set}, and its ballots begin with c{c}. [A member can take part once it has the whole "
     "old log.]"},
    {Stage::fetch_started, "{set} {fetches|fetch} the log",
     "{set} {fetches|fetch} the log for configuration {c}.",
     "[The old log is decided, so any server that has it can send a part. The leader is not needed.]"},
    {Stage::joined, "{set} {joins|join}",
     "{set} {has|have} the whole log, and {joins|join} configuration {c}.",
     "{It|They} can now promise ballots and accept entries like the other members."},
    {Stage::leader_established, "{s} leads", "{s} takes over with ballot {b}.",
     "It leads configuration {c}. [Ballots are counted within a configuration.]"},
};

constexpr SubjectInfo kSubjectList[] = {
    {Subject::election, "Ballots", kElectionStages},
    {Subject::leader_change, "Leader change", kLeaderChangeStages},
    {Subject::logs, "Logs", kLogStages},
    {Subject::futures, "Futures", kFutureStages},
    {Subject::reconfiguration, "Reconfiguration", kReconfigurationStages},
};

constexpr SubjectInfo kPaperSubjectList[] = {kSubjectList[0], kSubjectList[1], kSubjectList[2],
                                             kSubjectList[4]};

constexpr SubjectCatalogue kPaperSubjects = {
    .subjects = kPaperSubjectList,
    .log_order = LogOrder::accepted_epoch,
    .epoch_heading = "Promised",
    .log_epoch_heading = "Accepted in",
    .support_type = "Promise",
    .support_word = "Promised",
    .request_type = "Prepare",
    .change_word = "stop-sign",
    .old_leader_rule =
        "A heartbeat reply has only its sender's own ballot, not the one that it has promised.",
    .epoch_variable = "promisedRnd",
    .decided_variable = "decidedIdx",
    .accepted_variable = "acceptedRnd"};

}  // namespace

constinit const SubjectCatalogue kSubjects = [] {
  SubjectCatalogue all = kPaperSubjects;
  all.subjects = kSubjectList;
  all.without_futures = &kPaperSubjects;
  return all;
}();

}  // namespace paxoscope::omnipaxos
