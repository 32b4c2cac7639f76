// Times the heartbeat rounds. In the paper they have a fixed length, which is assumed to suffice eventually.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/hash_members.h"
#include "base/types.h"
#include "omnipaxos/messages/messages.h"
#include "replica/late_reply_backoff.h"

namespace paxoscope::omnipaxos::detail {

/// A round consists of one or more periods of Config::election_ticks. It gets more of them while replies keep
/// arriving after their round has ended, and fewer once they no longer do (B1).
class RoundTimer {
 public:
  explicit RoundTimer(uint32_t period_ticks) : period_ticks_(period_ticks), backoff_(period_ticks) {}

  void advance(uint32_t ticks) { elapsed_ += ticks; }
  void start_round() {
    elapsed_ = quorum_period_ = 0;
    late_peers_ = 0;
    is_late_peer_connected_ = false;
  }

  [[nodiscard]] uint32_t elapsed_ticks() const { return elapsed_; }
  [[nodiscard]] bool has_expired() const { return elapsed_ >= round_ticks(); }
  [[nodiscard]] uint32_t factor() const { return backoff_.factor(); }
  /// A long round ends early, once it has waited for the remaining replies about as long as the quorum took.
  [[nodiscard]] uint32_t round_ticks() const {
    return period_ticks_ * (quorum_period_ == 0 ? factor() : std::min(factor(), 2 * quorum_period_ + 1));
  }
  [[nodiscard]] uint32_t ticks_to_period_end() const { return period_ticks_ - elapsed_ % period_ticks_; }

  /// Records that a quorum has replied in this round.
  void record_quorum() {
    if (quorum_period_ == 0) quorum_period_ = elapsed_ / period_ticks_ + 1;
  }
  /// Records that this server has outbid `leader`, because its reply was missing in `round`.
  void record_takeover(ServerId leader, uint32_t round) {
    deposed_ = leader;
    deposed_in_round_ = round;
  }
  /// Records a reply to an earlier round. If it shows that a takeover was needless, that round was too short.
  void record_late_reply(ServerId from, const HeartbeatReply& reply) {
    late_peers_ |= server_bit(from);
    is_late_peer_connected_ = is_late_peer_connected_ || reply.quorum_connected;
    if (from != deposed_ || reply.round != deposed_in_round_ || !reply.quorum_connected) return;
    deposed_ = 0;
    backoff_.record_late_reply();
  }

  /// Adapts the length to the round that is ending, and returns whether it should grow. `replied` are the
  /// peers that replied in time, and `is_peer_connected` says whether one of them is quorum-connected.
  bool adapt(ServerSet replied, bool is_peer_connected, uint32_t quorum, bool may_grow) {
    const bool has_quorum = quorum_period_ != 0 || quorum <= 1;
    const bool could_have_quorum = count_of(replied | late_peers_) + 1 >= quorum;
    // A slow server leaves the election to the others, as long as one of them reaches a quorum.
    if (!has_quorum && could_have_quorum && !is_peer_connected && !is_late_peer_connected_)
      backoff_.record_late_reply();
    if (backoff_.has_late_reply()) return backoff_.record_failure(may_grow);

    if (factor() == 1 || (has_quorum && 2 * quorum_period_ <= factor()))
      backoff_.record_stability(elapsed_);
    else if (!could_have_quorum)
      backoff_.relax();  // Waiting longer does not help against a partition, and delays recovery from it.
    else
      backoff_.interrupt_stability();
    return false;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(backoff_),
                      add_clock(elapsed_, quorum_period_, late_peers_, is_late_peer_connected_, deposed_,
                                deposed_in_round_),
                      skip(period_ticks_));
    hasher.add(round_ticks());  // A deposed leader counts resend timeouts against it.
  }

 private:
  uint32_t period_ticks_;
  LateReplyBackoff backoff_;
  uint32_t elapsed_ = 0;
  uint32_t quorum_period_ = 0;  ///< The period, counted from 1, in which a quorum had replied, or 0.
  ServerSet late_peers_ = 0;    ///< Their replies to earlier rounds have arrived in this one.
  bool is_late_peer_connected_ = false;
  ServerId deposed_ = 0;
  uint32_t deposed_in_round_ = 0;
};

}  // namespace paxoscope::omnipaxos::detail
