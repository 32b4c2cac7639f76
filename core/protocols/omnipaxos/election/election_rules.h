// The rules of ballot leader election (Omni-Paxos §5.2, Figure 4), as pure functions.
//
// They serve only liveness. Sequence Paxos stays safe whichever ballots they elect.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/ballot.h"
#include "omnipaxos/config/rule_set.h"

namespace paxoscope::omnipaxos::detail {

/// A server is *quorum-connected* if it has heard from a quorum in the last round, counting itself. Only such
/// a server can get entries chosen, so only its ballot is a candidate, and only it takes part in electing
/// (B1).
inline bool is_quorum_connected(uint32_t heard, uint32_t quorum, const RuleSet& rules) {
  return heard >= quorum || rules.is_disabled(Switch::B1_quorum);
}

struct KnownBallots {
  Ballot elected;   ///< The paper's `l`.
  Ballot promised;  ///< This server's promise when the round began. Its owner has had a whole round to reply.
  Ballot rejected;  ///< The highest ballot that a NotAccepted has named as having an unreachable owner.
  Ballot gossip;    ///< The highest leader that a peer follows. Only a disabled rule sends it.
};

/// Returns the ballot that a candidate must equal to stay leader, or exceed to become it.
inline Ballot current_leader(const KnownBallots& known, const RuleSet& rules) {
  // If a server fails after its Prepare has reached some peers, no heartbeat carries its ballot any more.
  // They would still reject every lower one, so unlike in the paper, it counts as elected (P9).
  Ballot leader = std::max(known.elected, known.rejected);
  if (rules.has(Switch::P9_promise)) leader = std::max(leader, known.promised);
  // A server that adopted a leader by hearsay would miss its heartbeats and depose it, for ever (B5).
  if (rules.is_disabled(Switch::B5_gossip)) leader = std::max(leader, known.gossip);
  return leader;
}

struct LeaderCheckInputs {
  Ballot top;     ///< The highest ballot of a quorum-connected server in this round, including this server's.
  Ballot leader;  ///< From current_leader().
  bool is_disk_stalled = false;
  bool peer_hears_leader = false;  ///< Only with calm takeover.
  bool is_starting = false;        ///< The leader was designated, and its members are still starting.
};
enum class LeaderCheck : uint8_t { keep_leader, elect_top, leave_to_others, wait_for_members, raise_ballot };

/// The paper's checkLeader(), which a quorum-connected server runs at the end of each round.
inline LeaderCheck check_leader(const LeaderCheckInputs& in, const RuleSet& rules) {
  if (in.top > in.leader) return LeaderCheck::elect_top;  // B4
  if (in.top && in.top == in.leader) return LeaderCheck::keep_leader;

  // The leader's ballot is not among the candidates: its owner is unreachable, or has lost its quorum.
  if (in.is_disk_stalled || in.peer_hears_leader) return LeaderCheck::leave_to_others;
  if (in.is_starting && rules.has(Switch::C6_grace)) return LeaderCheck::wait_for_members;
  // The followers have promised the lost leader's ballot, so only a higher one can replace it (B3).
  return rules.has(Switch::B3_raise) ? LeaderCheck::raise_ballot : LeaderCheck::keep_leader;
}

/// Returns the ballot with which a server outbids `leader`. Servers that do so at once choose the same
/// number, and then the priority or the ID decides among them.
inline Ballot ballot_above(const Ballot& leader, uint32_t priority, ServerId self) {
  return {leader.n + 1, priority, self};
}

}  // namespace paxoscope::omnipaxos::detail
