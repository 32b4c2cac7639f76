// A server's persistent state, and how much of it has reached the disk.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/log/storage.h"
#include "omnipaxos/sequence_paxos/accept_rules.h"

namespace paxoscope::omnipaxos::detail {

/// Appends a message's entries except the first `skipped`, each with its shadow entry. Calls `appended` for
/// each new run.
template <class Storage, class T, class Visit>
void append_entries(Storage& storage, const Entries<T>& entries, uint32_t skipped,
                    const AttemptRuns& shadow_entries, Visit&& appended) {
  const LogIndex next = storage.log.length() + 1;
  storage.log.append(entries, skipped);
  const auto add = [&](const AttemptRun& run) {
    storage.attempts.append(run);
    appended(run);
  };
  shadow_entries.each([&](const AttemptRun& run) {
    if (run.first >= next)
      add(run);
    else if (run.end() > next)
      add({next, run.end() - next, run.at(next)});
  });
  // Entries that come without shadow entries are stored like those whose shadow entries have been released.
  if (storage.attempts.length() < storage.log.length()) add({next, storage.log.length() + 1 - next, {}});
}

/// Holds the paper's persistent variables: log, promisedRnd, acceptedRnd and decidedIdx.
///
/// The paper's writes take no time. Ours are numbered, and the host completes them later, in order. This
/// class remembers what each pending write contains, so that the roles reveal only what a crash cannot undo.
///
/// Invariants: each entry has a shadow entry, the snapshot covers exactly the trimmed entries, and pending
/// writes are in ascending order.
template <class T, PaxosState State>
class DurableLog {
 public:
  using StorageType = omnipaxos::StorageFor<T, State>;

  explicit DurableLog(StorageType storage) : storage_(std::move(storage)) { assert_invariants(); }

  // ---- The state in memory

  [[nodiscard]] const StorageType& storage() const { return storage_; }
  StorageType& storage() { return storage_; }
  [[nodiscard]] const PaxosValues& values() const { return storage_.state.values(); }
  [[nodiscard]] const Ballot& promised() const { return values().promised; }
  [[nodiscard]] const Ballot& accepted() const { return values().accepted; }
  [[nodiscard]] LogIndex decided() const { return values().decided; }
  [[nodiscard]] LogIndex length() const { return storage_.log.length(); }
  [[nodiscard]] LogIndex trimmed_to() const { return storage_.log.trimmed_to(); }
  [[nodiscard]] LogSummary summary() const { return {accepted(), length(), decided()}; }
  /// Returns whether the last entry is a stop-sign, after which nothing may be appended (C1).
  [[nodiscard]] bool is_stopped() const { return values().stop != nullptr; }
  /// Returns the stop-sign if it is among the entries [from, end), or else null.
  [[nodiscard]] StopSignRef stop_sign_in(LogIndex from, LogIndex end) const {
    return from < end && end == length() + 1 ? values().stop : nullptr;
  }
  /// Returns how far the log may be compacted. A stop-sign stays, because it must seal the configuration.
  [[nodiscard]] LogIndex compactable_index() const {
    return std::min(decided(), is_stopped() ? length() - 1 : length());
  }
  /// Returns whether this server can still compute the application's state from its snapshot and its log.
  [[nodiscard]] bool has_state() const { return StateOf<T>::exists && !is_trimmed(storage_.snapshot); }

  // ---- The state on disk

  [[nodiscard]] LogOnDisk on_disk() const { return {length(), durable_length_, accepted_length_}; }
  [[nodiscard]] const std::optional<LogIndex>& accepted_length() const { return accepted_length_; }
  [[nodiscard]] LogIndex durable_decided() const { return durable_decided_; }
  [[nodiscard]] bool is_promise_durable() const { return last_durable() >= promise_write_; }
  [[nodiscard]] bool is_incarnation_durable() const { return last_durable() >= start_write_; }

  // ---- Changes that are a write of their own

  /// Begins the next incarnation of a server whose storage is entirely on disk.
  void start_incarnation() {
    durable_decided_ = decided();
    durable_length_ = length();
    ++edit().incarnation;
    promise_write_ = start_write_ = storage_.commit();
  }
  /// Makes the promise and the incarnation of a new configuration depend on everything written so far.
  void record_start() { promise_write_ = start_write_ = storage_.state.written(); }

  /// A Promise also describes the log, so it depends on all earlier writes.
  void promise(const Ballot& ballot) {
    if (promised() != ballot) {
      edit().promised = ballot;
      storage_.commit();
    }
    promise_write_ = storage_.state.written();
  }

  void decide(LogIndex index) {
    PAXO_ASSERT(index > decided());
    edit().decided = index;
    const uint64_t write = storage_.commit();
    if (index > durable_decided_) track_decided(write);
  }

  // ---- Changes that the next commit() writes together

  void set_accepted(const Ballot& ballot) { edit().accepted = ballot; }
  /// Only a disabled rule uses this, because a decided index never falls.
  void overwrite_decided(LogIndex index) { edit().decided = std::clamp(index, trimmed_to(), length()); }

  /// Appends one entry. `stop` is null unless the entry stands for a stop-sign.
  void append(const T& entry, const Attempt& shadow_entry, const StopSignRef& stop) {
    if (stop) edit().stop = stop;
    storage_.log.append(entry);
    storage_.attempts.append(shadow_entry);
  }

