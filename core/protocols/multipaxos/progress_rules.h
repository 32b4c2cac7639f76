// The rules by which servers settle on one leader (M5), as pure functions. Paxos Made Simple leaves
// them open, because safety does not depend on them.
#pragma once

#include <cstdint>

#include "multipaxos/config.h"
#include "multipaxos/messages.h"

namespace paxoscope::multipaxos::detail {

/// Returns how many servers time out before this one. The line begins after the last leader, so usually only
/// one server campaigns.
inline uint32_t election_rank(const Config& config, ServerId last_leader) {
  const uint32_t count = count_of(config.members);
  const uint32_t first = last_leader == 0 ? 0 : place_in(config.members, last_leader) + 1;
  return (place_in(config.members, config.id) + count - first) % count;
}

enum class SenderOutcome : uint8_t { ignore, follow, remember };

/// Decides what a Heartbeat, an Accept or a Decide in `ballot` means for the election. A server follows the
/// highest ballot that is alive, without asking whether its owner has a quorum.
inline SenderOutcome check_sender(const Ballot& ballot, const Leadership& own) {
  if (ballot < own.leader_ballot) return SenderOutcome::ignore;
  return own.role == Role::follower || ballot > own.ballot ? SenderOutcome::follow : SenderOutcome::remember;
}

inline bool is_stale(const Refused& refused, const Leadership& own) {
  return own.role == Role::follower || refused.ballot != own.ballot;
}

/// Competing with a higher ballot at once could keep both from finishing (Paxos Made Simple §2.4).
inline bool must_step_down(const Refused& refused, const Leadership& own) {
  return !is_stale(refused, own) && refused.promised > own.ballot;
}

}  // namespace paxoscope::multipaxos::detail
