// The durable state of an OmniPaxos server, and how an application's own Sequence becomes part of it.
#pragma once

#include <concepts>
#include <type_traits>
#include <utility>

#include "base/hash_members.h"
#include "omnipaxos/log/attempts.h"
#include "omnipaxos/log/snapshot.h"
#include "omnipaxos/log/storage_owner.h"
#include "storage/storage.h"

namespace paxoscope::omnipaxos {

/// Everything durable. One commit spans all members. T is the entry type, or a Sequence of entries.
///
/// A State that persists itself must also persist the shadow log, and the snapshot if the log is ever
/// compacted. It receives them before each commit if it has the members `set_shadow_log(const AttemptLog&)`
/// and `set_snapshot(const SnapshotRef<Entry>&)`, and returns them to with() from `shadow_log()` and
/// `snapshot()`.
template <class T, PaxosState State = MemoryState>
struct Storage {
  LogOf<T> log;
  AttemptLog attempts;  ///< The shadow log: the proposal that each entry came from. As long as `log`.
  State state = State();
  SnapshotRef<typename LogOf<T>::Entry> snapshot = {};  ///< Covers entries 1..log.trimmed_to(), or is null.
  StorageOwner owner = {};  ///< Persisted by StorageFile and StorageChanges, but not by `fields`.

  /// Combines a log and a state. Both are new, or both hold what an earlier run committed.
  static Storage with(LogOf<T> sequence, State paxos_state) {
    Storage storage{std::move(sequence), {}, std::move(paxos_state), {}};
    if constexpr (requires { storage.state.shadow_log(); }) storage.attempts = storage.state.shadow_log();
    if constexpr (requires { storage.state.snapshot(); }) storage.snapshot = storage.state.snapshot();
    return storage;
  }

  /// Ends the open write and returns its number.
  uint64_t commit() {
    if constexpr (requires { state.set_shadow_log(attempts); }) state.set_shadow_log(attempts);
    if constexpr (requires { state.set_snapshot(snapshot); }) state.set_snapshot(snapshot);
    return state.commit();
  }

  /// Storage<T> and Storage<MemorySequence<T>> are interchangeable.
  template <SameLog<T> Other>
  operator Storage<Other, State>() const {
    return {log, attempts, state, snapshot, owner};
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(snapshot), skip(log, attempts, state, owner));
    hasher.add(state.values(), log.trimmed_to(), log.length());
    for (LogIndex index = log.trimmed_to() + 1; index <= log.length(); ++index) hasher.add(log.at(index));
    attempts.each(log.trimmed_to() + 1, log.length() + 1, [&](const AttemptRun& run) { hasher.add(run); });
  }
};

template <class A, class T>
void fields(A& a, Storage<T>& s) {
  a(s.log, s.attempts, s.state, s.snapshot);
}

namespace detail {

/// Passes a custom log type through the `State` parameter of the protocol's templates. It is only a tag.
template <class Log, PaxosState State>
struct WithSequence : State {};

template <class T, class State>
struct StorageFor {
  using Type = Storage<T, State>;
};
template <class T, class Log, class State>
struct StorageFor<T, WithSequence<Log, State>> {
  using Type = Storage<Log, State>;
};

/// The `State` argument that selects `Log` and `State`. The default log needs no tag.
template <class Log, PaxosState State = MemoryState>
using StateArgument =
    std::conditional_t<std::same_as<StorageArgument<Log>, Log>, WithSequence<Log, State>, State>;

}  // namespace detail

/// The Storage of a server with the template arguments `T` and `State`.
template <class T, class State>
using StorageFor = typename detail::StorageFor<T, State>::Type;

}  // namespace paxoscope::omnipaxos
