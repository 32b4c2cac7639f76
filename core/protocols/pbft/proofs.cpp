#include "pbft/proofs.h"

#include <algorithm>

#include "base/address.h"

namespace paxoscope::pbft {
namespace {

/// Counts the valid signatures on a Prepare or Commit, except those of `excluded`.
uint32_t count_votes(const Cluster& cluster, const Entries<Signature>& signatures, uint64_t digest,
                     ServerId excluded) {
  ServerSet signers = 0;
  uint32_t votes = 0;
  for (const Signature& signature : signatures) {
    const uint64_t expected = cluster.has(Switch::Z3_digest) ? digest : signature.digest();
    if (signature.signer() == excluded || !is_members_signature(cluster, signature, expected)) continue;
    signers |= server_bit(signature.signer());
    ++votes;
  }
  return cluster.has(Switch::Z1_distinct) ? count_of(signers) : votes;
}

}  // namespace

bool is_signed_by_client(const Request& request) {
  return !is_null(request.command) && request.signature.signer() == client_address(request.command.client) &&
         request.signature.verifies(digest_of(request));
}

bool is_signed_by_primary(const Cluster& cluster, const PrePrepare& proposal) {
  return proposal.signature.signer() == cluster.primary(proposal.view) &&
         is_members_signature(cluster, proposal.signature, digest_of(proposal));
}

Tally count_signers(const Cluster& cluster, const CheckpointProof& proof) {
  const uint64_t digest = digest_of(Checkpoint{proof.index, proof.digest});
  ServerSet signers = 0;
  for (const Signature& signature : proof.signatures)
    if (is_members_signature(cluster, signature, digest)) signers |= server_bit(signature.signer());
  return {count_of(signers), cluster.has(Switch::Z6_quorum) ? cluster.quorum() : 1};
}

bool is_valid(const Cluster& cluster, const CheckpointProof& proof) {
  return proof.index == 0 || !count_signers(cluster, proof).is_short();
}

bool is_valid(const Cluster& cluster, const PreparedCertificate& certificate) {
  const PrePrepare& proposal = certificate.proposal;
  const uint64_t digest =
      vote_digest(Phase::prepare, proposal.view, proposal.index, proposal.request.command);
  const ServerId excluded = cluster.has(Switch::Z3_backups) ? cluster.primary(proposal.view) : 0;
  return is_signed_by_primary(cluster, proposal) &&
         count_votes(cluster, certificate.prepares, digest, excluded) + 1 >= cluster.quorum();
}

bool is_valid(const Cluster& cluster, const CommitCertificate& certificate) {
  const uint64_t digest =
      vote_digest(Phase::commit, certificate.view, certificate.index, certificate.request);
  return certificate.view != 0 && count_votes(cluster, certificate.commits, digest, 0) >= cluster.quorum();
}

bool has_valid_proofs(const Cluster& cluster, const ViewChange& message) {
  const LogIndex low = message.checkpoint.index;
  const auto is_valid_certificate = [&](const PreparedCertificate& certificate) {
    const PrePrepare& proposal = certificate.proposal;
    return proposal.view < message.view && proposal.index > low &&
           (proposal.index - low <= cluster.window || !cluster.has(Switch::Z2_window)) &&
           is_valid(cluster, certificate);
  };
  return is_valid(cluster, message.checkpoint) &&
         std::all_of(message.certificates.begin(), message.certificates.end(), is_valid_certificate);
}

bool has_valid_proofs(const Cluster& cluster, const NewView& message) {
  return std::all_of(message.view_changes.begin(), message.view_changes.end(),
                     [&](const ViewChange& view_change) { return has_valid_proofs(cluster, view_change); });
}

Tally count_view_changes(const Cluster& cluster, const NewView& message) {
  ServerSet signers = 0;
  for (const ViewChange& view_change : message.view_changes) {
    // One bad message spoils the set, because its certificates would take part in choosing the proposals.
    if (view_change.view != message.view ||
        !is_members_signature(cluster, view_change.signature, digest_of(view_change)))
      return {0, cluster.view_change_quorum()};
    signers |= server_bit(view_change.signature.signer());
  }
  return {count_of(signers), cluster.view_change_quorum()};
}

}  // namespace paxoscope::pbft
