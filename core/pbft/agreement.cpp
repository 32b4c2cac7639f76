#include "pbft/agreement.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "pbft/proofs.h"

namespace paxoscope::pbft {
namespace {

template <class PrepareOrCommit>
PrepareOrCommit own_vote(const Context& context, const PrePrepare& proposal) {
  return signed_by(context.key, PrepareOrCommit{{proposal.view, proposal.index, proposal.request.command}});
}

bool sends_prepare(const Context& context, View view) {
  return context.cluster.primary(view) != context.id || !context.on(Switch::Z3_backups);
}

/// Returns whether a message for this index is worth keeping: it is in the window, or will be after the next
/// checkpoints.
bool is_near_window(const Storage& storage, LogIndex index) {
  return index > storage.low_watermark() && index <= storage.high_watermark() + storage.window;
}

/// Returns whether the server has left `view`, or has promised not to vote in it (Z7.stop).
bool has_left(const Context& context, View view) {
  const Storage& storage = context.storage();
  const bool is_earlier = view < storage.view;
  return PAXO_RULE(context.lines, "view.left",
                   context.on(Switch::Z7_stop) || (is_earlier && view != storage.entered), is_earlier,
                   "{} < {}", view, storage.view);
}

const char* ordinal(uint32_t number) {
  static constexpr const char* kOrdinals[] = {"first",   "second", "third", "fourth", "fifth",   "sixth",
                                              "seventh", "eighth", "ninth", "tenth",  "eleventh"};
  return number - 1 < std::size(kOrdinals) ? kOrdinals[number - 1] : "last";
}

}  // namespace

void Agreement::restore(Context& context) {
  for (const Slot& slot : context.storage().slots) {
    if (slot.accepted.view == 0) continue;
    if (sends_prepare(context, slot.accepted.view))
      add_own_vote(context, Phase::prepare, own_vote<Prepare>(context, slot.accepted));
    if (slot.is_prepared()) add_own_vote(context, Phase::commit, own_vote<Commit>(context, slot.accepted));
  }
}

void Agreement::propose(Context& context, const Request& request) {
  const Storage& storage = context.storage();
  for (const Slot& slot : storage.slots)
    if (slot.is_taken() && slot.request() == request.command) return;
  const LogIndex next = storage.next_index();
  PAXO_LINE(context.lines, "propose.on", "{}", request.command);
  if (PAXO_IF(context.lines, "propose.full", next > storage.high_watermark(), "{} > {}", next,
              storage.high_watermark()))
    return;
  const PrePrepare proposal = signed_by(context.key, PrePrepare{storage.view, next, request});
  PAXO_LINE(context.lines, "propose.send", "{}, {}, {}", proposal.view, proposal.index, request.command);
  context.note(Rule::Z2, "{s} assigns index {0} in view {1} and sends PrePrepare",
               {note_index("index", proposal.index), note_count("view", proposal.view)});
  context.edit();  // The PrePrepare must wait for the write that accept() fills.
  context.broadcast(proposal);
  accept(context, proposal);
}

void Agreement::handle(Context& context, const PrePrepare& proposal) {
  const Storage& storage = context.storage();
  const LineTracer& lines = context.lines;
  const Command& request = proposal.request.command;
  const ServerId signer = proposal.signature.signer();
  const ServerId primary = context.cluster.primary(proposal.view);
  PAXO_LINE(lines, "proposal.on", "{}, {}, {}", proposal.view, proposal.index, request);
  if (context.is_forged(proposal.signature, digest_of(proposal))) return;
  if (PAXO_IF(lines, "proposal.primary", signer != primary || signer == context.id, "{} ≠ {}",
              line_server(signer), line_server(primary)))
    return;
  if (has_left(context, proposal.view)) return;
  if (PAXO_RULE(lines, "proposal.unsigned", context.on(Switch::Z2_request),
                !is_signed_by_client(proposal.request), ""))
    return;
  if (PAXO_IF(lines, "proposal.early", proposal.view > storage.entered, "{} > {}", proposal.view,
              storage.entered))
    return hold(context, proposal);
  const LogIndex settled = std::max(storage.low_watermark(), storage.view_base);
  if (PAXO_IF(lines, "proposal.low", proposal.index <= settled, "{} ≤ {}", proposal.index, settled,
              storage.low_watermark()))
    return;
  const bool is_log_full = storage.slots.size() >= context.cluster.max_slots();
  if (PAXO_RULE(lines, "proposal.high", context.on(Switch::Z2_window) || is_log_full,
                proposal.index > storage.high_watermark(), "{} > {}", proposal.index,
                storage.high_watermark()))
    return hold(context, proposal);
  const Slot* slot = storage.find(proposal.index);
  const bool has_accepted = slot != nullptr && slot->accepted.view != 0;
  const Command& accepted = has_accepted ? slot->accepted.request.command : request;
  if (PAXO_IF(lines, "proposal.repeat", has_accepted && accepted == request, "")) return;
  if (PAXO_RULE(lines, "proposal.conflict", context.on(Switch::Z2_one), has_accepted, "{}",
                has_accepted ? LineValue(accepted) : LineValue("none")))
    return;
  PAXO_LINE(lines, "proposal.accept", "");
  context.note(Rule::Z2, "{s} accepts the primary's proposal for index {0} in view {1}",
               {note_index("index", proposal.index), note_count("view", proposal.view)});
  accept(context, proposal);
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
  PAXO_LINE(context.lines, "accept.store", "{}, {}", proposal.index, proposal.request.command);
  context.edit().slot(proposal.index).accepted = proposal;
  if (PAXO_IF(context.lines, "accept.prepare", sends_prepare(context, proposal.view), "")) {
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

void Agreement::handle_vote(Context& context, LoggedVote logged, uint64_t digest) {
  const Storage& storage = context.storage();
  const LineTracer& lines = context.lines;
  const Vote& vote = logged.vote;
  const ServerId signer = vote.signature.signer();
  const bool is_prepare = logged.phase == Phase::prepare;
  const Slot* slot = storage.find(vote.index);
  const PrePrepare* accepted = slot != nullptr && slot->accepted.view != 0 ? &slot->accepted : nullptr;
  const bool has_room = is_near_window(storage, vote.index) ||
                        (!context.on(Switch::Z2_window) && vote.index > storage.low_watermark() &&
                         votes_.index_count() < context.cluster.max_slots());
  const auto keep_for_display = [&](VoteDefect defect) {
    logged.defect = defect;
    if (has_room && vote.view >= storage.entered && context.cluster.has_member(signer) &&
        !votes_.contains(logged))
      votes_.add(logged, accepted);
  };

  PAXO_LINE(lines, "vote.on", "{}, {}, {}\n{}", vote.view, vote.index, vote.request, line_server(signer),
            is_prepare ? "Prepare" : "Commit");
  if (context.is_forged(vote.signature, digest)) return keep_for_display(VoteDefect::forged);
  if (has_left(context, vote.view)) return;
  if (PAXO_IF(lines, "vote.outside", !has_room, "{}", vote.index, storage.low_watermark(),
              storage.high_watermark()))
    return;
  if (PAXO_RULE(lines, "vote.primary", context.on(Switch::Z3_backups),
                is_prepare && signer == context.cluster.primary(vote.view), ""))
    return keep_for_display(VoteDefect::from_primary);
  if (PAXO_RULE(lines, "vote.repeat", context.on(Switch::Z1_distinct), votes_.contains(logged), "")) return;
  const bool has_proposal = accepted != nullptr && accepted->view == vote.view;
  PAXO_LINE(lines, "vote.keep", "", has_proposal, has_proposal ? accepted->request.command : vote.request,
            has_proposal && !logged.is_for(*accepted), has_proposal && slot->is_prepared(),
            slot != nullptr && slot->is_committed());
  votes_.add(logged, accepted);
  if (has_proposal) advance(context, vote.index);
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
  const Cluster& cluster = context.cluster;
  const uint32_t count = count_matching(context, Phase::prepare, proposal);
  if (falls_short(context.lines, "prepared.short", count, cluster.bounds.quorum - 1, cluster.quorum() - 1,
                  proposal.request.command))
    return false;
  PAXO_LINE(context.lines, "prepared.store", "{}, {}", proposal.index, proposal.request.command, count,
            ordinal(count));
  context.note(Rule::Z3, "{s} is prepared at index {0}: it holds the PrePrepare and {1} matching Prepares",
               {note_index("index", proposal.index), note_count("Prepares", count)});
  context.edit().slot(proposal.index).prepared = {proposal,
                                                  matching_signatures(context, Phase::prepare, proposal)};
  PAXO_LINE(context.lines, "prepared.send", "");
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
  const Cluster& cluster = context.cluster;
  const Command& request = proposal.request.command;
  const uint32_t count = count_matching(context, Phase::commit, proposal);
  if (PAXO_STEP(context.lines, "committed.wait", context.on(Switch::Z4_commit), count < cluster.quorum(),
                "") &&
      falls_short(context.lines, "committed.short", count, cluster.bounds.quorum, cluster.quorum(), request))
    return;
  PAXO_LINE(context.lines, "committed.store", "{}, {}", proposal.index, request, count, ordinal(count));
  context.note(Rule::Z4, "{s} commits index {0} with {1} matching Commits",
               {note_index("index", proposal.index), note_count("Commits", count)});
  context.edit().slot(proposal.index).committed = {proposal.view, proposal.index, request,
                                                   matching_signatures(context, Phase::commit, proposal)};
}

uint32_t Agreement::count_matching(const Context& context, Phase phase, const PrePrepare& proposal) const {
  const uint32_t matching = votes_.tally(phase, proposal, false);
  const bool compares = context.on(Switch::Z3_digest);
  const uint32_t count = compares ? matching : votes_.tally(phase, proposal, true);
  const uint32_t needed = context.cluster.quorum() - (phase == Phase::prepare ? 1 : 0);
  (void)PAXO_STEP(context.lines, "count.digest", compares, matching < needed && count >= needed, "{}",
                  proposal.request.command);
  return count;
}

Entries<Signature> Agreement::matching_signatures(const Context& context, Phase phase,
                                                  const PrePrepare& proposal) const {
  std::vector<Signature> signatures;
  signatures.reserve(context.cluster.quorum());
  votes_.tally(phase, proposal, !context.on(Switch::Z3_digest), &signatures);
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
           (proposal.index <= storage.high_watermark() || !context.on(Switch::Z2_window));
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
  if (sends_prepare(context, proposal.view)) context.send(peer, own_vote<Prepare>(context, proposal));
  if (slot.is_prepared()) context.send(peer, own_vote<Commit>(context, proposal));
}

void Agreement::add_to(Hasher& hasher) const {
  hasher.add(votes_, early_.size());
  for (const PrePrepare& held : early_) hasher.add(held.signature);
}

}  // namespace paxoscope::pbft
