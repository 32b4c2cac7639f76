// The log view: one row per server and one column per index. The lab, lessons, practice questions,
// comparisons and exported figures all use it, with different styles.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/logs/ballot_columns.h"
#include "ui/views/logs/log_cells.h"

namespace paxoscope::ui {

/// Sizes are in CSS pixels.
struct LogStyle {
  ImVec2 pitch{76, 32};  ///< From one cell to the next. Rows and columns shrink to fit the area.
  float cell_height = 24;
  CellStyle cell;
  float header = 25;  ///< The height of the row of indexes.
  float index_size = 12;
  float badge_radius = 11;
  float head_width = 46;  ///< The space to the left of the cells.
  float right_margin = 12;

  uint32_t columns = 4;  ///< The view shows the newest entries in at most this many columns.
  bool centred = false;

  bool inspectable = false;      ///< Adds tooltips, selection and the global view.
  bool badges = true;            ///< Otherwise the caller names the rows.
  bool crowns = false;           ///< Marks the leader's row.
  bool coloured_badges = false;  ///< Colours each badge by its term, for screens without a cluster view.
  bool decided_line = true;
  bool ballots = true;         ///< Adds the columns of plan_ballot_columns() to the head.
  ServerId hidden_server = 0;  ///< This server's row says that its log is hidden.
  ServerId faulty_server = 0;  ///< This server's row is marked as the place of a failure.

  LogIndex highlighted_index = 0;
  std::string highlight_caption;  ///< Shown under the highlighted column.
  float footer = 4;               ///< The space under the rows, which holds that caption.

  /// A second band under each cell. `draw_band` is called for every visible index of every server, with a
  /// null cell where the server has no entry.
  float band_height = 0;
  std::function<void(const ServerView&, LogIndex, const LogCell*, const Rect&)> draw_band;

  /// Lets the caller change the place and style of one entry before it is drawn.
  std::function<void(const ServerView&, const LogCell&, Rect&, CellStyle&)> adjust_cell;

  /// The logs at the previous step, or null. What differs from them is marked, and has changed by
  /// `change_share`.
  const Observation* before = nullptr;
  float change_share = 1;

  /// Returns whose log a row shows, if it may stand for several servers.
  std::function<std::string(const ServerView&)> owners;
  /// Returns what a screen reader says about a server's log. If empty, it reads the lab's full description.
  std::function<std::string(const ServerView&)> describe;
};

/// Returns a style for teaching, without the lab's details, that is sized for cells with text of `text_size`.
LogStyle teaching_log_style(const Observation& seen, float text_size);

/// Where the rows and columns of a log view are, in device pixels.
struct LogGrid {
  Rect area;
  std::vector<const ServerView*> servers;  ///< One for each row.
  LogIndex first = 1;                      ///< The first index that has its own column.
  uint32_t columns = 0;
  float left = 0;         ///< The left edge of the rows.
  float cells_left = 0;   ///< The left edge of the folded cell, or else of the first column.
  BallotColumns ballots;  ///< They end at `cells_left`.
  float fold_width = 0;   ///< 0 if no entries are folded.
  float pitch = 0;
  float cell_width = 0;
  float top = 0;
  float row_height = 0;  ///< Includes the band.
  float cell_height = 0;
  float band_height = 0;
  float badge_x = 0;
  float badge_radius = 0;
  bool band_is_part_of_entry = false;  ///< Badges and the selection then span both the cell and its band.
  bool global_row = false;             ///< The chosen entries stand in a row above `top`.

  LogIndex last() const { return first + columns - 1; }
  float ballots_left() const { return cells_left - px(ballots.width()); }
  float column_x(LogIndex index) const;
  /// Returns the right edge of the last column.
  float right() const { return column_x(last()) + cell_width; }
  float bottom() const { return top + row_height * static_cast<float>(servers.size()); }
  Rect row(size_t number) const;
  Rect cell(size_t row_number, LogIndex index) const;
  Rect band(size_t row_number, LogIndex index) const;
  /// Returns the cell that stands for the entries before `first`. Requires `fold_width` > 0.
  Rect folded_cell(size_t row_number) const;
  ImVec2 badge(size_t row_number) const;
};

/// Lays out the newest entries of `context.frame.observation`, which must outlive the result.
LogGrid lay_out_logs(const Context& context, const Rect& area, const LogStyle& style);
void draw_log_view(Context& context, const LogGrid& grid, const LogStyle& style);

/// Returns whether a server knows that its entry is decided. A fetched entry comes from a sealed log.
inline bool is_decided(const ServerView& server, const LogCell& cell) {
  return cell.index <= server.decided_index || cell.state == CellState::decided || cell.fetched_from != 0 ||
         cell.phase == AgreementPhase::committed;
}
/// Returns the protocol's word for the entry's state, such as "prepared" or "committed".
const char* entry_state(const ServerView& server, const LogCell& cell, const ProtocolWords& words);
/// Returns the highest index at which any server has an entry.
LogIndex longest_log(const Observation& observation);

}  // namespace paxoscope::ui
