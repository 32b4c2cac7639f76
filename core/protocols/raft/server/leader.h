// The leader's handlers (Figure 2): replies from followers, and the commit rule.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>

#include "base/hash_members.h"
#include "raft/server/leader_state.h"
#include "raft/server/read_server.h"
#include "raft/server/reconfigurer.h"
#include "raft/server/replicator.h"

namespace paxoscope::raft::detail {

/// Leads one term. It exists from the election until the server steps down, and nothing in it is persistent.
///
/// A handler updates what is known about a follower, and collect() sends the entries that are then due.
///
/// Invariant: a leader never deletes or overwrites an entry in its log (Leader Append-Only).
template <class Server>
class LeaderRole {
 public:
  using T = typename Server::Entry;

  explicit LeaderRole(const Server& server) : durable_at_last_collect_(own_match_index(server)) {
    state_.track_members(server);
  }

  // ---- Replies

  /// Figure 2: on success, updates matchIndex and nextIndex. On failure, lowers nextIndex.
  void handle_append_reply(Server& server, Progress<T>& follower, const AppendAnswer& reply) {
    follower.active = true;
    if (!server.uses(Optimization::heartbeat_message))
      reads_.record_round_reply(server, state_, follower, RoundField(reply.beat.round));
    const AppendReply outcome =
        check_append_reply(reply, follower, server.log.length(), server.uses(Optimization::pipelining));
    server.observer.report(AppendReplyChecked{outcome});
    if (outcome == AppendReply::success) raise_match_index(server, follower, reply);
    if (outcome == AppendReply::rejected) lower_next_index(server, follower, reply);
    if (outcome == AppendReply::lost_entries) reset_match_index(server, follower, reply);
    if (outcome == AppendReply::beyond_log) server.record_violation(Invariant::match_index_within_log);
  }

  void handle_heartbeat_reply(Server& server, Progress<T>& follower, const HeartbeatAnswer& reply) {
    follower.active = true;
    const RoundField field(reply.round);
    reads_.record_round_reply(server, state_, follower, field);
    // A reply may take longer than the next heartbeat, so only one heartbeat at a time tests for losses.
    const uint64_t round = field.round(server.rounds.newest());
    if (server.uses(Optimization::pipelining) && follower.heartbeat_round != 0 &&
        round >= follower.heartbeat_round)
      resend_if_lost(server, follower, round, reply.agreed);
  }

  static void handle_snapshot_reply(Progress<T>& follower, const SnapshotAnswer& reply) {
    follower.active = true;
    if (follower.mode != Mode::snapshot || follower.snapshot->index != reply.index) return;
    // That part is already on its way. Each copy of the reply would otherwise start a transfer of all the
    // rest.
    if (reply.next == follower.part) return;
    follower.part = reply.next;
    follower.paused = false;
  }

  // ---- Committing

  /// Figure 2: commits what a majority has, if it is from this term. `follows_reply` is only reported.
  void advance_commit_index(Server& server, bool follows_reply) {
    const auto& log = server.log;
    const LogIndex index = majority_index(server.membership(), state_.followers, server.config.id,
                                          own_match_index(server), server.rules);
    server.observer.report(CommitChecked<T>{index, server.membership(), state_.followers, log.terms(),
                                            log.values(), log.durable_length(), follows_reply});
    if (can_commit(index, log.commit_index(), log.terms(), log.term(), server.rules)) commit(server, index);
  }

  /// Returns whether the leader has committed its own removal (R7).
  [[nodiscard]] bool must_step_down() const { return must_step_down_; }

  // ---- Requests

  void handle_read(Server& server, ServerId from, uint64_t ticket) {
    reads_.add(server, state_, from, ticket);
  }
  Result<void> change_membership(Server& server, std::span<const Change> changes) {
    return reconfigurer_.change(server, state_, changes);
  }
  Result<void> reconfigure(Server& server, const Servers& voters) {
    return reconfigurer_.set_target(server, voters);
  }
  void continue_reconfiguration(Server& server) { reconfigurer_.advance(server, state_); }

  void start_transfer(Server& server, ServerId target) {
    state_.transfer_target = target;
    state_.is_timeout_now_due = true;
    server.election_timer.restart();
    server.observer.report(TransferStarted{target});
  }

  // ---- Timers

  /// TimeoutNow is repeated with each heartbeat, because it may be lost.
  void on_heartbeat_timeout() {
    state_.is_heartbeat_due = true;
    state_.is_timeout_now_due = state_.transfer_target != 0;
  }

