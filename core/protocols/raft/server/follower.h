// The follower's handlers: AppendEntries (Figure 2), Heartbeat, and InstallSnapshot (Figure 13).
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "base/hash_members.h"
#include "raft/server/server_state.h"
#include "raft/state/pending_acks.h"

namespace paxoscope::raft::detail {

/// Copies the log of the current term's leader. Each new term gets a new one.
///
/// A handler only records that a successful reply is due. collect() sends it once the entries are on disk.
///
/// Invariant: up to matched_index(), the log is the leader's.
template <class Server>
class FollowerRole {
 public:
  using T = typename Server::Entry;

  /// Figure 2, AppendEntries. Requires a message of the current term, as do the other handlers.
  void handle_append_entries(Server& server, const AppendEntries<T>& message) {
    const ConsistencyInputs inputs = consistency_inputs(server, message);
    const Consistency outcome = check_consistency(inputs, server.rules);
    server.observer.report(ConsistencyChecked{server.leader, message.heartbeat_part(), inputs, outcome});
    if (outcome == Consistency::gap || outcome == Consistency::other_term) return reject(server, message);
    if (outcome == Consistency::lost_entries) return report_lost_entries(server, inputs.match_index);
    if (outcome == Consistency::matches && !merge_entries(server, message)) return;

    const LogIndex last_new = message.previous + message.entries.size();
    matched_index_ =
        std::max(matched_index_, outcome == Consistency::matches ? last_new : inputs.snapshot_index);
    acknowledge(server, last_new, echo_heartbeat(server, message));
    if (outcome == Consistency::matches) learn_leader_commit(server, message.commit, last_new);
  }

  /// The leader has capped the commit index at this server's matchIndex, so no consistency check is needed
  /// (R6).
  void handle_heartbeat(Server& server, const Heartbeat& heartbeat) {
    server.observer.report(HeartbeatReceived{server.leader});
    const LogIndex previous = server.log.commit_index();
    commit_up_to(server, std::min(heartbeat.commit, server.log.length()));
    const bool has_lost_entries = heartbeat.match > server.log.length();
    server.observer.report(HeartbeatChecked{heartbeat, previous, server.log.commit_index(),
                                            server.log.length(), has_lost_entries});
    if (!heartbeat.wants_answer) return;
    if (has_lost_entries && server.rules.has(Switch::R15_reset)) report_lost_entries(server, heartbeat.match);

    // If the leader knows of less than is on disk, a reply to AppendEntries has been lost.
    if (const LogIndex stored = std::min(matched_index_, server.log.durable_length());
        heartbeat.match < stored) {
      reported_index_ = heartbeat.match;
      if (!server.uses(Optimization::cumulative_ack)) acknowledge(server, stored);
    }
    const RoundField round = RoundField(heartbeat.round).with_promise(promise_lease(server));
    server.template send<HeartbeatAnswer>(server.leader) = {round.bits(), matched_index_};
    server.observer.report(HeartbeatAnswered{server.term(), round.short_round(), matched_index_});
  }

  void handle_install_snapshot(Server& server, const InstallSnapshot<T>& message) {
    const auto& log = server.log;
    // Installing an old snapshot would take back commits. What this server has committed is the leader's too
    // (R13).
    const bool is_old = message.index <= log.commit_index();
    const bool is_identical =
        message.parts <= 1 && message.index == log.length() && message.index == log.snapshot_index();
    server.observer.report(
        SnapshotChecked{server.leader, message.index, log.commit_index(), is_old, is_identical});
    if (is_old && server.rules.has(Switch::R13_commit)) {
      matched_index_ = std::max(matched_index_, log.commit_index());
      return acknowledge(server, message.index);
    }

    store_part(message);
    const bool is_complete = incoming_->next_part >= message.parts;
    server.observer.report(SnapshotPartStored{incoming_->next_part, message.parts, is_complete});
    if (!is_complete) {
      server.template send<SnapshotAnswer>(server.leader) = {message.index, incoming_->next_part};
      return;
    }
    install(server, take_snapshot(message));
    matched_index_ = std::max(matched_index_, message.index);
    acknowledge(server, message.index);
  }

  /// Acknowledges what is on disk, because the leader counts it as safe from crashes (R4).
  void collect(Server& server) {
    const LogIndex durable =
        server.rules.is_disabled(Switch::R4_durable) ? server.log.length() : server.log.durable_length();
    if (!server.uses(Optimization::cumulative_ack)) {
      pending_replies_.release(
          durable, [&](LogIndex match, const HeartbeatPart& beat) { send_success(server, match, beat); });
      if (!pending_replies_.empty()) server.observer.report(ReplyDelayed{});
      return;
    }
    const LogIndex match = std::min(matched_index_, durable);
    const bool is_all_durable = match == matched_index_;
    if (match > reported_index_ || (is_reply_due_ && is_all_durable)) {
      send_success(server, match, std::exchange(due_beat_, {}));
      reported_index_ = match;
      if (is_all_durable) is_reply_due_ = false;
    } else if (is_reply_due_) {
      server.observer.report(ReplyDelayed{});
    }
  }

