// What a Raft server keeps through a crash: its log, term and vote, and what stands for entries that are gone.
#pragma once

#include <memory>
#include <string>

#include "base/hash_members.h"
#include "base/result.h"
#include "raft/log/marks.h"
#include "storage/state_of.h"
#include "storage/storage.h"

namespace paxoscope::raft {

/// The small durable values (R1).
struct RaftValues {
  Term term = 0;
  ServerId vote = 0;       ///< of this term; 0: none
  LogIndex commit = 0;     ///< as of the write that holds it; a start goes on from there, nothing depends on it
  uint32_t incarnation = 0;  ///< +1 per start; names this start's reads
  MembershipRef initial;   ///< before the first entry
  /// The longest promise to a leader that may still be running (R12). A restarted server keeps it, whatever its new
  /// configuration says.
  uint32_t lease_promise_ticks = 0;

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(term, vote, commit, incarnation, initial, lease_promise_ticks));
  }
};

namespace detail {

/// Visits the vote, and the lease promise unless it is 0. A promise comes after a version mark that takes the vote's place. No
/// server has that ID, so values that were stored without a promise keep their meaning.
template <class A>
void visit_vote_and_promise(A& a, ServerId& vote, RaftValues& values) {
  constexpr ServerId kPromiseMark = ~ServerId{0};
  ServerId mark = kPromiseMark;
  if constexpr (A::kReads) {
    a(mark);
    if (mark != kPromiseMark) {
      vote = mark;
      values.lease_promise_ticks = 0;
      if (vote > kMaxServerId) a.refuse();
      return;
    }
  } else {
    if (values.lease_promise_ticks == 0) return void(a.id(vote));
    a(mark);
  }
  a.id(vote)(values.lease_promise_ticks);
}

}  // namespace detail

template <class A> void fields(A& a, RaftValues& v) {
  detail::visit_vote_and_promise(a(v.term), v.vote, v);
  a(v.commit, v.incarnation, v.initial);
}

template <class S>
concept RaftState = ValueState<S, RaftValues>;

using MemoryRaftState = MemoryValues<RaftValues>;

/// Returns whether a write to `state` may become durable later than it is committed.
template <class State>
bool writes_take_time(const State& state) {
  if constexpr (requires { state.synchronous(); }) return !state.synchronous();
  return true;
}

/// Sums up entries 1..index (R13). Sessions are part of the state (R14).
template <class T>
struct Snapshot {
  LogIndex index = 0;
  Term term = 0;               ///< of entry `index`
  MembershipRef membership;    ///< in effect there
  LogIndex membership_index = 0;
  typename StateOf<T>::Type state;

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(index, term, membership, membership_index), skip(state));
    StateOf<T>::add_to(state, hasher);
  }
};

template <class A, class T> void fields(A& a, Snapshot<T>& s) { a(s.index, s.term, s.membership, s.membership_index, s.state); }

/// Shared and immutable; null: nothing is gone.
template <class T>
using SnapshotRef = std::shared_ptr<const Snapshot<T>>;

/// One commit spans them all. log and marks have the same length and begin at the same place.
/// T is the entry type, or a Sequence of entries.
template <class T, class State = MemoryRaftState>
struct Storage {
  LogOf<T> log;
  MarkLog marks;
  State state;
  SnapshotRef<typename LogOf<T>::Entry> snapshot = {};  ///< of entries 1..log.trimmed_to()

  /// Storage<T> and Storage<MemorySequence<T>> are interchangeable.
  template <SameLog<T> Other>
  operator Storage<Other, State>() const {
    return {log, marks, state, snapshot};
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(marks, snapshot), skip(log, state));
    hasher.add(state.values());
    for (LogIndex i = log.trimmed_to() + 1; i <= log.length(); ++i) hasher.add(log.at(i));
  }
};

template <class A, class T> void fields(A& a, Storage<T>& s) { a(s.log, s.marks, s.state, s.snapshot); }

