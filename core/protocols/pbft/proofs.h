// Verifies signatures and certificates. A disabled rule weakens these checks as it weakens the server's own
// counting, so that servers still accept each other's honest proofs.
#pragma once

#include <cstdint>

#include "pbft/cluster.h"
#include "pbft/messages.h"

namespace paxoscope::pbft {

/// Returns whether a member of the cluster has signed `digest`. Any other message is forged (Z1).
inline bool is_members_signature(const Cluster& cluster, const Signature& signature, uint64_t digest) {
  return cluster.has_member(signature.signer()) &&
         (signature.verifies(digest) || !cluster.has(Switch::Z1_signature));
}
bool is_signed_by_client(const Request& request);
/// Returns whether the primary of the proposal's view has signed it.
bool is_signed_by_primary(const Cluster& cluster, const PrePrepare& proposal);

/// Counts the different members that have signed the checkpoint.
Tally count_signers(const Cluster& cluster, const CheckpointProof& proof);
bool is_valid(const Cluster& cluster, const CheckpointProof& proof);
bool is_valid(const Cluster& cluster, const PreparedCertificate& certificate);
bool is_valid(const Cluster& cluster, const CommitCertificate& certificate);

/// Returns whether the checkpoint and all certificates of a ViewChange are valid, from earlier views, and
/// within the window.
bool has_valid_proofs(const Cluster& cluster, const ViewChange& message);
/// Returns whether that holds for every ViewChange in `message`.
bool has_valid_proofs(const Cluster& cluster, const NewView& message);
/// Counts the different members that have signed a ViewChange in `message` for its view.
Tally count_view_changes(const Cluster& cluster, const NewView& message);

}  // namespace paxoscope::pbft
