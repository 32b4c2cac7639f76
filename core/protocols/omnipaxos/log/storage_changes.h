// What one write changes in the storage of an OmniPaxos replica, as a value that any thread can persist.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "omnipaxos/log/storage.h"
#include "replica/codec.h"
#include "storage/deep_copy.h"

namespace paxoscope::omnipaxos {

/// Remembers enough about a write to tell what the next one must contain.
class WritePosition {
 public:
  /// The position before the first write.
  WritePosition() = default;
  /// The position after all of `storage` has been written.
  template <class Log, class State>
  explicit WritePosition(const Storage<Log, State>& storage)
      : accepted_(storage.state.values().accepted),
        configuration_(storage.state.values().configuration),
        decided_(storage.state.values().decided),
        length_(storage.log.length()),
        trimmed_to_(storage.log.trimmed_to()) {}

  /// Returns the index up to which `storage` has no entry that needs writing.
  template <class Log, class State>
  LogIndex unchanged_to(const Storage<Log, State>& storage) const {
    // Within one accepted ballot, a log only grows. A new ballot may replace every undecided entry.
    const PaxosValues& values = storage.state.values();
    const bool same_ballot = values.accepted == accepted_ && values.configuration == configuration_;
    const LogIndex kept = std::min({same_ballot ? length_ : decided_, length_, storage.log.length()});
    return std::max(kept, storage.log.trimmed_to());
  }

  /// Returns whether `storage` has a snapshot that has not been written. Trimming also creates one.
  template <class Log, class State>
  bool has_new_snapshot(const Storage<Log, State>& storage) const {
    return storage.log.trimmed_to() != trimmed_to_;
  }

 private:
  Ballot accepted_;
  ConfigurationId configuration_ = 0;
  LogIndex decided_ = 0;
  LogIndex length_ = 0;
  LogIndex trimmed_to_ = 0;
};

/// Returns whether `values` cannot come from a replica that has continued from `stored`. Ballots restart with
/// each configuration.
inline bool is_older(const PaxosValues& values, const PaxosValues& stored) {
  return values.incarnation < stored.incarnation || values.decided < stored.decided ||
         (values.configuration == stored.configuration &&
          (values.promised < stored.promised || values.accepted < stored.accepted));
}

/// Discards the entries that `snapshot` covers, which may be more than `storage` holds.
template <class T>
void install_snapshot(Storage<T>& storage, const SnapshotRef<T>& snapshot) {
  PAXO_ASSERT(snapshot && snapshot->index >= storage.log.trimmed_to());
  if (snapshot->index >= storage.log.length()) {
    storage.log.reset_to(snapshot->index);
    storage.attempts.reset_to(snapshot->index);
  } else {
    storage.log.trim(snapshot->index);
    storage.attempts.trim(snapshot->index);
  }
  storage.snapshot = snapshot;
}

/// Returns a copy that can move to another thread. An ordinary copy shares memory with the original through
/// reference counts that are not atomic. A custom log or state is copied in the ordinary way.
template <class Log, class State>
Storage<Log, State> deep_copy(const Storage<Log, State>& storage) {
  AttemptLog attempts;
  attempts.reset_to(storage.log.trimmed_to());
  storage.attempts.each(storage.log.trimmed_to() + 1, storage.attempts.length() + 1,
                        [&](const AttemptRun& run) { attempts.append(run); });
  if constexpr (requires { paxoscope::deep_copy(storage.log); })
    return {paxoscope::deep_copy(storage.log), attempts, storage.state, storage.snapshot, storage.owner};
  else
    return {storage.log, attempts, storage.state, storage.snapshot, storage.owner};
}

/// One atomic write. It shares no mutable memory with the replica, and to_bytes() can encode it. To restart,
/// apply all writes, in order, to an empty Storage.
template <class T>
struct StorageChanges {
  /// A record begins with the letters "PSC" and this byte. A record of 0.2.0 has no mark, and begins with
  /// `owner`. Version 2 differs only in that its values have no identity.
  static constexpr uint8_t kVersion = 3;
  static constexpr uint8_t kFirstMarkedVersion = 2;

  ServerId owner = 0;
  PaxosValues values;                ///< Replaces the earlier values.
  SnapshotRef<T> snapshot;           ///< If not null: replaces the log up to its index.
  LogIndex keep = 0;                 ///< Earlier entries after this index are discarded.
  std::vector<T> entries;            ///< The entries from index `keep` + 1 on.
  std::vector<AttemptRun> attempts;  ///< The shadow entries of `entries`.

