// The follower's handlers (Omni-Paxos, Figure 3): Prepare, AcceptSync, Accept and Decide.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/hash_members.h"
#include "omnipaxos/sequence_paxos/compaction.h"
#include "omnipaxos/sequence_paxos/server_state.h"
#include "replica/codec.h"

namespace paxoscope::omnipaxos::detail {

/// What a follower owes its leader. A new promise, or a turn as leader, resets all of it.
struct FollowerDuties {
  bool request_prepare = false;
  bool send_promise = false;
  /// The leader has trimmed entries that this log lacks, so no AcceptSync will come.
  bool is_stranded = false;

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(request_prepare, send_promise, is_stranded));
  }
};

/// The follower's latest Accepted since its log was synchronized, and the reasons to send another.
struct Acknowledgement {
  bool was_sent = false;
  LogIndex length = 0;
  bool must_repeat = false;  ///< The leader has repeated a message, so the reply may have been lost.
  bool reports_gap = false;

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(was_sent, length, must_repeat, reports_gap));
  }
};

/// Promises ballots, and copies the log of the promised ballot's leader.
///
/// A handler only records which replies are due. collect() sends each once what it reveals is on disk.
///
/// Invariant: in the accept phase, the log is a prefix of that leader's.
template <class T, PaxosState State>
class FollowerRole {
 public:
  using Server = ServerState<T, State>;
  using Outbox = typename Server::Outbox;

  /// An AcceptSync from before a restart must not match a Promise from after it, so sessions carry the
  /// incarnation (P2).
  FollowerRole(const RuleSet& rules, uint32_t incarnation)
      : session_{rules.is_disabled(Switch::P2_incarnation) ? 0 : incarnation, 0} {}

  /// Promises the ballot. check_prepare() must have allowed that.
  void handle_prepare(Server& server, const Prepare& prepare) {
    PAXO_ASSERT(server.phase == Phase::prepare && prepare.ballot.server != server.config.pid);
    const Ballot previous = server.log.promised();
    server.promise(prepare.ballot, kRole);
    ++session_.counter;
    prepare_ = prepare;
    duties_.send_promise = true;
    server.observer.report(BallotPromised{prepare.ballot, previous, session_, server.log.summary()});
  }

  void handle_accept_sync(Server& server, const AcceptSync<T>& sync) {
    const AcceptSyncInputs inputs{.ballot = sync.ballot,
                                  .promised = server.log.promised(),
                                  .session = sync.session,
                                  .own_session = session_,
                                  .phase = server.phase,
                                  .sync_index = sync.sync_index,
                                  .has_snapshot = sync.snapshot != nullptr,
                                  .log = server.log.summary(),
                                  .trimmed_to = server.log.trimmed_to()};
    const AcceptSyncOutcome outcome = check_accept_sync(inputs, server.rules);
    server.observer.report(
        AcceptSyncReceived{inputs, outcome, sync.suffix.size(), {sync.decided, sync.sync_decided}});
    switch (outcome) {
      case AcceptSyncOutcome::apply:
        return synchronize(server, sync);
      case AcceptSyncOutcome::other_ballot:
        return;
      case AcceptSyncOutcome::old_session:
      case AcceptSyncOutcome::duplicate:
        acknowledgement_.must_repeat = server.phase == Phase::accept;
        return;
      case AcceptSyncOutcome::gap:
        return server.record_violation(Invariant::accept_sync_leaves_no_gap);
      case AcceptSyncOutcome::truncates_decided:
        return server.record_violation(Invariant::accept_sync_keeps_decided_entries);
    }
  }

  void handle_accept(Server& server, const Accept<T>& accept) {
    const AcceptInputs inputs{.ballot = accept.ballot,
                              .promised = server.log.promised(),
                              .phase = server.phase,
                              .from = accept.from,
                              .count = accept.entries.size(),
                              .length = server.log.length()};
    const AcceptOutcome outcome = check_accept(inputs, server.rules);
    const Decision decision{accept.decided, accept.sync_decided};
    server.observer.report(AcceptReceived{inputs, outcome, decision});
    switch (outcome) {
      case AcceptOutcome::append:
        if (server.log.is_stopped()) return server.record_violation(Invariant::stop_sign_is_last);
        append(server, accept);
        break;
      case AcceptOutcome::nothing_new:
        acknowledgement_.must_repeat = true;
        break;
      case AcceptOutcome::gap:
        acknowledgement_.must_repeat = acknowledgement_.reports_gap = true;
        return;
      case AcceptOutcome::not_synchronized:
        // The leader can serve this log after all, so the Compact that stranded it was an old one.
        duties_.is_stranded = false;
        return;
      case AcceptOutcome::other_ballot:
        return;
    }
    learn(server, DecisionLearned::From::accept, decision);
  }

