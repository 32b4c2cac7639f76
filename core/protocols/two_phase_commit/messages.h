// The messages and the persistent state of two-phase and three-phase commit.
#pragma once

#include <variant>
#include <vector>

#include "replica/codec.h"
#include "replica/command.h"

namespace paxoscope::two_phase_commit {

/// The coordinator numbers transactions from 1. The number is also the index of the outcome in every log.
using TransactionId = LogIndex;

/// Orders the requests that one participant forwards, across its restarts.
struct ForwardId {
  uint32_t incarnation = 0;
  uint64_t request = 0;

  auto operator<=>(const ForwardId&) const = default;
};

/// Carries a client's request from a participant to the coordinator.
struct Forward {
  ForwardId id;
  Command command;
};

/// Phase 1: asks a participant to vote.
struct Prepare {
  TransactionId transaction = 0;
  Command command;
};

/// The base of the messages that carry only a transaction's number.
struct Notice {
  TransactionId transaction = 0;
};
struct Yes : Notice {};
struct No : Notice {};
struct Commit : Notice {};
struct Abort : Notice {};
struct Done : Notice {};     ///< Acknowledges Commit.
struct Ask : Notice {};      ///< Asks for the outcome.
struct InDoubt : Notice {};  ///< Answers Ask: the sender has voted Yes and does not know the outcome either.

// Only three-phase commit sends the following messages.
struct PreCommit : Notice {};     ///< Announces that every participant has voted Yes.
struct StateRequest : Notice {};  ///< A backup coordinator asks for the receiver's state.
struct PreCommitted : Notice {};  ///< Reports that the sender is pre-committed.
struct Recovering : Notice {};    ///< Reports that the sender has restarted without an outcome.

using Body = std::variant<Forward, Prepare, Yes, No, Commit, Abort, Done, Ask, InDoubt, PreCommit,
                          StateRequest, PreCommitted, Recovering>;

struct Message {
  ServerId from = 0;
  ServerId to = 0;
  Body body;
};

struct Outcome {
  bool committed = false;
  Command command;  ///< A no-op if the transaction aborted.
};

/// Everything that survives a crash.
struct PersistentState {
  ServerSet members = 0;
  uint32_t incarnation = 0;
  MemorySequence<Outcome> outcomes;
  bool prepared = false;  ///< Whether the transaction after `outcomes` is prepared and holds the lock.
  Command prepared_command;
  /// This server never votes Yes on another transaction up to this one. It exceeds the length of `outcomes`
  /// only while `prepared` is set.
  TransactionId aborted_through = 0;
  /// Coordinator: the committed transaction that some participant has yet to acknowledge, or 0. One record is
  /// enough, because a Yes on a later transaction implies that the participant has persisted this outcome.
  TransactionId commit_record = 0;
  std::vector<ForwardId> newest_forward;  ///< Coordinator: indexed by server ID, to filter out duplicates.

  /// Returns the number of transactions that have an outcome or are prepared.
  TransactionId length() const { return outcomes.length() + (prepared ? 1 : 0); }
  bool is_prepared(TransactionId transaction) const { return prepared && transaction == length(); }
  bool has_committed(TransactionId transaction) const {
    return transaction >= 1 && transaction <= outcomes.length() && outcomes.at(transaction).committed;
  }
};

template <class A>
void fields(A& a, ForwardId& id) {
  a(id.incarnation, id.request);
}
template <class A>
void fields(A& a, Forward& m) {
  a(m.id, m.command);
}
template <class A>
void fields(A& a, Prepare& m) {
  a.count("Transaction", m.transaction)(m.command);
}
template <class A>
void fields(A& a, Notice& m) {
  a.count("Transaction", m.transaction);
}
template <class A>
void fields(A& a, Message& m) {
  a.id(m.from).id(m.to)(m.body);
}
template <class A>
void fields(A& a, Outcome& outcome) {
  a(outcome.committed, outcome.command);
}
template <class A>
void fields(A& a, PersistentState& s) {
  a(s.members, s.incarnation, s.outcomes, s.prepared, s.prepared_command, s.aborted_through, s.commit_record,
    s.newest_forward);
}

}  // namespace paxoscope::two_phase_commit
