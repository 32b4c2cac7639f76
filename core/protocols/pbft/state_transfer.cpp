#include "pbft/state_transfer.h"

#include "pbft/checkpoint_rules.h"
#include "pbft/proofs.h"

namespace paxoscope::pbft {
namespace {

void take_commits(Context& context, const Transfer& transfer) {
  const Storage& storage = context.storage();
  const LogIndex last = storage.low_watermark() +
                        (context.has(Switch::Z2_window) ? storage.window : context.cluster.max_slots());
  for (const CommitCertificate& certificate : transfer.commits) {
    const Slot* slot = storage.find(certificate.index);
    if (certificate.index <= storage.executed || certificate.index > last ||
        (slot != nullptr && slot->is_committed()))
      continue;
    const bool is_proven = is_valid(context.cluster, certificate);
    context.observer.report(CommitCertificateChecked{certificate, is_proven});
    if (!is_proven) return;
    context.edit().slot(certificate.index).committed = certificate;
  }
}

}  // namespace

void handle_transfer(Context& context, const Transfer& transfer, Checkpoints& checkpoints,
                     Executor& executor) {
  const TransferOutcome outcome = check_transfer(context.cluster, context.storage(), transfer);
  context.observer.report(TransferChecked{transfer, context.storage(), outcome});
  if (outcome == TransferOutcome::forged || outcome == TransferOutcome::unproven ||
      outcome == TransferOutcome::corrupt)
    return;

  if (outcome == TransferOutcome::adopt_proof) checkpoints.adopt(context, transfer.checkpoint);
  if (outcome == TransferOutcome::install) {
    executor.install(context, transfer.checkpoint.index, *transfer.state);
    checkpoints.stabilize(context, transfer.checkpoint, transfer.state);
  }
  take_commits(context, transfer);
}

}  // namespace paxoscope::pbft