  /// Returns what has changed since `written`. By default, that is everything, so the result can replace all
  /// earlier writes.
  template <class Log, class State>
  static StorageChanges of(const Storage<Log, State>& storage, const WritePosition& written = {}) {
    StorageChanges changes;
    changes.owner = storage.owner.server;
    changes.values = storage.state.values();
    if (written.has_new_snapshot(storage)) changes.snapshot = storage.snapshot;
    changes.keep = written.unchanged_to(storage);
    const LogIndex end = storage.log.length() + 1;
    for (LogIndex index = changes.keep + 1; index < end; ++index)
      changes.entries.push_back(storage.log.at(index));
    storage.attempts.each(changes.keep + 1, end,
                          [&](const AttemptRun& run) { changes.attempts.push_back(run); });
    return changes;
  }

  /// Fails, and leaves `storage` unchanged, if this write cannot follow the ones that `storage` holds.
  Result<void> apply_to(Storage<T>& storage) const {
    if (Result<void> follows = check_follows(storage); !follows) return follows;
    if (owner != 0) storage.owner = {owner, true};
    storage.state.edit() = values;
    if (snapshot) install_snapshot(storage, snapshot);
    storage.log.truncate(keep);
    storage.attempts.truncate(keep);
    for (const T& entry : entries) storage.log.append(entry);
    for (const AttemptRun& run : attempts) storage.attempts.append(run);
    return {};
  }

  /// Fails if `record` carries the mark of a version that this one cannot read. from_bytes() calls it.
  static Result<void> check_version(std::string_view record) {
    if (record.size() < 4 || !record.starts_with("PSC")) return {};
    const uint32_t version = static_cast<uint8_t>(record[3]);
    if (version >= kFirstMarkedVersion && version <= kVersion) return {};
    return fail(concat("this journal record has format version ", version,
                       ", but this version of Paxoscope reads only versions up to ", uint32_t{kVersion},
                       "; use the release that wrote the journal, or a later one"));
  }

 private:
  /// Within one accepted ballot, a log only grows.
  bool is_shorter_in_same_ballot(const Storage<T>& storage) const {
    const PaxosValues& stored = storage.state.values();
    return values.configuration == stored.configuration && values.accepted == stored.accepted &&
           keep + entries.size() < storage.log.length() && values.sealed.size() == stored.sealed.size();
  }

  Result<void> check_follows(const Storage<T>& storage) const {
    if (owner != 0 && storage.owner.server != 0 && owner != storage.owner.server)
      return fail(concat("this write is from server ", owner, ", but the storage belongs to server ",
                         storage.owner.server));
    const LogIndex compacted = snapshot ? snapshot->index : storage.log.trimmed_to();
    if (compacted < storage.log.trimmed_to() || keep < compacted ||
        keep > std::max(compacted, storage.log.length()))
      return fail(concat("this write continues the log after index ", keep, ", but the log ends at index ",
                         storage.log.length(), "; apply every write, in order"));
    if (is_older(values, storage.state.values()) || is_shorter_in_same_ballot(storage))
      return fail(
          "the storage holds promises or entries that this write lacks; apply every write once, in order");
    LogIndex next = keep + 1;
    for (const AttemptRun& run : attempts)
      next = run.first == next && run.count <= entries.size() ? run.end() : 0;
    if (next != keep + 1 + entries.size())
      return fail("this write is corrupt: its shadow entries do not match its entries");
    return {};
  }
};

namespace detail {

/// Visits a record's version mark and owner. No server ID equals a mark, so a reader can tell which of the
/// two a record begins with.
template <class Changes, class A>
void visit_mark_and_owner(A& a, ServerId& owner) {
  constexpr uint32_t kLetters = uint32_t{'P'} | uint32_t{'S'} << 8 | uint32_t{'C'} << 16;
  uint32_t mark = kLetters | uint32_t{Changes::kVersion} << 24;
  a(mark);
  const uint32_t version = mark >> 24;
  if ((mark & 0xffffff) == kLetters && version >= Changes::kFirstMarkedVersion &&
      version <= Changes::kVersion)
    a.id(owner);
  else if (mark <= kMaxServerId)
    owner = mark;
  else if constexpr (requires { a.refuse(); })
    a.refuse();
}

}  // namespace detail

template <class A, class T>
void fields(A& a, StorageChanges<T>& m) {
  detail::visit_mark_and_owner<StorageChanges<T>>(a, m.owner);
  a(m.values, m.snapshot, m.keep, m.entries, m.attempts);
}

}  // namespace paxoscope::omnipaxos
