#include "pbft/view_changer.h"

#include <algorithm>
#include <functional>

#include "pbft/proofs.h"
#include "pbft/view_plan.h"

namespace paxoscope::pbft {
namespace {

ViewChange own_view_change(const Context& context) {
  const Storage& storage = context.storage();
  const bool includes_executed = context.on(Switch::Z7_executed);
  std::vector<PreparedCertificate> certificates;
  bool has_executed = false;
  for (const Slot& slot : storage.slots) {
    if (slot.prepared.proposal.view == 0) continue;
    has_executed = has_executed || slot.index <= storage.executed;
    if (includes_executed || slot.index > storage.executed) certificates.push_back(slot.prepared);
  }
  PAXO_LINE(context.lines, "ask.collect", "{}", certificates.size(), storage.low_watermark());
  (void)PAXO_STEP(context.lines, "ask.executed", includes_executed, has_executed, "");
  return signed_by(context.key, ViewChange{storage.view, storage.checkpoint, shared_list(certificates)});
}

/// Returns whether a log can hold the proposals. A correct computation implies it, so this matters only
/// while Z8.check is disabled.
bool is_well_formed(const Cluster& cluster, const NewView& message) {
  LogIndex previous = 0;
  for (const PrePrepare& proposal : message.proposals) {
    if (proposal.view != message.view || proposal.index <= previous) return false;
    previous = proposal.index;
  }
  return message.proposals.size() <= cluster.max_slots();
}

}  // namespace

void ViewChanger::restore(const Context& context) {
  if (context.storage().is_changing_view()) keep(own_view_change(context));
}

void ViewChanger::ask_for(Context& context, View view) {
  PAXO_ASSERT(view > context.storage().view);
  PAXO_LINE(context.lines, "ask.view", "{} → {}", context.storage().view, view,
            line_server(context.cluster.primary(view)));
  context.note(Rule::Z7, "{s} stops voting and asks for view {0}", {note_count("view", view)});
  context.edit().view = view;
  const ViewChange message = own_view_change(context);
  PAXO_LINE(context.lines, "ask.send", "");
  context.broadcast(message);
  keep(message);
  try_start_view(context);
}

void ViewChanger::handle(Context& context, const ViewChange& message) {
  const LineTracer& lines = context.lines;
  const ServerId signer = message.signature.signer();
  PAXO_LINE(lines, "change.on", "{}, {}", message.view, line_server(signer));
  if (context.is_forged(message.signature, digest_of(message))) return;
  const ViewChange* earlier = newest_from(signer);
  const bool is_stale = message.view <= context.storage().entered || signer == context.id ||
                        (earlier != nullptr && message.view <= earlier->view);
  if (PAXO_IF(lines, "change.stale", is_stale, "", context.storage().entered)) return;
  if (PAXO_RULE(lines, "change.invalid", context.on(Switch::Z7_proof),
                !has_valid_proofs(context.cluster, message), ""))
    return;
  PAXO_LINE(lines, "change.keep", "");
  keep(message);
  if (message.view > context.storage().view)
    join_if_outnumbered(context);
  else if (message.view == context.storage().view)
    try_start_view(context);
}

void ViewChanger::join_if_outnumbered(Context& context) {
  std::vector<View> higher;
  for (const ViewChange& message : view_changes_)
    if (message.view > context.storage().view) higher.push_back(message.view);
  const uint32_t needed = context.cluster.bounds.tolerated + 1;
  const uint32_t in_force = context.on(Switch::Z9_alone) ? needed : 1;
  const auto count = static_cast<uint32_t>(higher.size());
  if (falls_short(context.lines, "change.few", count, needed, in_force, context.storage().view)) return;
  // At least one correct server has asked for this view or a later one.
  std::sort(higher.begin(), higher.end(), std::greater<>());
  const View view = higher[in_force - 1];
  if (PAXO_STEP(context.lines, "change.join", context.on(Switch::Z9_join), true, "{}", view, count))
    ask_for(context, view);
}

void ViewChanger::try_start_view(Context& context) {
  const Cluster& cluster = context.cluster;
  const View view = context.storage().view;
  if (cluster.primary(view) != context.id) return;
  std::vector<ViewChange> collected;
  for (const ViewChange& message : view_changes_)
    if (message.view == view) collected.push_back(message);
  PAXO_LINE(context.lines, "start.on", "{}", view);
  if (falls_short(context.lines, "start.short", static_cast<uint32_t>(collected.size()),
                  cluster.bounds.quorum, cluster.view_change_quorum(), view))
    return;
  const Entries<ViewChange> view_changes = shared_list(collected);
  const ViewPlan plan = plan_view(cluster, view, view_changes, context.lines);
  if (plan.is_too_long) return;
  PAXO_LINE(context.lines, "start.send", "{}", view, collected.size(), plan.proposals.size());
  const NewView message = plan.to_message(context.key, view, view_changes);
  enter(context, message);
  context.broadcast(message);
}

void ViewChanger::handle(Context& context, const NewView& message) {
  const Cluster& cluster = context.cluster;
  const Storage& storage = context.storage();
  const LineTracer& lines = context.lines;
  const ServerId signer = message.signature.signer();
  PAXO_LINE(lines, "new-view.on", "{}", message.view, line_server(signer), message.proposals.size());
  if (context.is_forged(message.signature, digest_of(message))) return;
  if (PAXO_IF(lines, "new-view.stale", message.view < storage.view || message.view == storage.entered, "",
              storage.view))
    return;
  const auto has_proofs = [&](const ViewChange& view_change) {
    return has_valid_proofs(cluster, view_change);
  };
  if (PAXO_IF(lines, "new-view.primary", signer != cluster.primary(message.view), "{} ≠ {}",
              line_server(signer), line_server(cluster.primary(message.view))) ||
      falls_short(lines, "new-view.short", count_view_changes(cluster, message), cluster.bounds.quorum,
                  cluster.view_change_quorum(), message.view) ||
      PAXO_RULE(lines, "new-view.invalid", context.on(Switch::Z7_proof),
                !std::all_of(message.view_changes.begin(), message.view_changes.end(), has_proofs), ""))
    return;
  const ViewPlan plan = plan_view(cluster, message.view, message.view_changes, lines);
  if (PAXO_RULE(lines, "new-view.differs", context.on(Switch::Z8_check) || !is_well_formed(cluster, message),
                !plan.matches(cluster, message), ""))
    return;
  enter(context, message);
}

void ViewChanger::enter(Context& context, const NewView& message) {
  Storage& storage = context.edit();
  PAXO_ASSERT(message.view >= storage.view && message.view > storage.entered);
  PAXO_LINE(context.lines, "enter.view", "{} → {}", storage.entered, message.view);
  context.note(Rule::Z8, "{s} enters view {0}", {note_count("view", message.view)});
  storage.view = storage.entered = message.view;
  storage.new_view = message;
  storage.view_base = newest_checkpoint(message.view_changes).index;
  for (const PrePrepare& proposal : message.proposals)
    storage.view_base = std::max(storage.view_base, proposal.index);
  PAXO_LINE(context.lines, "enter.log", "");
  for (Slot& slot : storage.slots) slot.accepted = {};
  storage.drop_empty_slots();
  std::erase_if(view_changes_, [&](const ViewChange& other) { return other.view <= storage.entered; });
}

void ViewChanger::keep(const ViewChange& message) {
  const ServerId signer = message.signature.signer();
  const auto position =
      std::find_if(view_changes_.begin(), view_changes_.end(),
                   [&](const ViewChange& other) { return other.signature.signer() >= signer; });
  if (position != view_changes_.end() && position->signature.signer() == signer)
    *position = message;
  else
    view_changes_.insert(position, message);
}

const ViewChange* ViewChanger::newest_from(ServerId server) const {
  for (const ViewChange& message : view_changes_)
    if (message.signature.signer() == server) return &message;
  return nullptr;
}

uint32_t ViewChanger::count_asking(View view) const {
  return static_cast<uint32_t>(
      std::count_if(view_changes_.begin(), view_changes_.end(),
                    [&](const ViewChange& message) { return message.view >= view; }));
}

void ViewChanger::add_to(Hasher& hasher) const {
  hasher.add(view_changes_.size());
  for (const ViewChange& message : view_changes_) hasher.add(message.signature);
}

}  // namespace paxoscope::pbft
