// The state that a server has in either role, and the steps that leader and follower share.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/config/config.h"
#include "omnipaxos/explain/observer.h"
#include "omnipaxos/messages/messages.h"
#include "omnipaxos/sequence_paxos/durable_log.h"
#include "omnipaxos/shadow_log/shadow_log.h"
#include "replica/codec.h"

namespace paxoscope::omnipaxos::detail {

/// How far a server has appended or forwarded its own proposals.
struct SubmissionCursor {
  Ballot ballot;
  uint64_t next_counter = 1;  ///< The shadow entries before it have been submitted to `ballot`.

  void rewind() { next_counter = 1; }
  void switch_to(const Ballot& other) {
    if (std::exchange(ballot, other) != other) rewind();
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(ballot, next_counter)); }
};

/// What persist() has added to the entries that count as accepted.
enum class Acceptance : uint8_t { unchanged, this_write, earlier_writes };

/// Each handler of a role receives this as `server`. Its member functions keep the log and the shadow log
/// consistent with each other.
template <class T, PaxosState State>
struct ServerState {
  using Outbox = std::vector<Message<T>>;

  Config config;
  RuleSet rules{config.switches, config.optimizations};
  ObserverFor<T> observer{config};
  DurableLog<T, State> log;
  ShadowLog<T> shadow_log;
  Phase phase = Phase::recover;

  /// The entries up to here are known to be chosen. The decided index follows as soon as they are on disk.
  LogIndex chosen = log.decided();
  /// A write quorum has accepted the log that the promised ballot's leader adopted. No entry of an older
  /// ballot that this log lacks can be chosen any more (F5).
  bool sync_decided = false;

  SubmissionCursor submitted = {};
  ServerSet proposers_with_news = 0;  ///< More is known about their proposals than a relay has reported.
  Outbox outbox = {};                 ///< Replies that wait for the next collect().
  std::optional<Invariant> broken_invariant = {};

  ServerState(const Config& own_config, omnipaxos::StorageFor<T, State> storage, ShadowLog<T> own_shadow_log)
      : config(own_config), log(std::move(storage)), shadow_log(std::move(own_shadow_log)) {
    shadow_log.set_switches(config.switches);
    shadow_log.trace_lines(config.lines);
    shadow_log.restart_cleanup(log.storage().attempts);
  }

  /// Adds a message to `out`, and builds its body in place.
  template <class BodyType, class... Fields>
  void send(Outbox& out, ServerId to, Fields&&... fields) const {
    out.emplace_back(config.pid, to, config.configuration, std::in_place_type<BodyType>,
                     [&] { return BodyType{std::forward<Fields>(fields)...}; });
  }

  void move_outbox_to(Outbox& out) {
    for (Message<T>& message : outbox) out.push_back(std::move(message));
    outbox.clear();
  }

  /// Remembers the first invariant that a message has contradicted.
  void record_violation(Invariant invariant) {
    if (!broken_invariant) broken_invariant = invariant;
  }

  // ---- Promises

  void promise(const Ballot& ballot, ServerRole role) {
    PAXO_ASSERT(ballot >= log.promised() || rules.is_disabled(Switch::P1_order));
    log.promise(ballot);
    forget_progress();
    poll_disk(role);
  }

  /// A server that crashed and forgot a promise could break it, so nothing reveals one before it is on disk
  /// (P1).
  [[nodiscard]] bool may_reveal_promise() const {
    return log.is_promise_durable() || rules.is_disabled(Switch::P1_durable);
  }

  /// What was accepted or learned before a new promise, or before a synchronization, does not count after it.
  void forget_progress() {
    log.forget_acceptance();
    chosen = log.decided();
    sync_decided = false;
  }

  // ---- Changing the log

  /// Replaces the entries after `kept` by a message's suffix.
  void replace_suffix(LogIndex kept, const Entries<T>& suffix, const ShadowRuns& shadow_entries,
                      const StopSignRef& stop) {
    PAXO_ASSERT(kept >= log.decided() || !rules.has_every_rule());
    log.truncate(kept);
    shadow_log.on_truncated(kept);
    append(suffix, 0, shadow_entries, stop);
  }

  void append(const Entries<T>& entries, uint32_t skipped, const ShadowRuns& shadow_entries,
              const StopSignRef& stop) {
    log.append(entries, skipped, shadow_entries, stop,
               [&](const ShadowRun& run) { shadow_log.on_appended(run); });
  }

  /// Writes the changes to the log and to the accepted ballot atomically.
  Acceptance persist(ServerRole role) {
    if (log.commit())
      return count_if_current(log.accepted(), role) ? Acceptance::this_write : Acceptance::unchanged;
    return poll_disk(role) ? Acceptance::earlier_writes : Acceptance::unchanged;
  }

  /// Takes in completed writes, and returns whether one of them counts as accepted.
  bool poll_disk(ServerRole role) {
    const std::optional<Ballot> accepted = log.poll();
    return accepted && count_if_current(*accepted, role);
  }

  // ---- Deciding

  /// Advances the decided index toward `chosen`, settles futures, and returns whether it moved.
  bool decide_chosen_entries(ServerRole role) {
    return chosen > log.decided() && advance_decided_index(role);
  }

  /// Records that the promised ballot's adopted log is chosen, and cancels the proposals that it lacks (F5).
  void on_sync_decided() {
    sync_decided = true;
    proposers_with_news = ~ServerSet{0};
    const uint64_t cancelled = shadow_log.on_sync_decided(log.promised());
    observer.report(SyncDecided{log.promised(), cancelled, shadow_log.resubmits()});
  }

  /// Asserts what the paper states about every server. Disabling a rule breaks some of it on purpose, and the
  /// simulator's checkers then report the consequences.
  void assert_invariants() const {
    log.assert_invariants();
    shadow_log.assert_invariants();
    if (!rules.has_every_rule()) return;
    PAXO_ASSERT(log.accepted() <= log.promised());
    PAXO_ASSERT(log.trimmed_to() <= log.decided() && log.decided() <= log.length());
    PAXO_ASSERT(chosen <= log.length());
    PAXO_ASSERT(phase != Phase::accept || log.accepted() == log.promised());
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add(log, shadow_log, phase, chosen, sync_decided, submitted, proposers_with_news,
                          outbox, broken_invariant),
                      skip(config, rules, observer));
  }

 private:
  /// A write counts as an acceptance only if it belongs to the ballot that this server is synchronized with.
  bool count_if_current(const Ballot& accepted, ServerRole role) {
    if (phase != Phase::accept && rules.has(Switch::P6_phase)) return false;
    if (accepted != log.promised() && (role == ServerRole::follower || rules.has(Switch::P3_accepted)))
      return false;
    log.count_as_accepted();
    return true;
  }

  [[gnu::flatten, gnu::noinline]] bool advance_decided_index(ServerRole role) {
    const LogIndex decided = log.decided();
    const LogOnDisk disk = log.on_disk();
    const LogIndex decidable = decidable_index(chosen, disk, rules);
    observer.report(DecidedIndexChecked{role, log.promised(), chosen, disk, decided, decidable});
    if (decidable <= decided) return false;

    log.decide(decidable);
    log.storage().attempts.each(decided + 1, decidable + 1, [&](const ShadowRun& run) {
      shadow_log.on_decided(run);
      proposers_with_news |= server_bit(run.start.proposer);
    });
    return true;
  }
};

}  // namespace paxoscope::omnipaxos::detail
