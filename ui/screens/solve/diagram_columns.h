// Chooses the font size and the columns' widths with which a question's diagram fits its place.
#pragma once

#include <vector>

#include "diagram/column_layout.h"
#include "solve/solution.h"

namespace paxoscope::ui {

struct DiagramColumns {
  float font_size = 0;  ///< In CSS pixels.
  /// In device pixels. An event's centre is on its column's left edge. It exceeds the available width if even
  /// the smallest font does not fit.
  ColumnLayout layout = {};
};

/// Lays out a history, or a clock diagram if `has_events`. `timestamps` is empty or has one for each item.
DiagramColumns fit_diagram_columns(const solve::Diagram& diagram, bool has_events,
                                   const std::vector<solve::Timestamp>& timestamps, float available);

}  // namespace paxoscope::ui
