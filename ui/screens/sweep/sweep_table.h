// The table of a sweep's results, for the screen and for slides.
#pragma once

#include "analysis/sweep/sweep_row.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// In CSS pixels. A narrower row stacks its cells, and needs kStackedSweepRow of height and no heading.
inline constexpr float kMinSweepTableWidth = 620, kStackedSweepRow = 132;

/// Returns the end of the downtime axis, which all rows share.
TimeUs downtime_axis_us(std::span<const SweepRow> rows);
void draw_sweep_heading(const Rect& area, TimeUs axis_us);
void draw_sweep_row(Context& context, const Rect& area, const SweepRow& row, TimeUs axis_us);

}  // namespace paxoscope::ui
