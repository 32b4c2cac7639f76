// The lab's Logs panel: the log view with its legend and sideways scrolling.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui {

/// The part of the logs that fits into `area`: the first entries, or the newest ones after a folded cell.
/// `asked_first` 0 follows the end; else the first index wanted.
/// `ends`: where configurations end; a divider takes room there.
/// `conflict`: the first index at which the logs conflict, or 0. Columns shrink to keep it out of the fold.
LogWindow log_window(const Rect& area, LogIndex longest, LogIndex asked_first, const std::vector<LogIndex>& ends = {},
                     LogIndex conflict = 0);

/// The log of the leader, or of the selected server while nobody leads, in one row: beside views that speak of entries.
void draw_log_strip(Context& context, const Rect& area);
void draw_logs(Context& context, const Rect& area);
/// Draws as many of the newest entries as fit, for one side of a comparison.
void draw_newest_entries(Context& context, const Rect& area);

}  // namespace paxoscope::ui
