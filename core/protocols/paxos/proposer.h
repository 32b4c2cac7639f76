// The proposer: it runs ballots until a value is chosen.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/hash_members.h"
#include "base/result.h"
#include "paxos/request_queue.h"
#include "paxos/retry_timer.h"
#include "paxos/server_state.h"

namespace paxoscope::paxos {

enum class Phase : uint8_t {
  idle,
  refused,    ///< The proposer is backing off before its next ballot.
  preparing,  ///< Phase 1.
  accepting,  ///< Phase 2.
};

namespace detail {

/// Runs one ballot at a time. It never uses a ballot twice, and proposes at most one value in each. Only its
/// last round, `number`, is on stable storage.
class Proposer {
 public:
  explicit Proposer(ServerState& server);

  /// Takes a client's proposal, or a read if `value` is null. Returns the request's number.
  uint64_t handle_request(ServerState& server, const Command* value);
  /// Returns nothing, unless S7.read is disabled: then it may return a value that it wrongly takes for
  /// chosen.
  [[nodiscard]] std::optional<Command> handle_promise(ServerState& server, ServerId acceptor,
                                                      const Promise& promise);
  void handle_accepted(ServerState& server, ServerId acceptor, const Accepted& accepted);
  void handle_refused(ServerState& server, const Refused& refused);
  void handle_timeout(ServerState& server);
  /// Stops proposing, and answers every waiting request.
  void finish(const Command& chosen);

  /// Makes the next ballot higher than `ballot`, which would otherwise get it rejected.
  void observe(Ballot ballot) { highest_round_ = std::max(highest_round_, ballot.n); }
  /// See Paxos::choose_round().
  Result<void> request_round(const ServerState& server, uint32_t round);
  void tick(ServerState& server);
  /// Returns when tick() next has something to do, or kNoDeadline.
  [[nodiscard]] uint64_t deadline(const ServerState& server) const;

  void reseed(uint64_t seed) { timer_.reseed(seed); }

  [[nodiscard]] Phase phase() const { return phase_; }
  [[nodiscard]] const RetryTimer& timer() const { return timer_; }
  [[nodiscard]] const Ballot& ballot() const { return ballot_; }
  [[nodiscard]] const Command& value() const { return value_; }
  [[nodiscard]] ServerSet replied() const { return replied_; }
  [[nodiscard]] const std::vector<QueuedRequest>& requests() const { return requests_.waiting(); }
  void move_results_to(std::vector<News<Command>>& out) { requests_.move_results_to(out); }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(phase_, ballot_, replied_, highest_reported_, value_, is_value_reported_,
                                  highest_round_, requested_round_, requests_, timer_));
  }

 private:
  void start_phase_one(ServerState& server);
  std::optional<Command> start_phase_two(ServerState& server);
  void send_to_silent_acceptors(ServerState& server);
  [[nodiscard]] bool is_running(Phase phase, Ballot ballot) const {
    return phase_ == phase && ballot_ == ballot;
  }

  Phase phase_ = Phase::idle;
  Ballot ballot_;            ///< The running ballot, or the last one.
  ServerSet replied_ = 0;    ///< The acceptors that have replied in this phase.
  Ballot highest_reported_;  ///< The highest accepted ballot in this ballot's promises.
  Command value_;            ///< In phase 1, the value of `highest_reported_`. In phase 2, the proposed one.
  bool is_value_reported_ = false;  ///< `value_` comes from a Promise for this ballot.

  uint32_t highest_round_ = 0;    ///< The highest round that this server has used or heard of.
  uint32_t requested_round_ = 0;  ///< The round that the user has picked for the next ballot, or 0.
  RequestQueue requests_;
  RetryTimer timer_;
};

}  // namespace detail
}  // namespace paxoscope::paxos
