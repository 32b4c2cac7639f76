// What two-phase commit reports to its observer. A report is valid only during the call that passes it.
#pragma once

#include <cstdint>
#include <optional>

#include "two_phase_commit/safety_rules.h"

namespace paxoscope::two_phase_commit {

// ---- Requests and the disk, which three-phase commit reports too

struct RequestReceived {
  const Command& command;
  bool is_forwarded;
};
struct ForwardReceived {
  const Command& command;
};
struct WriteCompleted {
  uint64_t write;
};

// ---- The coordinator

struct CoordinatorRestarted {
  const PersistentState& state;
};
struct TransactionStarted {
  TransactionId transaction;
  const Command& command;
  ServerSet participants;
};
struct YesReceived {
  TransactionId transaction;
  ServerId from;
  bool is_current;
  ServerSet yes_votes;
  const Config& config;
  bool commits;
};
struct NoReceived {
  TransactionId transaction;
  ServerId from;
  bool aborts;
};
struct VoteTimedOut {
  TransactionId transaction;
  ServerSet yes_votes;
};
struct CommitSent {
  TransactionId transaction;
  ServerSet receivers;
  bool has_unwritten_changes;
};
struct DoneReceived {
  TransactionId transaction;
  ServerId from;
  bool is_current;
  ServerSet acknowledged;
  const Config& config;
  bool discards_record;
};
struct DoneTimedOut {
  TransactionId transaction;
};
struct CoordinatorAsked {
  TransactionId transaction;
  CoordinatorAnswer answer;
};

// ---- A participant

struct ParticipantRestarted {
  bool is_prepared;
};
struct PrepareChecked {
  const Prepare& prepare;
  PrepareOutcome outcome;
};
struct YesSent {
  TransactionId transaction;
  bool has_unwritten_changes;
};
struct OutcomeReceived {
  TransactionId transaction;
  bool committed;
  bool is_prepared;
};
struct CommitSenderChecked {
  ServerId from;
  bool is_coordinator;
};
struct OutcomeTimedOut {
  TransactionId transaction;
  const std::optional<Prepare>& waiting_for_lock;
};
struct AskSent {
  TransactionId transaction;
};
struct ParticipantAsked {
  TransactionId transaction;
  const PersistentState& state;
  ParticipantAnswer answer;
};
struct InDoubtReceived {
  TransactionId transaction;
  ServerId from;
  bool is_current;
  ServerSet in_doubt;
  bool is_blocked;
};

}  // namespace paxoscope::two_phase_commit
