#include "pbft/retransmitter.h"

#include <algorithm>
#include <utility>

#include "base/hash_members.h"
#include "pbft/agreement.h"
#include "pbft/proofs.h"

namespace paxoscope::pbft {

void Retransmitter::send_status(Context& context, const ViewChanger& views, bool urgent) {
  const Storage& storage = context.storage();
  context.observer.report(StatusSent{storage});
  for (const ServerId peer : servers_in(context.peers())) {
    const ViewChange* heard = views.newest_from(peer);
    const Status status{storage.view, storage.entered,         heard != nullptr ? heard->view : 0,
                        urgent,       storage.low_watermark(), storage.executed};
    context.send_at_once(peer, signed_by(context.key, status));
  }
}

void Retransmitter::handle(Context& context, const Status& status, const ViewChanger& views,
                           const Checkpoints& checkpoints) {
  const Storage& storage = context.storage();
  const ServerId peer = status.signature.signer();
  context.observer.report(StatusReceived{status});
  if (!is_members_signature(context.cluster, status.signature, digest_of(status)) || peer == context.id)
    return;
  const Progress now{storage.view, storage.entered, storage.low_watermark(), storage.executed,
                     storage.slots.empty() ? storage.executed : storage.slots.back().index};
  at_previous_status_.resize(count_of(context.cluster.members));
  const Progress previous = std::exchange(at_previous_status_[place_in(context.cluster.members, peer)], now);
  const Progress& due = status.urgent ? now : previous;
  repeat_view_change(context, status, due, views);
  const LogIndex transferred = send_transfer(context, status, due);
  repeat_votes(context, status, due, transferred, checkpoints);
}

void Retransmitter::repeat_view_change(Context& context, const Status& status, const Progress& due,
                                       const ViewChanger& views) {
  const Storage& storage = context.storage();
  const ServerId peer = status.signature.signer();
  const bool lacks_new_view =
      storage.new_view.view != 0 && status.entered < due.entered && status.view <= storage.entered;
  const ViewChange* own = views.newest_from(context.id);
  const bool lacks_view_change =
      own != nullptr && std::max(status.entered, status.heard) < due.view && status.view <= own->view;
  context.observer.report(PeerViewChecked{status, storage, lacks_new_view, lacks_view_change});
  if (lacks_new_view) context.send(peer, storage.new_view);
  if (lacks_view_change) context.send(peer, *own);
}

LogIndex Retransmitter::send_transfer(Context& context, const Status& status, const Progress& due) {
  const Storage& storage = context.storage();
  const bool is_lagging = status.executed < due.executed;
  const bool lacks_state = status.executed < storage.low_watermark();
  const bool lacks_checkpoint = (is_lagging && lacks_state) || status.low_watermark < due.low_watermark;
  LogIndex reached = lacks_checkpoint && lacks_state ? storage.low_watermark() : status.executed;
  const bool lacks_commits = is_lagging && reached < storage.executed;
  context.observer.report(PeerLogChecked{status, storage, lacks_checkpoint, lacks_commits, reached});

  Transfer transfer;
  if (lacks_checkpoint) {
    transfer.checkpoint = storage.checkpoint;
    if (lacks_state) transfer.state = storage.snapshot;
  }
  if (lacks_commits && context.has(Switch::Z10_forward)) {
    std::vector<CommitCertificate> commits;
    for (const Slot& slot : storage.slots)
      if (slot.index > reached && slot.index <= storage.executed) commits.push_back(slot.committed);
    transfer.commits = shared_list(commits);
    reached = storage.executed;
  }
  if (transfer.checkpoint.index != 0 || !transfer.commits.empty())
    context.send(status.signature.signer(), signed_by(context.key, transfer));
  return reached;
}

void Retransmitter::repeat_votes(Context& context, const Status& status, const Progress& due, LogIndex after,
                                 const Checkpoints& checkpoints) {
  const Storage& storage = context.storage();
  const ServerId peer = status.signature.signer();
  for (const Checkpoint& vote : checkpoints.votes()) {
    if (vote.signature.signer() != context.id || vote.index <= status.low_watermark ||
        vote.index > due.executed)
      continue;
    context.observer.report(CheckpointRepeated{vote.index});
    context.send(peer, vote);
  }
  if (!context.may_vote() || status.view > storage.entered || due.entered != storage.entered) return;
  for (const Slot& slot : storage.slots) {
    if (slot.index <= after || slot.index > due.last_index || slot.accepted.view == 0) continue;
    context.observer.report(VotesRepeated{slot.index});
    Agreement::repeat_votes(context, slot, peer);
  }
}

void Retransmitter::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(at_previous_status_));
}

}  // namespace paxoscope::pbft
