// What a new view must propose, as a function of its ViewChanges (Z8). The primary computes it, and every
// backup computes it again.
#pragma once

#include <vector>

#include "pbft/cluster.h"
#include "pbft/messages.h"

namespace paxoscope::pbft {

struct ViewPlan {
  LogIndex checkpoint = 0;  ///< The newest stable checkpoint in the ViewChanges: the paper's min-s.
  /// For each later index up to the last certificate (max-s), the prepared proposal that the view must keep,
  /// or null if there is none. They point into the ViewChanges.
  std::vector<const PrePrepare*> chosen = {};
  std::vector<PrePrepare> proposals = {};  ///< The paper's set O. Ascending by index, and not signed yet.
  /// The certificates span more indexes than a log can hold, which only a disabled rule allows.
  bool is_too_long = false;

  /// Returns whether `message` proposes exactly this, with the primary's signature on each proposal.
  bool matches(const Cluster& cluster, const NewView& message) const;
  NewView to_message(const Signer& key, View view, const Entries<ViewChange>& view_changes) const;
};

/// Returns the newest stable checkpoint in the messages.
CheckpointProof newest_checkpoint(const Entries<ViewChange>& view_changes);

/// Computes the proposals of `view`. It does not verify the ViewChanges.
ViewPlan plan_view(const Cluster& cluster, View view, const Entries<ViewChange>& view_changes);

}  // namespace paxoscope::pbft