  void handle_decide(Server& server, const Decide& decide) {
    const DecideInputs inputs{
        .ballot = decide.ballot, .promised = server.log.promised(), .phase = server.phase};
    const DecideOutcome outcome = check_decide(inputs, server.rules);
    const Decision decision{decide.decided, decide.sync_decided};
    server.observer.report(DecideReceived{inputs, outcome, decision});
    if (outcome == DecideOutcome::learn) learn(server, DecisionLearned::From::decide, decision);
  }

  /// Writes the log's changes. If they reach the disk at once, entries that were waiting for that are
  /// decided.
  void persist(Server& server) {
    if (server.persist(kRole) != Acceptance::unchanged) decide_chosen_entries(server);
  }
  void decide_chosen_entries(Server& server) {
    while (server.decide_chosen_entries(kRole) && server.poll_disk(kRole)) {
    }
  }

  /// Asks `peer` to send a Prepare if it leads, because messages may have been missed (P10).
  void request_prepare_from(ServerId peer) {
    duties_.request_prepare = true;
    asked_peer_ = peer;
  }
  void request_prepare_from_all() { request_prepare_from(kAllPeers); }
  /// Stops repeating the Promise until the next Prepare.
  void give_up_on_sync() { duties_.is_stranded = true; }
  /// Drops everything that was due to the previous leader.
  void leave_ballot() {
    duties_ = {};
    acknowledgement_ = {};
  }

  /// Repeats what the leader has not answered (P8).
  void resend(Server& server) {
    // A new server is in the recover phase too, although it has missed nothing.
    const bool may_have_missed = server.log.promised() || server.log.values().incarnation > 1;
    const bool requests_prepare = server.phase == Phase::recover &&
                                  (may_have_missed || server.rules.has(Optimization::early_prepare_request));
    const bool repeats_promise = server.phase == Phase::prepare && !duties_.is_stranded;
    if (requests_prepare) request_prepare_from_all();
    if (repeats_promise) duties_.send_promise = true;
    server.observer.report(
        FollowerResent{server.phase, requests_prepare, repeats_promise, server.shadow_log.unsettled()});
  }

  /// Sends the replies that are due.
  void collect(Server& server, Outbox& out) {
    if (duties_.request_prepare && server.may_reveal_promise()) send_prepare_requests(server, out);
    if (duties_.send_promise) send_promise_if_durable(server);
    send_accepted_if_due(server, out);
  }

