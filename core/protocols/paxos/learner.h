// The learner: it finds out which value is chosen.
#pragma once

#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "paxos/safety_rules.h"
#include "paxos/server_state.h"

namespace paxoscope::paxos::detail {

/// Counts acceptances until a quorum has accepted one ballot, and asks the other servers if that takes long.
/// It alone changes `decided` and `decision` on stable storage, and only once.
class Learner {
 public:
  explicit Learner(const ServerState& server) { postpone_query(server); }

  /// Returns whether this message reveals that its value is chosen.
  [[nodiscard]] bool handle_accepted(ServerState& server, ServerId acceptor, const Accepted& accepted);
  void learn(ServerState& server, const Command& chosen);
  /// Returns whether it was told of two chosen values, which only a disabled rule can cause.
  [[nodiscard]] bool has_seen_conflict() const { return has_seen_conflict_; }

  static void handle_query(ServerState& server, ServerId learner);
  void tick(ServerState& server);
  /// Returns when tick() next has something to do, or kNoDeadline.
  [[nodiscard]] uint64_t deadline(const ServerState& server) const;

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(tallies_, has_seen_conflict_), add_clock(query_at_));
  }

 private:
  /// Beyond this many, the lowest ballot is forgotten. That can only delay learning.
  static constexpr size_t kMaxTallies = 16;

  /// The acceptors that have accepted one proposal.
  struct Tally {
    Ballot ballot;
    Command value;
    ServerSet acceptors = 0;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(ballot, value, acceptors)); }
  };

  Acceptances record_acceptance(ServerId acceptor, const Accepted& accepted);
  Tally& tally_of(const Accepted& accepted);
  [[nodiscard]] bool is_waiting_for_value(const ServerState& server) const;
  void postpone_query(const ServerState& server) { query_at_ = server.now + 2 * server.config.resend_ticks; }

  std::vector<Tally> tallies_;  ///< In ascending order of ballots.
  uint64_t query_at_ = 0;
  bool has_seen_conflict_ = false;
};

}  // namespace paxoscope::paxos::detail
