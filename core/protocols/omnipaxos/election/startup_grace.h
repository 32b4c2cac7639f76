// Protects a designated leader while the members of its configuration are starting (rule C6.grace).
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"

namespace paxoscope::omnipaxos {

/// Members never start a configuration at the same moment, and heartbeats to one that has not started are
/// lost. The designated leader can therefore miss its quorum, or a request, although nothing has failed.
///
/// Each member's first heartbeat renews the grace period, so the period is renewed only finitely often. It is
/// measured in the leader's rounds, which may be longer than this server's.
class StartupGrace {
 public:
  /// The leader needs one whole round to count a new member. One more covers requests that cross.
  static constexpr uint32_t kLeaderRounds = 3;

  /// Grants no grace.
  StartupGrace() = default;
  explicit StartupGrace(const Ballot& designated) : designated_(designated) {}

  void record_request(ServerId from) {
    if (from == designated_.server && rounds_left_ > 0) --rounds_left_;
    record_heartbeat(from);
  }
  /// Takes a request or a reply.
  void record_heartbeat(ServerId from) {
    if (!designated_ || contains(started_, from)) return;
    started_ |= server_bit(from);
    rounds_left_ = kLeaderRounds;
    covers_round_ = true;
    leader_is_new_ = leader_is_new_ || from == designated_.server;
  }

  /// Ends a round, and returns whether `leader` keeps its role whatever that round has shown. `replied` is
  /// the ballot in its owner's reply, if any. A leader that is silent or has restarted gets no grace.
  bool end_round(const Ballot& leader, const std::optional<Ballot>& replied) {
    const bool is_new = std::exchange(leader_is_new_, false);
    const bool is_alive = replied ? *replied == designated_ : is_new;
    return std::exchange(covers_round_, rounds_left_ > 0) && is_alive && leader == designated_;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(designated_, started_, rounds_left_, covers_round_, leader_is_new_));
  }

 private:
  Ballot designated_;
  ServerSet started_ = 0;
  uint32_t rounds_left_ = 0;
  bool covers_round_ = false;   ///< The period overlaps the current round.
  bool leader_is_new_ = false;  ///< The leader's first heartbeat arrived in the current round.
};

}  // namespace paxoscope::omnipaxos
