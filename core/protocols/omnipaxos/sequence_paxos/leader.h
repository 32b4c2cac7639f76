// The leader's handlers (Omni-Paxos, Figure 3): Promise, PrepareRequest, proposals and Accepted.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/sequence_paxos/compaction.h"
#include "omnipaxos/sequence_paxos/leader_progress.h"
#include "omnipaxos/sequence_paxos/replicator.h"
#include "omnipaxos/sequence_paxos/sequencer.h"
#include "omnipaxos/sequence_paxos/server_state.h"
#include "replica/codec.h"

namespace paxoscope::omnipaxos::detail {

/// Leads one ballot. It exists from the election until the server steps down, and nothing in it is
/// persistent.
///
/// A handler only records what each follower is owed. collect() sends that, through a Replicator.
///
/// Invariants: the server has promised this ballot, and owns it. In the accept phase, the log only grows, and
/// nothing that is chosen or that a follower has accepted lies beyond its end.
template <class T, PaxosState State>
class LeaderRole {
 public:
  using Server = ServerState<T, State>;
  using Outbox = typename Server::Outbox;

  LeaderRole(const Ballot& ballot, const std::vector<ServerId>& peers) : sequencer_(ballot) {
    state_.ballot = ballot;
    state_.followers.resize(peers.size());
    for (size_t i = 0; i < peers.size(); ++i) state_.followers[i].id = peers[i];
  }

  // ---- Prepare phase

  /// Promises its own ballot, and asks every peer to do the same.
  void start_prepare_phase(Server& server) {
    server.phase = Phase::prepare;
    server.promise(state_.ballot, kRole);
    for (FollowerProgress& follower : state_.followers) follower.due.add(Due::prepare);
  }

  /// Returns whether the Promise counts toward the prepare quorum.
  bool handle_promise(Server& server, ServerId from, const Promise<T>& promise) {
    PAXO_ASSERT(promise.ballot == state_.ballot);
    FollowerProgress* follower = state_.find(from);
    if (follower == nullptr) return false;

    const bool is_new_session = !follower->has_promised() || promise.session > follower->promise.session;
    const PromiseInputs inputs{.is_new_session = is_new_session,
                               .phase = server.phase,
                               .log = log_of(promise),
                               .best_log = best_log()};
    const PromiseOutcome outcome = check_promise(inputs, server.rules);
    if (outcome != PromiseOutcome::duplicate) record_promise(*follower, promise);
    if (outcome == PromiseOutcome::best_so_far) best_promise_ = promise;
    // A stranded follower repeats its Promise only if the Compact that answered it was lost.
    if (outcome == PromiseOutcome::late || follower->promise.is_stranded) follower->due.add(Due::accept_sync);
    server.observer.report(PromiseHandled{from, state_.ballot, inputs, outcome, state_.promises(),
                                          server.config.prepare_quorum()});
    return outcome == PromiseOutcome::best_so_far || outcome == PromiseOutcome::outranked;
  }

  /// Returns whether a quorum has promised. The leader is one of them once its own promise is on disk.
  bool has_prepare_quorum(Server& server) const {
    PAXO_ASSERT(server.phase == Phase::prepare);
    const bool has_quorum = state_.promises() >= server.config.prepare_quorum();
    server.observer.report(PromisesCounted{state_.promises(), server.config.prepare_quorum(), has_quorum});
    if (!has_quorum) return false;
    server.observer.report(
        PromiseWriteChecked{PromiseWriteChecked::Before::adoption, server.log.is_promise_durable()});
    return server.may_reveal_promise();
  }

  /// Adopts the quorum's most up-to-date log, and appends the proposals that have been waiting.
  void start_accept_phase(Server& server) {
    PAXO_ASSERT(server.phase == Phase::prepare && state_.promises() >= server.config.prepare_quorum());
    const LogSummary previous = server.log.summary();
    adopt_most_up_to_date_log(server);
    // With this ballot, the log outranks every older one in later prepare phases, which protects what it
    // chooses.
    if (server.rules.has(Switch::P3_accepted)) server.log.set_accepted(state_.ballot);
    server.phase = Phase::accept;
    state_.chosen = server.log.decided();
    for (FollowerProgress& follower : state_.followers)
      if (follower.has_promised()) follower.due.add(Due::accept_sync);
    server.observer.report(LogAdopted{state_, previous});

    keep_futures_pending(server);

    sequencer_.append_buffered(server);
    sequencer_.append_own_pending(server);
    server.observer.report(AcceptPhaseStarted{server.log.summary(), state_.base_length});
    persist(server);
    count_acceptances(server);
  }

