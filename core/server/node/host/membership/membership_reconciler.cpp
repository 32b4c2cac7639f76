#include "node/host/membership/membership_reconciler.h"

#include "base/assert.h"
#include "node/host/peers/quorum_probe.h"

namespace paxoscope::native {

void MembershipReconciler::observe(const Epoch& leads, LogIndex log_length, LogIndex applied) {
  if (leads != epoch_) {
    epoch_ = leads;
    initial_length_ = log_length;
    voters_ = needed_ = 0;
    liveness_.forget_all();
    has_tried_handover_ = false;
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
  const ServerSet voters = next_voters(disk.members, now_ms);
  // A leader that stays names itself, so that a new configuration need not wait for an election.
  const ServerId leader = contains(voters, roster_.self()) ? roster_.self() : 0;
  // The replica refuses while an earlier change is under way.
  return voters != disk.members && replica.aims().wants != voters &&
         replica.reconfigure(Payload(), voters, leader);
}

/// Returns the roster's voters, without the new ones that are absent. Raft waits for a new voter to catch up,
/// so one that has frozen would hold up the rest of the change.
ServerSet MembershipReconciler::next_voters(ServerSet members, int64_t now_ms) {
  const ServerSet wanted = roster_.voters(), added = wanted & ~members, self = server_bit(roster_.self());
  liveness_.probe(added != 0 ? wanted & ~self : 0, now_ms);
  const ServerSet silent = liveness_.silent(QuorumProbe::kMaxWaitMs, now_ms);
  ServerSet voters = wanted & ~(added & silent);
  // An open connection is not enough, because another program may be listening at its address.
  for (const ServerId id : servers_in(added))
    if (!network_.connected(id) || !network_.hears(id)) voters &= ~server_bit(id);
  if (voters == wanted || (members & ~voters) == 0) return voters;
  // The removal guard may have counted on the absent servers.
  const ServerSet running = (liveness_.answered() & ~silent) | self;
  return count_of(voters & running) >= majority_of(voters) ? voters : members;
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

/// A configuration takes effect when it is appended. Until it is committed, a crash can bring back the
/// previous one, whose quorums may need the removed server.
void MembershipReconciler::find_removed(const Replica<Payload>& replica, LogIndex applied) {
  removed_ = 0;
  if (state_ == State::following) return;
  const DiskFacts disk = replica.durable().facts();
  if (const ServerSet voters = disk.members | disk.next; voters != voters_) {
    voters_ = voters;
    voters_length_ = disk.length;
  }
  needed_ = applied >= voters_length_ ? voters_ : needed_ | voters_;
  if (state_ != State::leading) return;
  removed_ = unwanted_servers() & ~needed_;
}

/// A sealed configuration never comes back, and a read completes only in the newest one. So every member can
/// confirm a removal, which matters for a removed server that has no link to the leader.
void MembershipReconciler::find_removed_by_seal(const Replica<Payload>& replica) {
  removed_ = unwanted_servers();
  if (removed_ == 0) return;
  const DiskFacts disk = replica.durable().facts();
  removed_ = disk.runs != 0 ? removed_ & ~(disk.members | disk.next) : 0;
}

ServerSet MembershipReconciler::unwanted_servers() const {
  ServerSet servers = 0;
  for (const Identity::Server& server : roster_.identity().servers) servers |= server_bit(server.address.id);
  return servers & ~roster_.wanted();
}

}  // namespace paxoscope::native
