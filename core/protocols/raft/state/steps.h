// The steps of a server's state, in order: for traces, which notes are too coarse for.
#pragma once

#include "raft/log/marks.h"

namespace paxoscope::raft {

enum class Role : uint8_t { follower, pre_candidate, candidate, leader };

enum class Move : uint8_t { follower, candidate, leader, entry, commit };

/// The state after a step; of an entry: before it.
struct Step {
  Move move = Move::follower;
  Role role = Role::follower;
  Term term = 0;
  ServerId vote = 0;
  LogIndex commit = 0;
  LogIndex log = 0;
  MembershipRef from = {}, to = {};  ///< of an entry that changes the membership
  Servers asked = {};                ///< by a candidate: whoever else votes
};

}  // namespace paxoscope::raft
