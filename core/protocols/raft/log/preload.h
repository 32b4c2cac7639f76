// Builds Raft's durable state from an initial log.
#pragma once

#include "raft/log/storage.h"
#include "replica/initial_state.h"

namespace paxoscope::raft {

/// Returns the storage of a server with commitIndex 0. By default it is in the highest term and has not
/// voted.
template <class T>
Storage<T> preload(const InitialState<T>& initial) {
  Storage<T> storage{{}, {}, MemoryRaftState(true), {}};
  storage.state.edit().term = initial.promised.value_or(initial.highest).n;
  storage.state.edit().vote = initial.voted_for.value_or(0);
  for (const auto& entry : initial.entries) {
    storage.log.append(entry.value);
    storage.marks.append(Mark{entry.ballot.n, EntryKind::normal, nullptr}, 1);
  }
  return storage;
}

}  // namespace paxoscope::raft
