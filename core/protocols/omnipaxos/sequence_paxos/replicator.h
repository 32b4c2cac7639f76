// What a leader sends to a follower: Prepare, AcceptSync, Accept and Decide.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <variant>

#include "base/hash_members.h"
#include "omnipaxos/sequence_paxos/compaction.h"
#include "omnipaxos/sequence_paxos/leader_progress.h"
#include "omnipaxos/sequence_paxos/server_state.h"
#include "omnipaxos/shadow_log/forwarding_rules.h"
#include "storage/burst.h"

namespace paxoscope::omnipaxos::detail {

/// A leader sends at most this many entries beyond what a follower has acknowledged.
inline constexpr LogIndex kMaxEntriesInFlight = LogIndex{1} << 16;

/// The state of the host's batch timer (Config::batch_entries and batch_ticks).
struct Batch {
  bool is_held_back = false;  ///< At a leader's last collect(), entries waited for their batch to fill.
  bool must_flush = false;    ///< The timer has fired since.

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(is_held_back, must_flush)); }
};

/// Turns what a leader owes its followers into messages. It lives for one collect().
template <class T, PaxosState State>
class Replicator {
 public:
  using Server = ServerState<T, State>;
  using Outbox = typename Server::Outbox;

  Replicator(Server& server, const LeaderProgress& leader, Batch& batch, Outbox& out)
      : server_(server), leader_(leader), batch_(batch), out_(out), first_message_(out.size()) {}

  void send_what_is_due(FollowerProgress& follower) {
    if (follower.due.has(Due::prepare)) send_prepare_if_durable(follower);
    if (server_.phase != Phase::accept) return;
    if (follower.due.remove(Due::accept_sync)) return send_accept_sync(follower);
    if (follower.state != FollowerState::replicating) return;
    if (follower.next <= server_.log.trimmed_to()) return start_new_session(follower);

    const bool has_sent_entries = send_new_entries(follower);
    if (follower.due.remove(Due::probe) && !has_sent_entries)
      send_probe(follower);
    else
      send_decide_if_due(follower);
  }

 private:
  [[gnu::noinline]] void send_prepare_if_durable(FollowerProgress& follower) {
    server_.observer.report(
        PromiseWriteChecked{PromiseWriteChecked::Before::prepare, server_.log.is_promise_durable()});
    if (!server_.may_reveal_promise()) return;
    follower.due.remove(Due::prepare);
    send_prepare(follower);
    server_.observer.report(PrepareSent{leader_.ballot, server_.log.summary()});
  }

  void send_prepare(const FollowerProgress& follower) {
    const LogSummary log = server_.log.summary();
    server_.template send<Prepare>(out_, follower.id, leader_.ballot, log.accepted, log.length, log.decided);
  }

  /// The follower's next entry has been compacted. Only an AcceptSync carries a snapshot, and it needs a
  /// Promise.
  void start_new_session(FollowerProgress& follower) {
    follower.state = FollowerState::unprepared;
    follower.promise.is_acknowledged = false;
    send_prepare(follower);
    server_.observer.report(PrepareRepeatedForSnapshot{follower, server_.log.trimmed_to()});
  }

  /// Makes the log of a follower that has promised equal to the leader's (P4).
  [[gnu::noinline]] void send_accept_sync(FollowerProgress& follower) {
    const SyncInputs inputs{.follower = follower.promise.log,
                            .leader_ballot = leader_.ballot,
                            .leader_length = server_.log.length(),
                            .adopted_ballot = leader_.base_ballot,
                            .adopted_length = leader_.base_length};
    const SyncChoice choice = choose_sync_index(inputs, server_.rules);
    server_.observer.report(SyncIndexChosen{follower.id, inputs, choice});
    if (choice.index <= server_.log.length()) return send_log_after(follower, choice.index);

    // A new member may have started from a snapshot of what a higher ballot has decided, and will follow
    // that.
    const bool joined_later_ballot =
        follower.promise.log.decided > server_.log.length() && server_.config.configuration > 1;
    if (!joined_later_ballot) server_.record_violation(Invariant::sync_index_within_leader_log);
  }

  void send_log_after(FollowerProgress& follower, LogIndex sync_index) {
    SnapshotRef<T> snapshot = snapshot_for_sync(server_, follower, sync_index);
    if (snapshot) sync_index = snapshot->index;
    // Only a lost disk strands a follower, because a trim waits until every member has the entries on disk.
    const LogIndex trimmed_to = server_.log.trimmed_to();
    const bool is_stranded = sync_index < trimmed_to;
    server_.observer.report(
        SyncSourceChosen{follower.id, sync_index, trimmed_to, snapshot != nullptr, is_stranded});
    if (is_stranded) {
      follower.promise.is_stranded = true;
      return server_.template send<Compact>(out_, follower.id, trimmed_to, false);  // It then stops asking.
    }

    const auto& storage = server_.log.storage();
    const LogIndex from = sync_index + 1;
    const LogIndex end = last_of_sync(sync_index) + 1;
    follower.burst_end = end <= server_.log.length() ? end - 1 : 0;
    const Decision decision = piggybacked_decision();
    server_.template send<AcceptSync<T>>(
        out_, follower.id, leader_.ballot, follower.promise.session, sync_index, storage.log.slice(from, end),
        storage.attempts.slice(from, end), decision.index, decision.sync_decided,
        server_.log.stop_sign_in(from, end), std::move(snapshot));
    follower.state = FollowerState::replicating;
    follower.next = end;
    follower.sent = piggybacks() ? decision : Decision{.index = follower.promise.log.decided};
    server_.observer.report(
        AcceptSyncSent{leader_.ballot, follower.promise.session, {from, end - from}, decision});
    send_decide_if_due(follower);
  }

