// What servers say to each other in Multi-Paxos, and what each keeps on its disk. T: an entry.
#pragma once

#include <algorithm>
#include <memory>
#include <variant>
#include <vector>

#include "base/ballot.h"
#include "base/origin.h"
#include "replica/codec.h"
#include "storage/state_of.h"
#include "storage/storage.h"

namespace paxoscope::multipaxos {

/// One place of the log.
template <class T>
struct Slot {
  Ballot ballot;  ///< in which it was accepted last; none: it is empty
  Origin origin;  ///< who proposed the entry; none: it fills a gap and does nothing
  T value = {};

  explicit operator bool() const { return bool(ballot); }
};

/// What slots 1..index add up to.
template <class T>
struct Snapshot {
  LogIndex index = 0;
  typename StateOf<T>::Type state;
};

/// What a server tells of its log, from one slot on.
template <class T>
struct Report {
  LogIndex from = 1;       ///< the slot of the first entry
  Entries<Slot<T>> slots;  ///< some may be empty
  LogIndex decided = 0;    ///< up to here they are decided
  std::shared_ptr<const Snapshot<T>> snapshot;  ///< in place of what was dropped
};

/// "I am here." With a round: "do you still follow me? Somebody wants to read."
struct Heartbeat { Ballot ballot; LogIndex decided; uint64_t round; };
struct HeartbeatAnswer { Ballot ballot; uint64_t round; };

/// Phase 1, for all slots from `from` on.
struct Prepare { Ballot ballot; LogIndex from; };
template <class T> struct Promise { Ballot ballot; Report<T> report; };
/// Phase 2, for one slot.
template <class T> struct Accept { Slot<T> entry; LogIndex slot; LogIndex decided; };
struct Accepted { Ballot ballot; LogIndex slot; };
struct Refused { Ballot ballot; Ballot promised; };
/// All slots up to `decided` are.
struct Decide { Ballot ballot; LogIndex decided; };

/// "What was decided from this slot on?"
struct Learn { LogIndex from; };
template <class T> struct Learnt { Report<T> report; };

/// A proposal on its way to the leader.
template <class T> struct Forward { Origin origin; T value; };
/// "After which slot may I read?"
struct Read { Origin name; };
struct ReadAnswer { Origin name; LogIndex index; };

template <class T>
using Body = std::variant<Heartbeat, HeartbeatAnswer, Prepare, Promise<T>, Accept<T>, Accepted, Refused, Decide, Learn, Learnt<T>,
                          Forward<T>, Read, ReadAnswer>;
template <class T>
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  Body<T> body;
};

/// The small durable values.
struct Values {
  ServerSet members = 0;
  uint32_t number = 0;       ///< of the server's own newest ballot (S1)
  uint32_t incarnation = 0;  ///< +1 per start
  Ballot promised;           ///< nothing below it is taken part in (S2)
};

/// What a crash leaves.
template <class T>
struct Storage {
  MemorySequence<Slot<T>> decided;  ///< which never changes any more
  std::vector<Slot<T>> open;        ///< the slots behind it, as far as anything was accepted: the last one is not empty
  MemoryValues<Values> state;
  std::shared_ptr<const Snapshot<T>> snapshot;

  LogIndex length() const { return decided.length() + open.size(); }
  /// Null: the slot is empty, or it was dropped.
  const Slot<T>* at(LogIndex slot) const {
    if (slot <= decided.trimmed_to() || slot > length()) return nullptr;
    if (slot <= decided.length()) return &decided.at(slot);
    const Slot<T>& found = open[slot - decided.length() - 1];
    return found ? &found : nullptr;
  }
};

template <class A, class T> void fields(A& a, Slot<T>& s) { a(s.ballot, s.origin, s.value); }
template <class A, class T> void fields(A& a, Snapshot<T>& s) { a(s.index, s.state); }
template <class A, class T> void fields(A& a, Report<T>& r) {
  a.index("First slot", r.from)(r.slots).index("Decided index", r.decided)(r.snapshot);
}
template <class A> void fields(A& a, Heartbeat& m) { a.ballot("Ballot", m.ballot).index("Decided index", m.decided)(m.round); }
template <class A> void fields(A& a, HeartbeatAnswer& m) { a.ballot("Ballot", m.ballot)(m.round); }
template <class A> void fields(A& a, Prepare& m) { a.ballot("Ballot", m.ballot).index("First slot", m.from); }
template <class A, class T> void fields(A& a, Promise<T>& m) { a.ballot("Ballot", m.ballot)(m.report); }
template <class A, class T> void fields(A& a, Accept<T>& m) {
  a.ballot("Ballot", m.entry.ballot)(m.entry.origin, m.entry.value).index("Slot", m.slot).index("Decided index", m.decided);
}
template <class A> void fields(A& a, Accepted& m) { a.ballot("Ballot", m.ballot).index("Slot", m.slot); }
template <class A> void fields(A& a, Refused& m) { a.ballot("Ballot", m.ballot).ballot("Promised ballot", m.promised); }
template <class A> void fields(A& a, Decide& m) { a.ballot("Ballot", m.ballot).index("Decided index", m.decided); }
template <class A> void fields(A& a, Learn& m) { a.index("First slot", m.from); }
template <class A, class T> void fields(A& a, Learnt<T>& m) { a(m.report); }
template <class A, class T> void fields(A& a, Forward<T>& m) { a(m.origin, m.value); }
template <class A> void fields(A& a, Read& m) { a(m.name); }
template <class A> void fields(A& a, ReadAnswer& m) { a(m.name).index("Index", m.index); }
template <class A, class T> void fields(A& a, Message<T>& m) { a.id(m.from).id(m.to)(m.body); }
template <class A> void fields(A& a, Values& v) { a(v.members, v.number, v.incarnation, v.promised); }
template <class A, class T> void fields(A& a, Storage<T>& s) { a(s.decided, s.open, s.state, s.snapshot); }

}  // namespace paxoscope::multipaxos
