#include "pbft/view_plan.h"

#include <algorithm>

#include "pbft/proofs.h"

namespace paxoscope::pbft {
namespace {

/// If any request has committed at an index, the certificate from the highest view has it. One from a lower
/// view may be left over from a proposal that never committed (Z8).
bool supersedes(const Cluster& cluster, const PrePrepare& proposal, const PrePrepare& other) {
  return cluster.has(Switch::Z8_highest) ? proposal.view > other.view : proposal.view < other.view;
}

}  // namespace

bool ViewPlan::matches(const Cluster& cluster, const NewView& message) const {
  const auto is_same = [&](const PrePrepare& planned, const PrePrepare& proposed) {
    return digest_of(planned) == digest_of(proposed) && is_signed_by_primary(cluster, proposed);
  };
  return !is_too_long && std::equal(proposals.begin(), proposals.end(), message.proposals.begin(),
                                    message.proposals.end(), is_same);
}

NewView ViewPlan::to_message(const Signer& key, View view, const Entries<ViewChange>& view_changes) const {
  std::vector<PrePrepare> signed_proposals = proposals;
  for (PrePrepare& proposal : signed_proposals) proposal = signed_by(key, proposal);
  return signed_by(key, NewView{view, view_changes, shared_list(signed_proposals)});
}

CheckpointProof newest_checkpoint(const Entries<ViewChange>& view_changes) {
  CheckpointProof newest;
  for (const ViewChange& view_change : view_changes)
    if (view_change.checkpoint.index > newest.index) newest = view_change.checkpoint;
  return newest;
}

ViewPlan plan_view(const Cluster& cluster, View view, const Entries<ViewChange>& view_changes) {
  // A quorum has signed the state at a stable checkpoint, so no index up to there needs another vote.
  ViewPlan plan{.checkpoint = newest_checkpoint(view_changes).index};
  for (const ViewChange& view_change : view_changes)
    for (const PreparedCertificate& certificate : view_change.certificates) {
      const PrePrepare& proposal = certificate.proposal;
      if (proposal.index <= plan.checkpoint) continue;
      if (proposal.index - plan.checkpoint > cluster.max_slots()) return {.is_too_long = true};
      const auto offset = static_cast<size_t>(proposal.index - plan.checkpoint);
      plan.chosen.resize(std::max(plan.chosen.size(), offset));
      const PrePrepare*& chosen = plan.chosen[offset - 1];
      if (chosen == nullptr || supersedes(cluster, proposal, *chosen)) chosen = &proposal;
    }

  // Nothing has committed at an index without a certificate. A null request fills it, because servers
  // execute in order and would stop at the gap (Z8).
  LogIndex index = plan.checkpoint;
  for (const PrePrepare* chosen : plan.chosen) {
    ++index;
    if (chosen != nullptr)
      plan.proposals.push_back({view, index, chosen->request});
    else if (cluster.has(Switch::Z8_null))
      plan.proposals.push_back({view, index, Request{}});
  }
  return plan;
}

}  // namespace paxoscope::pbft
