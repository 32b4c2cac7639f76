// Builds OmniPaxos's durable state from an initial log.
#pragma once

#include "omnipaxos/log/storage.h"
#include "replica/initial_state.h"

namespace paxoscope::omnipaxos {

/// Returns the storage of a server that has run once. By default it accepted its log in the ballot of the
/// last entry.
template <class T>
Storage<T> preload(const InitialState<T>& initial) {
  Storage<T> storage{{}, {}, MemoryState(true), {}};
  PaxosValues& values = storage.state.edit();
  values.promised = initial.promised.value_or(initial.highest);
  values.incarnation = 1;
  values.configuration = 1;
  values.members = initial.members;
  for (const auto& entry : initial.entries) {
    storage.log.append(entry.value);
    storage.attempts.append(Attempt{entry.ballot.server, values.incarnation, entry.id, entry.ballot, 0});
    values.accepted = entry.ballot;
  }
  values.accepted = initial.accepted.value_or(values.accepted);
  return storage;
}

}  // namespace paxoscope::omnipaxos
