// The rules by which servers settle on one leader (M5), and by which it takes proposals, as pure functions.
// Paxos Made Simple leaves them open, because safety does not depend on them.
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

enum class RefusalOutcome : uint8_t { stale, not_higher, step_down };

inline RefusalOutcome check_refusal(const Refused& refused, const Leadership& own) {
  if (own.role == Role::follower || refused.ballot != own.ballot) return RefusalOutcome::stale;
  // Competing with the higher ballot at once could keep both from finishing (Paxos Made Simple §2.4).
  return refused.promised > own.ballot ? RefusalOutcome::step_down : RefusalOutcome::not_higher;
}

enum class ForwardOutcome : uint8_t { not_leader, duplicate, queue, propose };

/// `has_room`: a slot may be opened, and no earlier proposal waits for it.
inline ForwardOutcome check_forward(Role role, bool is_duplicate, bool has_room) {
  if (role == Role::follower) return ForwardOutcome::not_leader;
  if (is_duplicate) return ForwardOutcome::duplicate;
  return role == Role::leader && has_room ? ForwardOutcome::propose : ForwardOutcome::queue;
}

}  // namespace paxoscope::multipaxos::detail
