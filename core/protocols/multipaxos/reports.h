// What a server's parts report to their observer. A report is valid only during the call that passes it.
#pragma once

#include <cstdint>

#include "multipaxos/progress_rules.h"
#include "multipaxos/safety_rules.h"

namespace paxoscope::multipaxos::detail {

/// The start of a handler that decides nothing itself.
template <class Body>
struct Received {
  const Body& message;
};

// ---- Elections

struct CampaignStarted {
  const Leadership& own;
};
struct TimeoutLengthened {
  uint32_t factor;
};
struct HeartbeatSent {
  const Heartbeat& heartbeat;
};
struct SenderChecked {
  const Ballot& ballot;
  const Leadership& own;
  SenderOutcome outcome;
};
struct BallotOvertaken {
  Ballot ballot, promised;
};
struct RefusalChecked {
  const Refused& refused;
  const Leadership& own;
  bool steps_down;
};

// ---- Phase 1

struct PrepareSent {
  const Prepare& prepare;
  ServerSet recipients;
};
struct PrepareChecked {
  const Prepare& prepare;
  const Ballot& promised;
  bool is_rejected;
};
struct LogReported {
  LogIndex first_slot, last_slot, compacted_to, decided;
};
template <class T>
struct PromiseChecked {
  const Promise<T>& promise;
  const Leadership& own;
  bool is_stale;
};
template <class T>
struct EntryCompared {
  LogIndex slot;
  const Slot<T>& reported;
  const Ballot& highest;
  bool is_highest;
};
struct PromiseCounted {
  ServerSet promised_by;
  uint32_t quorum;
};
struct BecameLeader {
  const Ballot& ballot;
  ServerSet promised_by;
  LogIndex decided, inherited;
};
struct SlotRecovered {
  LogIndex slot;
  bool is_reported;
};

// ---- Phase 2

template <class T>
struct RequestReceived {
  const T* value;  ///< Null for a read.
  uint64_t number;
};
struct RequestOffered {
  ServerId leader;  ///< 0 if none is known.
  bool bypasses_log;
};
template <class T>
struct ForwardChecked {
  const Forward<T>& forward;
  ForwardOutcome outcome;
};
template <class T>
struct Proposed {
  const Accept<T>& accept;
};
template <class T>
struct AcceptChecked {
  const Accept<T>& accept;
  const Ballot& promised;
  bool is_rejected;
};
struct EntryAccepted {
  const Ballot &ballot, &promised;
  LogIndex slot, decided;
  bool is_new;
};
struct AcceptedChecked {
  const Accepted& accepted;
  const Leadership& own;
  LogIndex decided;
  bool is_stale;
};
struct AcceptanceCounted {
  ServerSet accepted_by;
};
struct QuorumChecked {
  LogIndex slot;
  ServerSet accepted_by;
  uint32_t quorum;
  bool is_chosen;
};
struct SlotsDecided {
  const Ballot& ballot;
  LogIndex before, decided;
  uint32_t quorum;
};
struct ResendTimedOut {};
struct AcceptResent {
  LogIndex slot;
  ServerSet recipients;
};
struct RequestResent {
  uint64_t number;
};

// ---- Learning

struct DecisionHeard {
  const Ballot& ballot;
  LogIndex leader_decided;
};
struct OwnEntryChecked {
  LogIndex slot;
  const Ballot &accepted_in, &ballot;
  bool is_chosen;
};
struct LagChecked {
  ServerId leader;
  const Ballot& ballot;
  LogIndex decided, leader_decided;
  bool may_fetch, fetches;
};
struct LearnChecked {
  LogIndex first_slot, decided;
  bool is_known;
};
struct SnapshotChecked {
  LogIndex index;  ///< 0 if there is no snapshot.
  LogIndex decided;
  bool installs;
};
struct SlotsAdopted {
  LogIndex before, decided;
};
struct SlotsCompacted {
  LogIndex first_slot, last_slot;
};

// ---- Reads

struct ReadChecked {
  const Read& read;
  bool is_ignored;
};
struct ReadRoundStarted {
  LogIndex decided, inherited;
  uint64_t round;
};
struct ConfirmationChecked {
  bool confirms;
};
struct ConfirmationCounted {
  ServerId acceptor;
  const HeartbeatAnswer& answer;
};
struct ReadConfirmed {
  uint32_t confirmations, quorum;
  LogIndex index, decided;
};
struct ReadIndexReceived {
  LogIndex index, decided;
};

}  // namespace paxoscope::multipaxos::detail
