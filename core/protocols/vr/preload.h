// Builds Viewstamped Replication's durable state from an initial log.
#pragma once

#include <algorithm>

#include "replica/initial_state.h"
#include "vr/vr.h"

namespace paxoscope::vr {

/// Returns the storage of a server that, by default, was last normal in the view of its last entry and is
/// changing to a view above all those in the logs.
inline Storage preload(const InitialState<Command>& initial) {
  Storage storage = Storage();
  Values& values = storage.state.edit();
  values.members = initial.members;
  values.starts = 1;
  values.view = initial.highest.n + 1;
  if (initial.first_leader != 0 && contains(initial.members, initial.first_leader))
    while (Vr::primary(initial.members, values.view) != initial.first_leader) ++values.view;
  for (const auto& entry : initial.entries) {
    storage.log.operations.append({entry.ballot.n, Origin{entry.ballot.server, 0, entry.id}, entry.value});
    values.last_normal = entry.ballot.n;
  }
  if (initial.accepted) values.last_normal = initial.accepted->n;
  if (initial.promised) values.view = std::max(initial.promised->n, values.last_normal);
  return storage;
}

}  // namespace paxoscope::vr
