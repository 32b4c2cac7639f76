// The subjects that the lab shows of Raft, step by step.
#include "replica/subjects.h"

#include "raft/rules/rules.h"

namespace paxoscope::raft {
namespace {

constexpr StageText kCandidate = {Stage::campaign, "{o} is a candidate",
                                  "{o} becomes a candidate for term {b}.",
                                  "{why} It increments its term, votes for itself and sends RequestVote."};
constexpr StageText kPolls = {Stage::polled, "{set} {sends|send} PreVote",
                              "{set} {times|time} out, and {asks|ask} for pre-votes.",
                              "{cause} [A server increments its term only if a majority would vote for it.]"};
constexpr StageText kRivals = {Stage::rival_campaigns, "{set} are candidates",
                               "{set} are candidates at the same time.",
                               "{event} Each has voted for itself, and no server votes twice in a term."};
constexpr StageText kRefuses = {Stage::support_refused, "{set} {refuses|refuse} {o}",
                                "{set} {refuses|refuse} to vote for {o}.", "{event} {why}"};
constexpr StageText kFails = {Stage::campaign_failed, "{s} gets too few votes",
                              "{s} gets too few votes for term {b}."};
constexpr StageText kVoted = {
    Stage::majority_joined, "A majority votes", "{set} {has|have} voted for {s} in term {b}.",
    "[Each server votes once per term, and only for a log that is at least as up-to-date as its own.]"};
constexpr StageText kAnnounced = {Stage::leader_announced, "Followers learn of it",
                                  "{set} {knows|know} that {s} leads term {b}.",
                                  "[The leader's messages restart the followers' election timers.]"};

constexpr StageText kElectionStages[] = {
    kPolls,
    kCandidate,
    kRivals,
    kRefuses,
    kFails,
    kVoted,
    {Stage::leader_established, "{s} wins", "{s} wins term {b}.",
     "{why} Two majorities share a server, so nobody else can win this term."},
    kAnnounced,
};

constexpr StageText kLeaderChangeStages[] = {
    kPolls,
    kCandidate,
    kRivals,
    kRefuses,
    kFails,
    kVoted,
    {Stage::leader_established, "{s} wins", "{s} wins term {b}, and keeps its own log.",
     "{why} No voter's log is more up-to-date, so {s} has every committed entry."},
    kAnnounced,
    {Stage::first_decision, "First commit", "{s} commits {e} at index {i}.",
     "An entry of term {b} is on a majority, which also commits all entries before it."},
};

constexpr StageText kLogStages[] = {
    {Stage::proposed, "{s} receives {e}", "{s} receives {proposal}.", "{event} {why}"},
    {Stage::appended, "{s} appends {e}", "{s} appends {e} at index {i}.",
     "The entry keeps the leader's term, and travels in AppendEntries."},
    {Stage::chosen, "A majority has {e}", "{set} {has|have} stored {e}.",
     "No candidate that lacks it can win now. [A leader knows that only from the replies.]"},
    {Stage::decided, "{s} commits {e}", "{s} commits {e} at index {i}.",
     "A majority of matchIndex values has reached an entry of its own term."},
    {Stage::decided_everywhere, "Committed everywhere", "{set} {has|have} committed {e}.",
     "The leader's later messages carry its commit index, so every running member can apply the entries at "
     "least up to index {i}."},
};

constexpr StageText kReconfigurationStages[] = {
    {Stage::learners_added, "Learners catch up", "{set} {becomes a learner|become learners}.",
     "{s} sends {it|them} its log. [A learner has no vote, so it cannot hold up commits while it catches "
     "up.]"},
    {Stage::change_appended, "Joint configuration", "{s} appends a joint configuration that leads to {set}.",
     "From now on, it needs a majority of the old voters and a majority of the new ones."},
    {Stage::change_chosen, "Both majorities have it", "{set} {has|have} the joint configuration.",
     "They include both majorities, which a joint configuration requires."},
    {Stage::configuration_begun, "New configuration", "{s} appends the new configuration, {set}.",
     "A configuration is in effect as soon as it is in the log, so only these voters count now."},
    {Stage::configuration_committed, "Committed", "{s} commits the new configuration.",
     "The membership change is complete."},
};

constexpr SubjectInfo kSubjectList[] = {
    {Subject::election, "Election", kElectionStages},
    {Subject::leader_change, "Leader change", kLeaderChangeStages},
    {Subject::logs, "Logs", kLogStages},
    {Subject::reconfiguration, "Membership", kReconfigurationStages},
};

}  // namespace

constinit const SubjectCatalogue kSubjects = {.subjects = kSubjectList,
                                              .log_order = LogOrder::last_entry,
                                              .epoch_heading = "Term",
                                              .log_epoch_heading = "Last term",
                                              .support_type = "RequestVote reply",
                                              .support_word = "Voted",
                                              .request_type = "RequestVote",
                                              .poll_type = "PreVote",
                                              .poll_reply_type = "PreVote reply",
                                              .chosen_word = "committed",
                                              .epoch_variable = "currentTerm",
                                              .decided_variable = "commitIndex"};

}  // namespace paxoscope::raft
