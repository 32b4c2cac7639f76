// Mistakes on purpose: what Raft does in place of a rule that is switched off.
#pragma once

#include "raft/membership/quorum.h"

namespace paxoscope::raft {

/// Without R7.members a leader that is no voter any more still counts its own copy.
template <class MatchOf>
LogIndex reached_with_outsider(const Membership& membership, ServerId leader, const MatchOf& match_of) {
  if (membership.voters.contains(leader)) return quorum_reached(membership, match_of);
  Servers with_leader = membership.voters;
  with_leader.add(leader);
  return reached_by(with_leader, majority(membership.voters.size()), match_of);
}

}  // namespace paxoscope::raft
