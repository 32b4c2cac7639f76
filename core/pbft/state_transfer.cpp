#include "pbft/state_transfer.h"

#include "pbft/proofs.h"

namespace paxoscope::pbft {
namespace {

/// Returns false if the checkpoint or the snapshot is false.
bool take_checkpoint(Context& context, const Transfer& transfer, Checkpoints& checkpoints,
                     Executor& executor) {
  const Cluster& cluster = context.cluster;
  const CheckpointProof& proof = transfer.checkpoint;
  const LogIndex executed = context.storage().executed;
  if (falls_short(context.lines, "transfer.unproven", count_signers(cluster, proof), cluster.bounds.quorum,
                  context.on(Switch::Z6_quorum) ? cluster.quorum() : 1, proof.index))
    return false;
  if (PAXO_IF(context.lines, "transfer.reached", proof.index <= executed, "{} ≤ {}", proof.index, executed)) {
    checkpoints.adopt(context, proof);
    return true;
  }
  if (transfer.state == nullptr) return true;
  if (PAXO_RULE(context.lines, "transfer.corrupt", context.on(Switch::Z10_verify),
                state_digest(*transfer.state) != proof.digest, "", proof.index))
    return false;
  PAXO_LINE(context.lines, "transfer.install", "{} → {}", executed, proof.index,
            count_signers(cluster, proof));
  context.note(Rule::Z10, "{s} installs a snapshot of the state at index {0}",
               {note_index("index", proof.index)});
  executor.install(context, proof.index, *transfer.state);
  checkpoints.stabilize(context, proof, transfer.state);
  return true;
}

ServerSet signers_of(const CommitCertificate& certificate) {
  ServerSet signers = 0;
  for (const Signature& signature : certificate.commits) signers |= server_bit(signature.signer());
  return signers;
}

void take_commits(Context& context, const Transfer& transfer) {
  const Storage& storage = context.storage();
  const LogIndex last = storage.low_watermark() +
                        (context.on(Switch::Z2_window) ? storage.window : context.cluster.max_slots());
  for (const CommitCertificate& certificate : transfer.commits) {
    const Slot* slot = storage.find(certificate.index);
    if (certificate.index <= storage.executed || certificate.index > last ||
        (slot != nullptr && slot->is_committed()))
      continue;
    if (PAXO_IF(context.lines, "transfer.invalid", !is_valid(context.cluster, certificate), "{}, {}",
                certificate.index, certificate.request))
      return;
    PAXO_LINE(context.lines, "transfer.commit", "{}, {}", certificate.index, certificate.request,
              line_servers(signers_of(certificate)));
    context.note(Rule::Z10, "{s} commits index {0}, because a quorum has signed Commits for it",
                 {note_index("index", certificate.index)});
    context.edit().slot(certificate.index).committed = certificate;
  }
}

}  // namespace

void handle_transfer(Context& context, const Transfer& transfer, Checkpoints& checkpoints,
                     Executor& executor) {
  PAXO_LINE(context.lines, "transfer.on", "");
  if (context.is_forged(transfer.signature, digest_of(transfer))) return;
  const LogIndex low = context.storage().low_watermark();
  if (PAXO_IF(context.lines, "transfer.newer", transfer.checkpoint.index > low, "{} > {}",
              transfer.checkpoint.index, low) &&
      !take_checkpoint(context, transfer, checkpoints, executor))
    return;
  take_commits(context, transfer);
}

}  // namespace paxoscope::pbft
