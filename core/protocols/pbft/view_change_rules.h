// The decisions of a view change (PBFT §4.4, §4.5.2), as pure functions in the order in which they apply.
// view_changer.cpp acts on them.
//
// Suppose that a request has committed at some index in view v. A quorum has then sent Commits for it, and a
// new view needs ViewChanges from a quorum. The two share a correct server, which prepared the request before
// it stopped voting. Its ViewChange therefore proves the request, or a stable checkpoint that includes it.
// No other request has a certificate for that index from view v, nor, by induction, from a later view. The
// new primary must take the certificate from the highest view, so it proposes the same request again.
//
// On a first reading, take `cluster.has(…)` to be true.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "pbft/cluster.h"
#include "pbft/proofs.h"
#include "pbft/storage.h"
#include "pbft/view_plan.h"

namespace paxoscope::pbft {

// ---- 1. A backup times out

/// A backup's timer keeps running for its oldest request while others execute. A faulty primary could
/// otherwise ignore one client forever (Z9).
inline bool restarts_request_timer(const Cluster& cluster, bool is_timing_oldest) {
  return !is_timing_oldest || !cluster.has(Switch::Z9_oldest);
}

/// During a view change, the timer starts only once a quorum has asked. A server that is alone would
/// otherwise run ahead through views that the others never reach (Z9).
inline bool delays_view_change_timer(const Cluster& cluster, uint32_t asking) {
  return asking < cluster.quorum() && cluster.has(Switch::Z9_wait);
}

// ---- 2. It sends ViewChange

/// Returns the paper's set P: the newest prepared certificate for each index after the stable checkpoint.
/// Executed requests belong in it, because other servers may not have committed them yet (Z7).
inline Entries<PreparedCertificate> certificates_to_send(const Cluster& cluster, const Storage& storage) {
  std::vector<PreparedCertificate> certificates;
  for (const Slot& slot : storage.slots)
    if (slot.prepared.proposal.view != 0 &&
        (cluster.has(Switch::Z7_executed) || slot.index > storage.executed))
      certificates.push_back(slot.prepared);
  return shared_list(certificates);
}

// ---- 3. The other servers verify it, and may join

enum class ViewChangeOutcome : uint8_t { forged, stale, false_proof, keep };

/// `earlier` is the newest ViewChange that the server holds from the same signer, or null.
inline ViewChangeOutcome check_view_change(const Cluster& cluster, ServerId self, View entered,
                                           const ViewChange* earlier, const ViewChange& message) {
  if (!is_members_signature(cluster, message.signature, digest_of(message))) return ViewChangeOutcome::forged;
  if (message.view <= entered || message.signature.signer() == self ||
      (earlier != nullptr && message.view <= earlier->view))
    return ViewChangeOutcome::stale;
  // An invented certificate from a high view would displace a committed request (Z7).
  if (cluster.has(Switch::Z7_proof) && !has_valid_proofs(cluster, message))
    return ViewChangeOutcome::false_proof;
  return ViewChangeOutcome::keep;
}

struct HigherViews {
  Tally asking;   ///< The servers that ask for a view above this server's.
  View view = 0;  ///< The view to join. It is 0 while `asking` is short.
};

/// A server joins a view change that f + 1 others ask for, without waiting for its own timeout. Any fewer
/// could all be liars. It picks the lowest of the f + 1 highest views, because a correct server has asked for
/// that view or a later one (Z9).
inline HigherViews choose_view_to_join(const Cluster& cluster, View own,
                                       std::span<const ViewChange> view_changes) {
  std::vector<View> higher;
  for (const ViewChange& message : view_changes)
    if (message.view > own) higher.push_back(message.view);
  const bool distrusts_fewer = cluster.has(Switch::Z9_alone);
  const Tally asking{static_cast<uint32_t>(higher.size()),
                     distrusts_fewer ? cluster.bounds.tolerated + 1 : 1};
  if (asking.is_short()) return {asking};
  std::sort(higher.begin(), higher.end(), std::greater<>());
  return {asking, higher[asking.needed - 1]};
}

// ---- 4. With a quorum of ViewChanges, the new primary computes its proposals: plan_view, in view_plan.cpp

// ---- 5. The backups verify its NewView

/// Returns whether a log can hold the proposals. A correct computation implies it, so this matters only
/// while Z8.check is disabled.
inline bool is_well_formed(const Cluster& cluster, const NewView& message) {
  LogIndex previous = 0;
  for (const PrePrepare& proposal : message.proposals) {
    if (proposal.view != message.view || proposal.index <= previous) return false;
    previous = proposal.index;
  }
  return message.proposals.size() <= cluster.max_slots();
}

enum class NewViewOutcome : uint8_t {
  forged,
  stale,
  not_from_primary,
  no_quorum,
  false_proof,
  wrong_proposals,
  enter
};

/// The new primary may be a liar too, so a backup repeats all of its work.
inline NewViewOutcome check_new_view(const Cluster& cluster, const Storage& storage, const NewView& message) {
  if (!is_members_signature(cluster, message.signature, digest_of(message))) return NewViewOutcome::forged;
  // The server has asked for a later view, or is already in this one.
  if (message.view < storage.view || message.view == storage.entered) return NewViewOutcome::stale;
  if (message.signature.signer() != cluster.primary(message.view)) return NewViewOutcome::not_from_primary;
  // Fewer than a quorum could leave out every correct server that has prepared a committed request (Z8).
  if (count_view_changes(cluster, message).is_short()) return NewViewOutcome::no_quorum;
  if (cluster.has(Switch::Z7_proof) && !has_valid_proofs(cluster, message))
    return NewViewOutcome::false_proof;
  // Genuine ViewChanges protect a request only if the proposals follow from them (Z8).
  if ((cluster.has(Switch::Z8_check) || !is_well_formed(cluster, message)) &&
      !plan_view(cluster, message.view, message.view_changes).matches(cluster, message))
    return NewViewOutcome::wrong_proposals;
  return NewViewOutcome::enter;
}

}  // namespace paxoscope::pbft
