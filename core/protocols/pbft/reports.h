// What servers and clients report to their observer. A report is valid only during the call that passes it,
// and its `storage` does not yet show the change that it announces.
#pragma once

#include <cstddef>
#include <cstdint>

#include "pbft/checkpoint_rules.h"
#include "pbft/normal_case_rules.h"
#include "pbft/request_queue.h"
#include "pbft/view_change_rules.h"

namespace paxoscope::pbft {

// ---- The client

struct RequestSent {
  const Command& request;
  ServerId to;
};
struct RequestTimedOut {
  const Command& request;
  ServerId first_sent_to;
};
struct ReplyReceived {
  const Reply& reply;
};
struct RepliesCounted {
  bool is_stale;
  Tally matching;
  size_t all_replies;
};
struct ResultReturned {
  uint32_t matching_replies;
};

// ---- The normal case

struct RequestChecked {
  const Request& request;
  const Storage& storage;
  RequestOutcome outcome;
  bool leads;
  bool relays;
};
struct IndexAssigned {
  const Command& request;
  const Storage& storage;
  LogIndex index;
  bool is_window_full;
};
struct ProposalChecked {
  const PrePrepare& proposal;
  const Storage& storage;
  ProposalOutcome outcome;
};
struct ProposalStored {
  const PrePrepare& proposal;
  bool sends_prepare;
};
struct VoteChecked {
  const LoggedVote& logged;
  uint64_t digest;
  const Storage& storage;
  const VoteLog& votes;
  VoteOutcome outcome;
};
struct PreparesCounted {
  const PrePrepare& proposal;
  const VoteLog& votes;
  Tally prepares;
};
struct CommitsCounted {
  const PrePrepare& proposal;
  const VoteLog& votes;
  Tally commits;
};
struct RequestExecuted {
  LogIndex index;
  const Command& request;
  bool is_new;
  bool takes_checkpoint;
};

// ---- The view change

struct RequestTimerChecked {
  const Command& oldest;
  bool is_timing_oldest;
  bool restarts;
};
struct ViewChangeTimerChecked {
  uint32_t asking;
};
struct ViewTimerFired {
  bool is_waiting_for_quorum;
  uint32_t asking;
};
struct ViewTimedOut {
  const Storage& storage;
  const RequestQueue& pending;
};
struct TimeoutDoubled {};
struct ViewLeft {
  View old_view;
  View new_view;
};
struct CertificatesCollected {
  const Storage& storage;
  size_t count;
};
struct ViewChangeSent {};
struct ViewChangeChecked {
  const ViewChange& message;
  View entered;
  ViewChangeOutcome outcome;
};
struct HigherViewsCounted {
  View own_view;
  HigherViews higher;
};
struct ViewChangesCounted {
  View view;
  Tally view_changes;
};
struct NewViewSent {
  const NewView& message;
};
struct NewViewChecked {
  const NewView& message;
  View own_view;
  NewViewOutcome outcome;
};
struct ViewEntered {
  View old_view;
  View new_view;
};
struct RequestRelayed {
  const Command& request;
};

// ---- Checkpoints and catching up

struct CheckpointChecked {
  const Checkpoint& message;
  LogIndex low_watermark;
  bool is_kept;
  const uint64_t* own_digest;  ///< Null if the server has no checkpoint at that index.
};
struct CheckpointsCounted {
  LogIndex index;
  LogIndex executed;
  bool has_own;
  Tally matching;
};
struct CheckpointStabilized {
  const CheckpointProof& proof;
  const Storage& storage;
};
struct StatusSent {
  const Storage& storage;
};
struct StatusReceived {
  const Status& status;
};
struct PeerViewChecked {
  const Status& status;
  const Storage& storage;
  bool lacks_new_view;
  bool lacks_view_change;
};
struct PeerLogChecked {
  const Status& status;
  const Storage& storage;
  bool lacks_checkpoint;
  bool lacks_commits;
  LogIndex commits_after;
};
struct CheckpointRepeated {
  LogIndex index;
};
struct VotesRepeated {
  LogIndex index;
};
struct TransferChecked {
  const Transfer& transfer;
  const Storage& storage;
  TransferOutcome outcome;
};
struct CommitCertificateChecked {
  const CommitCertificate& certificate;
  bool is_valid;
};
struct Restarted {
  const Storage& storage;
};

}  // namespace paxoscope::pbft
