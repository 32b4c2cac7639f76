// Hashes a Raft server's state, for the simulator and the model checker.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <variant>

#include "base/hash.h"
#include "raft/messages.h"
#include "raft/state/progress.h"

namespace paxoscope::raft::detail {

template <class Outbox>
void hash_outbox(Hasher& hasher, const Outbox& outbox) {
  hasher.add(outbox.at_once.size());
  for (const auto& [write, message] : outbox.waiting) {
    hasher.add(write, message.body.index(), (static_cast<uint64_t>(message.term) << 32) | message.to);
    if (const auto* vote = std::get_if<VoteAnswer>(&message.body)) hasher.add(vote->granted ? 1 : 0);
    if (const auto* request = std::get_if<VoteRequest>(&message.body)) hasher.add(request->last_index);
    if (const auto* reply = std::get_if<AppendAnswer>(&message.body))
      hasher.add(reply->match << 1 | (reply->taken ? 1 : 0), reply->beat);
    if (const auto* read = std::get_if<ReadRequest>(&message.body)) hasher.add(read->ticket);
  }
}

/// Links, traces and recordings contain these hashes, so the order of the values is a stored format. That is
/// why it does not follow the division into parts.
template <class Owner>
void hash_state(Hasher& hasher, const Owner& raft) {
  const auto& server = raft.server();
  const auto& log = server.log;
  const auto& follower = raft.follower_;
  const auto& leader = raft.leader_;

  hasher.add(log.storage(), log.storage().state.written() - log.last_durable(), log.flushes());
  hash_outbox(hasher, server.outbox);
  server.election_timer.rng().add_to(hasher);
  auto flags = static_cast<uint64_t>(server.role);
  for (const bool flag :
       {log.has_new_term(), log.has_new_log(), follower.is_reply_due_, log.has_new_snapshot(),
        leader && leader->state().is_heartbeat_due, leader && leader->state().is_timeout_now_due,
        server.has_sent_timeout_now, raft.wanted_voters() != nullptr, follower.incoming_.has_value()})
    flags = flags << 1 | (flag ? 1 : 0);
  hasher.add(flags, server.leader, log.membership_index());
  for (const uint64_t clock :
       {server.now, server.promises.inherited_until(), server.leader_heard_at,
        uint64_t{server.election_timer.elapsed()}, uint64_t{server.election_timer.timeout()},
        uint64_t{raft.heartbeat_elapsed_ticks()}})
    hasher.add_clock(clock);
  if (hasher.is_timeless()) hasher.add(server.hears_leader(), raft.lease_holds());
  hasher.add(follower.matched_index_, follower.reported_index_, server.rounds.newest(),
             server.rounds.confirmed());
  hasher.add_clock(server.lease.until());
  if (server.promises.promised_until() != 0) hasher.add_clock(server.promises.promised_until());
  hasher.add(server.backoff, follower.due_beat_, follower.pending_replies_, raft.handing_over_to(),
             server.own_reads.next_number(), raft.proposals_.proposed(), raft.granted(), raft.refused(),
             server.membership());
  if (raft.wanted_voters() != nullptr) hasher.add(*raft.wanted_voters());
  if (follower.incoming_) {
    hasher.add(follower.incoming_->index, follower.incoming_->next_part);
    StateOf<typename Owner::Entry>::add_to(follower.incoming_->state, hasher);
  }
  if (leader) {
    server.rounds.add_times_to(hasher);
    for (const auto& progress : leader->state().followers) hasher.add(progress);
    for (const PendingRead& read : leader->pending_reads())
      hasher.add((read.ticket << 5) ^ read.from, read.index, read.round << 1 | (read.logged ? 1 : 0));
  }
  raft.proposals_.add_waiting_to(hasher);
  server.own_reads.add_reads_to(hasher);
}

}  // namespace paxoscope::raft::detail
