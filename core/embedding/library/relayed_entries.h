// Brings decided entries to a replica that reaches the leader only through relays (rule F9).
#pragma once

#include <vector>

#include "library/decided.h"
#include "omnipaxos/adapter/relayed_fetch.h"

namespace paxoscope::omnipaxos {

/// Turns what has been fetched into decided entries, so that they are delivered before their futures resolve.
template <class T>
class RelayedEntries : public RelayedFetch<T> {
 public:
  using Position = RelayPosition;

  /// Appends the wanted entries that follow `cursor` to `out`, and advances `cursor` past them.
  /// `sealed_configurations` is the number of stop-signs up to `cursor`.
  void deliver(const Segment<T>& segment, size_t sealed_configurations, LogIndex& cursor,
               std::vector<Decided<T>>& out) const {
    if (cursor >= this->wanted()) return;
    if (const SnapshotRef<T>& snapshot = segment.snapshot) {
      // A snapshot that covers a further stop-sign arrives again when this replica learns of that
      // configuration.
      if (!snapshot->has_state) return;  // A late answer to an earlier migration (C9).
      if (snapshot->index <= cursor || snapshot->sealed.size() > sealed_configurations) return;
      cursor = snapshot->index;
      out.emplace_back(decided::Snapshot<T>{cursor, {snapshot, &snapshot->state}});
      return;
    }
    if (segment.from > cursor + 1) return;
    for (; cursor < this->wanted() && cursor + 1 - segment.from < segment.entries.size(); ++cursor)
      out.emplace_back(
          decided::Normal<T>{cursor + 1, segment.entries[static_cast<uint32_t>(cursor + 1 - segment.from)]});
  }
};

}  // namespace paxoscope::omnipaxos
