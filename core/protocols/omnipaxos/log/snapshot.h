// What stands for the first entries of a log once they are gone (Sequence Paxos: trim and snapshots; rule F8).
#pragma once

#include <algorithm>
#include <memory>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/log/proposer_table.h"
#include "storage/state_of.h"
#include "storage/stop_sign.h"

namespace paxoscope::omnipaxos {

/// Sums up decided entries (from, index]. Complete: from = 0. A delta applies only at exactly the decided index `from`.
template <class T>
struct Snapshot {
  LogIndex index = 0;
  LogIndex from = 0;
  bool has_state = true;  ///< false: the entries were trimmed, and nobody can learn their effect here
  typename StateOf<T>::Type state;
  ProposerTable proposers;  ///< of entries 1..index, also in a delta
  std::vector<SealedConfiguration> sealed;  ///< that ended at or before `index`; ascending

  bool is_delta() const { return from != 0; }
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(index, from, has_state, proposers, sealed), skip(state));
    StateOf<T>::add_to(state, hasher);
  }
};

template <class A, class T> void fields(A& a, Snapshot<T>& m) { a(m.index, m.from, m.has_state, m.state, m.proposers, m.sealed); }

/// Shared and immutable; null: nothing is gone.
template <class T>
using SnapshotRef = std::shared_ptr<const Snapshot<T>>;

/// Returns whether the first entries were discarded without a state that stands for them.
template <class T>
bool is_trimmed(const SnapshotRef<T>& snapshot) {
  return snapshot && !snapshot->has_state;
}

namespace detail {
/// Adds the shadow entries [from, last] to `table`. Ballots start again after each sealed configuration.
inline void record_shadow_entries(ProposerTable& table, const AttemptLog& attempts,
                                  const std::vector<SealedConfiguration>& sealed, LogIndex from, LogIndex last,
                                  const SwitchSet& switches) {
  const auto record_up_to = [&](LogIndex index) {
    attempts.each(from, index + 1, [&](const AttemptRun& run) { table.apply(run, switches); });
    from = index + 1;
  };
  for (const SealedConfiguration& ended : sealed) {
    if (ended.sealed_length < from || ended.sealed_length > last) continue;
    record_up_to(ended.sealed_length);
    table.configuration_sealed();
  }
  record_up_to(last);
}
}  // namespace detail

/// The snapshot of entries 1..index of a log that begins behind `base`: folds entries (base, index] into it.
/// `sealed`: the configurations known to have ended.
template <class T, class Log>
std::shared_ptr<Snapshot<T>> fold(const SnapshotRef<T>& base, const Log& log,
                                  const AttemptLog& attempts, const std::vector<SealedConfiguration>& sealed,
                                  LogIndex index, bool keep_state, const SwitchSet& switches = {},
                                  bool skip_stop_signs = false) {
  auto sum = base ? std::make_shared<Snapshot<T>>(*base) : std::make_shared<Snapshot<T>>();
  const LogIndex first = sum->index + 1;
  PAXO_ASSERT(first == log.trimmed_to() + 1 && index + 1 >= first && index <= log.length());
  sum->has_state = sum->has_state && keep_state && StateOf<T>::exists;
  if (sum->has_state) {
    for (LogIndex i = first; i <= index; ++i) {
      const auto ends_here = [i](const SealedConfiguration& ended) { return ended.sealed_length == i; };
      if (!skip_stop_signs || std::none_of(sealed.begin(), sealed.end(), ends_here)) StateOf<T>::apply(sum->state, i, log.at(i));
    }
  } else {
    sum->state = {};
  }
  detail::record_shadow_entries(sum->proposers, attempts, sealed, first, index, switches);
  for (const SealedConfiguration& ended : sealed)
    if (ended.sealed_length >= first && ended.sealed_length <= index) sum->sealed.push_back(ended);
  sum->index = index;
  return sum;
}

/// What a server that has decided exactly `from` must add to have the snapshot `complete`, whose entries after `from`
/// are still in `log`.
template <class T, class Log>
SnapshotRef<T> delta_of(const Snapshot<T>& complete, const Log& log, LogIndex from) {
  auto delta = std::make_shared<Snapshot<T>>(complete);
  delta->from = from;
  delta->state = StateOf<T>::changes(complete.state, [&](auto&& visit) {
    for (LogIndex i = from + 1; i <= complete.index; ++i) visit(i, log.at(i));
  });
  return delta;
}

/// `delta` on top of what was there: `below` sums up entries 1..delta.from. The delta's rows and records are of all entries
/// up to its end, so they replace what was there.
template <class T>
SnapshotRef<T> merged(const Snapshot<T>& below, const Snapshot<T>& delta, const SwitchSet& switches = {}) {
  PAXO_ASSERT(below.index == delta.from && below.has_state && delta.has_state);
  auto sum = std::make_shared<Snapshot<T>>(delta);
  sum->from = 0;
  if (!on(switches, Switch::F8_merge)) sum->proposers = below.proposers;
  sum->state = below.state;
  StateOf<T>::merge(sum->state, delta.state);
  return sum;
}

}  // namespace paxoscope::omnipaxos