  /// Starts in the accept phase. Every member begins this configuration with the same log, and with this
  /// ballot promised and accepted, so a prepare phase could find nothing else (C6).
  void start_as_designated(Server& server) {
    PAXO_ASSERT(server.log.promised() == state_.ballot && server.log.accepted() == state_.ballot);
    const LogIndex length = server.log.length();
    server.phase = Phase::accept;
    state_.base_ballot = state_.ballot;
    state_.base_length = length;
    state_.chosen = server.log.decided();
    for (FollowerProgress& follower : state_.followers) {
      follower.state = FollowerState::replicating;
      follower.due.add(Due::probe);
      follower.promise = {.log = {state_.ballot, length, length}, .is_acknowledged = true};
      follower.known.index = follower.accepted = length;
      follower.next = length + 1;
    }
    append_own_pending(server);
  }

  /// Sends `peer` a Prepare, so that it promises again and is synchronized (P10). Returns whether it is a
  /// member.
  bool prepare_again(ServerId peer) {
    FollowerProgress* follower = state_.find(peer);
    if (follower != nullptr) follower->due.add(Due::prepare);
    return follower != nullptr;
  }

  // ---- Accept phase

  /// Appends a proposal of this server's clients, and returns its future.
  [[gnu::flatten]] uint64_t propose(Server& server, const T& entry) {
    PAXO_ASSERT(server.phase == Phase::accept);
    const uint64_t future = sequencer_.append_own(server, entry);
    persist(server);
    return future;
  }

  void append_own_pending(Server& server) {
    sequencer_.append_own_pending(server);
    persist(server);
  }

  void handle_forward(Server& server, ServerId from, const Forward<T>& forward) {
    if (sequencer_.handle_forward(server, from, forward)) persist(server);
  }

  void handle_accepted(Server& server, ServerId from, const Accepted& accepted) {
    FollowerProgress* follower = state_.find(from);
    if (follower == nullptr) return;
    if (accepted.length > server.log.length())
      return server.record_violation(Invariant::follower_log_is_prefix);

    const LogIndex previous = follower->accepted;
    record_acceptance(*follower, accepted);
    server.observer.report(AcceptanceRecorded{from, accepted, previous, state_, server.log.on_disk(),
                                              server.log.decided(), server.config.accept_quorum()});
    if (accepted.length > state_.chosen || !state_.sync_decided) count_acceptances(server);
  }

  /// Decides what a write quorum has accepted (P7).
  [[gnu::noinline]] void count_acceptances(Server& server) {
    if (server.phase != Phase::accept) return;
    const LogOnDisk disk = server.log.on_disk();
    const uint32_t quorum = server.config.accept_quorum();
    const std::optional<LogIndex> chosen = chosen_length(state_, own_acceptance(disk, server.rules), quorum);
    // The first quorum is news even if it decides no entry, because it cancels what the adopted log lacks
    // (F5).
    const bool completes_sync = !state_.sync_decided && chosen &&
                                (*chosen > server.log.decided() || server.rules.has(Switch::P7_first));
    server.observer.report(
        AcceptancesCounted{state_, disk, quorum, server.log.decided(), chosen, completes_sync});
    if (!chosen) return;

    server.chosen = state_.chosen = std::max(state_.chosen, *chosen);
    if (completes_sync) {
      state_.sync_decided = true;
      server.on_sync_decided();
    }
    if (server.decide_chosen_entries(kRole) && server.poll_disk(kRole)) count_acceptances(server);
  }

  /// Writes the log's changes, and counts the leader's own acceptance if it has grown.
  void persist(Server& server) {
    const bool was_counted = server.log.accepted_length().has_value();
    const Acceptance acceptance = server.persist(kRole);
    // No follower has an entry that was appended just now, so only a quorum of one can have chosen it.
    if (acceptance == Acceptance::this_write && was_counted && server.config.accept_quorum() > 1) return;
    if (acceptance != Acceptance::unchanged) count_acceptances(server);
  }

  // ---- Sending

  /// Repeats what the followers have not answered (P8).
  void resend(Server& server) {
    for (FollowerProgress& follower : state_.followers) {
      const Retransmission choice = choose_retransmission(follower, state_, server.phase);
      if (choice == Retransmission::prepare) follower.due.add(Due::prepare);
      if (choice == Retransmission::accept_sync) follower.due.add(Due::accept_sync);
      if (choice == Retransmission::entries) follower.next = follower.accepted + 1;
      if (choice == Retransmission::probe) follower.due.add(Due::probe);
      if (follower.has_promised() && follower.promise.is_acknowledged && server.phase == Phase::accept)
        follower.accepted_at_last_resend = follower.accepted;
      server.observer.report(RetransmissionChosen{follower, choice});
    }
  }

