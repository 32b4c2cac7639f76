// The hand-written part of the reference sheet for single-decree Paxos.
#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr SheetEntry kPaxosState[] = {
    {"promised ballot", "Persistent, acceptor",
     "The highest ballot whose Prepare this acceptor has answered. With an optimization, accepting raises it "
     "too."},
    {"accepted ballot", "Persistent, acceptor",
     "The ballot of the highest-numbered proposal that this acceptor has accepted, if any."},
    {"accepted value", "Persistent, acceptor", "The value of that proposal."},
    {"last ballot number", "Persistent, proposer",
     "The highest number that this proposer has used, so that it never reuses a ballot."},
    {"learned value", "Persistent, learner", "The chosen value, once this server knows it."},
    {"n", "Volatile, proposer",
     "The ballot of the current attempt, which the paper calls the proposal number."},
    {"v", "Volatile, proposer",
     "The value to propose: the reported value with the highest ballot, or else the proposer's own."},
    {"replies", "Volatile, proposer", "The acceptors that have answered in the current phase."},
    {"acceptances", "Volatile, learner", "For each ballot, the acceptors known to have accepted it."},
};

constexpr SheetEntry kPaxosMessages[] = {
    {"Prepare", "n", "Phase 1a. The proposer asks the acceptors to promise ballot n."},
    {"Promise", "n, accepted ballot, accepted value",
     "Phase 1b. The acceptor promises n and reports the highest-numbered proposal that it has accepted, if "
     "any."},
    {"Accept", "n, v", "Phase 2a. The proposer asks the acceptors to accept value v in ballot n."},
    {"Accepted", "n, v", "Phase 2b. The acceptor tells the proposer and every learner that it has accepted."},
    {"Refused", "n, promised ballot",
     "Rejects a Prepare or an Accept because the acceptor has promised a higher ballot. The paper recommends "
     "this as an optimization."},
    {"Query", "",
     "A learner asks which value was chosen. A server that does not know resends its last Accepted message, "
     "if any."},
    {"Decided", "v", "Reports the chosen value."},
};

constexpr RuleTitle kPaxosRuleTitles[] = {
    {"S1", "Unique ballots"},
    {"S2", "Promising a ballot", "Phase 1"},
    {"S3", "Picking the value to propose"},
    {"S4", "Accepting a proposal", "Phase 2"},
    {"S5", "When a value is chosen"},
    {"S6", "Retry timing"},
    {"S7", "Learning and reading the value"},
};

}  // namespace

ProtocolSheet paxos_sheet() {
  return {"paxos",
          "Paxos",
          "Proposers, acceptors and learners choose a single value in two phases, each of which needs a "
          "quorum of acceptors.",
          "Lamport, Paxos Made Simple (2001)",
          kPaxosState,
          "Every message also carries its sender and receiver. n is a ballot and v is a value.",
          kPaxosMessages,
          kPaxosRuleTitles};
}

}  // namespace paxoscope::reference
