// The lab's log grid: a row for every server, whatever the size of the cluster and the length of the logs.
#pragma once

#include <optional>

#include "ui/kit/view.h"
#include "ui/views/log_column/column_plan.h"
#include "ui/views/log_column/grid_legend.h"
#include "ui/views/log_column/message_lineup.h"
#include "ui/views/log_column/shadow_column.h"
#include "ui/views/log_column/view_options.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui {

/// Returns the size of the log column's small print, in CSS pixels.
float log_area_text_size();

/// Lays out and draws the grid of one frame.
class LabLogGrid {
 public:
  /// The least row height, in CSS pixels, at which markers or shadow entries stand under the cells.
  static constexpr float kBandedRow = 42;
  static constexpr float kMaxRow = 72;
  static constexpr float kIndexRow = 20;

  /// `area` holds the row of indexes and the rows of the servers.
  LabLogGrid(Context& context, const Rect& area, const LogViewOptions& options);

  /// Returns the number of rows, which includes that of the chosen entries.
  static size_t row_count(const Context& context);

  GridSymbols draw();

  [[nodiscard]] const LogExtent& extent() const { return extent_; }
  [[nodiscard]] const ColumnPlan& plan() const { return plan_; }
  /// Returns what the cells show at their present width.
  [[nodiscard]] CellContents contents() const { return contents_; }
  [[nodiscard]] bool has_shadow_bands() const { return shadows_ && banded_; }

 private:
  void lay_out_rows();
  void lay_out_columns();
  [[nodiscard]] bool stacks_cells() const;
  [[nodiscard]] ColumnWidths column_widths(float room) const;
  [[nodiscard]] LogGrid make_grid(size_t bank) const;
  [[nodiscard]] LogStyle make_style();
  void note_symbols(const ServerView& server, const LogCell& cell, const CellStyle& style);
  void draw_status_words(const LogGrid& grid) const;
  void draw_configuration_ends(const LogGrid& grid);

  Context& context_;
  const Observation& seen_;
  Rect area_;
  LogViewOptions options_;
  LogExtent extent_;
  const ServerView* marking_leader_;
  const ServerView* ruling_leader_;  ///< The leader with whose log the others are compared; may be null.
  std::optional<GridShadows> shadows_;
  std::optional<LinedUpMessage> message_;

  size_t banks_ = 1;  ///< Where the rows would get too low, they continue in further banks to the right.
  size_t rows_per_bank_ = 1;
  float row_height_ = 0;
  bool banded_ = false;
  float head_width_ = 0;
  float unplaced_width_ = 0;  ///< Of the column "Not in the log"; 0 while that is empty.
  size_t unplaced_slots_ = 1;
  BallotColumns ballots_;
  ColumnPlan plan_;
  CellContents contents_ = CellContents::both;
  GridSymbols symbols_;
};

}  // namespace paxoscope::ui
