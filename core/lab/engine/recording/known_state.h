// What a server's reports make certain about its present state. The checks of a trace rely on nothing else.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "trace/trace_line.h"

namespace paxoscope::traces {

using IndexedEntries = std::map<LogIndex, ReportedEntry>;

/// What a state event did to the part of the log that its server has reported as committed.
struct CommittedChanges {
  /// The entries that became committed, and those that were written where an entry was committed already.
  std::vector<std::pair<LogIndex, ReportedEntry>> entries;
  LogIndex first_removed = 0;  ///< The first committed index that the log has lost, or 0.
  uint64_t commit_event = 0;   ///< The event at which the server had committed `first_removed`.
};

/// Keeps no committed entries and no earlier versions, so its size does not grow with the trace.
class KnownState {
 public:
  CommittedChanges apply(uint64_t event, const StateReport& report);
  /// Called after a gap or a crash. A crash may lose even entries that the server knew to be committed,
  /// because a majority can commit them before its own disk write completes.
  void forget();

  /// Returns the current term or ballot, or none if it is unknown.
  [[nodiscard]] Epoch promised() const { return promised_.value_or(Epoch{}); }
  [[nodiscard]] const Epoch& leads() const { return leads_; }
  /// Returns whether the server became a candidate in the step in which it entered its current term. A
  /// pre-candidate has the same role, but does not raise its term.
  [[nodiscard]] bool campaigns() const { return campaigns_; }
  /// Returns the last index that the log or a snapshot covers, if it is known.
  [[nodiscard]] std::optional<LogIndex> last_index() const;
  /// Returns the known entries after the highest commit index that the server has reported.
  [[nodiscard]] const IndexedEntries& uncommitted() const { return uncommitted_; }

 private:
  void apply_role(const StateReport& report);

  std::optional<Epoch> promised_;
  Epoch leads_;
  bool campaigns_ = false;
  std::optional<LogIndex> length_;
  LogIndex committed_ = 0;  ///< It does not decrease with the reported commit index.
  uint64_t commit_event_ = 0;
  LogIndex trimmed_ = 0, snapshot_ = 0;
  IndexedEntries uncommitted_;
};

}  // namespace paxoscope::traces
