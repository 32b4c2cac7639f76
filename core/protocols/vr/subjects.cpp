// The subjects that the lab shows of Viewstamped Replication, step by step.
#include "replica/subjects.h"

#include "vr/rules.h"

namespace paxoscope::vr {
namespace {

constexpr StageText kLeaderChangeStages[] = {
    {Stage::campaign, "{s} starts a view change", "{s} starts the change to view {b}.",
     "{why} Nobody is elected: the view number determines the next primary, which is {o}."},
    {Stage::majority_joined, "A majority joins", "{set} {has|have} moved to view {b}.",
     "They accept nothing more from the old primary. [The new primary needs the logs of a majority, which "
     "DoViewChange messages carry.]"},
    {Stage::campaign_failed, "{o}'s view change stalls",
     "{o} cannot complete the change to view {b} for now."},
    {Stage::leader_established, "{s} takes over", "{s} becomes the primary of view {b}, and {adopts}.",
     "{comparison} [The log from the latest view that had a primary wins, and length only breaks a tie.]"},
    {Stage::followers_synchronized, "Backups synchronize", "{set} {has|have} {s}'s log in view {b}.",
     "{cause} [A backup enters a view only together with that view's log.]"},
    {Stage::first_decision, "First commit", "{s} commits {e} at op-number {i}.",
     "{why} It is the first new commit in view {b}."},
};

constexpr StageText kLogStages[] = {
    {Stage::proposed, "{s} receives {e}", "{s} receives {proposal}.", "{event} {why}"},
    {Stage::appended, "{s} appends {e}", "{s} appends {e} at op-number {i}.",
     "It sends the operation to the backups in a Prepare."},
    {Stage::chosen, "A majority has {e}", "{set} {has|have} {e}.",
     "Every later view will have it. [A primary knows that only from PrepareOK messages.]"},
    {Stage::decided, "{s} commits {e}", "{s} commits {e} at op-number {i}.",
     "{why} Every later view's log will contain {e}."},
    {Stage::decided_everywhere, "Committed everywhere", "{set} {has|have} committed {e}.",
     "{cause} Every running replica can execute the operations up to op-number {i}."},
};

constexpr SubjectInfo kSubjectList[] = {
    {Subject::leader_change, "View change", kLeaderChangeStages},
    {Subject::logs, "Logs", kLogStages},
};

}  // namespace

constinit const SubjectCatalogue kSubjects = {.subjects = kSubjectList,
                                              .log_order = LogOrder::accepted_epoch,
                                              .epoch_heading = "View",
                                              .log_epoch_heading = "Last normal view",
                                              .support_type = "DoViewChange",
                                              .support_word = "Sent its log",
                                              .election_word = "view change",
                                              .chosen_word = "committed",
                                              .epoch_variable = "view-number",
                                              .decided_variable = "commit-number"};

}  // namespace paxoscope::vr
