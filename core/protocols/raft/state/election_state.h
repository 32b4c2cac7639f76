// The parts of a Raft server's state that elections need: its timer, and a candidate's votes.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/assert.h"
#include "base/hash_members.h"
#include "base/rng.h"
#include "raft/membership/quorum.h"
#include "raft/membership/servers.h"

namespace paxoscope::raft {

/// The randomized election timeout (Raft §5.2), in ticks and before ElectionBackoff stretches it.
///
/// Invariant: once it has been reset, the timeout is at least the minimum and less than twice that.
class ElectionTimer {
 public:
  ElectionTimer(uint32_t min_ticks, uint64_t seed) : min_ticks_(min_ticks), rng_(seed) {}

  /// Starts again with a new random timeout.
  void reset() {
    elapsed_ = 0;
    timeout_ = min_ticks_ + static_cast<uint32_t>(rng_.below(min_ticks_));
  }
  /// Draws the running timeout and all later ones from `seed`. It has not expired within `passed` ticks.
  void reseed(uint64_t seed, uint32_t passed) {
    rng_ = Rng(seed);
    if (passed < timeout_)
      timeout_ =
          static_cast<uint32_t>(rng_.between(std::max(min_ticks_, passed + 1), 2 * int64_t{min_ticks_} - 1));
  }
  /// Starts again with the same timeout.
  void restart() { elapsed_ = 0; }
  void advance(uint32_t ticks) { elapsed_ += ticks; }

  [[nodiscard]] uint32_t elapsed() const { return elapsed_; }
  [[nodiscard]] uint32_t timeout() const { return timeout_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add_clock(elapsed_, timeout_, rng_), skip(min_ticks_));
  }

 private:
  uint32_t min_ticks_;
  uint32_t elapsed_ = 0;
  uint32_t timeout_ = 0;
  Rng rng_;
};

/// The replies to a candidate's RequestVote or PreVote.
///
/// Invariant: the candidate has voted for itself. A server that was asked twice may be in both sets, and its
/// vote then counts.
class VoteTally {
 public:
  /// Forgets all replies, for a new election.
  void begin(ServerId candidate) {
    granted_ = {candidate};
    refused_ = {};
  }
  void record(ServerId voter, bool granted) {
    PAXO_ASSERT(!granted_.empty());
    (granted ? granted_ : refused_).add(voter);
  }

  [[nodiscard]] Vote vote_of(ServerId voter) const {
    return granted_.contains(voter) ? Vote::yes : refused_.contains(voter) ? Vote::no : Vote::missing;
  }
  [[nodiscard]] const Servers& granted() const { return granted_; }
  [[nodiscard]] const Servers& refused() const { return refused_; }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(granted_, refused_)); }

 private:
  Servers granted_;
  Servers refused_;
};

}  // namespace paxoscope::raft
