// The shadow entries of the lab's log grid: under or inside their cells, and in the column "Not in the log".
#pragma once

#include <vector>

#include "ui/kit/view.h"
#include "ui/views/log_column/shadow_entries.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui {

/// Lives for one frame. A click on an entry opens its future in the Futures tool.
class GridShadows {
 public:
  /// With `banded`, every entry has its shadow entry under it. Otherwise only the selected future's are
  /// drawn.
  GridShadows(Context& context, bool banded, float text_size);

  [[nodiscard]] const FutureLife* selected() const { return selected_; }
  /// Returns the most entries that any server has outside its log.
  [[nodiscard]] uint64_t most_unplaced() const { return most_unplaced_; }
  [[nodiscard]] bool any_cancelled() const { return any_cancelled_; }

  /// For LogStyle::draw_band.
  void draw_band(const ServerView& server, const LogCell& cell, const Rect& band) const;
  /// For LogStyle::adjust_cell. Without bands, it draws the selected shadow entry in a part of `rect`.
  void adjust_cell(const LogCell& cell, Rect& rect, CellStyle& style) const;
  /// Draws up to `slots` entries of each row from `left` on, and counts the rest after them.
  void draw_unplaced(const LogGrid& grid, float left, float slot_width, size_t slots) const;

 private:
  void draw_unplaced_entry(const UnplacedEntry& entry, const Rect& cell, const Rect& band) const;
  void offer(const std::string& key, const Rect& rect, const std::string& label, const std::string& value,
             uint64_t attempt_id) const;

  Context& context_;
  const FutureLife* selected_;
  bool banded_;
  float text_size_;
  uint64_t most_unplaced_ = 0;
  bool any_cancelled_ = false;
};

}  // namespace paxoscope::ui
