// Verifies signatures and certificates. A disabled rule weakens these checks as it weakens the server's own
// counting, so that servers still accept each other's honest proofs.
#pragma once

#include <cstdint>

#include "pbft/cluster.h"
#include "pbft/messages.h"

namespace paxoscope::pbft {

bool is_signed_by_client(const Request& request);
/// Returns whether the primary of the proposal's view has signed it.
bool is_signed_by_primary(const Cluster& cluster, const PrePrepare& proposal);

/// Returns how many different members have signed the checkpoint.
uint32_t count_signers(const Cluster& cluster, const CheckpointProof& proof);
bool is_valid(const Cluster& cluster, const CheckpointProof& proof);
bool is_valid(const Cluster& cluster, const PreparedCertificate& certificate);
bool is_valid(const Cluster& cluster, const CommitCertificate& certificate);

/// Returns whether the checkpoint and all certificates of a ViewChange are valid, from earlier views, and
/// within the window.
bool has_valid_proofs(const Cluster& cluster, const ViewChange& message);
/// Returns how many different members have signed a ViewChange in `message` for its view.
uint32_t count_view_changes(const Cluster& cluster, const NewView& message);

}  // namespace paxoscope::pbft
