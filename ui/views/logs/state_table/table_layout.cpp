#include "ui/views/logs/state_table/table_layout.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/theme.h"

namespace paxoscope::ui {
namespace {

constexpr float kTableMargin = 16;
constexpr float kMinRowPitch = 22, kMaxRowPitch = 68;
constexpr float kColumnGap = 6, kGroupGap = 14;
constexpr float kMinHistoryColumn = 66, kMaxColumn = 132;

/// Returns the position of each group's first column, followed by the number of columns.
std::vector<size_t> group_starts(const StateTable& table) {
  std::vector<size_t> starts;
  for (size_t i = 0; i < table.columns.size(); ++i)
    if (i == 0 || table.columns[i].group != table.columns[i - 1].group) starts.push_back(i);
  starts.push_back(table.columns.size());
  return starts;
}

float gaps_between(size_t groups, size_t columns) {
  return px(kGroupGap) * static_cast<float>(groups - 1) +
         px(kColumnGap) * static_cast<float>(columns - groups);
}

void place_columns(const StateTable& table, float left, float right, size_t skipped_groups,
                   StateTableLayout& layout) {
  const std::vector<size_t> starts = group_starts(table);
  const size_t groups = starts.size() - 1;
  if (groups == 0) return;
  const auto column_width = [&](size_t first, size_t end) {
    const size_t columns = starts[end] - starts[first];
    return std::floor((right - left - gaps_between(end - first, columns)) / static_cast<float>(columns));
  };
  size_t shown = groups;
  while (table.is_history && shown > 1 && column_width(groups - shown, groups) < px(kMinHistoryColumn))
    --shown;
  layout.later_groups = std::min(skipped_groups, groups - shown);
  layout.earlier_groups = groups - shown - layout.later_groups;

  const size_t end = layout.earlier_groups + shown;
  const float width = std::min(px(kMaxColumn), column_width(layout.earlier_groups, end));
  float x = left;
  for (size_t group = layout.earlier_groups; group < end; ++group) {
    const float group_left = x;
    for (size_t position = starts[group]; position < starts[group + 1]; ++position) {
      layout.columns.push_back({position, x, x + width});
      x += width + px(kColumnGap);
    }
    layout.groups.push_back({starts[group], group_left, layout.columns.back().right});
    x = layout.columns.back().right + px(kGroupGap);
  }
}

}  // namespace

StateTableLayout lay_out_state_table(const StateTable& table, const Rect& body, bool shows_global_view,
                                     size_t skipped_groups) {
  StateTableLayout layout;
  const float left = body.min.x + px(kTableMargin);
  const float right = body.max.x - px(kTableMargin);
  // On a phone, the buttons that page through a history need a finger's height.
  const float legend_top = body.max.y - px(phone() && table.is_history ? 44 : kTableLegendHeight);
  layout.header = {{left, body.min.y}, {right, body.min.y + px(kTableHeaderHeight)}};
  layout.legend = {{left, legend_top}, {right, body.max.y}};
  layout.global_view = {{left, legend_top - px(shows_global_view ? kTableGlobalViewHeight : 0)},
                        {right, legend_top}};
  layout.rows = {{body.min.x, layout.header.max.y},
                 {body.max.x, std::max(layout.header.max.y, layout.global_view.min.y)}};

  const auto rows = static_cast<float>(std::max<size_t>(table.rows.size(), 1));
  layout.pitch = std::clamp(std::floor(layout.rows.height() / rows), px(kMinRowPitch), px(kMaxRowPitch));
  layout.cell_height = layout.pitch - px(layout.pitch >= px(56) ? 16 : layout.pitch >= px(36) ? 8 : 4);
  layout.has_captions = layout.pitch >= px(56) && body.width() >= px(400);
  layout.badge_radius = std::min(px(14), std::floor(layout.cell_height / 2));
  const float head_width = px(layout.has_captions ? 72 : 38);
  layout.badge = {left + px(layout.has_captions ? 30 : 14),
                  std::round(layout.pitch / 2) - px(layout.has_captions ? 4 : 0)};
  place_columns(table, left + head_width, right, skipped_groups, layout);
  return layout;
}

}  // namespace paxoscope::ui
