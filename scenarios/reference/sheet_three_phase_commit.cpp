// The part of three-phase commit's reference sheet that is not generated from the protocol.
#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr SheetEntry kThreePhaseCommitState[] = {
    {"outcomes[]", kPersistent, "For each finished transaction, its command if it committed, or an abort."},
    {"prepared transaction", kPersistent, "The transaction that holds this server's lock."},
    {"preCommitted", kVolatile,
     "Whether this server knows that every participant has voted Yes. Until then it is in doubt."},
    {"phase", kVolatile, "What this server is waiting for. Each wait lasts at most one timeout."},
    {"up", kVolatile, "The other servers that this one has found to be operational."},
    {"awaited", kVolatile, "The servers that have yet to answer in this phase."},
    {"votes, queue", "Volatile, coordinator",
     "The participants that have voted Yes, and the requests that wait for their turn."},
};

constexpr SheetEntry kThreePhaseCommitMessages[] = {
    {"Prepare", "t, command", "Phase 1, also called VOTE-REQ or CanCommit. It asks for a vote on t."},
    {"Yes", "t", "The participant has t on disk and is able to commit it."},
    {"No", "t", "The participant has aborted t."},
    {"PreCommit", "t", "Phase 2: every participant has voted Yes. The transaction can still abort."},
    {"Ack", "t", "The participant is now pre-committed."},
    {"Commit", "t", "Phase 3, also called DoCommit, or an answer: t has committed."},
    {"Abort", "t", "A decision or an answer: t has aborted."},
    {"Ask", "t", "Asks for the outcome. The answers also show which servers are operational."},
    {"StateRequest", "t", "The backup coordinator asks an operational server for its state."},
    {"InDoubt", "t", "An answer: this server is operational and not pre-committed."},
    {"PreCommitted", "t", "An answer: this server is operational and pre-committed."},
    {"Recovering", "t", "An answer: this server has restarted and does not know the outcome."},
    {"Forward", "request ID, command", "A participant passes a client's request to the coordinator."},
};

constexpr RuleTitle kThreePhaseCommitRuleTitles[] = {
    {"N1", "Voting"},
    {"N2", "Pre-commit"},
    {"N3", "Choosing a backup coordinator"},
    {"N4", "The termination rule"},
    {"N5", "Restarted servers"},
};

}  // namespace

ProtocolSheet three_phase_commit_sheet() {
  return {"3pc",
          "Three-phase commit",
          "Atomic commit that does not block when servers crash. It takes every timeout for a crash, so "
          "under a partition one side can commit while the other aborts.",
          "Skeen, Nonblocking Commit Protocols (1981), as in chapter 7 of Bernstein, Hadzilacos and Goodman",
          kThreePhaseCommitState,
          "Every message also carries its sender and receiver. t is a transaction's number.",
          kThreePhaseCommitMessages,
          kThreePhaseCommitRuleTitles};
}

}  // namespace paxoscope::reference