  [[nodiscard]] const Session& session() const { return session_; }
  [[nodiscard]] const FollowerDuties& duties() const { return duties_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(session_, prepare_, duties_, acknowledgement_, asked_peer_));
  }

 private:
  static constexpr ServerRole kRole = ServerRole::follower;
  static constexpr ServerId kAllPeers = 0;

  /// The new log and the accepted ballot are one write. Either of them alone could make the next leader adopt
  /// a log that lacks a chosen entry (P5).
  void synchronize(Server& server, const AcceptSync<T>& sync) {
    if (sync.snapshot && !install_snapshot(server, sync.snapshot)) return;
    const LogSummary previous = server.log.summary();
    server.replace_suffix(sync.sync_index, sync.suffix, sync.attempts, sync.stop);
    server.log.set_accepted(sync.ballot);
    // The decided index stays, because a new leader may know of fewer decisions than its follower.
    if (server.rules.is_disabled(Switch::P5_decided)) server.log.overwrite_decided(sync.decided);
    server.phase = Phase::accept;
    server.forget_progress();
    acknowledgement_ = {};
    server.observer.report(LogSynchronized{sync.ballot,
                                           previous,
                                           {sync.sync_index + 1, sync.suffix.size()},
                                           sync.snapshot != nullptr,
                                           sync.decided});
    keep_futures_pending(server, sync);
    persist(server);
    learn(server, DecisionLearned::From::accept_sync, {sync.decided, sync.sync_decided});
  }

  /// An AcceptSync cancels nothing. If its leader fails before a quorum has accepted its log, the next one
  /// may adopt a log that has the missing entry (F5, F6). A decided index from an earlier ballot does not
  /// exclude that.
  static void keep_futures_pending(Server& server, const AcceptSync<T>& sync) {
    uint64_t cancelled = 0;
    if (server.rules.is_disabled(Switch::F5_sync) ||
        (server.rules.is_disabled(Switch::F5_field) && sync.decided > 0))
      cancelled = server.shadow_log.on_sync_decided(sync.ballot);
    server.observer.report(SyncCheckedFutures{cancelled, sync.decided});
  }

  [[gnu::flatten]] void append(Server& server, const Accept<T>& accept) {
    const LogIndex length = server.log.length();
    server.append(accept.entries, static_cast<uint32_t>(length + 1 - accept.from), accept.attempts,
                  accept.stop);
    if (server.rules.is_disabled(Switch::P6_phase)) server.log.set_accepted(accept.ballot);
    server.observer.report(EntriesAccepted{accept.ballot, length, server.log.length()});
    persist(server);
  }

  /// Takes the leader's decided index, but only as far as this log goes.
  [[gnu::always_inline]] void learn(Server& server, DecisionLearned::From from, Decision decision) {
    const LogIndex previous = server.chosen;
    server.chosen = std::max(previous, std::min(decision.index, server.log.length()));
    server.observer.report(DecisionLearned{from, decision, previous, server.chosen});
    decide_chosen_entries(server);

    const bool is_news = decision.sync_decided && !server.sync_decided;
    server.observer.report(SyncFlagChecked{is_news});
    if (is_news) server.on_sync_decided();
  }

  [[gnu::noinline]] void send_prepare_requests(Server& server, Outbox& out) {
    for (const ServerId peer : server.config.peers)
      if (asked_peer_ == kAllPeers || asked_peer_ == peer)
        server.template send<PrepareRequest>(out, peer, server.log.promised());
    duties_.request_prepare = false;
    asked_peer_ = kAllPeers;
  }

  [[gnu::noinline]] void send_promise_if_durable(Server& server) {
    server.observer.report(
        PromiseWriteChecked{PromiseWriteChecked::Before::promise, server.log.is_promise_durable()});
    if (!server.may_reveal_promise()) return;
    duties_.send_promise = false;

    const LogSummary own = server.log.summary();
    const PromiseSuffix suffix =
        choose_promise_suffix(own, {prepare_.accepted, prepare_.length, prepare_.decided}, server.rules);
    // A snapshot stands for compacted entries. Trimmed ones are decided at every member, so only a late copy
    // of a Prepare asks for them, and its leader has long adopted a log.
    const auto& storage = server.log.storage();
    const bool needs_snapshot = suffix.from <= server.log.trimmed_to() && server.log.has_state();
    const LogIndex from = std::max(suffix.from, server.log.trimmed_to() + 1);
    const LogIndex end = own.length + 1;
    server.template send<Promise<T>>(server.outbox, prepare_.ballot.server, prepare_.ballot, session_,
                                     own.accepted, own.length, own.decided, from,
                                     storage.log.slice(from, end), storage.attempts.slice(from, end),
                                     server.log.stop_sign_in(from, end),
                                     needs_snapshot ? storage.snapshot : nullptr, server.log.has_state());
    server.observer.report(PromiseSent{prepare_, own, session_, suffix.own_ballot, end - from});
  }

  /// Acknowledges only what is on disk, because the leader counts it as safe from crashes (P7).
  void send_accepted_if_due(Server& server, Outbox& out) {
    const Ballot& ballot = server.log.promised();
    // A leader that has stepped down still holds a promise to itself.
    if (!server.log.accepted_length() || ballot.server == server.config.pid) return;
    const LogIndex length = *server.log.accepted_length();
    if (acknowledgement_.was_sent && length <= acknowledgement_.length && !acknowledgement_.must_repeat)
      return;

    server.template send<Accepted>(out, ballot.server, ballot, session_, length, server.log.decided(),
                                   server.sync_decided, acknowledgement_.reports_gap,
                                   server.log.durable_decided());
    acknowledgement_ = {.was_sent = true, .length = length};
    server.observer.report(AcceptedSent{ballot, length});
  }

  Session session_;  ///< It numbers this server's promises, so it outlives every ballot.
  Prepare prepare_;  ///< The Prepare that the current session answers.
  FollowerDuties duties_;
  Acknowledgement acknowledgement_;
  ServerId asked_peer_ = kAllPeers;
};

}  // namespace paxoscope::omnipaxos::detail
