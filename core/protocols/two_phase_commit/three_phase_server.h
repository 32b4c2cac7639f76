// One server of three-phase commit. It shares its disk, its messages and its clients' requests with two-phase
// commit.
#pragma once

#include <vector>

#include "two_phase_commit/client_requests.h"
#include "two_phase_commit/three_phase_rules.h"

namespace paxoscope::two_phase_commit::three_phase {

/// Acknowledges PreCommit. Commit is not acknowledged, so Ack takes Done's place among the messages.
using Ack = Done;

/// What a server is waiting for. Every phase but `idle` has a prepared transaction and lasts one timeout at
/// most.
enum class Phase : uint8_t {
  idle,
  voting,          ///< The coordinator waits for the votes.
  following,       ///< A participant waits for the next message from a coordinator.
  electing,        ///< A participant has sent Ask, and learns from the answers who is operational.
  collecting,      ///< A backup coordinator waits for the answers to StateRequest.
  pre_committing,  ///< A coordinator waits for the Acks.
  recovering,      ///< A restarted server waits to be told the outcome.
};

/// Any participant may have to finish a transaction as its coordinator, so one class plays both roles. A
/// server is *operational* if it has not crashed since it prepared the transaction.
///
/// Atomicity rests on one assumption: a running server always answers within one timeout.
class Server {
 public:
  static constexpr bool kTalksToItself = false;
  static constexpr size_t kMaxQueued = 32;

  Server(const Config& config, Storage storage);

  /// Submits a command as one transaction and returns the request's number. Fails if too many are pending.
  Result<uint64_t> propose(const Command& command);
  void handle(const Message& message);
  void tick(uint32_t ticks);
  /// Expires the present phase's timeout immediately.
  void fire_timer();
  void completed(uint64_t write) { site_.completed(write); }
  void trace_lines(LineTracer tracer) { site_.trace_lines(tracer); }
  void defer_writes() { site_.defer_writes(); }

  /// Starts a write if the state has changed, and appends the messages that may be sent to `out`.
  void take_outgoing(std::vector<Message>& out);
  void take_results(std::vector<News<Command>>& out) { requests_.take_results(site_, out); }
  std::vector<Note> take_notes() { return site_.take_notes(); }

  /// Returns whether this server starts the transactions. A backup coordinator only finishes one.
  bool is_coordinator() const { return config().id == config().coordinator(); }
  const Config& config() const { return site_.config(); }
  const Site& site() const { return site_; }
  const Storage& storage() const { return site_.storage(); }
  uint64_t written() const { return storage().written(); }
  size_t pending_requests() const { return requests_.size(); }
  size_t queued() const { return queue_.size(); }
  Phase phase() const { return phase_; }
  bool is_pre_committed() const { return pre_committed_; }
  ServerSet yes_votes() const { return yes_votes_; }
  ServerSet awaited() const { return awaited_; }
  ServerSet operational() const { return operational_; }
  /// Returns when the present phase times out, or kNoDeadline.
  uint64_t deadline() const { return deadline_; }
  uint32_t ticks_to_next_timer() const { return requests_.ticks_to_first_deadline(site_, deadline_); }
  /// Hashes the volatile state.
  void add_to(Hasher& hasher) const;

 private:
  void begin_next();
  void handle_forward(ServerId from, const Forward& forward);
  void handle_prepare(const Prepare& prepare);
  void handle_vote(ServerId from, TransactionId transaction, bool yes);
  void send_pre_commit(ServerSet receivers);
  void handle_pre_commit(ServerId from, TransactionId transaction);
  void handle_ack(ServerId from, TransactionId transaction);
  void handle_outcome(TransactionId transaction, bool committed);
  void decide(bool committed);
  void finish(bool committed);

  void recover();
  void ask_for_outcome(Phase phase);
  void handle_state_request(ServerId from, TransactionId transaction);
  void handle_state(ServerId from, TransactionId transaction, bool pre_committed);
  void handle_recovering(ServerId from, TransactionId transaction);
  void end_election();
  void apply_termination_rule();

  /// Enters a phase and starts its timeout.
  void enter(Phase phase);
  bool is_in(Phase phase, TransactionId transaction) const {
    return phase_ == phase && transaction == current();
  }
  TransactionId current() const { return site_.state().length(); }
  ServerSet others() const { return config().members & ~server_bit(config().id); }
  detail::RuleSet rules() const { return site_.rules(); }
  detail::Observer& observer() { return site_.observer(); }

  Site site_;
  ClientRequests requests_;
  std::vector<Command> queue_;
  uint64_t prepare_write_ = 0;  ///< The write that Prepare is waiting for, or 0.

  Phase phase_ = Phase::idle;
  uint64_t deadline_ = kNoDeadline;
  bool pre_committed_ =
      false;  ///< It need not be on disk, because a restarted server's state does not count (N5).
  ServerSet yes_votes_ = 0;
  ServerSet awaited_ = 0;      ///< The servers whose state, Ack or Recovering is missing in this phase.
  ServerSet operational_ = 0;  ///< The other servers that reported a state in the last election.
};

}  // namespace paxoscope::two_phase_commit::three_phase
