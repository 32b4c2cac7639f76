#include "pbft/executor.h"

#include <algorithm>

#include "base/address.h"

namespace paxoscope::pbft {

void Executor::restore(const Context& context, Checkpoints& checkpoints) {
  const Storage& storage = context.storage();
  if (storage.snapshot) state_ = Shared<KeyValues>(*storage.snapshot);
  for (const Slot& slot : storage.slots) {
    if (slot.index > storage.executed) break;
    apply_command(state_.own(), slot.index, slot.request());
    if (slot.index % context.cluster.checkpoint_interval == 0) checkpoints.take(context, slot.index, *state_);
  }
}

bool Executor::execute_committed(Context& context, Checkpoints& checkpoints) {
  bool has_new_request = false;
  while (const Slot* slot = context.storage().next_to_execute()) {
    const LogIndex index = slot->index;
    const Command& request = slot->request();
    context.edit().executed = index;
    const Effect effect = apply_command(state_.own(), index, request);
    const bool is_new = effect.fresh && !is_null(request);
    const bool takes_checkpoint = index % context.cluster.checkpoint_interval == 0;
    context.observer.report(RequestExecuted{index, request, is_new, takes_checkpoint});
    if (is_new) {
      has_new_request = true;
      repeat_reply(context, request);
    }
    if (takes_checkpoint) {
      context.broadcast(checkpoints.take(context, index, *state_));
      if (context.cluster.quorum() > 1) checkpoints.try_stabilize(context, index);
    }
  }
  return has_new_request;
}

void Executor::install(Context& context, LogIndex index, const KeyValues& state) {
  PAXO_ASSERT(index > context.storage().executed);
  context.edit().executed = index;
  state_ = Shared<KeyValues>(state);
}

bool Executor::has_executed(const Command& request) const {
  const auto has_moved_on = [&](const KeyValues::Session& session) {
    return session.client == request.client && session.done >= request.number;
  };
  return state_->answer(request.client, request.number) != nullptr ||
         std::any_of(state_->sessions.begin(), state_->sessions.end(), has_moved_on);
}

void Executor::repeat_reply(Context& context, const Command& request) const {
  const KeyValues::Answer* saved = state_->answer(request.client, request.number);
  if (saved == nullptr) return;
  // A quorum has the request's certificate on disk, so the result stands even if this server crashes.
  context.send_at_once(client_address(request.client),
                       signed_by(context.key, Reply{context.storage().entered, request, saved->result}));
}

}  // namespace paxoscope::pbft