  void collect(Server& server, Batch& batch, Outbox& out) {
    // Deciding can cancel a proposal of the leader's own, which is then pending again under a new counter.
    while (server.phase == Phase::accept && !server.log.is_stopped() &&
           server.submitted.next_counter != server.shadow_log.end_counter())
      append_own_pending(server);

    batch.is_held_back = false;
    Replicator<T, State> replicator(server, state_, batch, out);
    for (FollowerProgress& follower : state_.followers) replicator.send_what_is_due(follower);
    batch.must_flush = false;
  }

  [[nodiscard]] const LeaderProgress& state() const { return state_; }
  /// Returns the most up-to-date log among the promises, during the prepare phase.
  [[nodiscard]] std::optional<LogSummary> best_log() const {
    return best_promise_ ? std::optional(log_of(*best_promise_)) : std::nullopt;
  }

  void assert_invariants(const Server& server) const {
    PAXO_ASSERT(state_.ballot == server.log.promised() && state_.ballot.server == server.config.pid);
    PAXO_ASSERT(server.phase != Phase::recover);
    PAXO_ASSERT(server.phase == Phase::prepare || !best_promise_);
    for (const FollowerProgress& follower : state_.followers)
      PAXO_ASSERT(follower.has_promised() || !follower.due.has(Due::accept_sync));
    if (!server.rules.has_every_rule()) return;
    PAXO_ASSERT(state_.base_length <= server.log.length() && state_.chosen <= server.log.length());
    for (const FollowerProgress& follower : state_.followers)
      PAXO_ASSERT(follower.accepted <= server.log.length() && follower.next <= server.log.length() + 1);
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(state_, best_promise_, sequencer_)); }

 private:
  static constexpr ServerRole kRole = ServerRole::leader;

  static LogSummary log_of(const Promise<T>& promise) {
    return {promise.accepted, promise.length, promise.decided};
  }

  /// Keeps the leader's own log, unless a Promise has a more up-to-date one (P3).
  void adopt_most_up_to_date_log(Server& server) {
    const LogSummary own = server.log.summary();
    const std::optional<LogSummary> best = best_log();
    const bool takes_promise = best && is_more_up_to_date(*best, own, server.rules);
    server.observer.report(LogSelected{own, best, takes_promise, state_.promises(),
                                       server.config.accept_quorum(), server.config.members()});
    if (takes_promise) take_log_from(server, *best_promise_);
    state_.base_ballot = takes_promise ? best->accepted : own.accepted;
    state_.base_length = server.log.length();
    best_promise_.reset();
  }

  /// Adopting a log cancels nothing. Until a quorum has accepted it, another leader may adopt a different one
  /// (F5).
  void keep_futures_pending(Server& server) const {
    uint64_t cancelled = 0;
    if (server.rules.is_disabled(Switch::F5_own))
      cancelled = server.shadow_log.on_sync_decided(state_.ballot);
    server.observer.report(AdoptionCheckedFutures{cancelled});
  }

  /// The Promise carries only the suffix that this log may lack. See choose_promise_suffix().
  static void take_log_from(Server& server, const Promise<T>& promise) {
    const LogIndex kept = promise.suffix_from - 1;
    if (kept < server.log.decided() || (kept > server.log.length() && !promise.snapshot))
      return server.record_violation(Invariant::adopted_log_has_decided_entries);
    if (promise.snapshot && !install_snapshot(server, promise.snapshot)) return;
    server.replace_suffix(kept, promise.suffix, promise.attempts, promise.stop);
  }

  void record_promise(FollowerProgress& follower, const Promise<T>& promise) const {
    // A follower that has forgotten accepting this ballot has lost its disk, so its acknowledgements are
    // void.
    if (follower.has_accepted && promise.accepted != state_.ballot) {
      follower.has_accepted = false;
      follower.accepted = follower.durable_decided = 0;
    }
    follower.state = FollowerState::promised;
    follower.due.remove(Due::prepare);
    follower.promise = {
        .session = promise.session, .log = log_of(promise), .takes_delta = promise.takes_delta};
    follower.known = {.index = promise.decided};
  }

  /// Replies may arrive out of order, so none of them lowers what is known.
  static void record_acceptance(FollowerProgress& follower, const Accepted& accepted) {
    follower.has_accepted = true;
    follower.accepted = std::max(follower.accepted, accepted.length);
    follower.known.index = std::max(follower.known.index, accepted.decided);
    follower.durable_decided = std::max(follower.durable_decided, accepted.durable_decided);
    if (accepted.session == follower.promise.session) follower.promise.is_acknowledged = true;
    if (accepted.sync_decided) follower.known.sync_decided = true;
    if (accepted.gap) follower.next = std::min(follower.next, follower.accepted + 1);
  }

  LeaderProgress state_;
  /// The best of the followers' promises, until it is compared with the leader's own log.
  std::optional<Promise<T>> best_promise_;
  Sequencer<T, State> sequencer_;
};

}  // namespace paxoscope::omnipaxos::detail