  [[nodiscard]] LogIndex matched_index() const { return matched_index_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(
        hasher, add(matched_index_, reported_index_, is_reply_due_, due_beat_, pending_replies_, incoming_));
  }

 private:
  struct IncomingSnapshot {
    LogIndex index = 0;
    Term last_term = 0;
    uint32_t next_part = 0;
    typename StateOf<T>::Type state;

    void add_to(Hasher& hasher) const {
      PAXO_HASH_MEMBERS(hasher, add(index, last_term, next_part), skip(state));
      StateOf<T>::add_to(state, hasher);
    }
  };

  // ---- AppendEntries

  static ConsistencyInputs consistency_inputs(const Server& server, const AppendEntries<T>& message) {
    const auto& log = server.log;
    const bool has_previous = message.previous >= log.snapshot_index() && message.previous <= log.length();
    return {.prev_index = message.previous,
            .prev_term = message.previous_term,
            .count = message.entries.size(),
            .length = log.length(),
            .snapshot_index = log.snapshot_index(),
            .own_prev_term = has_previous ? log.terms().term_at(message.previous) : 0,
            .match_index = message.heartbeat_part().match};
  }

  /// Steps 3 and 4: deletes conflicting entries, and appends the new ones. Returns false if it cannot.
  static bool merge_entries(Server& server, const AppendEntries<T>& message) {
    auto& log = server.log;
    const LogIndex first_sent = std::max(message.previous, log.snapshot_index()) + 1;
    const MergeInputs inputs{.first_sent = first_sent,
                             .first_missing = first_missing_index(message, first_sent, log.terms()),
                             .last_new = message.previous + message.entries.size(),
                             .length = log.length()};
    const Merge merge = plan_merge(inputs, server.rules);
    const bool is_refused = merge.truncates && merge.first <= log.commit_index();
    server.observer.report(
        MergePlanned{inputs, merge, log.commit_index(), writes_take_time(log.storage().state), is_refused});
    if (is_refused) {
      server.record_violation(Invariant::committed_entries_stay);
      return false;
    }
    if (merge.truncates) truncate(server, merge.first - 1);
    if (merge.first > inputs.last_new) return true;

    const bool has_membership = log.append(message, merge.first);
    server.observer.report(EntriesAppended{merge.first, inputs.last_new, log.last().term});
    if (has_membership) use_newest_membership(server);
    return true;
  }

  static void truncate(Server& server, LogIndex length) {
    auto& log = server.log;
    const bool had_written_more =
        writes_take_time(log.storage().state) && log.flushes().covers_beyond(length);
    const bool loses_membership = log.membership_index() > length;
    server.observer.report(LogTruncated{had_written_more, log.membership_index(), loses_membership});
    log.truncate(length);
    // An earlier write holds the deleted entries, so its completion must not acknowledge their replacements
    // (R4).
    if (server.rules.has(Switch::R4_number)) log.forget_writes_after(length);
    // A configuration is in effect as soon as it is in the log, and only as long as it is (R7).
    if (loses_membership && server.rules.has(Switch::R7_restore)) {
      use_newest_membership(server);
      server.observer.report(MembershipReverted{log.membership_index()});
    }
  }

  static void use_newest_membership(Server& server) {
    server.log.find_membership(server.log.length());
    server.observer.report(MembershipInEffect{server.log.membership_index()});
  }

  /// Step 5.
  static void learn_leader_commit(Server& server, LogIndex leader_commit, LogIndex last_new) {
    const LogIndex previous = server.log.commit_index();
    server.observer.report(LeaderCommitReceived{leader_commit, last_new, server.log.length(), previous});
    commit_up_to(server, follower_commit_index(leader_commit, last_new, server.log.length(), server.rules));
    server.observer.report(AppendEntriesHandled{previous, server.log.commit_index()});
  }

  static void commit_up_to(Server& server, LogIndex index) {
    if (index <= server.log.commit_index()) return;
    report_if_membership_commits(server, index);
    server.advance_commit_index(index);
    server.observer.report(CommitLearned{index, server.term()});
  }

  static void report_if_membership_commits(Server& server, LogIndex index) {
    if (!server.log.is_membership_committed() && server.log.membership_index() <= index)
      server.observer.report(MembershipInEffect{server.log.membership_index()});
  }

  // ---- Replies

  static void reject(Server& server, const AppendEntries<T>& message) {
    AppendAnswer reply{.taken = false,
                       .previous = message.previous,
                       .beat = echo_heartbeat(server, message),
                       .has_hint = server.uses(Optimization::rejection_hint)};
    if (reply.has_hint) {
      reply.hint = last_possible_match(server.log.terms(), message.previous, message.previous_term);
      reply.hint_term = server.log.terms().term_at(reply.hint);
    }
    server.send_after(server.persist_term(), server.leader, reply);
    server.observer.report(AppendEntriesRejected{message.previous, message.previous_term,
                                                 reply.has_hint ? std::optional(reply.hint) : std::nullopt});
  }

