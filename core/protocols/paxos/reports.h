// What the roles report to their observer. A report is valid only during the call that passes it.
#pragma once

#include <cstdint>

#include "paxos/messages.h"
#include "paxos/progress_rules.h"
#include "paxos/safety_rules.h"

namespace paxoscope::paxos::detail {

// ---- The acceptor

struct AcceptorRestarted {
  const Values& stable;
};
struct PrepareChecked {
  Ballot ballot;
  AcceptorBallots own;
  PrepareOutcome outcome;
};
struct PromiseSent {
  const Promise& promise;
  AcceptorBallots before;
  bool has_unwritten_changes;
};
struct AcceptChecked {
  const Accept& accept;
  AcceptorBallots own;
  const Command& accepted_value;
  AcceptOutcome outcome;
};
struct ProposalAccepted {
  const Accept& accept;
  const Values& before;
};
struct AcceptedSent {
  const Accepted& accepted;
  ServerSet recipients;
  bool has_unwritten_changes;
};
struct RequestRejected {
  Ballot ballot;
  uint8_t rejections;  ///< Of this proposer's requests in a row, including this one.
  bool sends_refusal;
};

// ---- The proposer

struct ProposerRestarted {
  const Values& stable;
};
struct RequestReceived {
  const Command* value;  ///< Null for a read.
  bool has_learned;
  bool is_busy;
};
struct BallotStarted {
  Ballot ballot;
  bool is_round_requested;  ///< The user has picked its round.
  ServerSet proposers;
};
struct PromiseReceived {
  const Promise& promise;
  bool is_stale;
};
struct PromiseCounted {
  const Promise& promise;
  Ballot highest_before;
  ServerSet promised_by;
  uint32_t quorum;
};
struct ValueSelected {
  ValueInputs inputs;
  ValueChoice choice;
  Ballot ballot;
  ServerSet promised_by;
  Ballot highest_reported;
  const Command& reported_value;  ///< Meaningful only if `inputs.is_value_reported`.
  const Command* own_value;       ///< Null unless `inputs.has_own_value`.
};
struct OwnBallotChecked {
  bool is_own_ballot;
};
struct RefusalChecked {
  const Refused& refused;
  RefusalOutcome outcome;
};
struct TimeoutChecked {
  Ballot ballot;
  bool is_in_phase_one;
  ServerSet replied;
  ServerSet acceptors;
  TimeoutOutcome outcome;
};

// ---- The proposer's timer

struct PhaseTimerStarted {
  uint64_t timeout;
};
struct TimeoutAdapted {
  uint32_t doublings_before;
  bool was_promise_late;
};
struct BackoffStarted {
  BackoffInputs inputs;
};

// ---- The learner

struct AcceptedReceived {
  ServerId acceptor;
  const Accepted& accepted;
};
struct LearnedValueChecked {
  bool has_learned;
};
struct AcceptancesCounted {
  const Accepted& accepted;
  Acceptances acceptances;
  const Config& config;
  bool is_chosen;
};
struct QueryTimedOut {};
struct QueryReceived {
  ServerId learner;
  Ballot accepted;
  QueryReply reply;
};
struct DecidedReceived {
  const Command& value;
};

// ---- The disk

struct WriteCompleted {
  uint64_t write;
};

}  // namespace paxoscope::paxos::detail
