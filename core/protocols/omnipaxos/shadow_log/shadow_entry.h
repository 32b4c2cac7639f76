// The shadow log's entries and outcomes.
#pragma once

#include <cstdint>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"
#include "omnipaxos/log/attempts.h"

namespace paxoscope::omnipaxos {

/// The replicated part of a shadow entry, which is stored and sent beside its log entry. It holds the
/// proposer's ID and incarnation, a counter that is unique there, and in `tag` the ballot that it was
/// proposed in.
using ShadowLogEntry = Attempt;
/// The shadow entries of consecutive log entries with consecutive counters.
using ShadowRun = AttemptRun;
using ShadowRuns = AttemptRuns;
/// The shadow entries of a whole log, by index.
using StoredShadowEntries = AttemptLog;

/// A shadow entry at its proposer, where a future waits for it. It is volatile (F7).
template <class T>
struct OwnShadowEntry {
  T entry;
  uint64_t future = 0;
  Ballot tag;          ///< Its ballot. It has none until it is first appended or sent.
  LogIndex index = 0;  ///< Its index in the proposer's log. With 0 it is *pending*: not replicated back yet.
  bool settled = false;

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(entry, future, tag, index, settled)); }
};

enum class Outcome : uint8_t { resolved, cancelled };

enum class CancelReason : uint8_t {
  none,
  overtaken,      ///< A later proposal of the same server was decided without it (F4).
  sync_decided,   ///< A quorum has accepted a higher ballot's log without it (F5).
  sealed,         ///< The configuration has ended without it.
  switched_rule,  ///< A disabled rule cancelled it, perhaps wrongly.
  trimmed,        ///< It is a stop-sign that adds members, and the leader has trimmed its log (C10).
};

/// How a shadow entry has ended. A cancelled one is never decided, in this configuration or a later one.
struct Settled {
  uint64_t future = 0;
  Outcome outcome = Outcome::resolved;
  bool ends = true;    ///< The future has ended too. Otherwise its entry has been resubmitted under `next`.
  LogIndex index = 0;  ///< Where a resolved entry was decided.
  CancelReason reason = CancelReason::none;
  Ballot ballot;      ///< The ballot that cancelled it.
  Attempt attempt;    ///< The shadow entry. Without a ballot, it was never appended or sent.
  uint64_t next = 0;  ///< The counter of the resubmitted shadow entry, or 0.
};

}  // namespace paxoscope::omnipaxos