  /// A transfer gets one election timeout. Otherwise an unreachable target would block proposals for ever
  /// (R11).
  void on_election_timeout(Server& server) {
    const bool aborts = state_.transfer_target != 0 && server.rules.has(Switch::R11_abort);
    server.observer.report(LeaderTimedOut{server.term(), state_.transfer_target, aborts});
    if (!aborts) return;
    state_.transfer_target = 0;
    state_.is_timeout_now_due = false;
  }

  /// Returns whether a quorum has replied since the last call, and sets `heard` to the number of such voters.
  bool has_heard_quorum(const Server& server, uint32_t& heard) {
    const VoteResult result = quorum_vote(server.membership(), [&](ServerId id) {
      const Progress<T>* follower = state_.find(id);
      return id == server.config.id || (follower != nullptr && follower->active) ? Vote::yes : Vote::no;
    });
    // A new member counts as active for its first check, but it has been heard only if it has replied.
    const Servers& voters = server.membership().voters;
    heard = voters.contains(server.config.id) ? 1 : 0;
    for (Progress<T>& follower : state_.followers)
      if (std::exchange(follower.active, false) && follower.acked_round != 0 && voters.contains(follower.id))
        ++heard;
    return result == VoteResult::won;
  }

  // ---- Sending

  void collect(Server& server) {
    const bool sends_heartbeats = !waits_for_own_disk(server) && state_.is_heartbeat_due;
    const bool has_heartbeat_message = server.uses(Optimization::heartbeat_message);
    if (sends_heartbeats && !has_heartbeat_message) start_round(server);
    for (Progress<T>& follower : state_.followers)
      Replicator(server).send_what_is_due(follower, sends_heartbeats);
    if (sends_heartbeats && has_heartbeat_message) send_heartbeats(server);
    if (sends_heartbeats && !has_heartbeat_message) reads_.count_round_replies(server, state_);
    if (state_.is_timeout_now_due) send_timeout_now_if_ready(server);
  }

  // ---- State

  [[nodiscard]] const LeaderState<Server>& state() const { return state_; }
  Progress<T>* find(ServerId id) { return state_.find(id); }
  [[nodiscard]] const Servers* target_voters() const { return reconfigurer_.target(); }
  /// Returns the configuration whose majorities last advanced the commit index, or null.
  [[nodiscard]] const MembershipRef& commit_membership() const { return commit_membership_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(state_, reads_, reconfigurer_, commit_membership_, must_step_down_),
                      add_clock(durable_at_last_collect_));
  }

 private:
  static void raise_match_index(Server& server, Progress<T>& follower, const AppendAnswer& reply) {
    if (follower.mode == Mode::snapshot) {
      if (reply.match < follower.snapshot->index) return;
      server.observer.report(SnapshotAcknowledged{follower.next, reply.match + 1});
      follower.probe_from(reply.match + 1);
    }
    follower.mode = Mode::replicate;
    follower.paused = false;

    const LogIndex previous = follower.match;
    const bool has_advanced = reply.match > previous;
    if (has_advanced) {
      follower.widen(reply.match - previous, server.config.window_entries);
      follower.match = reply.match;
      follower.next = std::max(follower.next, reply.match + 1);
      track_catch_up(server, follower);
    }
    server.observer.report(MatchIndexChecked{reply, previous, follower.next, has_advanced});
  }

  /// The paper steps back by one entry. The follower's hint skips whole terms.
  static void lower_next_index(Server& server, Progress<T>& follower, const AppendAnswer& reply) {
    const bool was_pipelined = follower.mode == Mode::replicate && server.uses(Optimization::pipelining);
    LogIndex prev_index = reply.previous - 1;
    if (server.uses(Optimization::rejection_hint))
      prev_index = std::min(prev_index, last_possible_match(server.log.terms(), reply.hint, reply.hint_term));
    else if (was_pipelined)
      prev_index = follower.match;  // The logs match, so an earlier message was lost.
    if (was_pipelined) follower.narrow(server.config.max_message_entries);

    const LogIndex next = std::max(follower.match, prev_index) + 1;
    server.observer.report(NextIndexLowered{follower.next, next, reply.previous});
    follower.probe_from(next);
  }

  /// The follower has lost acknowledged entries. Lowering matchIndex is always safe, so a duplicate of this
  /// reply costs only a probe (R15).
  static void reset_match_index(Server& server, Progress<T>& follower, const AppendAnswer& reply) {
    if (follower.match < reply.match) return;
    server.observer.report(MatchIndexReset{follower.id, follower.match, reply.hint});
    follower.match = follower.commit_sent = 0;
    follower.probe_from(server.uses(Optimization::rejection_hint)
                            ? last_possible_match(server.log.terms(), reply.hint, reply.hint_term) + 1
                            : reply.match);
  }

