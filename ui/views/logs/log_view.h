// The log view: one row per server and one column per index. The lab, lessons, practice questions,
// comparisons and exported figures all use it, with different styles.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/logs/log_cells.h"

namespace paxoscope::ui {

/// Sizes are in CSS pixels. The defaults are the lab's.
struct LogStyle {
  ImVec2 pitch{76, 32};  ///< From one cell to the next. Rows shrink to fit the area.
  float cell_height = 24;
  CellStyle cell;
  float header = 25;  ///< The height of the row of indexes.
  float index_size = 12;
  float badge_radius = 11;
  float head_width = 104;  ///< The space to the left of the cells.
  float right_margin = 12;

  /// If 0, the view shows the observation's window at a fixed pitch, and folds earlier entries into one cell.
  /// Otherwise it shows the newest entries in this many columns, which shrink to fit.
  uint32_t columns = 0;
  bool centred = false;

  /// Adds each server's term, configuration boundaries, tooltips, selection and the global view.
  bool inspectable = true;
  bool totals = false;           ///< Shows the decided index and the log length in the right margin.
  bool crowns = false;           ///< Marks the leader's row.
  bool coloured_badges = false;  ///< Colours each badge by its term, for screens without a cluster view.
  bool decided_line = true;
  ServerId only_server = 0;    ///< If not 0, the only row.
  ServerId hidden_server = 0;  ///< This server's row says that its log is hidden.

  LogIndex highlighted_index = 0;
  std::string highlight_caption;  ///< Shown under the highlighted column.
  float footer = 4;               ///< The space under the rows, which holds that caption.

  /// A second band under each cell. `draw_band` is called for every visible index of every server, with a
  /// null cell where the server has no entry.
  float band_height = 0;
  std::function<void(const ServerView&, LogIndex, const LogCell*, const Rect&)> draw_band;

  /// Returns what a screen reader says about a server's log. If empty, it reads the lab's full description.
  std::function<std::string(const ServerView&)> describe;
};

/// Returns the lab's style for an area. Narrow areas get narrower cells, with the term above the command.
LogStyle lab_log_style(const Rect& area);
/// Returns a style for teaching, without the lab's details, that is sized for cells with text of `text_size`.
LogStyle teaching_log_style(const Observation& seen, float text_size);

/// Where the rows and columns of a log view are, in device pixels.
struct LogGrid {
  Rect area;
  std::vector<const ServerView*> servers;  ///< One for each row.
  LogIndex first = 1;                      ///< The first index that has its own column.
  uint32_t columns = 0;
  std::vector<LogIndex> configuration_ends;  ///< The indexes after which a boundary is drawn.
  float left = 0;                            ///< The left edge of the rows.
  float cells_left = 0;  ///< The left edge of the folded cell, or else of the first column.
  float fold_width = 0;  ///< 0 if no entries are folded.
  float pitch = 0;
  float cell_width = 0;
  float top = 0;
  float row_height = 0;  ///< Includes the band.
  float cell_height = 0;
  float band_height = 0;
  float badge_x = 0;
  float badge_radius = 0;

  LogIndex last() const { return first + columns - 1; }
  float column_x(LogIndex index) const;
  /// Returns the right edge of the last column.
  float right() const { return column_x(last()) + cell_width; }
  float bottom() const { return top + row_height * static_cast<float>(servers.size()); }
  Rect row(size_t number) const;
  Rect cell(size_t row_number, LogIndex index) const;
  Rect band(size_t row_number, LogIndex index) const;
  ImVec2 badge(size_t row_number) const { return {badge_x, cell(row_number, first).middle().y}; }
};

/// Lays out the logs of `context.frame.observation`, which must outlive the result.
LogGrid lay_out_logs(const Context& context, const Rect& area, const LogStyle& style);
void draw_log_view(Context& context, const LogGrid& grid, const LogStyle& style);

/// Returns the part of the logs to observe for a view with a fixed pitch. `asked_first` is the first index
/// that the user has scrolled to, or 0 to follow the end. `ends` are the indexes at which configurations end.
/// The entries from index `conflict` on, unless it is 0, are not folded if they all fit.
LogWindow visible_log_window(const Rect& area, const LogStyle& style, LogIndex longest, LogIndex asked_first,
                             const std::vector<LogIndex>& ends, LogIndex conflict = 0);
/// Returns `style` with columns just narrow enough to show all entries from index `conflict` on. If that is
/// 0, or if even the narrowest columns are too wide, the style is unchanged.
LogStyle narrowed_for_conflict(const Rect& area, const LogStyle& style, LogIndex longest,
                               const std::vector<LogIndex>& ends, LogIndex conflict);
/// Returns the indexes of decided stop-signs in ascending order.
std::vector<LogIndex> configuration_ends(const Observation& observation);
LogIndex longest_log(const Observation& observation);

/// The width of the boundary between two configurations, in CSS pixels.
inline constexpr float kConfigurationGap = 72;

}  // namespace paxoscope::ui
