// Checks requests to change the membership or to join, and turns them into entries for the log.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "node/host/common/hello.h"
#include "node/host/common/ports.h"
#include "node/host/peers/peer_dialer.h"
#include "node/host/state/log_entries.h"
#include "node/host/state/roster.h"

namespace paxoscope::native {

struct MembershipPlan {
  std::variant<Wish, LearnerChange> change;
  /// The removal guard: a majority of these voters must answer a probe first, because without one the cluster
  /// could not even undo the change. Empty if the change needs no such check.
  ServerSet voters_to_probe = 0;
  /// The servers that are still joining, which the caller did not name. The Wish includes them, but the
  /// change does not wait long for one that answers no probe.
  ServerSet joiners = 0;
};

/// `members` are those of the replica's newest configuration. The error is the request's outcome.
Result<MembershipPlan, Ending> plan_voter_change(const std::vector<ServerId>& voters, bool forced,
                                                 ServerSet members, const Roster& roster);
/// Plans to drop a server that has been given an ID, or added again, but is not among `members` yet.
Result<MembershipPlan, Ending> plan_join_cancellation(ServerId id, ServerSet members, const Roster& roster);
Result<MembershipPlan, Ending> plan_learner_change(const LearnerChange& change, bool forced,
                                                   const Roster& roster, const PeerNetwork& network);

/// Returns the entry that admits the sender of `hello`, or why it cannot join.
Result<std::string> plan_join(const Hello& hello, const ProtocolInfo& protocol, const PeerDialer& dialer);
/// Once that entry has been applied, returns the encoded Identity of the server with this data directory, or
/// why it was given none.
Result<std::string> identity_for_joiner(uint64_t directory, const Roster& roster);

}  // namespace paxoscope::native
