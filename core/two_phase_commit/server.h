// One server of two-phase commit. It does no I/O: the host passes in requests, messages, time and completed
// writes, and takes out messages and results.
#pragma once

#include <vector>

#include "replica/replica.h"
#include "two_phase_commit/coordinator.h"
#include "two_phase_commit/participant.h"

namespace paxoscope::two_phase_commit {

/// Plays the role that its ID gives it, and tracks the requests of its own clients.
class Server {
 public:
  static constexpr bool kTalksToItself = false;
  static constexpr size_t kMaxRequests = 256;
  /// A forwarded request's outcome is unknown if no Prepare for it arrives within this many timeouts.
  static constexpr uint32_t kForwardTimeouts = 10;

  Server(const Config& config, Storage storage);

  /// Submits a command as one transaction and returns the request's number. Fails if too many are pending.
  Result<uint64_t> propose(const Command& command);
  void handle(const Message& message);
  void tick(uint32_t ticks);
  /// Expires the role's next timer immediately.
  void fire_timer();
  void completed(uint64_t write) { site_.completed(write); }
  /// Reports executed pseudo-code lines to `tracer` from here on.
  void trace_lines(LineTracer tracer) { site_.trace_lines(tracer); }

  /// Starts a write if the state has changed, and appends the messages that may be sent to `out`.
  void take_outgoing(std::vector<Message>& out);
  /// Appends what has become of this server's requests to `out`.
  void take_results(std::vector<News<Command>>& out);
  std::vector<Note> take_notes() { return site_.take_notes(); }

  bool is_coordinator() const { return config().id == config().coordinator(); }
  const Config& config() const { return site_.config(); }
  const Site& site() const { return site_; }
  const Storage& storage() const { return site_.storage(); }
  const Coordinator& coordinator() const { return coordinator_; }
  const Participant& participant() const { return participant_; }
  uint64_t written() const { return storage().written(); }
  size_t pending_requests() const { return requests_.size(); }
  /// Returns when the role's next timer expires, or kNoDeadline.
  uint64_t role_deadline() const {
    return is_coordinator() ? coordinator_.deadline() : participant_.deadline();
  }
  /// Returns at least 1, or UINT32_MAX if no timer is running.
  uint32_t ticks_to_next_timer() const;
  /// Hashes the volatile state.
  void add_to(Hasher& hasher) const;

 private:
  struct Request {
    uint64_t number = 0;
    uint64_t identity = 0;            ///< Command::identity.
    TransactionId transaction = 0;    ///< 0 until the transaction is known.
    uint64_t deadline = kNoDeadline;  ///< When to stop waiting for a forwarded request's Prepare.
    bool reported = false;            ///< Whether the host has been told the transaction's number.
  };

  void assign_transaction(const Command& command, TransactionId transaction);
  void expire(uint64_t time);

  Site site_;
  Coordinator coordinator_;
  Participant participant_;
  uint64_t next_request_ = 1;
  std::vector<Request> requests_;
};

/// Returns the epoch that labels and colours a transaction on screen; no epoch for 0.
inline Epoch transaction_epoch(TransactionId transaction) {
  return transaction == 0 ? Epoch() : Epoch{.number = transaction, .is_term = true};
}

}  // namespace paxoscope::two_phase_commit