  /// The leader's matchIndex is beyond this log, so the disk has lost acknowledged entries. The leader would
  /// take an ordinary rejection for a stale one, so this one names the matchIndex that it refutes (R15).
  static void report_lost_entries(Server& server, LogIndex match_index) {
    server.send_after(server.persist_term(), server.leader,
                      AppendAnswer{.taken = false,
                                   .match = match_index,
                                   .previous = match_index,
                                   .hint = server.log.length(),
                                   .hint_term = server.log.last().term,
                                   .has_hint = server.uses(Optimization::rejection_hint)});
  }

  /// Records that a successful reply is due, to a request that ends at `match`.
  void acknowledge(const Server& server, LogIndex match, const HeartbeatPart& beat = {}) {
    if (!server.uses(Optimization::cumulative_ack)) return pending_replies_.add(match, beat);
    is_reply_due_ = true;
    if (beat.round != 0) due_beat_ = beat;
  }

  static void send_success(Server& server, LogIndex match, const HeartbeatPart& beat) {
    const auto& log = server.log;
    PAXO_ASSERT(!log.has_new_log() &&
                (match <= log.durable_length() || server.rules.is_disabled(Switch::R4_durable)));
    server.send_after(
        Write::later(log.term_write(), log.flushes().write()), server.leader,
        AppendAnswer{.match = match, .beat = {beat.round, beat.match, beat.routine && match == beat.match}});
    server.observer.report(
        AppendReplySent{server.term(), match, log.durable_length(), log.is_durable(log.term_write())});
  }

  /// Where AppendEntries also serves as the heartbeat, its reply carries the round and the promise.
  static HeartbeatPart echo_heartbeat(Server& server, const AppendEntries<T>& message) {
    const HeartbeatPart beat = message.heartbeat_part();
    if (beat.round == 0) return {};
    return {RoundField(beat.round).with_promise(promise_lease(server)).bits(), beat.match,
            message.entries.empty()};
  }

  /// Promises neither to vote nor to campaign for an election timeout. A restart must honour that, so the
  /// promise's length has to be on disk first (R12).
  static LeasePromise promise_lease(Server& server) {
    const LeasePromise promise = server.config.lease_promise();
    if (promise.ticks == 0) return {};
    if (promise.ticks > server.promises.stored_ticks() && !server.log.is_durable(server.log.start_write()))
      return {};
    server.promises.promise(server.now + promise.ticks);
    server.observer.report(LeasePromised{promise.ticks});
    return promise;
  }

  // ---- Snapshots

  void store_part(const InstallSnapshot<T>& message) {
    if (!incoming_ || incoming_->index != message.index || incoming_->last_term != message.last_term)
      incoming_.emplace(IncomingSnapshot{message.index, message.last_term, 0, {}});
    if (message.part != incoming_->next_part || !message.state) return;
    if (message.part == 0)
      incoming_->state = *message.state;
    else
      StateOf<T>::merge(incoming_->state, *message.state);
    ++incoming_->next_part;
  }

  SnapshotRef<T> take_snapshot(const InstallSnapshot<T>& last_part) {
    auto snapshot =
        std::make_shared<Snapshot<T>>(Snapshot<T>{last_part.index, last_part.last_term, last_part.membership,
                                                  last_part.membership_index, std::move(incoming_->state)});
    incoming_.reset();
    return snapshot;
  }

  /// The entries after the snapshot stay if this log has its last entry, because they then follow it (Figure
  /// 13).
  static void install(Server& server, SnapshotRef<T> snapshot) {
    auto& log = server.log;
    const LogIndex index = snapshot->index;
    const LogIndex previous = log.commit_index();
    PAXO_ASSERT(index > previous || server.rules.is_disabled(Switch::R13_commit));
    const bool keeps_log =
        index > log.snapshot_index() && index <= log.length() && log.terms().term_at(index) == snapshot->term;
    server.observer.report(SnapshotInstalling{index, previous, keeps_log});
    log.replace_prefix(std::move(snapshot), keeps_log);
    if (keeps_log)
      report_if_membership_commits(server, index);
    else
      server.observer.report(MembershipInEffect{log.membership_index()});
    log.set_commit_index(keeps_log ? std::max(previous, index) : index);
    server.must_replay_log = false;
    server.observer.report(SnapshotInstalled{previous, log.commit_index()});
  }

  LogIndex matched_index_ = 0;
  LogIndex reported_index_ = 0;  ///< The matchIndex in the latest reply.
  bool is_reply_due_ = false;
  HeartbeatPart due_beat_;       ///< The reply that is due echoes this round.
  PendingAcks pending_replies_;  ///< They take that reply's place if each request is answered separately.
  std::optional<IncomingSnapshot> incoming_;
};

}  // namespace paxoscope::raft::detail
