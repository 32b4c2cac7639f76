// Reading any index of the log, whether it is decided, undecided or compacted.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "omnipaxos/library/decided_entry.h"
#include "omnipaxos/log/storage.h"

namespace paxoscope::omnipaxos {

/// What the log holds at an index.
enum class Standing : uint8_t {
  undecided,    ///< An accepted entry, which a later leader may replace.
  decided,      ///< A decided entry.
  trimmed,      ///< The entry and all earlier ones were decided and then discarded.
  snapshotted,  ///< The entry and all earlier ones were decided and then compacted into a snapshot.
  stop_sign,    ///< The entry ends a configuration.
};

/// One entry, or the whole compacted prefix of the log.
template <class T>
struct LogEntry {
  LogIndex index = 0;  ///< For a compacted prefix: its last index.
  Standing standing = Standing::undecided;
  T entry{};                ///< For a stop-sign: its placeholder.
  SnapshotRef<T> snapshot;  ///< Set if `standing` is `snapshotted`.
  StopSignRef stop;         ///< Set for a stop-sign. Once it is sealed, only its options' metadata remains.
  bool decided = false;
};

/// Returns the stop-sign that ended `values.sealed[position]`.
inline StopSign sealed_stop_sign(const PaxosValues& values, size_t position) {
  const ConfigurationId next = values.sealed[position].id + 1;
  const ConfigurationOptions options = options_of(next, values.options);
  if (position + 1 == values.sealed.size())
    return {next, values.members, values.named, options.metadata, options};
  const SealedConfiguration& following = values.sealed[position + 1];
  return {next, following.members, following.named, options.metadata, options};
}

/// Returns the stop-sign at `index`, or null if there is none.
template <class T, PaxosState State>
StopSignRef stop_sign_at(const Storage<T, State>& storage, LogIndex index) {
  const PaxosValues& values = storage.state.values();
  if (values.stop && index == storage.log.length()) return values.stop;
  for (size_t position = 0; position < values.sealed.size(); ++position)
    if (values.sealed[position].sealed_length == index)
      return std::make_shared<const StopSign>(sealed_stop_sign(values, position));
  return nullptr;
}

/// Returns the entries at indexes [from, to), clipped to the log. A compacted prefix is a single element.
template <class T, PaxosState State, class Entry = typename LogOf<T>::Entry>
std::vector<LogEntry<Entry>> read_log(const Storage<T, State>& storage, LogIndex from, LogIndex to) {
  std::vector<LogEntry<Entry>> entries;
  to = std::min(to, storage.log.length() + 1);
  for (LogIndex index = std::max<LogIndex>(from, 1); index < to; index = entries.back().index + 1) {
    LogEntry<Entry>& found = entries.emplace_back();
    found.decided = index <= storage.state.values().decided;
    if (storage.snapshot && index <= storage.snapshot->index) {
      found.index = storage.snapshot->index;
      found.standing = storage.snapshot->has_state ? Standing::snapshotted : Standing::trimmed;
      if (storage.snapshot->has_state) found.snapshot = storage.snapshot;
      continue;
    }
    found.index = index;
    found.entry = storage.log.at(index);
    found.stop = stop_sign_at(storage, index);
    found.standing = found.decided ? Standing::decided : Standing::undecided;
    if (found.stop) found.standing = Standing::stop_sign;
  }
  return entries;
}

}  // namespace paxoscope::omnipaxos
