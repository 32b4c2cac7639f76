// Where the parts of a state table go.
#pragma once

#include <cstddef>
#include <vector>

#include "ui/kit/geometry.h"
#include "view/state_table.h"

namespace paxoscope::ui {

/// Heights in CSS pixels.
inline constexpr float kTableHeaderHeight = 38, kTableLegendHeight = 30, kTableGlobalViewHeight = 38;

/// Positions in device pixels.
struct StateTableLayout {
  struct Column {
    size_t position;  ///< In StateTable::columns.
    float left, right;
  };
  struct Group {
    size_t position;  ///< Of its first column.
    float left, right;
  };

  Rect header, rows, global_view, legend;
  float pitch = 0;  ///< From one row to the next.
  float cell_height = 0;
  bool has_captions = false;  ///< There is room for a word under each server's letter.
  ImVec2 badge;               ///< The centre of a row's letter, with y relative to the row's top.
  float badge_radius = 0;
  std::vector<Column> columns;  ///< Those that are shown.
  std::vector<Group> groups;
  size_t earlier_groups = 0;  ///< How many groups of a history are hidden on the left.
  size_t later_groups = 0;    ///< How many are hidden on the right.
};

/// Lays out `table` in `body`. Of a history, the newest `skipped_groups` are left out if not all groups fit.
StateTableLayout lay_out_state_table(const StateTable& table, const Rect& body, bool shows_global_view,
                                     size_t skipped_groups);

}  // namespace paxoscope::ui
