// The hand-written part of the reference sheet for two-phase commit.
#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr SheetEntry kTwoPhaseCommitState[] = {
    {"outcomes[]", kPersistent, "For each finished transaction, its command if it committed, or an abort."},
    {"prepared transaction", kPersistent,
     "The transaction that holds this server's lock. A participant is in doubt, or uncertain, until it "
     "learns the outcome."},
    {"aborted through", "Persistent, participant",
     "The participant will not vote Yes on any further transaction up to this number."},
    {"commit record", "Persistent, coordinator",
     "The committed transaction that some participant has yet to acknowledge. Writing it is the commit "
     "point."},
    {"incarnation, newest Forward", kPersistent,
     "These identify forwarded requests, so that the coordinator runs each at most once."},
    {"votes, acknowledgements", "Volatile, coordinator",
     "The participants that have voted Yes, and those that have replied Done."},
    {"queue", "Volatile, coordinator", "Requests that are waiting for the current transaction to end."},
};

constexpr SheetEntry kTwoPhaseCommitMessages[] = {
    {"Prepare", "t, command",
     "Phase 1, the textbook's VOTE-REQ. The coordinator asks a participant to vote on transaction t."},
    {"Yes", "t", "The participant has t on disk and promises to commit it if the coordinator tells it to."},
    {"No", "t", "The participant has aborted t."},
    {"Commit", "t", "Phase 2, or an answer to Ask: t has committed."},
    {"Abort", "t", "Phase 2, or an answer to Ask: t has aborted. It is not acknowledged."},
    {"Done", "t", "The participant has the commit on disk, so it will never ask about t again."},
    {"Ask", "t",
     "The textbook's DECISION-REQ. A participant that is in doubt asks the coordinator and the other "
     "participants for the outcome."},
    {"InDoubt", "t", "Answers Ask: this participant has voted Yes and does not know the outcome either."},
    {"Forward", "request ID, command", "A participant passes a client's request to the coordinator."},
};

constexpr RuleTitle kTwoPhaseCommitRuleTitles[] = {
    {"T1", "Voting"},
    {"T2", "The coordinator's decision"},
    {"T3", "Presumed abort", "Presumed abort"},
    {"T4", "Cooperative termination and blocking"},
};

}  // namespace

ProtocolSheet two_phase_commit_sheet() {
  return {
      "2pc",
      "Two-phase commit",
      "Atomic commit, not consensus: a transaction commits only if every server votes Yes, and participants "
      "that have voted can block while the coordinator is down.",
      "Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems (1987), "
      "chapter 7",
      kTwoPhaseCommitState,
      "Every message also carries its sender and receiver. t is a transaction's number.",
      kTwoPhaseCommitMessages,
      kTwoPhaseCommitRuleTitles};
}

}  // namespace paxoscope::reference
