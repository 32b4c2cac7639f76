// The parts of a Raft server's state that reads and leases need (rule R12). All times are ticks since the
// server started.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "base/assert.h"
#include "base/fifo.h"
#include "base/hash_members.h"
#include "raft/state/progress.h"

namespace paxoscope::raft {

/// The reads that were requested at this server, oldest first.
///
/// Invariant: their tickets ascend, and those that the leader has answered come first.
class OwnReads {
 public:
  /// Returns the new read's ticket, which holds `incarnation` so that no answer from before a restart can
  /// match it.
  uint64_t add(uint32_t incarnation) {
    const uint64_t ticket = static_cast<uint64_t>(incarnation) << 32 | next_number_++;
    reads_.push({ticket, 0, 0});
    return ticket;
  }
  /// Marks as requested the unanswered reads that have not been requested within `retry_ticks`. Returns the
  /// newest one's ticket, whose answer holds for all before it; 0 if there is none.
  uint64_t request_due(uint64_t now, uint32_t retry_ticks) {
    uint64_t newest = 0;
    for (OwnRead& read : reads_) {
      if (read.ready_at != 0 || (read.asked_at != 0 && now + 1 - read.asked_at < retry_ticks)) continue;
      read.asked_at = now + 1;
      newest = read.ticket;
    }
    return newest;
  }
  /// Makes every unanswered read due, because the leader has changed.
  void request_again() {
    for (OwnRead& read : reads_) read.asked_at = 0;
  }
  /// Gives the reads up to `ticket` their read index. A read keeps its first answer.
  void answer(uint64_t ticket, LogIndex index) {
    for (OwnRead& read : reads_)
      if (read.ticket <= ticket && read.ready_at == 0) read.ready_at = index + 1;
  }
  /// Removes and returns the oldest read, if it has been answered with an index that is committed.
  std::optional<OwnRead> take_ready(LogIndex commit_index) {
    if (reads_.empty() || reads_.front().ready_at == 0 || reads_.front().ready_at > commit_index + 1)
      return std::nullopt;
    const OwnRead read = reads_.front();
    reads_.pop();
    return read;
  }
  /// Forgets the reads up to `ticket`.
  void cancel(uint64_t ticket) {
    while (!reads_.empty() && reads_.front().ticket <= ticket) reads_.pop();
  }

  [[nodiscard]] size_t size() const { return reads_.size(); }
  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(reads_, next_number_)); }

 private:
  Fifo<OwnRead> reads_;
  uint32_t next_number_ = 1;
};

/// A leader's rounds of heartbeats. A read may be answered once a quorum has replied to a round that began
/// after it.
///
/// Invariant: confirmed() <= newest(), and neither ever decreases.
class HeartbeatRounds {
 public:
  static constexpr uint64_t kRemembered = 64;

  /// A new leader's earlier rounds prove nothing about this term, so it never waits for them.
  void begin_term() { confirmed_ = newest_; }
  void start(uint64_t now) { sent_at_[++newest_ % kRemembered] = now; }
  [[nodiscard]] bool is_unconfirmed(uint64_t round) const { return round > confirmed_ && round <= newest_; }
  /// Records that a quorum has replied to `round`.
  void confirm(uint64_t round) {
    PAXO_ASSERT(is_unconfirmed(round));  // §8: only rounds that were sent confirm a read.
    confirmed_ = round;
  }

  [[nodiscard]] uint64_t newest() const { return newest_; }
  [[nodiscard]] uint64_t confirmed() const { return confirmed_; }
  /// Returns when a round was sent; nothing if it is older than the last kRemembered.
  [[nodiscard]] std::optional<uint64_t> sent_at(uint64_t round) const {
    return newest_ - round < kRemembered ? std::optional(sent_at_[round % kRemembered]) : std::nullopt;
  }
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(newest_, confirmed_), add_clock(sent_at_));
  }

 private:
  uint64_t newest_ = 0;
  uint64_t confirmed_ = 0;
  std::array<uint64_t, kRemembered> sent_at_{};
};

/// A leader's lease, as far as its own configuration allows it.
///
/// Invariant: within a term, until() never decreases.
class LeaderLease {
 public:
  void begin_term() { until_ = 0; }
  void extend(uint64_t until) { until_ = std::max(until_, until); }
  /// Records that the clock stands at tick 0 for `ticks`, by which a lease that begins then is shortened.
  void delay_clock(uint32_t ticks) { clock_delay_ = std::max(clock_delay_, ticks); }

  [[nodiscard]] uint64_t until() const { return until_; }
  /// Returns the end of a lease of `lease_ticks`, given the tick until which a majority has promised not to
  /// vote.
  [[nodiscard]] uint64_t end(uint64_t promised_until, uint32_t lease_ticks) const {
    const uint64_t earlier = std::min(until_, promised_until);
    const bool began_at_tick_0 = until_ <= lease_ticks;
    return began_at_tick_0 ? earlier - std::min<uint64_t>(earlier, clock_delay_) : earlier;
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(until_, clock_delay_)); }

 private:
  uint64_t until_ = 0;
  uint32_t clock_delay_ = 0;
};

/// A follower's promises neither to vote nor to campaign, on which a leader's lease may rely.
///
/// Invariant: a promise from before a restart holds until inherited_until(), and nothing releases it.
class LeasePromises {
 public:
  /// `stored_ticks` is the longest promise that an earlier start may have made.
  explicit LeasePromises(uint32_t stored_ticks) : stored_ticks_(stored_ticks) {}

  /// Honours the promises of earlier starts until this tick.
  void inherit(uint64_t until) { inherited_until_ = until; }
  void promise(uint64_t until) { promised_until_ = until; }
  /// Ends this start's promise, because its leader has given up the lease.
  void release() { promised_until_ = 0; }

  [[nodiscard]] bool binds(uint64_t now) const { return now < std::max(inherited_until_, promised_until_); }
  [[nodiscard]] uint32_t stored_ticks() const { return stored_ticks_; }
  [[nodiscard]] uint64_t inherited_until() const { return inherited_until_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(stored_ticks_, inherited_until_, promised_until_));
  }

 private:
  uint32_t stored_ticks_;
  uint64_t inherited_until_ = 0;
  uint64_t promised_until_ = 0;
};

}  // namespace paxoscope::raft
