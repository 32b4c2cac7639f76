// Snapshots and trimming, which the paper's Figure 3 leaves out. Only decided entries are ever compacted.
#pragma once

#include <utility>

#include "omnipaxos/log/snapshot.h"
#include "omnipaxos/sequence_paxos/server_state.h"

namespace paxoscope::omnipaxos::detail {

/// Returns a snapshot of the entries up to `index`. Without `keep_state`, it has only the shadow log's
/// records.
template <class T, class State>
SnapshotRef<T> make_snapshot(const ServerState<T, State>& server, LogIndex index, bool keep_state) {
  const auto& storage = server.log.storage();
  return fold<T>(storage.snapshot, storage.log, storage.attempts, server.log.values().sealed, index,
                 keep_state, server.config.switches, server.config.snapshots_skip_stop_signs);
}

/// Replaces the entries up to `index` by a snapshot. The caller persists.
template <class T, class State>
void compact_log(ServerState<T, State>& server, LogIndex index, bool keep_state) {
  const auto& storage = server.log.storage();
  // Even a trim extends an existing snapshot's state, which may be the only copy of its entries' effect.
  SnapshotRef<T> snapshot = make_snapshot(server, index, keep_state || storage.snapshot);
  server.observer.report(LogCompacted{server.log.trimmed_to(), index, server.log.summary(),
                                      snapshot->has_state, snapshot->proposers,
                                      storage.snapshot ? &storage.snapshot->proposers : nullptr,
                                      storage.attempts, server.log.values().sealed});
  server.log.compact(std::move(snapshot));
}

/// Replaces the whole log by a peer's snapshot or delta, and returns whether that was possible. The caller
/// persists.
template <class T, class State>
bool install_snapshot(ServerState<T, State>& server, const SnapshotRef<T>& received) {
  server.observer.report(SnapshotReceived{received->index, received->is_delta()});
  SnapshotRef<T> snapshot = received;
  if (received->is_delta()) {
    if (received->from != server.log.decided() || !server.log.has_state()) {
      server.record_violation(Invariant::delta_starts_at_decided_index);
      return false;
    }
    snapshot = merged(*make_snapshot(server, received->from, true), *received, server.config.switches);
    server.observer.report(DeltaMerged{snapshot->proposers, received->proposers});
  }
  server.observer.report(SnapshotInstalled{snapshot->index, server.log.summary()});
  server.log.replace_with(snapshot);
  server.shadow_log.on_snapshot(snapshot->proposers);
  return true;
}

/// Returns the snapshot or delta that an AcceptSync carries in place of the first entries after `sync_index`,
/// or null if it carries none.
template <class T, class State>
SnapshotRef<T> snapshot_for_sync(const ServerState<T, State>& server, const FollowerProgress& follower,
                                 LogIndex sync_index) {
  const auto& log = server.log;
  if (!log.has_state()) return nullptr;
  if (sync_index < log.trimmed_to()) return log.storage().snapshot;

  // A delta is shorter than many entries. It applies to the follower's state at exactly its decided index.
  const LogIndex end = log.compactable_index();
  const bool lacks_many = server.config.delta_after != 0 && end >= sync_index + server.config.delta_after;
  const LogIndex base = follower.promise.log.decided;
  if (!lacks_many || !follower.promise.takes_delta || base < log.trimmed_to() || base > sync_index)
    return nullptr;
  SnapshotRef<T> whole = make_snapshot(server, end, true);
  return base == 0 ? whole : delta_of(*whole, log.storage().log, base);
}

}  // namespace paxoscope::omnipaxos::detail
