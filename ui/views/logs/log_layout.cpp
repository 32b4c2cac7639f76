// The styles and the geometry of the log view.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui {
namespace {

/// The extra space that a ballot takes when it names its configuration, as in "c2 1·A".
constexpr float kWideChipExtra = 20;

/// A folded cell says "24 entries", which needs two columns if they are narrow.
uint32_t fold_columns(const LogStyle& style) {
  return style.pitch.x >= 70 ? 1 : 2;
}

uint32_t fitting_columns(const Rect& area, const LogStyle& style, size_t boundaries, bool wide_chips) {
  const float taken = px(style.head_width) + px(style.right_margin) +
                      px(kConfigurationGap) * static_cast<float>(boundaries) +
                      (wide_chips || boundaries > 0 ? px(kWideChipExtra) : 0);
  return static_cast<uint32_t>(std::clamp((area.width() - taken) / px(style.pitch.x), 3.0f, 64.0f));
}

std::vector<LogIndex> visible_ends(const std::vector<LogIndex>& ends, LogIndex first, uint32_t columns) {
  std::vector<LogIndex> visible;
  for (const LogIndex end : ends)
    if (end != 0 && end + 1 >= first && end < first + columns) visible.push_back(end);
  return visible;
}

void lay_out_window(const Observation& seen, const LogStyle& style, LogGrid& grid) {
  const bool wide_chips = std::any_of(seen.servers.begin(), seen.servers.end(), [](const ServerView& server) {
    return server.epoch && server.epoch.configuration > 1;
  });
  grid.first = std::max<LogIndex>(seen.window_first, 1);
  const uint32_t fold = grid.first > 1 ? fold_columns(style) : 0;
  grid.columns = fitting_columns(grid.area, style, 0, wide_chips) - fold;
  grid.configuration_ends = visible_ends(configuration_ends(seen), grid.first, grid.columns);
  const size_t boundaries = grid.configuration_ends.size();
  if (boundaries > 0) grid.columns = fitting_columns(grid.area, style, boundaries, wide_chips) - fold;
  grid.pitch = px(style.pitch.x);
  grid.cell_width = grid.pitch - px(4);
  grid.fold_width = grid.pitch * static_cast<float>(fold);
  grid.left = grid.area.min.x;
  grid.cells_left =
      grid.left + px(style.head_width) + (wide_chips || boundaries > 0 ? px(kWideChipExtra) : 0);
}

/// A column is at least wide enough for the term of every entry.
float min_pitch(const Observation& seen, const LogStyle& style) {
  size_t longest_term = 1;
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      longest_term = std::max(longest_term, cell_epoch_label(cell).size());
  return std::max(px(style.cell.text_size * 1.5f), px(10 + 6 * static_cast<float>(longest_term)));
}

void lay_out_newest(const Observation& seen, const LogStyle& style, LogGrid& grid) {
  const float room = grid.area.width() - px(style.head_width) - px(style.right_margin);
  const float narrowest = min_pitch(seen, style);
  grid.columns = std::clamp(static_cast<uint32_t>(std::max(room / narrowest, 1.0f)), 1u, style.columns);
  grid.pitch = std::min(px(style.pitch.x), std::floor(room / static_cast<float>(grid.columns)));
  grid.cell_width = grid.pitch - std::max(px(3), std::round(grid.pitch * 0.08f));
  LogIndex newest = 0;
  for (const ServerView& server : seen.servers)
    if (!server.cells.empty()) newest = std::max(newest, server.cells.back().index);
  grid.first = std::max<LogIndex>(newest > grid.columns ? newest - grid.columns + 1 : 1, seen.window_first);
  const float spare = room - grid.pitch * static_cast<float>(grid.columns);
  grid.left = std::round(grid.area.min.x + (style.centred ? spare / 2 : 0));
  grid.cells_left = grid.left + px(style.head_width);
}

}  // namespace

LogStyle lab_log_style(const Rect& area) {
  LogStyle style;
  if (area.width() >= px(480)) {
    style.totals = true;
    style.right_margin = 128;
    return style;
  }
  style.pitch = {52, 44};
  style.cell_height = 38;
  return style;
}

LogStyle teaching_log_style(const Observation& seen, float text_size) {
  constexpr LogIndex kMaxColumns = 12;
  const LogIndex longest = longest_log(seen);
  LogStyle style;
  style.pitch = {text_size * 6.5f, text_size * 2.4f};
  style.cell_height = text_size * 1.9f;
  style.cell.text_size = text_size;
  style.cell.details = false;
  style.header = text_size * 2.1f;
  style.index_size = std::max(12.0f, text_size * 0.87f);
  style.badge_radius = text_size * 0.85f;
  style.head_width = style.badge_radius * 2 + 24;
  // A spare column keeps the others in place when the next entry arrives.
  style.columns = static_cast<uint32_t>(longest > kMaxColumns ? 6 : std::max<LogIndex>(longest + 1, 4));
  style.centred = true;
  style.inspectable = false;
  style.describe = [words = seen.words](const ServerView& server) {
    std::string entries;
    for (const LogCell& cell : server.cells) {
      entries += concat(entries.empty() ? "" : "; ", "index ", cell.index, ": ", cell.label, ", ",
                        words.epoch, " ", epoch_label(cell.epoch), ", ",
                        cell.index <= server.decided_index ? words.final : words.stored);
    }
    return entries.empty() ? "empty" : entries;
  };
  return style;
}

