// Single-decree Paxos (Lamport, Paxos Made Simple): the servers choose one value, permanently. README.md
// gives a reading order.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "base/hash_members.h"
#include "paxos/acceptor.h"
#include "paxos/config.h"
#include "paxos/learner.h"
#include "paxos/messages.h"
#include "paxos/proposer.h"
#include "paxos/server_state.h"

namespace paxoscope::paxos {

/// One server, which passes each event to its proposer, its acceptor or its learner. It does no I/O: the host
/// passes in requests, messages, time and completed writes, and takes out messages and results.
class Paxos {
 public:
  using State = MemoryValues<Values>;
  using Request = QueuedRequest;
  /// The roles of one server also reach each other by messages, which the host must deliver.
  static constexpr bool kTalksToItself = true;

  /// Starts or restarts a server with the contents of its stable storage.
  Paxos(const Config& config, State storage);

  // ---- Clients

  /// Returns the request's number, which is at least 1. take_settled() has its result later.
  uint64_t propose(const Command& value) { return proposer_.handle_request(server_, &value); }
  /// Asks for the chosen value, and returns the request's number.
  uint64_t read() { return proposer_.handle_request(server_, nullptr); }
  /// Abandons the running ballot, and makes the next request start one in this round. Fails, and changes
  /// nothing, if the server has learned a value, or has used this round or a higher one.
  Result<void> choose_round(uint32_t round) { return proposer_.request_round(server_, round); }
  /// Adds the results of the requests that have ended to `out`.
  void take_settled(std::vector<News<Command>>& out) { proposer_.move_results_to(out); }

  // ---- The network and the disk

  void handle(const Message& message);
  /// Starts a write if anything has changed, and adds the messages that may leave now to `out`.
  void take_outgoing(std::vector<Message>& out) { server_.flush(out); }
  /// Returns the number of the last write that was started.
  uint64_t written() const { return server_.storage.written(); }
  /// Tells the server that the writes up to `write` are on disk.
  void completed(uint64_t write);
  /// Makes later writes wait for completed().
  void defer_writes() { server_.storage.defer_writes(); }

  // ---- Time

  void tick(uint32_t ticks);
  /// Returns at least 1, or UINT32_MAX if no timer is running.
  uint32_t ticks_to_next_timer() const;
  /// Makes the proposer's timer expire now.
  void fire_timer() { proposer_.handle_timeout(server_); }
  /// Draws the proposer's later waits from `seed`.
  void reseed(uint64_t seed) { proposer_.reseed(seed); }

  // ---- Inspection

  const Config& config() const { return server_.config; }
  const State& storage() const { return server_.storage; }
  const Values& values() const { return server_.stable(); }
  Phase phase() const { return proposer_.phase(); }
  /// Returns the proposer's running ballot, or its last one.
  const Ballot& ballot() const { return proposer_.ballot(); }
  /// Returns the value of that ballot, once its phase 2 has begun.
  const Command& proposed() const { return proposer_.value(); }
  /// Returns the acceptors that have replied to the proposer in this phase.
  ServerSet answered() const { return proposer_.replied(); }
  const std::vector<Request>& requests() const { return proposer_.requests(); }
  std::span<const UnstoredAcceptance> unstored_acceptances() const { return acceptor_.unstored(); }
  /// Returns the invariant that this server has seen violated, or null.
  const char* broken_fact() const {
    return learner_.has_seen_conflict() ? "a learned value never changes" : nullptr;
  }
  std::vector<Note> take_notes() { return server_.observer.notes().take(); }
  /// Reports executed pseudo-code lines to `tracer` from here on.
  void trace_lines(LineTracer tracer);
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(server_, acceptor_, proposer_, learner_));
    // Without retransmission, a random wait also decides how many rounds a refused proposer skips.
    if (!server_.rules.has(Optimization::ballot_retransmission)) hasher.add(proposer_.timer().peek_random());
  }

 private:
  void receive(ServerId from, const Prepare& prepare);
  void receive(ServerId from, const Promise& promise);
  void receive(ServerId from, const Accept& accept);
  void receive(ServerId from, const Accepted& accepted);
  void receive(ServerId from, const Refused& refused);
  void receive(ServerId from, const Query& query);
  void receive(ServerId from, const Decided& decided);
  void learn(const Command& chosen);

  detail::ServerState server_;
  detail::Acceptor acceptor_;
  detail::Proposer proposer_;
  detail::Learner learner_;
};

}  // namespace paxoscope::paxos
