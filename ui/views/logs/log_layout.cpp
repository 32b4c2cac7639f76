// The styles and the geometry of the log view.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "ui/kit/draw.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/log_view.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

/// A column is at least wide enough for the term of every entry.
float min_pitch(const Observation& seen, const LogStyle& style) {
  size_t longest_term = 1;
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      longest_term = std::max(longest_term, cell_epoch_label(cell, seen.names).size());
  return std::max(px(style.cell.text_size * 1.5f), px(10 + 6 * static_cast<float>(longest_term)));
}

void lay_out_newest(const Observation& seen, const LogStyle& style, LogGrid& grid) {
  if (style.ballots)
    grid.ballots =
        plan_ballot_columns(seen, style.cell.text_size, grid.area.width() / scale() - style.right_margin);
  const float head_width = px(style.head_width + grid.ballots.width());
  const float room = grid.area.width() - head_width - px(style.right_margin);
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
  grid.cells_left = grid.left + head_width;
}

}  // namespace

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
  style.describe = [words = seen.words, names = seen.names,
                    is_whole = accepts_whole_logs(seen)](const ServerView& server) {
    std::string entries;
    for (const LogCell& cell : server.cells) {
      if (cell.state == CellState::snapshot || cell.state == CellState::trimmed) {
        append_item(entries, "; ", "index ", cell.index,
                    cell.state == CellState::snapshot ? ": in the snapshot" : ": trimmed");
        continue;
      }
      std::string entry(cell_command(cell));
      if (cell.epoch && (!is_whole || is_typed(cell)))
        append_item(entry, ", ", words.epoch, " ", ballot_name(names, cell.epoch));
      append_item(entries, "; ", "index ", cell.index, ": ", entry, ", ", entry_state(server, cell, words));
    }
    return entries.empty() ? "empty" : entries;
  };
  return style;
}

float LogGrid::column_x(LogIndex index) const {
  return cells_left + fold_width + pitch * static_cast<float>(index - first);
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

Rect LogGrid::folded_cell(size_t row_number) const {
  const Rect next = cell(row_number, first);
  return {{cells_left, next.min.y}, {cells_left + fold_width - px(10), next.max.y}};
}

ImVec2 LogGrid::badge(size_t row_number) const {
  return {badge_x, cell(row_number, first).middle().y + (band_is_part_of_entry ? band_height / 2 : 0)};
}

LogGrid lay_out_logs(const Context& context, const Rect& area, const LogStyle& style) {
  const Observation& seen = context.frame.observation;
  LogGrid grid;
  grid.area = area;
  grid.servers = servers_in_display_order(seen);
  lay_out_newest(seen, style, grid);

  const auto rows = static_cast<float>(std::max<size_t>(grid.servers.size(), 1));
  const float full_height = px(style.pitch.y + style.band_height);
  const float room = area.height() - px(style.header) - px(style.footer);
  grid.row_height = std::max(px(16), std::min(full_height, std::floor(room / rows)));
  const float shrink = grid.row_height / full_height;
  grid.band_height = std::round(px(style.band_height) * shrink);
  const float cell_row = grid.row_height - grid.band_height;
  grid.cell_height = std::max(std::round(px(style.cell_height) * shrink), std::min(cell_row - px(3), px(18)));
  grid.top = area.min.y + px(style.header);
  grid.badge_radius = std::min(px(style.badge_radius), std::floor(cell_row / 2 - px(1)));
  grid.badge_x = grid.left + px(style.crowns ? 38 : 10) + px(style.badge_radius);
  return grid;
}

const char* entry_state(const ServerView& server, const LogCell& cell, const ProtocolWords& words) {
  if (cell.index <= server.decided_index || cell.phase == AgreementPhase::committed) return words.final;
  if (cell.phase == AgreementPhase::none) return words.stored;
  return cell.phase == AgreementPhase::prepared ? words.certified : words.uncertified;
}

LogIndex longest_log(const Observation& observation) {
  LogIndex longest = 0;
  for (const ServerView& server : observation.servers)
    longest = std::max({longest, server.log_length, server.cells.empty() ? 0 : server.cells.back().index});
  return longest;
}

}  // namespace paxoscope::ui
