// A server's persistent state, and how much of it has reached the disk.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <tuple>
#include <utility>

#include "base/hash_members.h"
#include "raft/config.h"
#include "raft/log/flush_log.h"
#include "raft/messages.h"
#include "raft/rules/election_rules.h"

namespace paxoscope::raft::detail {

/// Holds Figure 2's persistent state, currentTerm, votedFor and the log, together with commitIndex and the
/// snapshot.
///
/// The paper's writes take no time. Here changes collect in memory, commit() makes one numbered write of
/// them, and the host completes the writes later, in order.
///
/// Invariants: each entry has a mark with its term, and the snapshot covers exactly the compacted entries,
/// which are committed.
template <class T, class Log, class State>
class DurableLog {
 public:
  using StorageType = Storage<StorageArgument<Log>, State>;

  /// Begins the server's next incarnation, with a first write.
  DurableLog(const Config& config, StorageType storage)
      : storage_(std::move(storage)),
        start_write_(start_incarnation(config)),
        term_write_(start_write_),
        snapshot_write_(start_write_),
        flush_(start_write_, length()) {
    PAXO_ASSERT(length() == terms().length() && storage_.log.trimmed_to() == snapshot_index());
    find_membership(length());
  }

  // ---- The state in memory

  [[nodiscard]] const StorageType& storage() const { return storage_; }
  StorageType& storage() { return storage_; }
  [[nodiscard]] const RaftValues& values() const { return storage_.state.values(); }
  [[nodiscard]] Term term() const { return values().term; }
  [[nodiscard]] ServerId voted_for() const { return values().vote; }
  [[nodiscard]] LogIndex commit_index() const { return values().commit; }
  [[nodiscard]] LogIndex length() const { return storage_.log.length(); }
  [[nodiscard]] const MarkLog& terms() const { return storage_.marks; }
  [[nodiscard]] LogIndex snapshot_index() const { return terms().base(); }
  [[nodiscard]] LogPosition last() const { return {terms().last_term(), length()}; }
  /// A leader knows all that is committed only once it has committed an entry of its own (§8).
  [[nodiscard]] bool has_committed_in_term() const {
    return commit_index() > 0 && terms().term_at(commit_index()) == term();
  }

  /// Returns the newest configuration in the log. It is in effect whether or not it is committed (§6).
  [[nodiscard]] const MembershipRef& membership() const { return membership_; }
  [[nodiscard]] LogIndex membership_index() const { return membership_index_; }
  [[nodiscard]] bool is_membership_committed() const { return membership_index_ <= commit_index(); }
  /// Returns the configuration in effect at `index`, and the index of its entry, which is 0 for the initial
  /// one.
  [[nodiscard]] std::pair<MembershipRef, LogIndex> membership_at(LogIndex index) const {
    if (const LogIndex found = terms().membership_before(std::min(index, length())); found != 0)
      return {terms().at(found).membership, found};
    if (storage_.snapshot) return {storage_.snapshot->membership, storage_.snapshot->membership_index};
    return {values().initial, 0};
  }

  // ---- The state on disk

  [[nodiscard]] uint64_t last_durable() const { return storage_.state.durable(); }
  [[nodiscard]] bool is_durable(Write write) const { return write.done(last_durable()); }
  [[nodiscard]] Write start_write() const { return start_write_; }
  /// Returns the latest write of the term and the vote.
  [[nodiscard]] Write term_write() const { return term_write_; }
  [[nodiscard]] const FlushLog& flushes() const { return flush_; }
  [[nodiscard]] LogIndex durable_length() const { return std::min(flush_.length(), length()); }
  /// Returns the newest snapshot that is on disk, or null.
  [[nodiscard]] SnapshotRef<T> durable_snapshot() const {
    return is_snapshot_durable() ? storage_.snapshot : older_snapshot_;
  }
  [[nodiscard]] bool has_new_term() const { return has_new_term_; }
  [[nodiscard]] bool has_new_log() const { return has_new_log_; }
  [[nodiscard]] bool has_changes() const { return has_new_term_ || has_new_log_ || has_new_snapshot_; }

  // ---- Changes, which the next commit() writes together

  void start_term(Term term) {
    edit().term = term;
    edit().vote = 0;
    has_new_term_ = true;
  }
  void vote_for(ServerId candidate) { has_new_term_ |= std::exchange(edit().vote, candidate) != candidate; }
  /// Nothing depends on these two being on disk, so they wait for a write that is made anyway.
  void set_commit_index(LogIndex index) { edit().commit = index; }
  void shorten_lease_promise(uint32_t ticks) { edit().lease_promise_ticks = ticks; }

