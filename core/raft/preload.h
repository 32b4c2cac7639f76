// Builds Raft's durable state from an initial log.
#pragma once

#include "raft/storage.h"
#include "replica/initial_state.h"

namespace paxoscope::raft {

/// Returns the storage of a server that is in the highest term, has not voted in it and has commitIndex 0.
template <class T>
Storage<T> preload(const InitialState<T>& initial) {
  Storage<T> storage{{}, {}, MemoryRaftState(true), {}};
  storage.state.edit().term = initial.highest.n;
  for (const auto& entry : initial.entries) {
    storage.log.append(entry.value);
    storage.marks.append(Mark{entry.ballot.n, EntryKind::normal, nullptr}, 1);
  }
  return storage;
}

}  // namespace paxoscope::raft