  /// The heartbeat was sent after the entries before `next_at_heartbeat`, so those that its reply lacks are
  /// lost (R15).
  static void resend_if_lost(Server& server, Progress<T>& follower, uint64_t round, LogIndex matched_index) {
    const LogIndex received = std::max(follower.match, std::min(matched_index, server.log.length()));
    const auto lacks_entry_before = [&](LogIndex next) {
      return follower.mode == Mode::replicate && received + 1 < std::min(next, follower.next);
    };
    const bool has_lost_entries = lacks_entry_before(follower.next_at_heartbeat);
    const bool blocks_follower = round == server.rounds.newest() &&
                                 (follower.paused || lacks_entry_before(follower.next_at_newest_heartbeat));
    const bool resends = has_lost_entries && server.rules.has(Switch::R15_window);
    server.observer.report(LossChecked{follower.id, received, resends, blocks_follower});
    if (server.rules.is_disabled(Switch::R15_window)) return;

    follower.heartbeat_round = 0;
    follower.paused = false;
    if (!resends) return;
    follower.narrow(server.config.max_message_entries);
    follower.next = received + 1;
  }

  void commit(Server& server, LogIndex index) {
    server.advance_commit_index(index);
    commit_membership_ = server.log.membership();
    server.observer.report(StepTaken<Server>{server, Move::commit});
    server.observer.report(Committed{index, server.term(), server.log.length()});

    const Membership& membership = server.membership();
    const bool is_settled = server.log.is_membership_committed();
    if (is_settled && membership.joint() && membership.auto_leave) {
      reconfigurer_.leave_joint_configuration(server, state_);
    } else if (is_settled && !membership.joint() && !membership.votes(server.config.id)) {
      must_step_down_ = server.rules.has(Switch::R7_step_down);
      server.observer.report(RemovalCommitted{server.log.membership_index(), must_step_down_});
      if (must_step_down_) {
        if (server.uses(Optimization::commit_notice)) send_last_commit(server);
        return;
      }
    }
    reads_.answer_ready_reads(server, state_);
  }

  /// The followers learn of the commit before they miss their leader.
  void send_last_commit(Server& server) {
    for (Progress<T>& follower : state_.followers) {
      Replicator(server).send_entries(follower);
      if (!server.uses(Optimization::heartbeat_message))
        Replicator(server).send_no_entries(follower, follower.match);
    }
    if (server.uses(Optimization::heartbeat_message)) send_heartbeats(server);
  }

  /// A leader that writes before it replicates postpones its heartbeats until its next write completes. If
  /// its disk stalls, the followers therefore elect another leader.
  bool waits_for_own_disk(Server& server) {
    if (server.uses(Optimization::parallel_write)) return false;
    const LogIndex durable = own_match_index(server);
    const bool waits =
        std::exchange(durable_at_last_collect_, durable) == durable && durable < server.log.length();
    if (state_.is_heartbeat_due) server.observer.report(HeartbeatWaitChecked{waits});
    return waits;
  }

  void start_round(Server& server) {
    state_.is_heartbeat_due = false;
    server.rounds.start(server.now);
    server.observer.report(RoundStarted{server.rounds.newest()});
  }

  void send_heartbeats(Server& server) {
    start_round(server);
    for (Progress<T>& follower : state_.followers) Replicator(server).send_heartbeat(follower);
    reads_.count_round_replies(server, state_);  // A leader that is the only voter needs no reply.
  }

  /// The target must have the whole log first, or it could not win (R11).
  void send_timeout_now_if_ready(Server& server) {
    const Progress<T>* target = state_.find(state_.transfer_target);
    if (target == nullptr) return;
    const bool is_ready = target->match >= server.log.length();
    server.observer.report(TransferTargetChecked{target->match, server.log.length(), is_ready});
    if (!is_ready) return;
    state_.is_timeout_now_due = false;
    server.has_sent_timeout_now = true;
    server.template send<TimeoutNow>(target->id);
  }

  LeaderState<Server> state_;
  ReadServer<Server> reads_;
  Reconfigurer<Server> reconfigurer_;
  MembershipRef commit_membership_;
  LogIndex durable_at_last_collect_ = 0;
  bool must_step_down_ = false;
};

}  // namespace paxoscope::raft::detail