  void append(const T& entry, const Mark& mark, const Origin& origin) {
    storage_.log.append(entry);
    storage_.marks.append(mark, 1);
    storage_.marks.origins().append(length(), origin);
    has_new_log_ = true;
  }

  /// Appends the message's entries from index `first` on, and returns whether a configuration is among them.
  bool append(const AppendEntries<T>& message, LogIndex first) {
    PAXO_ASSERT(first > length());  // §5.3: conflicting entries have been deleted.
    storage_.log.append(message.entries, static_cast<uint32_t>(first - message.previous - 1));
    bool has_membership = false;
    message.for_each_run([&](const Mark& mark, LogIndex begin, LogIndex end) {
      if (end <= first) return;
      storage_.marks.append(mark, end - std::max(begin, first));
      has_membership = has_membership || mark.kind == EntryKind::membership;
    });
    message.origins.each(first, message.previous + message.entries.size() + 1,
                         [&](LogIndex begin, LogIndex, const Origin& origin) {
                           storage_.marks.origins().append(begin, origin);
                         });
    has_new_log_ = true;
    return has_membership;
  }

  void truncate(LogIndex new_length) {
    PAXO_ASSERT(new_length >= commit_index());  // State Machine Safety
    storage_.log.truncate(new_length);
    storage_.marks.truncate(new_length);
    has_new_log_ = true;
  }
  /// Makes earlier writes stand for no entry after `index`.
  void forget_writes_after(LogIndex index) { flush_.cut(index); }
  /// Puts the newest configuration up to `index` into effect.
  void find_membership(LogIndex index) { std::tie(membership_, membership_index_) = membership_at(index); }

  /// Replaces the entries up to the snapshot's index by it. The later ones stay only with
  /// `keeps_later_entries`.
  void replace_prefix(SnapshotRef<T> snapshot, bool keeps_later_entries) {
    if (is_snapshot_durable()) older_snapshot_ = storage_.snapshot;
    storage_.snapshot = std::move(snapshot);
    const LogIndex index = storage_.snapshot->index;
    if (keeps_later_entries) {
      storage_.log.trim(index);
      storage_.marks.trim(index);
    } else {
      storage_.log.reset_to(index);
      storage_.marks.reset_to(index, storage_.snapshot->term);
      forget_writes_after(0);
      find_membership(index);
    }
    has_new_log_ = has_new_snapshot_ = true;
  }

  Write commit() {
    if constexpr (requires { storage_.state.stage(storage_.marks, storage_.snapshot); })
      if (has_new_log_ || has_new_snapshot_) storage_.state.stage(storage_.marks, storage_.snapshot);
    const Write write = Write::commit(storage_.state);
    if (has_new_term_) term_write_ = write;
    if (has_new_log_) flush_.record(write, length(), last_durable());
    if (has_new_snapshot_) snapshot_write_ = write;
    has_new_term_ = has_new_log_ = has_new_snapshot_ = false;
    return write;
  }

  /// Takes in the writes that the disk has completed.
  void poll() {
    flush_.reached(last_durable());
    if (older_snapshot_ && is_snapshot_durable()) older_snapshot_ = nullptr;
  }

  void add_to(Hasher& hasher) const {
    // Durable::add_to() hashes the storage.
    PAXO_HASH_MEMBERS(hasher,
                      add(flush_, has_new_term_, has_new_log_, has_new_snapshot_, older_snapshot_,
                          membership_, membership_index_),
                      add_clock(start_write_, term_write_, snapshot_write_), skip(storage_));
    hasher.add_clock(storage_.state.written(), last_durable());
  }

 private:
  RaftValues& edit() { return storage_.state.edit(); }
  [[nodiscard]] bool is_snapshot_durable() const { return !has_new_snapshot_ && is_durable(snapshot_write_); }

  Write start_incarnation(const Config& config) {
    RaftValues& values = edit();
    if (!values.initial) values.initial = std::make_shared<const Membership>(config.initial);
    ++values.incarnation;
    values.lease_promise_ticks = std::max(values.lease_promise_ticks, config.lease_promise().ticks);
    // In the paper, commitIndex is volatile.
    if (!config.optimizations.on(static_cast<uint8_t>(Optimization::stored_commit_index))) values.commit = 0;
    values.commit = std::max(std::min(values.commit, length()), storage_.log.trimmed_to());
    return Write::commit(storage_.state);
  }

  StorageType storage_;
  Write start_write_;
  Write term_write_;
  Write snapshot_write_;
  FlushLog flush_;
  bool has_new_term_ = false;
  bool has_new_log_ = false;
  bool has_new_snapshot_ = false;
  SnapshotRef<T> older_snapshot_;  ///< The one on disk, while the newest is being written.
  MembershipRef membership_;
  LogIndex membership_index_ = 0;
};

}  // namespace paxoscope::raft::detail