  /// The paper's AcceptSync has the whole log. If that is more than a burst, ours has only the adopted log,
  /// which includes all that earlier ballots may have chosen. The follower is then like one that has missed
  /// some Accepts, and gets those next.
  [[nodiscard]] LogIndex last_of_sync(LogIndex sync_index) const {
    const LogIndex length = server_.log.length();
    if (last_of_burst(server_.log.storage().log, sync_index, length) == length) return length;
    return std::max(sync_index, leader_.base_length);
  }

  /// Sends the entries that the follower has not been sent yet, and returns whether there were any (P6).
  bool send_new_entries(FollowerProgress& follower) {
    const LogIndex log_end = server_.log.length() + 1;
    const LogIndex first = follower.next;
    if (first >= log_end) return false;
    // No entry follows a stop-sign, so its batch would never fill.
    if (log_end - first < server_.config.batch_entries && !batch_.must_flush && !server_.log.is_stopped()) {
      batch_.is_held_back = true;
      return false;
    }
    const bool awaits_burst = follower.accepted < follower.burst_end && follower.burst_end < first;
    if (awaits_burst || first > follower.accepted + kMaxEntriesInFlight) return false;
    const LogIndex end = last_of_burst(server_.log.storage().log, first - 1, log_end - 1) + 1;
    while (follower.next < end && follower.next <= follower.accepted + kMaxEntriesInFlight)
      send_accept(follower, follower.next, std::min(end, follower.next + kMaxEntriesPerMessage));
    follower.burst_end = end < log_end ? follower.next - 1 : 0;
    return follower.next != first;
  }

  void send_accept(FollowerProgress& follower, LogIndex from, LogIndex end) {
    const Decision decision = piggybacked_decision();
    // Most followers need the same entries, and copying the previous message is cheaper than slicing the log.
    const auto* previous = out_.size() > first_message_ ? std::get_if<Accept<T>>(&out_.back().body) : nullptr;
    const auto& storage = server_.log.storage();
    if (previous != nullptr && previous->from == from && previous->entries.size() == end - from)
      server_.template send<Accept<T>>(out_, follower.id, *previous);
    else
      server_.template send<Accept<T>>(out_, follower.id, leader_.ballot, from, storage.log.slice(from, end),
                                       storage.attempts.slice(from, end), decision.index,
                                       decision.sync_decided, server_.log.stop_sign_in(from, end));
    follower.next = end;
    if (piggybacks())
      record_decision_sent(follower);
    else  // The follower could not apply an earlier Decide to entries that it gets only now.
      follower.sent.index = std::min(follower.sent.index, from - 1);
    server_.observer.report(AcceptSent{follower.id, leader_.ballot, {from, end - from}, decision});
  }

  /// An Accept without entries repeats the decided index, and is answered.
  void send_probe(FollowerProgress& follower) {
    server_.template send<Accept<T>>(out_, follower.id, leader_.ballot, follower.next, Entries<T>{},
                                     ShadowRuns{}, leader_.chosen, leader_.sync_decided, StopSignRef{});
    record_decision_sent(follower);
  }

  [[gnu::always_inline]] void send_decide_if_due(FollowerProgress& follower) {
    // In the paper, a new leader's first Decide waits until a quorum has accepted its log.
    const bool has_new_index = leader_.chosen > follower.sent.index && (leader_.sync_decided || piggybacks());
    const bool announces_sync = leader_.sync_decided != follower.sent.sync_decided &&
                                server_.rules.has(Optimization::sync_announcement);
    if (!has_new_index && !announces_sync) return;
    server_.template send<Decide>(out_, follower.id, leader_.ballot, leader_.chosen, leader_.sync_decided);
    record_decision_sent(follower);
    server_.observer.report(DecideSent{follower.id, leader_.ballot, {leader_.chosen, leader_.sync_decided}});
  }

  void record_decision_sent(FollowerProgress& follower) const {
    follower.sent = {leader_.chosen, leader_.sync_decided};
  }

  /// The paper sends the decided index only in Decide.
  [[nodiscard]] bool piggybacks() const { return server_.rules.has(Optimization::piggybacked_decide); }
  [[nodiscard]] Decision piggybacked_decision() const {
    return piggybacks() ? Decision{leader_.chosen, leader_.sync_decided} : Decision{};
  }

  Server& server_;
  const LeaderProgress& leader_;
  Batch& batch_;
  Outbox& out_;
  size_t first_message_;  ///< The position in `out_` of this replicator's first message.
};

}  // namespace paxoscope::omnipaxos::detail
