// Decided entries as an application reads them: with their index, and with stop-signs marked.
#pragma once

#include <algorithm>
#include <vector>

#include "omnipaxos/sequence_paxos/sequence_paxos.h"

namespace paxoscope::omnipaxos {

/// One decided entry of the log.
template <class T>
struct DecidedEntry {
  LogIndex index = 0;
  T entry = {};  ///< For a stop-sign: the placeholder that was proposed with it. Do not apply it.
  bool is_stop_sign = false;  ///< The entry ends a configuration; the next entry belongs to the next one.
};

/// Returns whether the entry at `index` is a stop-sign, of the running configuration or of a sealed one.
template <class T, PaxosState State>
bool is_stop_sign(const Storage<T, State>& storage, LogIndex index) {
  const PaxosValues& values = storage.state.values();
  if (values.stop && index == storage.log.length()) return true;
  return std::any_of(values.sealed.begin(), values.sealed.end(),
                     [index](const SealedConfiguration& sealed) { return sealed.sealed_length == index; });
}

/// Returns the decided entries after index `cursor`, and advances `cursor` past them. Entries that have been
/// compacted are skipped, which shows as a gap in the indexes.
template <class T, PaxosState State, class Entry = typename LogOf<T>::Entry>
std::vector<DecidedEntry<Entry>> read_decided(const Storage<T, State>& storage, LogIndex& cursor) {
  const LogIndex last = std::min(storage.state.values().decided, storage.log.length());
  std::vector<DecidedEntry<Entry>> entries;
  for (LogIndex index = std::max(cursor, storage.log.trimmed_to()) + 1; index <= last; ++index)
    entries.push_back({index, storage.log.at(index), is_stop_sign(storage, index)});
  cursor = std::max(cursor, last);
  return entries;
}

}  // namespace paxoscope::omnipaxos
