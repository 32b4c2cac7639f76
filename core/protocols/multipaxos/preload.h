// Builds Multi-Paxos's durable state from an initial log.
#pragma once

#include "multipaxos/messages.h"
#include "replica/initial_state.h"

namespace paxoscope::multipaxos {

/// Returns the storage of a server that has accepted each entry, by default in the entry's own ballot. An
/// entry without a ballot is an empty slot.
template <class T>
Storage<T> preload(const InitialState<T>& initial) {
  Storage<T> storage = Storage<T>();
  storage.state.edit().members = initial.members;
  storage.state.edit().promised = initial.promised.value_or(initial.highest);
  // No running server has incarnation 0, so these origins cannot collide with a later proposal's.
  for (const auto& entry : initial.entries) {
    Slot<T>& slot = storage.open.emplace_back();
    if (entry.ballot)
      slot = {initial.accepted.value_or(entry.ballot), Origin{entry.ballot.server, 0, entry.id}, entry.value};
  }
  return storage;
}

}  // namespace paxoscope::multipaxos
