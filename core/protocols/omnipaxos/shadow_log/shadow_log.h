// The shadow log: it finds out, for each of a server's proposals, that it is decided or that it never will
// be.
//
// The idea and the terms come from the OmniPaxos library's async API proposal.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/explain/observer.h"
#include "omnipaxos/log/proposer_table.h"
#include "omnipaxos/shadow_log/cancellation_rules.h"
#include "omnipaxos/shadow_log/cleanup.h"
#include "omnipaxos/shadow_log/own_entries.h"
#include "storage/stop_sign.h"

namespace paxoscope::omnipaxos {

/// Each proposal gets a shadow entry and a future. The shadow entry travels and is stored with its log entry,
/// so the proposer recognizes it in any log. The `on_…` functions tell this class what happens to the
/// server's log.
///
///     pending ── on_appended ──▶ in the log ── on_decided ──▶ resolved
///        │  ◀─── on_truncated ───────┘
///        └── a later entry is decided, or a newer log is chosen without it ──▶ cancelled
///
/// Invariants: a shadow entry is settled at most once. A resolved one is decided at its index, and a
/// cancelled one is never decided. Resubmitting it under a new counter therefore cannot decide a proposal
/// twice.
template <class T>
class ShadowLog {
 public:
  /// The default step of the low-water mark.
  static constexpr uint64_t kMarkEvery = 64;

  /// With `resubmit`, a cancelled entry is proposed again under the same future. With `keeps_outcomes`, the
  /// host must call take_settled().
  ShadowLog(ServerId pid, uint32_t incarnation, bool resubmit, bool keeps_outcomes)
      : pid_(pid), incarnation_(incarnation), resubmits_(resubmit), keeps_outcomes_(keeps_outcomes) {}

  // ---- Proposing

  /// Adds a proposal, and returns its future, which is unique within this incarnation. It is pending, unless
  /// a leader has appended it already and gives its `ballot` and `index`.
  uint64_t add(const T& entry, const Ballot& ballot = {}, LogIndex index = 0) {
    OwnShadowEntry<T>& own = own_.add();
    own.entry = entry;
    own.future = next_future_++;
    own.tag = ballot;
    own.index = index;
    return own.future;
  }

  /// Adds a stop-sign, for which `placeholder` stands in the log. Requires that no other is waiting.
  uint64_t add_stop(const T& placeholder, StopSignRef stop) {
    PAXO_ASSERT(!stop_waiting());
    stop_ = std::move(stop);
    stop_counter_ = end_counter();
    return add(placeholder);
  }

  /// Calls `visit(counter, previous counter in the ballot, entry)` for each pending entry from
  /// `first_counter` on that the leader of `ballot` may append. Entries that have no ballot yet get this one.
  template <class Visit>
  void submit_pending(const Ballot& ballot, uint64_t first_counter, Visit&& visit) {
    if (unsettled() == 0 || is_rejected(ballot)) return;
    for (uint64_t counter = std::max(first_counter, own_.first_counter()); counter < end_counter();
         ++counter) {
      OwnShadowEntry<T>& own = own_.at(counter);
      if (own.settled) continue;
      if (!own.tag) own.tag = ballot;
      if (own.tag == ballot && own.index == 0) visit(counter, own_.previous_in_ballot(counter), own);
    }
  }

  /// The server's log now holds `run`, so this server's entries in it are no longer pending.
  void on_appended(const ShadowRun& run) {
    if (!is_own(run.start)) return;
    own_.for_each_unsettled(run.start.counter, run.start.counter + run.count, [&](uint64_t counter) {
      own_.at(counter).index = run.first + (counter - run.start.counter);
    });
  }

  /// The entries after `length` are pending again. Another server's log may still get them decided (F6).
  void on_truncated(LogIndex length) {
    own_.for_each_unsettled([&](uint64_t counter) {
      if (own_.at(counter).index > length) own_.at(counter).index = 0;
    });
  }

  // ---- Resolving

  /// `run` has been decided. Runs must arrive in the order of the log.
  void on_decided(const ShadowRun& run) {
    cleanup_.count(1);
    if (is_own(run.start)) resolve(run);
  }

  /// A snapshot has replaced the log. Its records name each decided entry that a future may still wait for
  /// (F8).
  void on_snapshot(const ProposerTable& table) {
    on_truncated(0);
    observer_.report(detail::SnapshotRecordsRead{detail::SnapshotRecordsRead::To::resolve});
    for (const ShadowRun& run : table.records())
      if (is_own(run.start)) resolve(run);

    observer_.report(detail::SnapshotRecordsRead{detail::SnapshotRecordsRead::To::cancel});
    for (const ProposerRow& latest : table.rows()) {
      if (latest.proposer != pid_ || latest.incarnation != incarnation_) continue;
      own_.for_each_unsettled(0, latest.last, [&](uint64_t counter) {
        if (detail::is_overtaken(own_.at(counter).tag, latest.tag, {}))
          cancel(counter, CancelReason::overtaken, latest.tag);
      });
    }
    own_.drop_settled();
  }

