// Detects peers whose messages arrive although they never receive this server's (rule P9.one-way).
#pragma once

#include <array>
#include <cstddef>
#include <utility>

#include "base/hash_members.h"
#include "base/types.h"

namespace paxoscope::omnipaxos {

/// A link counts as one-way after `kRounds` heartbeat rounds that brought a request from the peer but no
/// reply, if this server held a promise to that peer in one of them. Any reply, however late, ends that.
class OneWayLinks {
 public:
  /// A higher number lets a leader change more often first. A lower one mistakes lossy links more often.
  static constexpr size_t kRounds = 6;

  void record_request(ServerId from) { requested_ |= server_bit(from); }
  void record_reply(ServerId from) { replied_ |= server_bit(from); }

  /// `promised_to` is the owner of the ballot that this server had promised when the round began, or 0.
  void end_round(ServerId promised_to) {
    const ServerSet replied = std::exchange(replied_, 0);
    const ServerSet unanswering = std::exchange(requested_, 0) & ~replied;
    ServerSet advancing = unanswering;
    for (ServerSet& peers : unanswering_) advancing &= std::exchange(peers, (peers | advancing) & ~replied);
    if (promised_to != 0) promised_to_ |= unanswering & server_bit(promised_to);
    promised_to_ &= ~replied;
  }

  [[nodiscard]] bool is_one_way(ServerId peer) const {
    return contains(unanswering_.back() & promised_to_ & ~replied_, peer);
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(requested_, replied_, unanswering_, promised_to_));
  }

 private:
  ServerSet requested_ = 0;  ///< In the current round.
  ServerSet replied_ = 0;    ///< In the current round.
  /// Element `i` holds the peers with more than `i` such rounds since their last reply.
  std::array<ServerSet, kRounds> unanswering_ = {};
  ServerSet promised_to_ = 0;
};

}  // namespace paxoscope::omnipaxos
