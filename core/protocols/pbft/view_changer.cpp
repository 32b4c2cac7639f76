#include "pbft/view_changer.h"

#include <algorithm>

#include "base/hash_members.h"
#include "pbft/view_change_rules.h"
#include "pbft/view_plan.h"

namespace paxoscope::pbft {
namespace {

ViewChange own_view_change(Context& context) {
  const Storage& storage = context.storage();
  const Entries<PreparedCertificate> certificates = certificates_to_send(context.cluster, storage);
  context.observer.report(CertificatesCollected{storage, certificates.size()});
  return signed_by(context.key, ViewChange{storage.view, storage.checkpoint, certificates});
}

}  // namespace

void ViewChanger::restore(Context& context) {
  if (context.storage().is_changing_view()) keep(own_view_change(context));
}

void ViewChanger::ask_for(Context& context, View view) {
  PAXO_ASSERT(view > context.storage().view);
  context.observer.report(ViewLeft{context.storage().view, view});
  context.edit().view = view;  // From here on, has_left rejects the old view's proposals and votes.
  const ViewChange message = own_view_change(context);
  context.observer.report(ViewChangeSent{});
  context.broadcast(message);
  keep(message);
  try_start_view(context);
}

void ViewChanger::handle(Context& context, const ViewChange& message) {
  const Storage& storage = context.storage();
  const ViewChange* earlier = newest_from(message.signature.signer());
  const ViewChangeOutcome outcome =
      check_view_change(context.cluster, context.id, storage.entered, earlier, message);
  context.observer.report(ViewChangeChecked{message, storage.entered, outcome});
  if (outcome != ViewChangeOutcome::keep) return;

  keep(message);
  if (message.view > storage.view)
    join_if_outnumbered(context);
  else if (message.view == storage.view)
    try_start_view(context);
}

void ViewChanger::join_if_outnumbered(Context& context) {
  const HigherViews higher = choose_view_to_join(context.cluster, context.storage().view, view_changes_);
  context.observer.report(HigherViewsCounted{context.storage().view, higher});
  if (!higher.asking.is_short() && context.has(Switch::Z9_join)) ask_for(context, higher.view);
}

void ViewChanger::try_start_view(Context& context) {
  const Cluster& cluster = context.cluster;
  const View view = context.storage().view;
  if (cluster.primary(view) != context.id) return;
  std::vector<ViewChange> collected;
  for (const ViewChange& message : view_changes_)
    if (message.view == view) collected.push_back(message);
  const Tally senders{static_cast<uint32_t>(collected.size()), cluster.view_change_quorum()};
  context.observer.report(ViewChangesCounted{view, senders});
  if (senders.is_short()) return;

  const Entries<ViewChange> view_changes = shared_list(collected);
  const ViewPlan plan = plan_view(cluster, view, view_changes);
  if (plan.is_too_long) return;
  const NewView message = plan.to_message(context.key, view, view_changes);
  context.observer.report(NewViewSent{message});
  enter(context, message);
  context.broadcast(message);
}

void ViewChanger::handle(Context& context, const NewView& message) {
  const NewViewOutcome outcome = check_new_view(context.cluster, context.storage(), message);
  context.observer.report(NewViewChecked{message, context.storage().view, outcome});
  if (outcome == NewViewOutcome::enter) enter(context, message);
}

/// Server::react then adopts the view's checkpoint, and sends the Prepares for its proposals.
void ViewChanger::enter(Context& context, const NewView& message) {
  Storage& storage = context.edit();
  PAXO_ASSERT(message.view >= storage.view && message.view > storage.entered);
  context.observer.report(ViewEntered{storage.entered, message.view});
  storage.view = storage.entered = message.view;
  storage.new_view = message;
  storage.view_base = newest_checkpoint(message.view_changes).index;
  for (const PrePrepare& proposal : message.proposals)
    storage.view_base = std::max(storage.view_base, proposal.index);
  // The prepared certificates stay: if this view fails too, the next ViewChange must still prove them.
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
  // A signature stands for the message that it signs.
  PAXO_HASH_MEMBERS(hasher, skip(view_changes_));
  hasher.add(view_changes_.size());
  for (const ViewChange& message : view_changes_) hasher.add(message.signature);
}

}  // namespace paxoscope::pbft