  /// A relay's log stands in for this server's (F9). It holds `runs` of this server's entries, and is decided
  /// up to `decided`. Unless `synced_ballot` is none, a quorum has accepted the log that this ballot adopted.
  void on_relay_report(const ShadowRuns& runs, LogIndex decided, const Ballot& synced_ballot) {
    std::vector<ShadowRun> in_relay_log;
    runs.each([&](ShadowRun run) {
      if (run.end() > decided + 1) in_relay_log.push_back(run);
      run.count = run.first > decided ? 0 : std::min(run.count, decided + 1 - run.first);
      if (run.count != 0 && is_own(run.start)) resolve(run);
    });
    if (!synced_ballot) return;
    cancel_left_behind(synced_ballot, detail::MissingEntryChecked::In::relay_report, [&](uint64_t counter) {
      return own_.at(counter).tag < synced_ballot &&
             std::any_of(in_relay_log.begin(), in_relay_log.end(), [&](const ShadowRun& run) {
               return counter >= run.start.counter && counter < run.start.counter + run.count;
             });
    });
  }

  // ---- Cancelling. The two main rules are in cancellation_rules.h.

  /// A quorum has accepted the log that `ballot` adopted, and this server's log is synchronized with it.
  /// Returns how many entries that cancels.
  uint64_t on_sync_decided(const Ballot& ballot) {
    observer_.report(detail::MissingEntriesSought{ballot});
    const uint64_t before = ended();
    cancel_left_behind(ballot, detail::MissingEntryChecked::In::own_log,
                       [&](uint64_t counter) { return own_.at(counter).index != 0; });
    return ended() - before;
  }

  /// A leader has rejected `ballot` as old, so nothing more is sent in it. That cancels nothing: the message
  /// may have been a copy of one that the old leader appended (F1).
  void on_rejected(const Ballot& ballot, uint64_t counter) {
    rejected_ballot_ = std::max(rejected_ballot_, ballot);
    observer_.report(detail::BallotRejected{ballot, has_unsettled_in(ballot), own_.is_unsettled(counter)});
    if (rules_.is_disabled(Switch::F1_only_tells) && own_.is_unsettled(counter)) {
      cancel(counter, CancelReason::switched_rule, ballot);
      own_.drop_settled();
    }
  }

  /// The leader of `ballot` will never append the waiting stop-sign (C10). It is cancelled for good, unless
  /// it was sent to another leader, which may have appended it.
  void on_stop_sign_refused(const Ballot& ballot) {
    if (!own_.is_unsettled(stop_counter_)) return;
    Ballot& own_ballot = own_.at(stop_counter_).tag;
    if (own_ballot && own_ballot != ballot) return;
    observer_.report(detail::StopSignCancelled{ballot});
    cancel_for_good(stop_counter_, CancelReason::trimmed, ballot);
    // The leader may not have seen this counter, so later entries must not wait for it (F2).
    own_ballot = {};
    forget_stop_sign();
    own_.drop_settled();
  }

  /// The configuration has ended, and the server's log is the sealed one. What it lacks can never be decided
  /// in those ballots. A stop-sign is not resubmitted, because it was meant to end this configuration.
  void on_sealed() {
    own_.for_each_unsettled([&](uint64_t counter) {
      if (own_.at(counter).index != 0) return;
      if (counter == stop_counter_)
        cancel_for_good(counter, CancelReason::sealed, {});
      else if (own_.at(counter).tag)
        cancel(counter, CancelReason::sealed, {});
    });
    forget_stop_sign();
    own_.drop_settled();
    own_.forget_ballots();
    rejected_ballot_ = {};
  }

  /// The server is no longer a member, so there is no leader to resubmit to.
  void on_retired() {
    own_.for_each_unsettled([&](uint64_t counter) { cancel_for_good(counter, CancelReason::sealed, {}); });
    own_.drop_settled();
  }

  // ---- Cleaning up (F8)

  /// Returns a counter below which every future has been settled. Each new shadow entry carries it, and once
  /// that entry is decided, every server may release this proposer's shadow entries below it. It moves in
  /// steps, so that consecutive entries stay one run.
  [[nodiscard]] uint64_t low_water_mark(uint32_t step) const {
    return rules_.is_disabled(Switch::F8_mark) ? end_counter() : settled_below(step);
  }

