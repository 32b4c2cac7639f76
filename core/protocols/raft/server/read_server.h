// How a leader answers reads: by ReadIndex, by its lease, or through the log (Raft §8, dissertation §6.4;
// R12).
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/hash_members.h"
#include "raft/server/leader_state.h"

namespace paxoscope::raft::detail {

/// Gives a read of this server's own clients its index. A ticket from before a restart matches no read.
template <class Server>
void handle_read_answer(Server& server, const ReadAnswer& answer) {
  if (answer.ticket >> 32 == server.log.values().incarnation)
    server.own_reads.answer(answer.ticket, answer.index);
}

/// The lease ends when the promises of a majority do. It is computed for the current configuration, so the
/// promise of a removed server no longer counts.
template <class Server>
LeaseStatus lease_status(const Server& server, const LeaderState<Server>& leader) {
  if (server.config.reads != ReadPath::lease) return {};
  const uint64_t promised_until =
      leader.reached_by_quorum(server, UINT64_MAX, &Progress<typename Server::Entry>::promised_until);
  const uint64_t end =
      server.lease.end(server.rules.is_disabled(Switch::R12_promise) ? UINT64_MAX : promised_until,
                       server.config.lease_ticks());
  // Voters break their promises for the target of a transfer (R11).
  const bool is_given_up = leader.transfer_target != 0 || server.has_sent_timeout_now;
  return {.is_configured = true,
          .is_given_up = is_given_up,
          .is_promised = server.now < promised_until,
          .end = end,
          .holds = server.now < end && !(is_given_up && server.rules.has(Switch::R11_lease))};
}

/// Holds the reads that wait for their read index.
///
/// Invariant: a read's index covers every write that was committed, by any leader, before the read arrived.
template <class Server>
class ReadServer {
 public:
  using T = typename Server::Entry;
  using Leader = LeaderState<Server>;

  void add(Server& server, Leader& leader, ServerId from, uint64_t ticket) {
    const auto is_same = [&](const PendingRead& read) { return read.from == from && read.ticket == ticket; };
    if (pending_.size() >= server.config.max_waiting ||
        std::any_of(pending_.begin(), pending_.end(), is_same))
      return;
    const bool is_logged = server.config.reads == ReadPath::log;
    server.observer.report(ReadQueued{is_logged});
    if (is_logged) append_no_op(server);
    pending_.push_back(
        {.from = from, .ticket = ticket, .index = is_logged ? server.log.length() : 0, .logged = is_logged});
    answer_ready_reads(server, leader);
  }

  void answer_ready_reads(Server& server, Leader& leader) {
    if (pending_.empty()) return;
    const LeaseStatus lease = lease_status(server, leader);
    std::erase_if(pending_, [&](PendingRead& read) {
      const bool is_ready =
          read.logged ? read.index <= server.log.commit_index() : confirm(server, leader, read, lease);
      if (is_ready) answer(server, read);
      return is_ready;
    });
  }

  /// Takes a follower's reply to a round of heartbeats, with its promise not to vote.
  void record_round_reply(Server& server, Leader& leader, Progress<T>& follower, const RoundField& field) {
    const uint64_t round = field.round(server.rounds.newest());
    if (round <= follower.acked_round || round > server.rounds.newest()) return;
    follower.acked_round = round;
    follower.lease_ticks = server.config.lease_ticks(field.promise());
    if (const std::optional<uint64_t> sent_at = server.rounds.sent_at(round);
        sent_at && follower.lease_ticks != 0) {
      follower.promised_until = std::max(follower.promised_until, *sent_at + follower.lease_ticks);
      server.observer.report(LeasePromiseRecorded{follower.promised_until});
    }
    count_round_replies(server, leader);
  }

  /// A quorum's replies to a round prove that no other leader had been elected when it was sent.
  void count_round_replies(Server& server, Leader& leader) {
    const uint64_t round =
        leader.reached_by_quorum(server, server.rounds.newest(), &Progress<T>::acked_round);
    const bool is_new = server.rounds.is_unconfirmed(round);
    server.observer.report(RoundCounted{server.rounds.confirmed(), round, is_new});
    if (!is_new) return;
    server.rounds.confirm(round);
    if (const std::optional<uint64_t> sent_at = server.rounds.sent_at(round))
      extend_lease(server, leader, *sent_at);
    answer_ready_reads(server, leader);
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(pending_)); }

 private:
  /// Gives the read its index, and returns whether this server is known to have led since then.
  static bool confirm(Server& server, Leader& leader, PendingRead& read, const LeaseStatus& lease) {
    // Until it has committed an entry of its own, a new leader's commit index may be behind its
    // predecessor's.
    const bool has_committed = server.log.has_committed_in_term();
    server.observer.report(ReadChecked{has_committed, server.log.last().term == server.term(), lease});
    if (!has_committed && server.rules.has(Switch::R12_term)) {
      if (!server.uses(Optimization::no_op)) append_no_op_if_needed(server, leader);
      return false;
    }

    if (read.round == 0) {
      // Earlier heartbeats may have been answered before another leader took over, so it takes a new round.
      const bool needs_new_round = server.rules.has(Switch::R12_round);
      read.index = server.log.commit_index();
      read.round = server.rounds.newest() + (needs_new_round ? 1 : 0);
      if (needs_new_round && !lease.holds) leader.is_heartbeat_due = true;
      server.observer.report(ReadIndexChosen{read.index, server.rounds.newest() + 1, lease.holds});
    }
    const bool is_confirmed = lease.holds || server.rounds.confirmed() >= read.round;
    server.observer.report(
        LeadershipChecked{lease.holds, server.rounds.confirmed(), read.round, is_confirmed});
    return is_confirmed;
  }

  /// A leader that began its term without a no-op appends one now, or the read would wait for a write (§8).
  static void append_no_op_if_needed(Server& server, const Leader& leader) {
    if (server.log.last().term == server.term() || leader.transfer_target != 0) return;
    server.observer.report(NoOpNeededForRead{server.log.length() + 1});
    if (server.rules.has(Switch::R5_noop)) append_no_op(server);
  }

  static void answer(Server& server, const PendingRead& read) {
    PAXO_ASSERT(server.role == Role::leader && read.index <= server.log.commit_index());
    server.observer.report(ReadAnswered{read});
    if (read.from == server.config.id)
      handle_read_answer(server, {read.ticket, read.index});
    else
      server.template send<ReadAnswer>(read.from, 0) = {read.ticket, read.index};
  }

  /// The lease counts from when the round was sent, because a follower's promise may have begun right then.
  static void extend_lease(Server& server, Leader& leader, uint64_t sent_at) {
    uint64_t start = sent_at;
    if (server.rules.is_disabled(Switch::R12_send)) {
      start = server.now;
      for (Progress<T>& follower : leader.followers)
        if (follower.acked_round >= server.rounds.confirmed() && follower.lease_ticks != 0)
          follower.promised_until = start + follower.lease_ticks;
    }
    server.lease.extend(start + server.config.lease_ticks());
    server.observer.report(LeaseExtended{server.config, sent_at, start, server.lease.until()});
  }

  std::vector<PendingRead> pending_;
};

}  // namespace paxoscope::raft::detail
