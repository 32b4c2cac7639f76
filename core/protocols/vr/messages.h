// What servers say to each other in Viewstamped Replication, and what each keeps.
#pragma once

#include <algorithm>
#include <memory>
#include <variant>
#include <vector>

#include "base/origin.h"
#include "replica/codec.h"
#include "replica/key_value.h"
#include "storage/storage.h"

namespace paxoscope::vr {

/// 1, 2, 3…: each server is the primary of every so many.
using View = uint32_t;

struct Operation {
  View view = 0;  ///< whose primary put it here
  Origin origin;  ///< who was asked for it
  Command value = {};
};

/// What operations 1..index add up to, and the newest request of each server among them.
struct Snapshot {
  LogIndex index = 0;
  KeyValues state;
  std::vector<Origin> newest;
};

struct Log {
  MemorySequence<Operation> operations;
  std::shared_ptr<const Snapshot> snapshot;  ///< in place of those that were dropped

  LogIndex length() const { return operations.length(); }
  LogIndex gone() const { return operations.trimmed_to(); }
  const Operation* at(LogIndex index) const { return index > gone() && index <= length() ? &operations.at(index) : nullptr; }
  /// The newest request of this server's among the first `length` ones.
  Origin newest_of(ServerId server, LogIndex length) const {
    for (LogIndex index = length; index > gone(); --index)
      if (operations.at(index).origin.server == server) return operations.at(index).origin;
    if (snapshot)
      for (const Origin& newest : snapshot->newest)
        if (newest.server == server) return newest;
    return {};
  }
};

/// "I lead this view."
struct Heartbeat { View view; LogIndex commit; };

struct Request { Origin origin; Command value; };
struct Prepare { View view; LogIndex number; Operation operation; LogIndex commit; };
/// It has all operations up to `number`.
struct PrepareOk { View view; LogIndex number; };
struct Commit {
  View view;
  LogIndex commit;
  bool is_repeat = false;  ///< Only for display, so not serialized: the backups have been sent this commit-number before.
};

struct StartViewChange { View view; };
struct DoViewChange { View view; View last_normal; LogIndex commit; Log log; };
struct StartView { View view; LogIndex commit; Log log; };

/// "What follows this operation?"
struct GetState { View view; LogIndex after; };
struct NewState {
  View view;
  LogIndex after;
  LogIndex commit;
  Entries<Operation> operations;
  std::shared_ptr<const Snapshot> snapshot;  ///< up to `after`, where more was asked for and is gone
};

/// After a crash that left nothing.
struct Recovery { uint32_t nonce; };
struct RecoveryAnswer { View view; uint32_t nonce; bool has_log; LogIndex commit; Log log; };

using Body = std::variant<Heartbeat, Request, Prepare, PrepareOk, Commit, StartViewChange, DoViewChange, StartView,
                          GetState, NewState, Recovery, RecoveryAnswer>;
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  Body body;
  std::vector<uint32_t> starts = {};  ///< without disks: by server id - 1, the newest start that the sender knows of (V7)
};

/// The small values. Without disks a crash leaves `members` and `starts`.
struct Values {
  ServerSet members = 0;
  uint32_t starts = 0;
  View view = 1;
  View last_normal = 1;  ///< the view that the log is from; below `view` while that one is being changed to
  LogIndex commit = 0;
};

/// What a crash leaves, where there are disks.
struct Storage {
  Log log;
  MemoryValues<Values> state;
};

template <class A> void fields(A& a, Operation& o) { a(o.view, o.origin, o.value); }
template <class A> void fields(A& a, Snapshot& s) { a(s.index, s.state, s.newest); }
template <class A> void fields(A& a, Log& l) { a(l.operations, l.snapshot); }
template <class A> void fields(A& a, Heartbeat& m) { a.count("View", m.view).index("Commit number", m.commit); }
template <class A> void fields(A& a, Request& m) { a(m.origin, m.value); }
template <class A> void fields(A& a, Prepare& m) {
  a.count("View", m.view).index("Op number", m.number)(m.operation).index("Commit number", m.commit);
}
template <class A> void fields(A& a, PrepareOk& m) { a.count("View", m.view).index("Op number", m.number); }
template <class A> void fields(A& a, Commit& m) { a.count("View", m.view).index("Commit number", m.commit); }
template <class A> void fields(A& a, StartViewChange& m) { a.count("View", m.view); }
template <class A> void fields(A& a, DoViewChange& m) {
  a.count("View", m.view).count("Last normal view", m.last_normal).index("Commit number", m.commit)(m.log);
}
template <class A> void fields(A& a, StartView& m) {
  a.count("View", m.view).index("Commit number", m.commit)(m.log);
}
template <class A> void fields(A& a, GetState& m) { a.count("View", m.view).index("After", m.after); }
template <class A> void fields(A& a, NewState& m) {
  a.count("View", m.view).index("After", m.after).index("Commit number", m.commit)(m.operations, m.snapshot);
}
template <class A> void fields(A& a, Recovery& m) { a.count("Nonce", m.nonce); }
template <class A> void fields(A& a, RecoveryAnswer& m) {
  a.count("View", m.view).count("Nonce", m.nonce).flag("From the primary", m.has_log).index("Commit number", m.commit)(m.log);
}
template <class A> void fields(A& a, Message& m) { a.id(m.from).id(m.to)(m.body, m.starts); }
template <class A> void fields(A& a, Values& v) { a(v.members, v.starts, v.view, v.last_normal, v.commit); }
template <class A> void fields(A& a, Storage& s) { a(s.log, s.state); }

}  // namespace paxoscope::vr
