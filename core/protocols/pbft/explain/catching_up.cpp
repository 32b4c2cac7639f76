// Explains the reports of checkpoints, retransmission, state transfer and restarts.
#include "pbft/explain/conditions.h"

namespace paxoscope::pbft {

// ---- Checkpoints

void write_lines(const LineWriter& lines, const CheckpointChecked& check) {
  const Checkpoint& message = check.message;
  lines.run("checkpoint.on", "{}", {message.index, line_server(message.signature.signer())});
  if (write_signature_check(lines, message.signature, digest_of(message))) return;
  if (lines.test("checkpoint.outside", !check.is_kept, "{}", {message.index, check.low_watermark})) return;
  lines.run("checkpoint.keep", "", {check.own_digest != nullptr && *check.own_digest != message.digest});
}

void write_lines(const LineWriter& lines, const CheckpointsCounted& counted) {
  if (lines.test("checkpoint.behind", !counted.has_own, "{} < {}", {counted.executed, counted.index})) return;
  write_shortfall(lines, "checkpoint.short", Switch::Z1_size, counted.matching, lines.rules().bounds.quorum,
                  counted.index);
}

void write_lines(const LineWriter& lines, const CheckpointStabilized& stable) {
  const CheckpointProof& proof = stable.proof;
  lines.run("stable.move", "{} → {}",
            {stable.storage.low_watermark(), proof.index, proof.index + stable.storage.window,
             proof.signatures.size()});
}

void write_notes(const NoteWriter& notes, const CheckpointStabilized& stable) {
  notes.add(Rule::Z6, "{s}'s checkpoint at index {0} is stable, so it drops its log up to there",
            {note_index("index", stable.proof.index)});
}

// ---- Status

void write_lines(const LineWriter& lines, const StatusSent& sent) {
  const Storage& storage = sent.storage;
  lines.run("resend.status", "\n{}, {}, {}", {storage.view, storage.low_watermark(), storage.executed});
}

void write_lines(const LineWriter& lines, const StatusReceived& received) {
  const Status& status = received.status;
  lines.run("status.on", "{}, {}, {}", {status.view, status.low_watermark, status.executed});
  write_signature_check(lines, status.signature, digest_of(status));
}

void write_lines(const LineWriter& lines, const PeerViewChecked& check) {
  lines.test("status.new-view", check.lacks_new_view, "{} < {}",
             {check.status.entered, check.storage.entered});
  lines.test("status.view-change", check.lacks_view_change, "", {check.storage.view});
}

void write_lines(const LineWriter& lines, const PeerLogChecked& check) {
  const LogIndex low = check.storage.low_watermark();
  lines.test("status.checkpoint", check.lacks_checkpoint, "{} < {}",
             {check.status.low_watermark, low, check.status.executed < low});
  if (check.lacks_commits)
    lines.step("status.forward", Switch::Z10_forward, true, "{} to {}",
               {check.commits_after + 1, check.storage.executed});
}

void write_lines(const LineWriter& lines, const CheckpointRepeated& repeated) {
  lines.run("status.digest", "{}", {repeated.index});
}

void write_lines(const LineWriter& lines, const VotesRepeated& repeated) {
  lines.run("status.votes", "{}", {repeated.index});
}

// ---- Transfer

void write_lines(const LineWriter& lines, const TransferChecked& check) {
  const Cluster& cluster = lines.rules();
  const Transfer& transfer = check.transfer;
  const LogIndex index = transfer.checkpoint.index;
  const LogIndex executed = check.storage.executed;
  lines.run("transfer.on");
  if (write_signature_check(lines, transfer.signature, digest_of(transfer))) return;
  if (!lines.test("transfer.newer", check.outcome != TransferOutcome::not_newer, "{} > {}",
                  {index, check.storage.low_watermark()}))
    return;
  const Tally signers = count_signers(cluster, transfer.checkpoint);
  if (write_shortfall(lines, "transfer.unproven", Switch::Z6_quorum, signers, cluster.bounds.quorum, index))
    return;
  if (lines.test("transfer.reached", check.outcome == TransferOutcome::adopt_proof, "{} ≤ {}",
                 {index, executed}))
    return;
  if (check.outcome == TransferOutcome::no_snapshot) return;
  const TransferOutcome if_verified =
      check_transfer(with_rule(cluster, Switch::Z10_verify), check.storage, transfer);
  if (lines.guard("transfer.corrupt", Switch::Z10_verify, if_verified == TransferOutcome::corrupt, "",
                  {index}))
    return;
  lines.run("transfer.install", "{} → {}", {executed, index, signers.count});
}

void write_notes(const NoteWriter& notes, const TransferChecked& check) {
  if (check.outcome != TransferOutcome::install) return;
  notes.add(Rule::Z10, "{s} installs a snapshot of the state at index {0}",
            {note_index("index", check.transfer.checkpoint.index)});
}

void write_lines(const LineWriter& lines, const CommitCertificateChecked& check) {
  const CommitCertificate& certificate = check.certificate;
  if (lines.test("transfer.invalid", !check.is_valid, "{}, {}", {certificate.index, certificate.request}))
    return;
  ServerSet signers = 0;
  for (const Signature& signature : certificate.commits) signers |= server_bit(signature.signer());
  lines.run("transfer.commit", "{}, {}", {certificate.index, certificate.request, line_servers(signers)});
}

void write_notes(const NoteWriter& notes, const CommitCertificateChecked& check) {
  if (!check.is_valid) return;
  notes.add(Rule::Z10, "{s} commits index {0}, because a quorum has signed Commits for it",
            {note_index("index", check.certificate.index)});
}

// ---- Restart

void write_lines(const LineWriter& lines, const Restarted& restarted) {
  const Storage& storage = restarted.storage;
  bool has_voted = false;
  for (const Slot& slot : storage.slots)
    has_voted = has_voted || slot.accepted.view != 0 || slot.prepared.proposal.view != 0;
  lines.run("restart.on", "", {storage.view, storage.executed, storage.is_changing_view()});
  lines.step("restart.votes", Switch::Z3_durable, has_voted);
  lines.run("restart.replay", "{} to {}", {storage.low_watermark(), storage.executed});
}

}  // namespace paxoscope::pbft
