// What the shadow log, the forwarder and the sequencer report to their observer.
#pragma once

#include <cstdint>

#include "omnipaxos/messages/messages.h"
#include "omnipaxos/shadow_log/cancellation_rules.h"
#include "omnipaxos/shadow_log/forwarding_rules.h"
#include "replica/line_tracer.h"

namespace paxoscope::omnipaxos::detail {

/// Refers to a log entry in a report. Only the simulator's entries can be shown, so it is null for any other.
struct EntryRef {
  template <class T>
  EntryRef(const T&) {}
  EntryRef(const Command& entry) : command(&entry) {}

  const Command* command = nullptr;
};

/// The low-water mark that a shadow entry carries, and the highest that would be safe (F8).
struct MarkChoice {
  uint64_t mark = 0;
  uint64_t first_unsettled = 0;
};

// ---- Proposing and forwarding

struct ProposalReceived {
  EntryRef entry;
  uint32_t incarnation;
  uint64_t counter;
  ServerRole role;
  Phase phase;
  bool is_log_stopped;
  bool can_append;
};
struct OwnProposalAppended {
  Ballot ballot;
  LogIndex index;
  MarkChoice mark;
};
struct PendingProposalsAppended {
  Ballot ballot;
  uint64_t count;
  LogIndex length;
};
struct OwnStopSignChecked {
  StopSignInputs inputs;
};
struct ForwardSent {
  DestinationInputs inputs;
  Destination destination;
  uint64_t first_counter;
  uint64_t count;
  EntryRef first_entry;
  MarkChoice mark;
};
struct ForwardReceived {
  Ballot ballot;
  ServerId proposer;
  uint64_t counter;
  uint64_t count;
  RoleState state;
  bool is_ignored;
};
struct ForwardChecked {
  ServerId proposer;
  ForwardInputs inputs;
  ForwardOutcome outcome;
};
struct IncarnationChecked {
  uint32_t incarnation;
  uint32_t newest;
  bool is_outdated;
};
struct ForwardedEntryHandled {
  EntryRef entry;
  ForwardedEntryInputs inputs;
  ForwardedEntryOutcome outcome;
  LogIndex index;
};
struct ForwardAppended {
  ServerId proposer;
  Ballot ballot;
  uint64_t count;
  LogIndex length;
};
struct RejectedReceived {
  Rejected message;
};
struct RejectedClassified {
  bool refuses_stop_sign;
};
struct CandidateResent {
  bool has_relay;
};

// ---- Resolving, cancelling and cleaning up

struct FutureResolved {
  EntryRef entry;
  LogIndex index;
};
struct EarlierEntryChecked {
  EntryRef entry;
  Ballot ballot;
  Ballot decided_ballot;
  bool is_cancelled;
};
struct MissingEntriesSought {
  Ballot synced_ballot;
};
struct MissingEntryChecked {
  enum class In : uint8_t { own_log, relay_report } in;
  EntryRef entry;
  Ballot ballot;
  Ballot synced_ballot;
  bool is_in_log;
  bool is_cancelled;
};
struct SnapshotRecordsRead {
  enum class To : uint8_t { resolve, cancel } to;
};
struct BallotRejected {
  Ballot ballot;
  bool has_waiting_future;
  bool names_unsettled_entry;
};
struct StopSignCancelled {
  Ballot ballot;
};
struct EntryCancelled {
  EntryRef entry;
  bool is_resubmitted;
};
struct ShadowEntriesReleased {
  LogIndex up_to;
};

}  // namespace paxoscope::omnipaxos::detail