  /// Rounds the first unsettled counter down to a multiple of `step`. The default step needs no division.
  uint64_t settled_below(uint64_t step) const {
    const uint64_t counter = own_.first_counter();
    return step == kMarkEvery ? counter / kMarkEvery * kMarkEvery : counter / step * step;
  }

  /// Releases the shadow entries in `stored` that the marks have passed, whenever enough have been decided.
  void clean_up(StoredShadowEntries& stored, LogIndex trimmed_to, LogIndex decided, uint32_t batch) {
    // Without this rule, a leader recognizes a duplicate only by finding its shadow entry.
    if (rules_.is_disabled(Switch::F2_gap)) return;
    if (cleanup_.due_to() != 0) observer_.report(detail::ShadowEntriesReleased{cleanup_.due_to()});
    cleanup_.advance(stored, trimmed_to, decided, batch);
  }

  /// Starts the clean-up schedule for entries that were loaded from disk or fetched from donors.
  void restart_cleanup(const StoredShadowEntries& stored) {
    cleanup_ = {};
    cleanup_.count(stored.run_count());
  }

  // ---- Outcomes

  /// Replaces the contents of `into` by the outcomes since the last call.
  void take_settled(std::vector<Settled>& into) {
    into.clear();
    into.swap(outcomes_);
  }
  bool has_settled() const { return !outcomes_.empty(); }
  /// Returns whether the host has asked for outcomes.
  bool reports() const { return keeps_outcomes_ && !keeps_outcomes_for_trace_; }
  /// Keeps outcomes from now on, even if the host has not asked for them.
  void report_for_trace() {
    keeps_outcomes_for_trace_ = !reports();
    keeps_outcomes_ = true;
  }

  // ---- State

  ServerId pid() const { return pid_; }
  uint32_t incarnation() const { return incarnation_; }
  uint64_t first_unsettled_counter() const { return own_.first_counter(); }
  /// Returns the counter of the next shadow entry.
  uint64_t end_counter() const { return own_.end_counter(); }
  uint64_t unsettled() const { return own_.unsettled(); }
  /// Returns how many shadow entries have been settled, including those that were resubmitted.
  uint64_t ended() const { return end_counter() - 1 - unsettled(); }
  /// Returns how many futures there have been.
  uint64_t futures() const { return next_future_ - 1; }
  bool is_rejected(const Ballot& ballot) const { return ballot == rejected_ballot_; }

  bool stop_waiting() const { return stop_counter_ >= own_.first_counter() && stop_ != nullptr; }
  StopSignRef waiting_stop() const { return stop_waiting() ? stop_ : nullptr; }
  /// Returns the stop-sign that has this counter, or null for an ordinary entry.
  const StopSignRef& stop_at(uint64_t counter) const {
    static const StopSignRef kNone;
    return counter == stop_counter_ ? stop_ : kNone;
  }

  /// Returns the unsettled entry with this counter, or null.
  const OwnShadowEntry<T>* waiting_at(uint64_t counter) const {
    return own_.is_unsettled(counter) ? &own_.at(counter) : nullptr;
  }
  /// Returns the replicated part of an unsettled entry, without a mark.
  ShadowLogEntry attempt_at(uint64_t counter) const {
    return {pid_, incarnation_, counter, own_.at(counter).tag, 0};
  }
  /// Calls `visit(counter, entry)` for each unsettled entry.
  template <class Visit>
  void each(Visit&& visit) const {
    own_.for_each_unsettled([&](uint64_t counter) { visit(counter, own_.at(counter)); });
  }
  /// Returns the counter that `future` now waits for, or 0. It takes linear time.
  uint64_t counter_of(uint64_t future) const {
    for (uint64_t counter = own_.first_counter(); counter < end_counter(); ++counter)
      if (own_.is_unsettled(counter) && own_.at(counter).future == future) return counter;
    return 0;
  }

  bool resubmits() const { return resubmits_; }
  void set_resubmit(bool resubmit) { resubmits_ = resubmit; }
  void set_switches(const SwitchSet& switches) {
    rules_.switches = switches;
    observer_.set_rules(rules_);
  }
  void trace_lines(LineTracer lines) { observer_.trace_lines(lines); }

  void assert_invariants() const {
    own_.assert_invariants();
    PAXO_ASSERT(futures() < end_counter() && stop_counter_ < end_counter());
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add(pid_, incarnation_, own_, next_future_, resubmits_, rejected_ballot_, stop_,
                          stop_counter_, cleanup_),
                      skip(rules_, observer_, keeps_outcomes_, keeps_outcomes_for_trace_, outcomes_));
  }

 private:
  /// A restart discards the futures of the previous incarnation, so its entries are no longer awaited (F7).
  bool is_own(const ShadowLogEntry& entry) const {
    return entry.proposer == pid_ && entry.incarnation == incarnation_;
  }

