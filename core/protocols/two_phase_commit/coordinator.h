// The coordinator of two-phase commit: it collects the votes and decides each transaction (T2, T3).
#pragma once

#include <algorithm>
#include <vector>

#include "two_phase_commit/site.h"

namespace paxoscope::two_phase_commit {

/// Runs one transaction at a time, in the order in which the requests arrive.
class Coordinator {
 public:
  static constexpr size_t kMaxQueued = 32;

  /// Aborts the transaction that a crash interrupted, and resumes an unacknowledged commit.
  void recover(Site& site);
  /// Queues a command. Returns false if the queue is full.
  bool submit(const Command& command);
  void handle(Site& site, const Message& message);

  /// Starts the next queued transaction unless one is running. Returns whether it started one; that
  /// transaction has already committed if there are no participants.
  bool begin_next(Site& site);
  /// Starts the vote timeout once Prepare has left. Call it after every Site::flush.
  void start_vote_timer(const Site& site);

  /// Returns when the next timer expires, or kNoDeadline.
  uint64_t deadline() const { return std::min(vote_deadline_, resend_deadline_); }
  /// Handles the timers that expire at or before `time`.
  void expire(Site& site, uint64_t time);

  bool collects_votes() const { return vote_deadline_ != kNoDeadline; }
  ServerSet yes_votes() const { return yes_votes_; }
  ServerSet acknowledged() const { return acknowledged_; }
  size_t queued() const { return queue_.size(); }
  void add_to(Hasher& hasher) const;

 private:
  void handle_forward(Site& site, ServerId from, const Forward& forward);
  void handle_yes(Site& site, ServerId from, TransactionId transaction);
  void handle_no(Site& site, ServerId from, TransactionId transaction);
  void handle_done(Site& site, ServerId from, TransactionId transaction);
  void handle_ask(Site& site, ServerId from, TransactionId transaction);
  void commit(Site& site);
  void abort(Site& site);
  void send_commit(Site& site);

  std::vector<Command> queue_;
  uint64_t prepare_write_ = 0;  ///< The write that Prepare is waiting for, or 0.
  ServerSet yes_votes_ = 0;
  ServerSet acknowledged_ = 0;  ///< The participants that have replied Done for the commit record.
  uint64_t vote_deadline_ = kNoDeadline;
  uint64_t resend_deadline_ = kNoDeadline;
};

}  // namespace paxoscope::two_phase_commit
