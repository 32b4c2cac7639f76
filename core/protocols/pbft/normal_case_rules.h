// The decisions of the normal case (PBFT §4.2), as pure functions. view_change_rules.h carries their result
// into later views.
//
// A correct server accepts one request per view and index, and any two quorums share a correct server. So at
// most one request can be prepared at an index in a view.
//
// On a first reading, take `cluster.has(…)` to be true.
#pragma once

#include <algorithm>
#include <cstdint>

#include "pbft/cluster.h"
#include "pbft/proofs.h"
#include "pbft/storage.h"
#include "pbft/vote_log.h"

namespace paxoscope::pbft {

// ---- A request arrives

enum class RequestOutcome : uint8_t { unsigned_request, executed, queue };

inline RequestOutcome check_request(const Cluster& cluster, const Request& request, bool has_executed) {
  // Without the client's signature, a server could invent operations in that client's name (Z2).
  if (!is_signed_by_client(request) && (cluster.has(Switch::Z2_request) || is_null(request.command)))
    return RequestOutcome::unsigned_request;
  // A client retransmits until it has its result, but the request must execute only once (Z4).
  return has_executed ? RequestOutcome::executed : RequestOutcome::queue;
}

// ---- Pre-prepare: a backup accepts the primary's proposal

/// Returns whether the server has left `view`, or has promised not to vote in it. A later vote would be
/// missing from the ViewChange that it has already sent (Z7).
inline bool has_left(const Cluster& cluster, const Storage& storage, View view) {
  return view < storage.view && (cluster.has(Switch::Z7_stop) || view != storage.entered);
}

/// Returns the last index that the stable checkpoint or the NewView has settled.
inline LogIndex last_settled(const Storage& storage) {
  return std::max(storage.low_watermark(), storage.view_base);
}

inline bool is_log_full(const Cluster& cluster, const Storage& storage) {
  return storage.slots.size() >= cluster.max_slots();
}

enum class ProposalOutcome : uint8_t {
  forged,
  not_from_primary,
  old_view,
  unsigned_request,
  hold_for_view,
  settled,
  hold_for_window,
  duplicate,
  conflict,
  accept
};

inline ProposalOutcome check_proposal(const Cluster& cluster, ServerId self, const Storage& storage,
                                      const PrePrepare& proposal) {
  const ServerId signer = proposal.signature.signer();
  if (!is_members_signature(cluster, proposal.signature, digest_of(proposal))) return ProposalOutcome::forged;
  if (signer != cluster.primary(proposal.view) || signer == self) return ProposalOutcome::not_from_primary;
  if (has_left(cluster, storage, proposal.view)) return ProposalOutcome::old_view;
  if (cluster.has(Switch::Z2_request) && !is_signed_by_client(proposal.request))
    return ProposalOutcome::unsigned_request;
  // The proposal has overtaken its NewView. The paper drops it, which would cost another view change.
  if (proposal.view > storage.entered) return ProposalOutcome::hold_for_view;
  if (proposal.index <= last_settled(storage)) return ProposalOutcome::settled;
  // A faulty primary could pick a huge index, and every index before it would have to be filled (Z2).
  if (proposal.index > storage.high_watermark() &&
      (cluster.has(Switch::Z2_window) || is_log_full(cluster, storage)))
    return ProposalOutcome::hold_for_window;

  const PrePrepare* accepted = storage.accepted_at(proposal.index);
  if (accepted == nullptr) return ProposalOutcome::accept;
  if (accepted->request.command == proposal.request.command) return ProposalOutcome::duplicate;
  // A server that voted for two requests could complete a quorum for each of them (Z2).
  return cluster.has(Switch::Z2_one) ? ProposalOutcome::conflict : ProposalOutcome::accept;
}

// ---- Prepare and commit: the servers vote

/// The PrePrepare is the primary's vote, so its Prepare would count that server twice (Z3).
inline bool may_send_prepare(const Cluster& cluster, ServerId server, View view) {
  return !cluster.has(Switch::Z3_backups) || server != cluster.primary(view);
}

/// Returns whether a message for this index is worth keeping: it is in the window, or will be after the next
/// checkpoints.
inline bool is_near_window(const Storage& storage, LogIndex index) {
  return index > storage.low_watermark() && index <= storage.high_watermark() + storage.window;
}

inline bool has_room_for_vote(const Cluster& cluster, const Storage& storage, const VoteLog& votes,
                              LogIndex index) {
  if (is_near_window(storage, index)) return true;
  return !cluster.has(Switch::Z2_window) && index > storage.low_watermark() &&
         votes.index_count() < cluster.max_slots();
}

enum class VoteOutcome : uint8_t { forged, old_view, outside_window, from_primary, duplicate, keep };

/// Decides a Prepare or a Commit. It may arrive before its PrePrepare, so its request is compared only when
/// the votes are counted.
inline VoteOutcome check_vote(const Cluster& cluster, const Storage& storage, const VoteLog& votes,
                              const LoggedVote& logged, uint64_t digest) {
  const Vote& vote = logged.vote;
  if (!is_members_signature(cluster, vote.signature, digest)) return VoteOutcome::forged;
  if (has_left(cluster, storage, vote.view)) return VoteOutcome::old_view;
  if (!has_room_for_vote(cluster, storage, votes, vote.index)) return VoteOutcome::outside_window;
  if (logged.phase == Phase::prepare && !may_send_prepare(cluster, vote.signature.signer(), vote.view))
    return VoteOutcome::from_primary;
  // One liar could otherwise supply a whole quorum (Z1).
  if (cluster.has(Switch::Z1_distinct) && votes.contains(logged)) return VoteOutcome::duplicate;
  return VoteOutcome::keep;
}

/// Counts the votes that name the proposal's request (Z3). It is *prepared* with q − 1 Prepares, because the
/// PrePrepare completes the quorum.
inline Tally count_matching(const Cluster& cluster, const VoteLog& votes, Phase phase,
                            const PrePrepare& proposal) {
  return {votes.tally(phase, proposal, !cluster.has(Switch::Z3_digest)),
          phase == Phase::prepare ? cluster.quorum() - 1 : cluster.quorum()};
}

/// Decides whether a prepared request is *committed*. Being prepared is not enough, because a view change may
/// not hear from this server. A quorum of Commits shares a correct, prepared server with every quorum of
/// ViewChanges (Z4).
inline bool is_committed(const Cluster& cluster, Tally commits) {
  return !commits.is_short() || !cluster.has(Switch::Z4_commit);
}

}  // namespace paxoscope::pbft
