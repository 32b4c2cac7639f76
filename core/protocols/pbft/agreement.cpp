#include "pbft/agreement.h"

#include <utility>

#include "base/hash_members.h"
#include "pbft/normal_case_rules.h"

namespace paxoscope::pbft {
namespace {

template <class PrepareOrCommit>
PrepareOrCommit own_vote(const Context& context, const PrePrepare& proposal) {
  return signed_by(context.key, PrepareOrCommit{{proposal.view, proposal.index, proposal.request.command}});
}

}  // namespace

void Agreement::restore(Context& context) {
  for (const Slot& slot : context.storage().slots) {
    if (slot.accepted.view == 0) continue;
    if (may_send_prepare(context.cluster, context.id, slot.accepted.view))
      add_own_vote(context, Phase::prepare, own_vote<Prepare>(context, slot.accepted));
    if (slot.is_prepared()) add_own_vote(context, Phase::commit, own_vote<Commit>(context, slot.accepted));
  }
}

void Agreement::propose(Context& context, const Request& request) {
  const Storage& storage = context.storage();
  for (const Slot& slot : storage.slots)
    if (slot.is_taken() && slot.request() == request.command) return;
  const LogIndex next = storage.next_index();
  const bool is_window_full = next > storage.high_watermark();
  context.observer.report(IndexAssigned{request.command, storage, next, is_window_full});
  if (is_window_full) return;

  const PrePrepare proposal = signed_by(context.key, PrePrepare{storage.view, next, request});
  context.edit();  // The PrePrepare must wait for the write that accept() fills.
  context.broadcast(proposal);
  accept(context, proposal);
}

void Agreement::handle(Context& context, const PrePrepare& proposal) {
  const ProposalOutcome outcome = check_proposal(context.cluster, context.id, context.storage(), proposal);
  context.observer.report(ProposalChecked{proposal, context.storage(), outcome});
  if (outcome == ProposalOutcome::accept) return accept(context, proposal);
  if (outcome == ProposalOutcome::hold_for_view || outcome == ProposalOutcome::hold_for_window)
    hold(context, proposal);
}

void Agreement::hold(const Context& context, const PrePrepare& proposal) {
  if (!is_near_window(context.storage(), proposal.index)) return;
  for (PrePrepare& held : early_) {
    if (held.index != proposal.index || held.signature.signer() != proposal.signature.signer()) continue;
    if (held.view < proposal.view) held = proposal;
    return;
  }
  early_.push_back(proposal);
}

void Agreement::accept(Context& context, const PrePrepare& proposal) {
  PAXO_ASSERT(proposal.view == context.storage().entered &&
              proposal.index > context.storage().low_watermark());
  const bool sends_prepare = may_send_prepare(context.cluster, context.id, proposal.view);
  context.observer.report(ProposalStored{proposal, sends_prepare});
  context.edit().slot(proposal.index).accepted = proposal;
  if (sends_prepare) {
    const auto prepare = own_vote<Prepare>(context, proposal);
    context.broadcast(prepare);
    add_own_vote(context, Phase::prepare, prepare);
  }
  advance(context, proposal.index);
}

void Agreement::handle(Context& context, const Prepare& prepare) {
  handle_vote(context, {prepare, Phase::prepare}, digest_of(prepare));
}

void Agreement::handle(Context& context, const Commit& commit) {
  handle_vote(context, {commit, Phase::commit}, digest_of(commit));
}

void Agreement::handle_vote(Context& context, const LoggedVote& logged, uint64_t digest) {
  const Storage& storage = context.storage();
  const VoteOutcome outcome = check_vote(context.cluster, storage, votes_, logged, digest);
  context.observer.report(VoteChecked{logged, digest, storage, votes_, outcome});
  if (outcome == VoteOutcome::forged) return keep_for_display(context, logged, VoteDefect::forged);
  if (outcome == VoteOutcome::from_primary)
    return keep_for_display(context, logged, VoteDefect::from_primary);
  if (outcome != VoteOutcome::keep) return;

  const PrePrepare* accepted = storage.accepted_at(logged.vote.index);
  votes_.add(logged, accepted);
  if (accepted != nullptr && accepted->view == logged.vote.view) advance(context, logged.vote.index);
}

void Agreement::keep_for_display(const Context& context, LoggedVote logged, VoteDefect defect) {
  const Storage& storage = context.storage();
  const Vote& vote = logged.vote;
  logged.defect = defect;
  if (has_room_for_vote(context.cluster, storage, votes_, vote.index) && vote.view >= storage.entered &&
      context.cluster.has_member(vote.signature.signer()) && !votes_.contains(logged))
    votes_.add(logged, storage.accepted_at(vote.index));
}

void Agreement::add_own_vote(const Context& context, Phase phase, const Vote& vote) {
  const LoggedVote logged{vote, phase};
  if (!votes_.contains(logged)) votes_.add(logged, &context.storage().find(vote.index)->accepted);
}

void Agreement::advance(Context& context, LogIndex index) {
  const Slot& slot = *context.storage().find(index);
  if (!slot.is_prepared() && !try_prepare(context, slot.accepted)) return;
  if (!slot.is_committed()) try_commit(context, slot.accepted);
}

bool Agreement::try_prepare(Context& context, const PrePrepare& proposal) {
  const Tally prepares = count_matching(context.cluster, votes_, Phase::prepare, proposal);
  context.observer.report(PreparesCounted{proposal, votes_, prepares});
  if (prepares.is_short()) return false;

  context.edit().slot(proposal.index).prepared = {proposal,
                                                  matching_signatures(context, Phase::prepare, proposal)};
  const auto commit = own_vote<Commit>(context, proposal);
  context.broadcast(commit);
  // Like any other Commit, its own may count only once the certificate is on disk.
  if (context.has_slow_disk())
    context.send(context.id, commit);
  else
    add_own_vote(context, Phase::commit, commit);
  return true;
}

void Agreement::try_commit(Context& context, const PrePrepare& proposal) {
  const Tally commits = count_matching(context.cluster, votes_, Phase::commit, proposal);
  context.observer.report(CommitsCounted{proposal, votes_, commits});
  if (!is_committed(context.cluster, commits)) return;

  context.edit().slot(proposal.index).committed = {proposal.view, proposal.index, proposal.request.command,
                                                   matching_signatures(context, Phase::commit, proposal)};
}

Entries<Signature> Agreement::matching_signatures(const Context& context, Phase phase,
                                                  const PrePrepare& proposal) const {
  std::vector<Signature> signatures;
  signatures.reserve(context.cluster.quorum());
  votes_.tally(phase, proposal, !context.has(Switch::Z3_digest), &signatures);
  return shared_list(signatures);
}

void Agreement::resume(Context& context) {
  const Storage& storage = context.storage();
  votes_.drop_through(storage.low_watermark());
  votes_.drop_views_below(storage.entered);
  std::erase_if(early_, [&](const PrePrepare& held) {
    return held.view < storage.view || held.index <= storage.low_watermark();
  });
  if (!context.may_vote()) return;

  const auto is_in_window = [&](const PrePrepare& proposal) {
    return proposal.index > storage.low_watermark() &&
           (proposal.index <= storage.high_watermark() || !context.has(Switch::Z2_window));
  };
  for (const PrePrepare& proposal : storage.new_view.proposals) {
    const Slot* slot = storage.find(proposal.index);
    if (is_in_window(proposal) && (slot == nullptr || slot->accepted.view == 0)) accept(context, proposal);
  }
  for (const PrePrepare& held : std::exchange(early_, {})) {
    if (held.view == storage.entered && is_in_window(held))
      handle(context, held);
    else
      early_.push_back(held);
  }
}

void Agreement::repeat_votes(Context& context, const Slot& slot, ServerId peer) {
  const PrePrepare& proposal = slot.accepted;
  // The NewView carries the proposals up to the view's base.
  if (context.cluster.primary(proposal.view) == context.id && slot.index > context.storage().view_base)
    context.send(peer, proposal);
  if (may_send_prepare(context.cluster, context.id, proposal.view))
    context.send(peer, own_vote<Prepare>(context, proposal));
  if (slot.is_prepared()) context.send(peer, own_vote<Commit>(context, proposal));
}

void Agreement::add_to(Hasher& hasher) const {
  // A signature stands for the message that it signs.
  PAXO_HASH_MEMBERS(hasher, add(votes_), skip(early_));
  hasher.add(early_.size());
  for (const PrePrepare& held : early_) hasher.add(held.signature);
}

}  // namespace paxoscope::pbft
