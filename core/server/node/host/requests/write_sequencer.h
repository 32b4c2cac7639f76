// Proposes this server's writes so that they take effect in the order in which they were requested.
//
// Writes carry a WriteHeader (write_order.h). They are pipelined, and all open ones are proposed again, in
// order, whenever one of them may have been lost.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "node/host/common/calls.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"

namespace paxoscope::native {

/// Every open write is in exactly one of two queues: proposed or queued. Both ascend, and every proposed
/// write is older than every queued one. A write's ID is its sequence number.
class WriteSequencer {
 public:
  struct Config {
    ServerId server = 0;
    uint32_t incarnation = 0;
    bool tells_outcome = false;  ///< ProtocolTraits::tells_outcome.
    size_t max_bytes_in_flight = 0;
    size_t max_uncommitted_bytes = 0;
  };

  WriteSequencer(const Config& config, ReplyQueue& replies, PathCounters& paths)
      : config_(config), replies_(replies), paths_(paths) {}

  /// Queues a write. An empty entry is a read that must follow the earlier writes. Deadlines must not fall.
  void add(std::string entry, NodeCore::Done done, int64_t deadline_ms);
  /// Proposes what is queued, as far as order and flow control allow. `leader` is the epoch of a leader that
  /// this server can reach, or none.
  void propose(Replica<Payload>& replica, const Epoch& leader);

  /// Takes the replica's report on a proposal. Returns false if the proposal is none of these writes.
  bool hear(const News<Payload>& news);
  /// Reports that the write with this sequence number has been applied.
  void write_applied(uint64_t sequence, std::string reply);
  /// Reports that a snapshot was installed which includes this server's writes up to `sequence`.
  void snapshot_installed(uint64_t sequence);
  /// Settles the proposals that the replica has reported as committed at or before `applied`.
  void settle(LogIndex applied);
  /// Reports that the log has no uncommitted entries, or that its commit index has advanced.
  void log_progressed() { uncommitted_bytes_ = 0; }
  /// Reports how far the log is applied, and how long it is. Call it after hear() and settle().
  void observe_log(LogIndex applied, LogIndex length);
  /// Reports a new connection to the leader. Proposals on the old one may have been lost.
  void leader_reconnected();

  /// Ends the writes that cannot have taken effect with this outcome.
  void reject_unsent(const Ending& outcome);
  void expire(int64_t now_ms, bool leader_reachable);
  void shut_down();

  bool has_queued() const { return !queued_.empty(); }
  /// Returns whether writes are held back only by earlier ones that have timed out. Those may have been lost,
  /// so the log may never progress unless something else is proposed.
  bool waits_for_backlog() const { return held_back_ && calls_.bytes_in_flight() == 0; }
  size_t open() const { return calls_.open(); }
  /// Returns whether a write that timed out could still take effect, given the last applied sequence number.
  bool has_abandoned_write(uint64_t last_applied) const { return newest_abandoned_ > last_applied; }
  int64_t deadline_ms() const;

 private:
  void requeue_lost_writes(const Epoch& leader);
  bool fits(const Calls::Call& call) const;
  Payload encode(uint64_t id, const Calls::Call& call);
  void record_unanswered(uint64_t id);
  void copy_had_no_effect(Calls::Call& call);
  void finish(uint64_t id, Ending ending);
  void check_invariants() const;

  Config config_;
  ReplyQueue& replies_;
  PathCounters& paths_;
  Calls calls_;
  std::deque<uint64_t> proposed_;  ///< Both queues may still hold the IDs of writes that have ended.
  std::deque<uint64_t> queued_;
  AwaitedIndexes committed_;
  Epoch leader_;                    ///< The leader's epoch when `proposed_` were proposed.
  bool may_have_lost_ = false;      ///< One of `proposed_` may have been lost.
  bool held_back_ = false;          ///< Flow control stopped the last call of propose().
  bool needs_round_ = false;        ///< Something has changed since the last call of propose().
  size_t uncommitted_bytes_ = 0;    ///< The size of the writes proposed since the log last progressed.
  uint64_t newest_abandoned_ = 0;   ///< The newest write that ended with an unknown outcome.
  uint64_t newest_unanswered_ = 0;  ///< The newest write whose outcome the replica gave up waiting for, or 0.
  std::optional<LogIndex> unanswered_at_;  ///< The log's length at that time.
  std::string buffer_;                     ///< Reused by encode().
};

}  // namespace paxoscope::native
