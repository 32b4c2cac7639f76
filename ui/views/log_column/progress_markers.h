// A Raft leader's nextIndex and matchIndex, marked under each follower's log.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui {

/// Returns the server whose markers are shown: `selected` if it leads, or else the leader of the highest
/// term. Null if no running server has a nextIndex.
const ServerView* marking_leader(const Observation& seen, ServerId selected);

/// Returns the room that a marker's label needs, in device pixels, if the logs reach index `longest`.
float marker_label_width(LogIndex longest);

/// Draws the markers of every row. Rows without a band show only their symbols, and only while they are
/// hovered or selected, or have just changed.
void draw_progress_markers(Context& context, const LogGrid& grid, const ServerView& leader);

void draw_next_index_symbol(ImVec2 centre, ImU32 colour);
/// The symbol is hollow while nothing is known to match.
void draw_match_index_symbol(ImVec2 centre, ImU32 colour, bool matches);

}  // namespace paxoscope::ui
