#include "node/host/membership_reconciler.h"

#include "base/assert.h"

namespace paxoscope::native {

void MembershipReconciler::observe(const Epoch& leads, LogIndex log_length, LogIndex applied) {
  if (leads != epoch_) {
    epoch_ = leads;
    initial_length_ = log_length;
    state_ = leads ? State::catching_up : State::following;
  }
  if (state_ == State::catching_up && applied >= initial_length_) state_ = State::leading;
  PAXO_ASSERT((state_ == State::following) == !epoch_);
}

bool MembershipReconciler::reconcile(Replica<Payload>& replica, int64_t now_ms) {
  if (state_ != State::leading || now_ms < next_step_ms_) return false;
  next_step_ms_ = now_ms + kIntervalMs;
  const DiskFacts disk = replica.durable().facts();
  if (disk.next != 0) return false;
  // A server that is to vote stays a learner until it has caught up.
  const ServerSet learners = (roster_.learners() | replica.learners()) & roster_.wanted() & ~disk.members;
  if (learners != replica.learners() && replica.set_learners(learners)) return true;
  // A new voter has to be there first. An open connection is not enough, because another program may be
  // listening at its address.
  ServerSet voters = roster_.voters();
  for (const ServerId id : servers_in(voters & ~disk.members))
    if (!network_.connected(id) || !network_.hears(id)) voters &= ~server_bit(id);
  // The replica refuses while an earlier change is under way.
  if (voters != disk.members && voters != 0)
    return replica.aims().wants != voters && replica.reconfigure(Payload(), voters, 0);
  // A removed server learns of its removal when it reconnects and is refused.
  for (const ServerId id : servers_in(removed(replica))) network_.hang_up(id);
  return false;
}

/// The request's entry names the members as its proposer knew them. They may have changed since, and going
/// back to them would bypass the removal guard.
Result<void> MembershipReconciler::transfer_leadership(Replica<Payload>& replica, ServerId to) const {
  PAXO_ASSERT(to != 0 && to != roster_.self());
  const DiskFacts disk = replica.durable().facts();
  if (disk.next != 0) return fail("a membership change is in progress");
  const Result<uint64_t> begun = replica.reconfigure(Payload(), disk.members, to);
  if (!begun) return tl::unexpected<Error>(begun.error());
  return {};
}

ServerSet MembershipReconciler::removed(const Replica<Payload>& replica) const {
  if (state_ != State::leading || !removed_must_stop_) return 0;
  ServerSet known = 0;
  for (const Identity::Server& server : roster_.identity().servers) known |= server_bit(server.address.id);
  const DiskFacts disk = replica.durable().facts();
  return known & ~(disk.members | disk.next | roster_.wanted());
}

}  // namespace paxoscope::native