/// Checks that the parts of a storage describe the same log. A custom backend may have restored only some of them.
template <class T, class State>
Result<void> validate(const Storage<T, State>& storage) {
  const LogIndex base = storage.log.trimmed_to();
  if (storage.log.length() != storage.marks.length() || base != storage.marks.base())
    return fail("the log holds entries " + std::to_string(base + 1) + " to " + std::to_string(storage.log.length()) +
                ", but Storage::marks holds the terms of entries " + std::to_string(storage.marks.base() + 1) + " to " +
                std::to_string(storage.marks.length()) +
                "; save the marks with each write (a custom state receives them through stage()) and pass them back");
  const bool covered = storage.snapshot ? storage.snapshot->index == base && storage.snapshot->membership : base == 0;
  if (!covered)
    return fail("the log starts after index " + std::to_string(base) +
                ", but Storage::snapshot is missing, incomplete or ends elsewhere; save the snapshot with each write (a "
                "custom state receives it through stage()) and pass it back");
  if (storage.state.values().term < storage.marks.last_term())
    return fail("the log has entries of term " + std::to_string(storage.marks.last_term()) + ", but Storage::state is in term " +
                std::to_string(storage.state.values().term) + "; pass back the state that was saved with this log");
  if (const RaftValues& values = storage.state.values(); values.vote != 0 && values.term == 0)
    return fail("Storage::state has a vote for server " + std::to_string(values.vote) +
                ", but no term; save the term with the vote, and pass both back");
  if (storage.snapshot && storage.snapshot->term != storage.marks.term_at(base))
    return fail("the snapshot ends with an entry of term " + std::to_string(storage.snapshot->term) +
                ", but Storage::marks gives that entry term " + std::to_string(storage.marks.term_at(base)) +
                "; pass back the snapshot and the marks that were saved together");
  return {};
}

/// The snapshot of entries 1..index, from the one before and the log. `membership`: in effect at `index`.
template <class T, class Log, class State>
SnapshotRef<T> fold(const Storage<Log, State>& storage, LogIndex index, MembershipRef membership, LogIndex membership_index) {
  auto sum = storage.snapshot ? std::make_shared<Snapshot<T>>(*storage.snapshot) : std::make_shared<Snapshot<T>>();
  PAXO_ASSERT(sum->index == storage.log.trimmed_to() && index <= storage.log.length());
  for (LogIndex i = sum->index + 1; i <= index; ++i)
    if (storage.marks.at(i).kind == EntryKind::normal) StateOf<T>::apply(sum->state, i, storage.log.at(i));
  sum->index = index;
  sum->term = storage.marks.term_at(index);
  sum->membership = std::move(membership);
  sum->membership_index = membership_index;
  return sum;
}

/// The same, with the entry type deduced.
template <class T>
SnapshotRef<T> fold(const Storage<T>& storage, LogIndex index, MembershipRef membership, LogIndex membership_index) {
  return fold<T, T, MemoryRaftState>(storage, index, std::move(membership), membership_index);
}

/// A state may be cut into parts for sending (R13), if StateOf<T> has beside `merge`:
///   uint32_t items(const Type&)                                     how many there are
///   Type part(const Type&, uint32_t first, uint32_t count)          some of them
/// Otherwise it travels whole.
template <class T>
uint32_t state_parts(const typename StateOf<T>::Type& state, uint32_t items_per_part) {
  if constexpr (requires { StateOf<T>::items(state); }) {
    const uint32_t items = StateOf<T>::items(state);
    return items == 0 ? 1 : (items + items_per_part - 1) / items_per_part;
  } else {
    return 1;
  }
}
template <class T>
std::shared_ptr<const typename StateOf<T>::Type> state_part(const SnapshotRef<T>& snapshot, uint32_t number,
                                                            uint32_t items_per_part) {
  using State = typename StateOf<T>::Type;
  if constexpr (requires { StateOf<T>::items(snapshot->state); })
    return std::make_shared<const State>(StateOf<T>::part(snapshot->state, number * items_per_part, items_per_part));
  else
    return std::shared_ptr<const State>(snapshot, &snapshot->state);
}

}  // namespace paxoscope::raft
