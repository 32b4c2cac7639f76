// What three-phase commit reports to its observer. A report is valid only during the call that passes it.
#pragma once

#include "two_phase_commit/reports.h"
#include "two_phase_commit/three_phase_safety_rules.h"
#include "two_phase_commit/three_phase_server.h"

namespace paxoscope::two_phase_commit::three_phase {

// ---- The three phases

struct TimedOut {
  const Server& server;
};
struct TransactionStarted {
  TransactionId transaction;
  const Command& command;
  ServerSet participants;
};
struct VoteChosen {
  const Prepare& prepare;
  Vote vote;
};
struct YesSent {
  TransactionId transaction;
  bool has_unwritten_changes;
};
struct VoteReceived {
  TransactionId transaction;
  ServerId from;
  bool is_current;
  bool is_yes;
};
struct VotesCounted {
  ServerSet yes_votes;
  const Config& config;
  bool pre_commits;
};
struct PreCommitSent {
  TransactionId transaction;
  ServerSet receivers;
};
struct PreCommitReceived {
  TransactionId transaction;
  bool is_ignored;
};
struct AckReceived {
  TransactionId transaction;
  ServerId from;
  bool is_current;
  ServerSet awaited;
  bool commits;
};
struct OutcomeDecided {
  bool committed;
};
struct OutcomeReceived {
  TransactionId transaction;
  bool is_prepared;
  bool aborts_unvoted;
};
struct TransactionFinished {
  TransactionId transaction;
  bool committed;
};

// ---- The termination protocol and recovery

struct Restarted {
  const PersistentState& state;
};
struct AskSent {
  TransactionId transaction;
  bool is_recovering;
};
struct StateRequested {
  TransactionId transaction;
  bool aborts_unvoted;
  StateReply reply;
};
struct StateReceived {
  TransactionId transaction;
  ServerId from;
  bool is_electing;
  bool is_collecting;
  bool is_pre_committed;
  ServerSet awaited;
};
struct ElectionEnded {
  TransactionId transaction;
  ServerSet operational;
  bool takes_over;
};
struct TerminationChosen {
  TransactionId transaction;
  bool is_any_pre_committed;
  ServerSet operational;
  Termination termination;
};
struct RecoveringReceived {
  TransactionId transaction;
  ServerId from;
  bool is_current;
  ServerSet awaited;
  bool aborts;
};

}  // namespace paxoscope::two_phase_commit::three_phase