  /// Appends a message's entries except the first `skipped`, and calls `appended` for each new run.
  template <class Visit>
  void append(const Entries<T>& entries, uint32_t skipped, const AttemptRuns& shadow_entries,
              const StopSignRef& stop, Visit&& appended) {
    if (stop && entries.size() > skipped) edit().stop = stop;
    append_entries(storage_, entries, skipped, shadow_entries, appended);
  }

  void truncate(LogIndex new_length) {
    if (new_length < length()) edit().stop = nullptr;
    storage_.log.truncate(new_length);
    storage_.attempts.truncate(new_length);
  }

  /// Replaces the decided entries that `snapshot` covers, and keeps the rest.
  void compact(SnapshotRef<T> snapshot) {
    PAXO_ASSERT(snapshot->index > trimmed_to() && snapshot->index <= decided());
    storage_.log.trim(snapshot->index);
    storage_.attempts.trim(snapshot->index);
    storage_.snapshot = std::move(snapshot);
  }

  /// Replaces the whole log by a peer's snapshot.
  void replace_with(const SnapshotRef<T>& snapshot) {
    PAXO_ASSERT(!snapshot->is_delta());
    storage_.snapshot = snapshot;
    storage_.log.reset_to(snapshot->index);
    storage_.attempts.reset_to(snapshot->index);
    edit().decided = std::max(decided(), snapshot->index);
    edit().stop = nullptr;
  }

  /// Writes the open changes atomically, and returns whether they are on disk already.
  bool commit() {
    const uint64_t write = storage_.commit();
    if (decided() > durable_decided_) track_decided(write);
    if (write != last_durable() || !log_writes_.empty()) {
      log_writes_.push_back({write, length(), accepted()});
      return false;
    }
    durable_length_ = length();
    return true;
  }

  // ---- Completed writes

  /// If a commit() has reached the disk since the last call, returns the accepted ballot of the latest one.
  std::optional<Ballot> poll() {
    if (!is_first_complete(log_writes_) && !is_first_complete(decided_writes_)) return std::nullopt;
    return complete_writes();
  }
  /// Counts the log on disk as accepted in the promised ballot.
  void count_as_accepted() { accepted_length_ = durable_length_; }
  void forget_acceptance() { accepted_length_.reset(); }

  void assert_invariants() const {
    PAXO_ASSERT(storage_.attempts.length() == length());
    PAXO_ASSERT(trimmed_to() == (storage_.snapshot ? storage_.snapshot->index : 0));
    PAXO_ASSERT(log_writes_.empty() || log_writes_.front().write <= log_writes_.back().write);
  }

  void add_to(Hasher& hasher) const {
    // Durable::add_to() hashes the storage.
    PAXO_HASH_MEMBERS(hasher,
                      add(log_writes_, decided_writes_, durable_length_, accepted_length_, durable_decided_),
                      add_clock(start_write_, promise_write_), skip(storage_));
    hasher.add_clock(storage_.state.written(), last_durable());
  }

 private:
  struct LogWrite {
    uint64_t write;
    LogIndex length;
    Ballot accepted;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(length, accepted), add_clock(write)); }
  };
  struct DecidedWrite {
    uint64_t write;
    LogIndex decided;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(decided), add_clock(write)); }
  };

  PaxosValues& edit() { return storage_.state.edit(); }
  [[nodiscard]] uint64_t last_durable() const { return storage_.state.durable(); }

  void track_decided(uint64_t write) {
    if (!decided_writes_.empty() && decided() <= decided_writes_.back().decided) return;
    if (write <= last_durable())
      durable_decided_ = decided();
    else
      decided_writes_.push_back({write, decided()});
  }

  template <class Write>
  [[nodiscard]] bool is_first_complete(const std::vector<Write>& writes) const {
    return !writes.empty() && writes.front().write <= last_durable();
  }

  [[gnu::noinline]] std::optional<Ballot> complete_writes() {
    take_completed(decided_writes_, [&](const DecidedWrite& latest) { durable_decided_ = latest.decided; });
    std::optional<Ballot> ballot;
    take_completed(log_writes_, [&](const LogWrite& latest) {
      durable_length_ = latest.length;
      ballot = latest.accepted;
    });
    return ballot;
  }

  /// Removes the writes that are on disk, and calls `visit` with the latest of them.
  template <class Write, class Visit>
  void take_completed(std::vector<Write>& writes, Visit&& visit) const {
    auto pending = writes.begin();
    while (pending != writes.end() && pending->write <= last_durable()) ++pending;
    if (pending == writes.begin()) return;
    visit(pending[-1]);
    writes.erase(writes.begin(), pending);
  }

  StorageType storage_;
  uint64_t start_write_ = 0;    ///< The write that holds the incarnation.
  uint64_t promise_write_ = 0;  ///< The last write that the promise depends on.
  std::vector<LogWrite> log_writes_;
  std::vector<DecidedWrite> decided_writes_;
  LogIndex durable_length_ = 0;
  std::optional<LogIndex> accepted_length_;
  LogIndex durable_decided_ = 0;
};

}  // namespace paxoscope::omnipaxos::detail
