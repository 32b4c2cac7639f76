// What an application receives from the decided log of an OmniPaxos replica.
#pragma once

#include <algorithm>
#include <memory>
#include <variant>
#include <vector>

#include "omnipaxos/library/log_entry.h"

namespace paxoscope::omnipaxos {

namespace decided {

/// An entry that was proposed with propose_normal().
template <class T>
struct Normal {
  LogIndex index = 0;
  T data{};
};

/// A completed reconfiguration. Later entries belong to the new configuration.
struct StopSign {
  LogIndex index = 0;
  ConfigurationId config_id = 0;      ///< The id of the new configuration.
  std::vector<ServerId> nodes;        ///< Its members, in ascending order.
  ConfigurationOptions options = {};  ///< Its quorum sizes and metadata.
};

/// Stands for normal entries that were compacted before this replica could deliver them. The application
/// replaces its state by `state`. The stop-signs between those entries are delivered just before it.
template <class T>
struct Snapshot {
  LogIndex index = 0;  ///< The last normal entry that the snapshot covers, so never a stop-sign's index.
  /// The state after entries 1..index. It is null after a trim, but Paxos never delivers such a snapshot.
  std::shared_ptr<const typename StateOf<T>::Type> state;
};

inline StopSign stop_sign(LogIndex index, const paxoscope::StopSign& stop) {
  StopSign result{index, stop.next, {}, stop.options};
  for (const ServerId node : servers_in(stop.members)) result.nodes.push_back(node);
  return result;
}

}  // namespace decided

template <class T>
using Decided = std::variant<decided::Normal<T>, decided::StopSign, decided::Snapshot<T>>;

/// Returns the log index of any alternative.
template <class T>
LogIndex decided_index_of(const Decided<T>& entry) {
  return std::visit([](const auto& alternative) { return alternative.index; }, entry);
}

/// Appends everything that is decided after index `cursor` to `out`, in strictly increasing order of index,
/// and advances `cursor` past it.
template <class T, class StorageType>
void collect_decided(const StorageType& storage, LogIndex& cursor, std::vector<Decided<T>>& out) {
  const PaxosValues& values = storage.state.values();
  if (const LogIndex compacted = storage.log.trimmed_to(); cursor < compacted) {
    const auto collect_stop_signs = [&](LogIndex after, LogIndex last) {
      for (size_t position = 0; position < values.sealed.size(); ++position) {
        const LogIndex index = values.sealed[position].sealed_length;
        if (index > after && index <= last)
          out.emplace_back(decided::stop_sign(index, sealed_stop_sign(values, position)));
      }
    };
    // A stop-sign does not change the state, so the snapshot can leave the ones at its end their own indexes.
    LogIndex last_normal = compacted;
    while (last_normal > cursor && is_stop_sign(storage, last_normal)) --last_normal;
    if (last_normal > cursor) {
      collect_stop_signs(cursor, last_normal);
      decided::Snapshot<T> snapshot{last_normal, nullptr};
      if (storage.snapshot->has_state) snapshot.state = {storage.snapshot, &storage.snapshot->state};
      out.emplace_back(std::move(snapshot));
    }
    collect_stop_signs(last_normal, compacted);
    cursor = compacted;
  }
  for (const LogIndex last = std::min(values.decided, storage.log.length()); cursor < last;) {
    if (const StopSignRef stop = stop_sign_at(storage, ++cursor))
      out.emplace_back(decided::stop_sign(cursor, *stop));
    else
      out.emplace_back(decided::Normal<T>{cursor, storage.log.at(cursor)});
  }
}

}  // namespace paxoscope::omnipaxos
