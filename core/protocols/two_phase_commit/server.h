// One server of two-phase commit. It does no I/O: the host passes in requests, messages, time and completed
// writes, and takes out messages and results.
#pragma once

#include <vector>

#include "replica/replica.h"
#include "two_phase_commit/client_requests.h"
#include "two_phase_commit/coordinator.h"
#include "two_phase_commit/participant.h"

namespace paxoscope::two_phase_commit {

/// Plays the role that its ID gives it, and tracks the requests of its own clients.
class Server {
 public:
  static constexpr bool kTalksToItself = false;
  static constexpr size_t kMaxRequests = ClientRequests::kMaxPending;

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
  void defer_writes() { site_.defer_writes(); }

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
  void expire(uint64_t time);

  Site site_;
  Coordinator coordinator_;
  Participant participant_;
  ClientRequests requests_;
};

}  // namespace paxoscope::two_phase_commit
