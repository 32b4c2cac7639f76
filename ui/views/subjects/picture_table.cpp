#include "ui/views/subjects/picture_table.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <vector>

#include "base/text.h"
#include "ui/kit/transition.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/log_view.h"
#include "ui/views/subjects/picture_line.h"

namespace paxoscope::ui {
namespace {

// These are multiples of the text's size.
constexpr float kTableHeadingPitch = 1.5f, kTableLogPitch = 4.2f, kNarrowTableLogPitch = 3.4f,
                kMinTableLogPitch = 2.7f, kTableColumnGap = 1;
constexpr float kMinTableText = 11;

/// The rows of a long table stand closer, which leaves room for larger text.
float table_row_height(const PictureTable& table, float size) {
  return px(size * (table.rows.size() > 5 ? 2.15f : 2.5f));
}

/// Returns the least width of a log's column whose entries show their terms, in device pixels.
float table_log_pitch(const PictureTable& table, float size) {
  return px(size * (table.is_narrow ? kNarrowTableLogPitch : kTableLogPitch));
}

float table_heading_size(const PictureTable& table, float size) {
  return std::max(kMinTableText, std::round(size * (table.is_narrow ? 0.9f : 0.78f)));
}

/// Returns the least width of each column, with the gap after it. An empty column has none.
std::vector<float> table_column_widths(const PictureTable& table, float size) {
  const float min_log_columns = table.is_narrow ? 2 : 3;
  std::vector<float> widths;
  for (const PictureTable::Column& column : table.columns) {
    float width = column.is_log ? table_log_pitch(table, size) * min_log_columns : 0;
    for (const PictureTable::Row& row : table.rows)
      width = std::max(width, picture_line_width(row.cells[widths.size()], size));
    const float heading =
        std::ceil(text_width(Font::regular, table_heading_size(table, size), column.heading));
    widths.push_back(width > 0 ? std::max(width, heading) + px(size * kTableColumnGap) : 0);
  }
  return widths;
}

float total_of(const std::vector<float>& widths) {
  return std::accumulate(widths.begin(), widths.end(), 0.0f);
}

/// Returns widths that fill `room`, and lowers `size` if it must. The log gets the spare room.
std::vector<float> fit_table_columns(const PictureTable& table, float room, float& size) {
  constexpr uint8_t kMaxOmissionRank = 2;
  const float min_size_of_all = table.is_narrow ? size : std::max(kMinTableText, std::round(size * 0.9f));
  std::vector<float> widths;
  for (;; --size) {
    widths = table_column_widths(table, size);
    for (uint8_t rank = kMaxOmissionRank; rank > 0 && total_of(widths) > room && size <= min_size_of_all;
         --rank)
      for (size_t i = 0; i < widths.size(); ++i)
        if (table.columns[i].omission_rank == rank) widths[i] = 0;
    if (total_of(widths) <= room || size <= kMinTableText) break;
  }
  const float spare = room - total_of(widths);
  const auto log = std::find_if(table.columns.begin(), table.columns.end(),
                                [](const PictureTable::Column& column) { return column.is_log; });
  if (log != table.columns.end()) {
    widths[static_cast<size_t>(log - table.columns.begin())] += spare;
  } else if (spare > 0) {
    for (float& width : widths)
      if (width > 0) width += std::floor(spare / static_cast<float>(widths.size()));
  }
  return widths;
}

/// Returns what the same server's or configuration's row had in `column` at the previous step, or null if
/// that was the same.
const PictureLine* earlier_cell(const TableChange& change, const PictureTable::Row& row, size_t column) {
  if (change.table == nullptr || column == 0) return nullptr;
  for (const PictureTable::Row& old : change.table->rows)
    if ((row.server != 0 ? old.server == row.server : old.cells.front() == row.cells.front()) &&
        old.cells.size() == row.cells.size())
      return plain_text(old.cells[column]) != plain_text(row.cells[column]) ? &old.cells[column] : nullptr;
  return nullptr;
}

void draw_table_logs(Context& context, const Rect& area, const PictureTable& table, const Observation& logs,
                     float size, float row_height, const TableChange& change) {
  const Frame frame = context.frame.with(logs, context.frame.timeline);
  Context shown = context.with(frame);
  LogStyle style = teaching_log_style(logs, size);
  style.pitch = {size * kTableLogPitch, row_height / scale()};
  style.cell_height = size * 1.8f;
  style.cell.shows_overwritten = false;
  style.header = (area.height() - row_height * static_cast<float>(logs.servers.size())) / scale();
  style.index_size = table_heading_size(table, size);
  style.columns = std::clamp(
      static_cast<uint32_t>(area.width() / (accepts_whole_logs(logs) ? px(size * kMinTableLogPitch)
                                                                     : table_log_pitch(table, size))),
      1U, static_cast<uint32_t>(std::max<LogIndex>(longest_log(logs), 1)));
  const auto row_of = [&](const ServerView& server) {
    return std::find_if(table.rows.begin(), table.rows.end(),
                        [&](const PictureTable::Row& row) { return row.server == server.id; });
  };
  style.owners = [&](const ServerView& server) { return plain_text(row_of(server)->cells.front()); };
  style.adjust_cell = [&](const ServerView& server, const LogCell&, Rect&, CellStyle& cell) {
    cell.outlined |= row_of(server)->is_dimmed;
  };
  style.highlighted_index = table.highlighted_index;
  style.before = change.logs;
  style.change_share = change.share;
  style.head_width = 6;
  style.right_margin = style.footer = 0;
  style.centred = style.badges = style.decided_line = style.ballots = false;
  draw_log_view(shown, lay_out_logs(shown, area, style), style);
}

}  // namespace

float picture_table_height(const PictureTable& table, float size) {
  if (table.rows.empty()) return 0;
  return px(size * kTableHeadingPitch) +
         table_row_height(table, size) * static_cast<float>(table.rows.size());
}

float min_picture_table_width(const PictureTable& table, float size) {
  std::vector<float> widths = table_column_widths(table, size);
  for (size_t i = 0; i < widths.size(); ++i)
    if (table.columns[i].omission_rank > 1) widths[i] = 0;
  return total_of(widths) + px(8);
}

Rect picture_table_row(const Rect& area, const PictureTable& table, size_t row, float size) {
  const float y =
      area.min.y + px(size * kTableHeadingPitch) + table_row_height(table, size) * static_cast<float>(row);
  return {{area.min.x, y}, {area.max.x, y + table_row_height(table, size)}};
}

void draw_picture_table(Context& context, const Rect& area, const PictureTable& table,
                        const Observation& logs, float size, const TableChange& change) {
  if (table.rows.empty()) return;
  const auto row_rect = [&area, &table, size](size_t row) {
    return picture_table_row(area, table, row, size);
  };
  const float top = row_rect(0).min.y, row_height = row_rect(0).height();
  const float margin = px(phone() ? 4 : 8);
  const std::vector<float> widths = fit_table_columns(table, area.width() - margin, size);

  for (size_t row = 0; row < table.rows.size(); ++row)
    if (table.rows[row].is_highlighted)
      rounded_rect(canvas(), grown(row_rect(row), -px(1)), px(6), mix(ink.bg0, ink.accent, 0.12f),
                   with_alpha(ink.accent, 0.7f), px(1));
  float x = area.min.x + margin;
  for (size_t i = 0; i < widths.size(); x += widths[i++]) {
    if (widths[i] <= 0) continue;
    if (table.columns[i].is_log) {
      draw_table_logs(context, {{x, area.min.y}, {x + widths[i], row_rect(table.rows.size()).min.y}}, table,
                      logs, size, row_height, change);
      continue;
    }
    text({x, (area.min.y + top) / 2}, Font::regular, table_heading_size(table, size), ink.text2,
         table.columns[i].heading);
    for (size_t position = 0; position < table.rows.size(); ++position) {
      const PictureTable::Row& row = table.rows[position];
      const ImVec2 at{x, row_rect(position).middle().y};
      const PictureLine* old = earlier_cell(change, row, i);
      draw_replacement(
          old != nullptr ? change.share : 1, {0, -row_height / 3},
          [&] { draw_picture_line(context.frame, at, *old, size, row.is_dimmed); },
          [&] { draw_picture_line(context.frame, at, row.cells[i], size, row.is_dimmed); });
      if (old != nullptr && !table.columns[i].heading.empty())
        draw_change_mark(around(at, 0, px(size * 0.82f)), change.share);
    }
  }
}

void describe_picture_table(Context& context, std::string_view key, const Rect& area,
                            const PictureTable& table, float size, const TableChange& change) {
  std::string changes;
  for (size_t row = 0; row < table.rows.size(); ++row) {
    const std::vector<PictureLine>& cells = table.rows[row].cells;
    const std::string name = plain_text(cells.front());
    std::string values;
    for (size_t i = 1; i < cells.size(); ++i) {
      const std::string &heading = table.columns[i].heading, value = plain_text(cells[i]);
      if (!value.empty()) append_item(values, "; ", heading, heading.empty() ? "" : ": ", value);
      if (const PictureLine* old = earlier_cell(change, table.rows[row], i);
          old != nullptr && !heading.empty())
        append_item(changes, "; ", name, ", ", heading, ": was ", old->empty() ? "empty" : plain_text(*old));
    }
    context.semantics.add(concat(key, " ", row), SemanticRole::text, "Row " + name, values,
                          picture_table_row(area, table, row, size));
  }
  if (!changes.empty())
    context.semantics.add(concat(key, " changes"), SemanticRole::text, "Changed in this step", changes, area);
}

}  // namespace paxoscope::ui