float LogGrid::column_x(LogIndex index) const {
  float x = cells_left + fold_width + pitch * static_cast<float>(index - first);
  for (const LogIndex end : configuration_ends)
    if (end < index) x += px(kConfigurationGap);
  return x;
}

Rect LogGrid::row(size_t number) const {
  const float y = top + row_height * static_cast<float>(number);
  return {{left + px(8), y}, {area.max.x - px(8), y + row_height}};
}

Rect LogGrid::cell(size_t row_number, LogIndex index) const {
  const float x = column_x(index);
  const float y = std::round(row(row_number).min.y + (row_height - band_height - cell_height) / 2);
  return {{x, y}, {x + cell_width, y + cell_height}};
}

Rect LogGrid::band(size_t row_number, LogIndex index) const {
  const Rect above = cell(row_number, index);
  return {{above.min.x, above.max.y + px(2)}, {above.max.x, above.max.y + band_height}};
}

LogGrid lay_out_logs(const Context& context, const Rect& area, const LogStyle& style) {
  const Observation& seen = context.frame.observation;
  LogGrid grid;
  grid.area = area;
  for (const ServerView& server : seen.servers)
    if (style.only_server == 0 || style.only_server == server.id) grid.servers.push_back(&server);
  if (style.columns == 0) {
    lay_out_window(seen, style, grid);
  } else {
    lay_out_newest(seen, style, grid);
  }

  const bool global_row = style.inspectable && style.only_server == 0 && context.selection.nobody_knows;
  const auto rows = static_cast<float>(std::max<size_t>(grid.servers.size(), 1) + (global_row ? 1 : 0));
  const float full_height = px(style.pitch.y + style.band_height);
  const float room = area.height() - px(style.header) - px(style.footer);
  grid.row_height = std::max(px(16), std::min(full_height, std::floor(room / rows)));
  const float shrink = grid.row_height / full_height;
  grid.band_height = std::round(px(style.band_height) * shrink);
  const float cell_row = grid.row_height - grid.band_height;
  grid.cell_height = std::max(std::round(px(style.cell_height) * shrink), std::min(cell_row - px(3), px(18)));
  grid.top = area.min.y + px(style.header) + (global_row ? grid.row_height : 0);
  grid.badge_radius = std::min(px(style.badge_radius), std::floor(cell_row / 2 - px(1)));
  grid.badge_x =
      grid.left + (style.inspectable ? px(28) : px(style.crowns ? 38 : 10) + px(style.badge_radius));
  return grid;
}

LogWindow visible_log_window(const Rect& area, const LogStyle& style, LogIndex longest, LogIndex asked_first,
                             const std::vector<LogIndex>& ends, LogIndex conflict) {
  const auto window_with = [&](size_t boundaries) {
    LogWindow window;
    window.count = fitting_columns(area, style, boundaries, !ends.empty());
    if (longest <= window.count || asked_first == 1) return window;
    window.count -= fold_columns(style);
    // The window moves several entries at a time, so that the columns do not slide with every entry. With few
    // columns, or a conflict to show, it moves by one and keeps no column free for the next entry.
    const LogIndex step = conflict != 0 ? 1 : window.count >= 12 ? 4 : window.count >= 5 ? 2 : 1;
    const LogIndex hidden = longest + (step > 1 ? 1 : 0) - window.count;
    window.first = asked_first != 0 ? std::min(asked_first, longest) : (hidden + step - 1) / step * step + 1;
    return window;
  };
  const LogWindow window = window_with(0);
  const size_t boundaries = visible_ends(ends, window.first, window.count).size();
  return boundaries == 0 ? window : window_with(boundaries);
}

LogStyle narrowed_for_conflict(const Rect& area, const LogStyle& style, LogIndex longest,
                               const std::vector<LogIndex>& ends, LogIndex conflict) {
  if (conflict == 0) return style;
  LogStyle narrowed = style;
  // Whole logs are worth columns that still show a short command, and the conflict those that show only a
  // term.
  for (const auto& [first, narrowest] : {std::pair<LogIndex, int>{1, 56}, {conflict, 32}}) {
    for (auto pitch = static_cast<int>(style.pitch.x); pitch >= narrowest; pitch -= 2) {
      narrowed.pitch.x = static_cast<float>(pitch);
      if (visible_log_window(area, narrowed, longest, 0, ends, conflict).first <= first) return narrowed;
    }
  }
  return style;
}

std::vector<LogIndex> configuration_ends(const Observation& observation) {
  std::vector<LogIndex> ends;
  for (const ConfigurationView& configuration : observation.configurations)
    if (configuration.sealed) ends.push_back(configuration.sealed_length);
  return ends;
}

LogIndex longest_log(const Observation& observation) {
  LogIndex longest = 0;
  for (const ServerView& server : observation.servers)
    longest = std::max({longest, server.log_length, server.cells.empty() ? 0 : server.cells.back().index});
  return longest;
}

}  // namespace paxoscope::ui
