#include "omnipaxos/sequence_paxos/leader_slot.h"

#include <cstddef>

namespace paxoscope::omnipaxos::detail {
namespace {

Follower released_follower(const FollowerProgress& follower) {
  const PromiseRecord& promise = follower.promise;
  return {.id = follower.id,
          .promised = follower.has_promised(),
          .session = promise.session,
          .accepted_ballot = promise.log.accepted,
          .length = promise.log.length,
          .decided_then = promise.log.decided,
          .sync_due = follower.due.has(Due::accept_sync),
          .synced = follower.state == FollowerState::replicating,
          .sync_answered = promise.is_acknowledged,
          .prepare_due = follower.due.has(Due::prepare),
          .probe_due = follower.due.has(Due::probe),
          .accepted = follower.accepted,
          .has_accepted = follower.has_accepted,
          .next = follower.next,
          .decided_sent = follower.sent.index,
          .decided_known = follower.known.index,
          .durable_decided = follower.durable_decided,
          .takes_delta = promise.takes_delta,
          .sync_decided_sent = follower.sent.sync_decided,
          .sync_decided_known = follower.known.sync_decided,
          .accepted_at_last_resend = follower.accepted_at_last_resend,
          .stranded = promise.is_stranded};
}

}  // namespace

void copy_as_released(const LeaderProgress& leader, LeaderState& copy) {
  copy.ballot = leader.ballot;
  copy.followers.resize(leader.followers.size());
  for (size_t i = 0; i < leader.followers.size(); ++i)
    copy.followers[i] = released_follower(leader.followers[i]);
  copy.base_ballot = leader.base_ballot;
  copy.base_length = leader.base_length;
  copy.chosen = leader.chosen;
  copy.sync_decided = leader.sync_decided;
}

}  // namespace paxoscope::omnipaxos::detail
