// The hash of a server's volatile state, by which the model checker and replays recognize a state.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/hash.h"
#include "replica/codec.h"

namespace paxoscope::multipaxos::detail {

/// Recorded runs contain these hashes, so the order is fixed. Times are relative to the server's clock.
struct StateHash {
  template <class MultiPaxos>
  static void add(Hasher& hasher, const MultiPaxos& whole) {
    const auto& server = whole.server_;
    const auto& recovery = whole.recovery_;
    const uint64_t now = server.now;
    HashWriter all(hasher);
    all(server.own.role, server.own.ballot, server.own.leader_ballot, recovery.promised_by_,
        recovery.first_slot_, recovery.highest_, recovery.inherited_, whole.leader_.queue_,
        whole.requests_.next_number_, whole.reads_.round_, server.has_open_write);
    for (const uint64_t deadline : {whole.timer_.deadline_, whole.heartbeat_at_, server.resend_at,
                                    std::max(whole.learner_.next_fetch_at_, now)})
      hasher.add(deadline - now);
    whole.timer_.backoff_.add_to(hasher);
    for (const auto& request : whole.requests_.pending_) {
      all(request.number, request.reads, request.value);
      hasher.add(now - request.sent_at, request.offered_to, request.readable.value_or(UINT64_MAX));
    }
    for (const auto& slot : whole.leader_.proposals_) hasher.add(slot.accepted_by, now - slot.sent_at);
    for (const auto& read : whole.reads_.waiting_) all(read.from, read.name, read.index, read.round);
    for (const uint64_t round : whole.reads_.confirmed_) hasher.add(round);
    for (const auto& [write, message] : server.outbox.waiting) {
      hasher.add(write - std::min(write, server.storage.state.durable()));
      all(message);
    }
  }
};

}  // namespace paxoscope::multipaxos::detail
