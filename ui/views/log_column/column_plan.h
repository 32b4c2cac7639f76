// Decides which log indexes get a column. When the columns run out, the common committed prefix folds, then
// cells shrink, and then the grid scrolls.
#pragma once

#include <cstdint>
#include <vector>

#include "view/observation.h"

namespace paxoscope::ui {

/// How far the logs reach, and where they differ.
struct LogExtent {
  LogIndex longest = 0;
  LogIndex shortest = 0;  ///< Spare and removed servers are not expected to keep up, and do not count.
  LogIndex foldable = 0;  ///< The entries up to here are committed, and equal in all logs.
  std::vector<LogIndex> conflicts;  ///< Ascending: where two entries differ, or a log has a hole.

  /// Counts the indexes from `first` to `last` that have a conflict, or at which only some logs have an
  /// entry.
  [[nodiscard]] uint64_t differences(LogIndex first, LogIndex last) const;
};

/// `conflicts` lists the conflicts outside the observed window too. It may be null.
LogExtent measure_logs(const Observation& seen, const std::vector<LogIndex>* conflicts);

/// The widths that a plan may use, all in the same unit.
struct ColumnWidths {
  float room = 0;
  float fold = 0;
  float min_full = 0;  ///< The least pitch at which a cell shows all of its text.
  float max_full = 0;
  float min_compact = 0;  ///< The least pitch of a cell without its command. 0 if cells must not shrink.
  float max_compact = 0;
};

struct ColumnRequest {
  LogIndex last = 1;            ///< The last index that should have a column.
  LogIndex focus = 0;           ///< The index that a scrolling grid keeps in view.
  LogIndex previous_first = 0;  ///< A scrolling grid moves as little as possible from here.
  LogIndex asked_first = 0;     ///< If not 0, the user has scrolled here.
};

struct ColumnPlan {
  LogIndex first = 1;
  uint32_t columns = 1;
  float pitch = 0;
  bool folded = false;  ///< One cell stands for the entries before `first`. Otherwise they are out of view.
  bool compact = false;

  [[nodiscard]] LogIndex last() const { return first + columns - 1; }
};

inline constexpr uint32_t kMaxLogColumns = 24;

ColumnPlan plan_columns(const LogExtent& extent, const ColumnWidths& widths, const ColumnRequest& request);
/// Returns `plan` scrolled to begin at `first`, or as near to it as the last column allows.
ColumnPlan scrolled_to(const ColumnPlan& plan, LogIndex first, const LogExtent& extent,
                       const ColumnWidths& widths, LogIndex last);

}  // namespace paxoscope::ui
