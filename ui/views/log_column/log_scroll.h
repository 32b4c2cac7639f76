// Where the lab's log grid is scrolled to, and which part of the logs it therefore needs observed.
#pragma once

#include <cstdint>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/log_column/column_plan.h"

namespace paxoscope::ui {

/// Kept between frames. The grid follows the index that changed last, until the user scrolls it.
/// After plan(), the window is anchored at the end of the logs, at the planned first column, or at the one
/// that the user has asked for since. A plan has at most kMaxLogColumns columns, so the window covers it.
class LogScroll {
 public:
  static LogScroll& of(Memory& memory) { return memory.of<LogScroll>("log scroll"); }

  /// Plans this frame's columns up to index `last`, within the observed window. If the wanted columns lie
  /// outside the window, it asks for another frame, for which window() covers them.
  ColumnPlan plan(Context& context, const LogExtent& extent, const ColumnWidths& widths, LogIndex last);
  /// On a new event, keeps the indexes of a message in view instead of those that changed. Call it before
  /// plan().
  void follow_message(const Observation& seen, LogIndex first, LogIndex last);
  /// Shows the logs from index `first` on. At the end of the logs, the grid follows the changes again.
  void scroll_to(Context& context, LogIndex first);
  /// Scrolls by the wheel or a finger over `area`.
  void take_input(Context& context, const Rect& area, const ColumnPlan& plan);

  [[nodiscard]] LogWindow window(LogIndex longest) const;

 private:
  void follow_changes(const Observation& seen);

  LogIndex asked_first_ = 0;
  bool just_asked_ = false;
  LogIndex focus_ = 0;  ///< 0 until a log has changed.
  LogIndex previous_first_ = 0;
  LogIndex window_anchor_ = 0;  ///< The first column, or 0 while the last one is in view.
  uint64_t event_ = UINT64_MAX;
  std::vector<LogIndex> lengths_;  ///< Of each log at `event_`.
  float notches_ = 0;              ///< What remains of the wheel's movement after whole columns.
};

}  // namespace paxoscope::ui