  /// Resolves the futures of a decided run (F3), and cancels the earlier entries that it has overtaken (F4).
  void resolve(const ShadowRun& run) {
    // Usually the run holds the oldest proposals, so it overtakes nothing.
    if (own_.are_oldest(run.start.counter, run.count)) {
      for (uint64_t i = 0; i < run.count; ++i) record_resolved(run.start.counter + i, run.first + i);
      return own_.settle_oldest(run.count);
    }
    own_.for_each_unsettled(run.start.counter, run.start.counter + run.count, [&](uint64_t counter) {
      record_resolved(counter, run.first + (counter - run.start.counter));
      own_.settle(counter);
    });
    cancel_overtaken(run);
  }

  [[gnu::noinline]] void cancel_overtaken(const ShadowRun& decided) {
    own_.for_each_unsettled(0, decided.start.counter, [&](uint64_t counter) {
      const OwnShadowEntry<T>& earlier = own_.at(counter);
      const bool is_cancelled = detail::is_overtaken(earlier.tag, decided.start.tag, rules_);
      observer_.report(
          detail::EarlierEntryChecked{earlier.entry, earlier.tag, decided.start.tag, is_cancelled});
      if (is_cancelled) cancel(counter, CancelReason::overtaken, decided.start.tag);
    });
    own_.drop_settled();
  }

  template <class IsInLog>
  void cancel_left_behind(const Ballot& synced_ballot, detail::MissingEntryChecked::In log,
                          IsInLog&& is_in_log) {
    own_.for_each_unsettled([&](uint64_t counter) {
      const OwnShadowEntry<T>& own = own_.at(counter);
      const bool is_there = is_in_log(counter);
      const bool is_cancelled = detail::is_left_behind(own.tag, is_there, synced_ballot);
      observer_.report(
          detail::MissingEntryChecked{log, own.entry, own.tag, synced_ballot, is_there, is_cancelled});
      if (is_cancelled) cancel(counter, CancelReason::sync_decided, synced_ballot);
    });
    own_.drop_settled();
  }

  /// Cancels a shadow entry. Its future either ends, or waits for a new shadow entry of the same proposal.
  void cancel(uint64_t counter, CancelReason reason, const Ballot& ballot) {
    observer_.report(detail::EntryCancelled{own_.at(counter).entry, resubmits_});
    if (!resubmits_) return cancel_for_good(counter, reason, ballot);

    const uint64_t retry_counter = end_counter();
    record_cancelled(counter, reason, ballot, retry_counter);
    own_.settle(counter);
    OwnShadowEntry<T>& retry = own_.add();
    retry.entry = own_.at(counter).entry;
    retry.future = own_.at(counter).future;
    if (counter == stop_counter_) stop_counter_ = retry_counter;
  }

  void cancel_for_good(uint64_t counter, CancelReason reason, const Ballot& ballot) {
    record_cancelled(counter, reason, ballot, 0);
    own_.settle(counter);
  }

  void record_resolved(uint64_t counter, LogIndex index) {
    const OwnShadowEntry<T>& own = own_.at(counter);
    observer_.report(detail::FutureResolved{own.entry, index});
    if (keeps_outcomes_)
      outcomes_.push_back(
          {own.future, Outcome::resolved, true, index, CancelReason::none, {}, attempt_at(counter), 0});
  }

  void record_cancelled(uint64_t counter, CancelReason reason, const Ballot& ballot, uint64_t retry_counter) {
    if (keeps_outcomes_)
      outcomes_.push_back({own_.at(counter).future, Outcome::cancelled, retry_counter == 0, 0, reason, ballot,
                           attempt_at(counter), retry_counter});
  }

  bool has_unsettled_in(const Ballot& ballot) const {
    for (uint64_t counter = own_.first_counter(); counter < end_counter(); ++counter)
      if (own_.is_unsettled(counter) && own_.at(counter).tag == ballot) return true;
    return false;
  }

  void forget_stop_sign() {
    stop_ = nullptr;
    stop_counter_ = 0;
  }

  ServerId pid_;
  uint32_t incarnation_;
  detail::RuleSet rules_;
  detail::ObserverFor<T> observer_;

  detail::OwnEntries<T> own_;
  uint64_t next_future_ = 1;
  bool resubmits_;
  Ballot rejected_ballot_;
  StopSignRef stop_;           ///< This server's latest stop-sign, or null.
  uint64_t stop_counter_ = 0;  ///< The counter of its shadow entry.
  CleanupSchedule cleanup_;

  bool keeps_outcomes_;
  bool keeps_outcomes_for_trace_ = false;
  std::vector<Settled> outcomes_;
};

}  // namespace paxoscope::omnipaxos
