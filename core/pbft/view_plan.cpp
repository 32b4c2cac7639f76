#include "pbft/view_plan.h"

#include <algorithm>

#include "pbft/proofs.h"

namespace paxoscope::pbft {
namespace {

/// The proposals from the lowest and the highest view that are certified for one index. Both are null if
/// there is none.
struct CertifiedRange {
  const PrePrepare* lowest = nullptr;
  const PrePrepare* highest = nullptr;

  void add(const PrePrepare& proposal) {
    if (lowest == nullptr || proposal.view < lowest->view) lowest = &proposal;
    if (highest == nullptr || proposal.view > highest->view) highest = &proposal;
  }
};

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

ViewPlan plan_view(const Cluster& cluster, View view, const Entries<ViewChange>& view_changes,
                   const LineTracer& lines) {
  const LogIndex low = newest_checkpoint(view_changes).index;
  std::vector<CertifiedRange> certified;  // For the indexes from low + 1 on.
  for (const ViewChange& view_change : view_changes)
    for (const PreparedCertificate& certificate : view_change.certificates) {
      const LogIndex index = certificate.proposal.index;
      if (index <= low) continue;
      if (index - low > cluster.max_slots()) return {.is_too_long = true};
      const auto offset = static_cast<size_t>(index - low);
      certified.resize(std::max(certified.size(), offset));
      certified[offset - 1].add(certificate.proposal);
    }
  PAXO_LINE(lines, "plan.range", "{}\n{}", low, low + certified.size());

  ViewPlan plan;
  LogIndex index = low;
  for (const CertifiedRange& range : certified) {
    ++index;
    if (range.highest == nullptr) {
      if (PAXO_STEP(lines, "plan.null", cluster.on(Switch::Z8_null), true, "index {}", index))
        plan.proposals.push_back({view, index});
      continue;
    }
    const PrePrepare& chosen = cluster.on(Switch::Z8_highest) ? *range.highest : *range.lowest;
    (void)PAXO_STEP(lines, "plan.highest", cluster.on(Switch::Z8_highest),
                    chosen.request.command != range.highest->request.command, "index {}: {}\nview {}", index,
                    chosen.request.command, chosen.view);
    plan.proposals.push_back({view, index, chosen.request});
  }
  return plan;
}

}  // namespace paxoscope::pbft
