// The decisions about other servers' checkpoints (PBFT §4.3), as pure functions.
#pragma once

#include <cstdint>

#include "pbft/cluster.h"
#include "pbft/proofs.h"
#include "pbft/storage.h"

namespace paxoscope::pbft {

/// A server keeps only the Checkpoints that it could soon need, so a liar cannot fill its memory (Z6).
inline bool keeps_checkpoint(const Cluster& cluster, ServerId self, const Storage& storage,
                             const Checkpoint& message) {
  return is_members_signature(cluster, message.signature, digest_of(message)) &&
         message.signature.signer() != self && message.index % cluster.checkpoint_interval == 0 &&
         message.index > storage.low_watermark() &&
         message.index <= storage.executed + 2 * uint64_t{storage.window};
}

enum class TransferOutcome : uint8_t {
  forged,
  not_newer,
  unproven,
  adopt_proof,
  no_snapshot,
  corrupt,
  install
};

/// Decides what to do with the checkpoint in a Transfer, whose sender may be a liar.
inline TransferOutcome check_transfer(const Cluster& cluster, const Storage& storage,
                                      const Transfer& transfer) {
  const CheckpointProof& proof = transfer.checkpoint;
  if (!is_members_signature(cluster, transfer.signature, digest_of(transfer))) return TransferOutcome::forged;
  if (proof.index <= storage.low_watermark()) return TransferOutcome::not_newer;
  // A quorum's signatures show that correct servers have reached a state with this digest (Z6).
  if (!is_valid(cluster, proof)) return TransferOutcome::unproven;
  if (proof.index <= storage.executed) return TransferOutcome::adopt_proof;
  if (transfer.state == nullptr) return TransferOutcome::no_snapshot;
  // The quorum has signed only the digest, so a genuine proof can come with a false snapshot (Z10).
  if (cluster.has(Switch::Z10_verify) && state_digest(*transfer.state) != proof.digest)
    return TransferOutcome::corrupt;
  return TransferOutcome::install;
}

}  // namespace paxoscope::pbft
