// Finds every log that a future leader can start from.
//
// A log qualifies if it ranks at least as high as the logs of a quorum. A leader replaces the logs of its
// followers with its own, which ranks high enough, so later leaders can only extend a log that qualifies now.
// There are two exceptions: changes that are already under way (prospects.h), and Raft leaders that send a
// few entries at a time (partial_repair.h).
#pragma once

#include <vector>

#include "engine/answers/partial_repair.h"
#include "engine/answers/prospects.h"

namespace paxoscope {

/// A way for one server's log, or its entry in one slot, to become a leader's.
struct Takeover {
  ServerId holder = 0;
  ServerSet quorum = 0;                     ///< The holder, and servers whose logs rank no higher.
  std::vector<PendingChange> changes = {};  ///< These happen first.
  std::vector<RepairStep> repairs = {};     ///< These happen next.

  [[nodiscard]] bool is_direct() const { return changes.empty() && repairs.empty(); }
};

struct PossibleLog {
  Takeover takeover;
  const ServerLog* log = nullptr;  ///< Points into the holdings or the prospects.
};

class TakeoverFinder {
 public:
  /// `holdings` must outlive this object.
  TakeoverFinder(const World& world, const Holdings& holdings);
  TakeoverFinder(const TakeoverFinder&) = delete;
  TakeoverFinder& operator=(const TakeoverFinder&) = delete;

  /// Returns the logs from which a future leader can take its entry at `index`, the simplest takeovers first.
  [[nodiscard]] std::vector<PossibleLog> at(LogIndex index) const;
  /// Returns the servers that could also win if every message carried a single entry, and those for which
  /// the search gave up.
  [[nodiscard]] ServerSet winners_by_single_entries() const { return by_single_entries_; }
  /// Returns false if a search stopped at its limit, so that some takeovers may be missing.
  [[nodiscard]] bool complete() const { return prospects_.complete; }

 private:
  [[nodiscard]] std::vector<PossibleLog> rank_logs(LogIndex index) const;
  [[nodiscard]] Takeover gather_quorum(const ServerLog& log, LogIndex index) const;
  [[nodiscard]] const Prospect* lowered_to(ServerId voter, const LogRank& rank, LogIndex index) const;
  void try_repairs(const World& world, const ServerLog& log, const PendingChange* change);

  const Holdings& holdings_;
  Prospects prospects_;
  ServerId sitting_leader_ = 0;
  std::vector<PossibleLog> whole_logs_;  ///< The result for every index, unless slots are ranked.
  ServerSet by_single_entries_ = 0;
};

}  // namespace paxoscope
