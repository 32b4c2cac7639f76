// Lengthens a server's election timeout while replies or disk writes keep arriving too late (rule R17).
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/hash_members.h"

namespace paxoscope::raft {

/// Counts the waits that a server abandoned although the awaited event was merely late. Events are
/// identified by ascending numbers: terms or write numbers.
class LateArrivals {
 public:
  /// A healthy cluster sees a few late arrivals after a pause or a burst of traffic.
  static constexpr uint32_t kTolerated = 5;

  /// The server stops waiting for the events up to `newest`.
  void abandon(uint64_t newest) { abandoned_ = newest; }
  /// The server waits for events from `first` on again.
  void await(uint64_t first) { abandoned_ = std::min(abandoned_, first - 1); }
  /// Returns whether the event is late. Only the first one after each abandon() counts, so that a backlog
  /// that arrives all at once counts once.
  bool arrive(uint64_t event) {
    if (event == 0 || event > abandoned_) return false;
    abandoned_ = 0;
    count_ = std::min(count_ + 1, kTolerated + 1);
    return true;
  }
  bool chronic() const { return count_ > kTolerated; }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(abandoned_, count_)); }

 private:
  uint64_t abandoned_ = 0;  ///< 0: nothing was abandoned since the last late arrival.
  uint32_t count_ = 0;
};

/// The factor by which a server's election timeout is stretched, and the evidence for it.
///
/// Silence is no evidence: an isolated server keeps its configured timeout, so that it is quick again when
/// the partition heals. The factor affects only liveness. Leases and leader stickiness never use it.
class ElectionBackoff {
 public:
  static constexpr uint32_t kMaxDoublings = 10;
  /// The timeout is halved each time a leader has lasted this many of them.
  static constexpr uint64_t kStableTimeouts = 10;

  explicit ElectionBackoff(uint32_t election_ticks) : election_ticks_(election_ticks) {}

  uint32_t stretch(uint32_t ticks) const {
    return static_cast<uint32_t>(std::min<uint64_t>(uint64_t{ticks} << doublings_, UINT32_MAX));
  }
  /// The minimum election timeout that is in effect.
  uint32_t min_timeout() const { return stretch(election_ticks_); }

  /// A candidate or leader gives up on replies for which it has waited since tick `since`. Until its next
  /// election, a reply of any term is late, because a refusal carries the term of the server that refuses.
  void abandon_replies(uint64_t since) {
    replies_.abandon(UINT64_MAX);
    waited_since_ = since;
  }
  void start_election(uint64_t term) { replies_.await(term); }
  /// Returns whether a reply with this term is late.
  bool reply_arrived(uint64_t term) { return replies_.arrive(term); }
  bool replies_are_slow() const { return replies_.chronic(); }
  /// Doubles the timeout, several times if that is needed to cover the reply that arrived at tick `now`.
  void lengthen(uint64_t now) {
    do {
      doublings_ = std::min(doublings_ + 1, kMaxDoublings);
    } while (doublings_ < kMaxDoublings && min_timeout() < now - waited_since_);
    stable_since_ = now;
  }

  /// A newer term has superseded the one in `write` before that write was durable.
  void abandon_write(uint64_t write) { writes_.abandon(write); }
  /// Reports the newest durable write. Returns whether `write` has become durable since the last call.
  bool disk_reached(uint64_t durable, uint64_t write) {
    if (durable <= durable_) return false;
    const uint64_t first = durable_ + 1;
    durable_ = durable;
    writes_.arrive(first);
    return first <= write && write <= durable;
  }
  bool disk_is_slow() const { return writes_.chronic(); }

  /// The server has taken part in an election, or has changed its role.
  void disturb(uint64_t now) { stable_since_ = now; }
  /// The server leads, or has just heard from the leader. Returns whether the timeout was halved.
  bool relax(uint64_t now) {
    if (now - stable_since_ < kStableTimeouts * min_timeout()) return false;
    stable_since_ = now;
    if (doublings_ == 0) {
      replies_ = writes_ = {};
      return false;
    }
    --doublings_;
    return true;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add_clock(doublings_, replies_, writes_, waited_since_, stable_since_, durable_),
                      skip(election_ticks_));
  }

 private:
  uint32_t election_ticks_;
  uint32_t doublings_ = 0;
  LateArrivals replies_;
  LateArrivals writes_;
  uint64_t waited_since_ = 0;
  uint64_t stable_since_ = 0;
  uint64_t durable_ = 0;
};

}  // namespace paxoscope::raft
