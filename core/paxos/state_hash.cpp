// Hashes a server's volatile state, for the simulator and the model checker.
#include "paxos/paxos.h"
#include "replica/codec.h"

namespace paxoscope::paxos {
namespace detail {

/// Recorded runs contain these hashes, so the order of the fields is fixed, although it mixes the roles.
struct StateHash {
  static void add(Hasher& hasher, const ServerState& server, const Acceptor& acceptor,
                  const Proposer& proposer, const Learner& learner) {
    const RetryTimer& timer = proposer.timer_;
    HashWriter add_fields(hasher);
    add_fields(proposer.phase_, proposer.ballot_, proposer.highest_round_, proposer.replied_,
               proposer.highest_reported_, proposer.is_value_reported_, proposer.value_, timer.refusals_,
               server.has_open_write, server.outbox.at_once);
    if (proposer.phase_ != Phase::idle) hasher.add_clock(timer.deadline_ - server.now);
    if (learner.is_waiting_for_value(server)) hasher.add_clock(learner.query_at_ - server.now);
    timer.rng_.add_to(hasher);
    if (!server.rules.has(Optimization::ballot_retransmission))
      add_fields(timer.timeout_doublings_, timer.was_promise_late_);
    if (!server.rules.has(Optimization::refusal_replies))
      for (const uint8_t count : acceptor.rejections_) hasher.add(count);
    for (const QueuedRequest& request : proposer.requests())
      add_fields(request.number, request.reads, request.value);
    for (const Learner::Tally& tally : learner.tallies_)
      add_fields(tally.ballot, tally.value, tally.acceptors);
    for (const auto& [write, message] : server.outbox.waiting) {
      hasher.add(write - server.storage.durable());
      add_fields(message);
    }
  }
};

}  // namespace detail

void Paxos::add_to(Hasher& hasher) const {
  detail::StateHash::add(hasher, server_, acceptor_, proposer_, learner_);
}

}  // namespace paxoscope::paxos
