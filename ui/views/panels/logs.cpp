#include "ui/views/panels/logs.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/widgets.h"
#include "ui/views/legend/lab_legend.h"

namespace paxoscope::ui {
namespace {

constexpr float kLogsLegend = 36;

/// How far a finger or the wheel wants to go in this frame, in notches.
float sideways(const LogGrid& grid) {
  const ImGuiIO& io = ImGui::GetIO();
  const bool dragged = phone() && io.MouseDown[0] && !io.MouseClicked[0] && grid.area.contains(io.MouseClickedPos[0]);
  if (dragged) return io.MouseDelta.x / (2 * grid.pitch);
  return io.MouseWheelH != 0 ? io.MouseWheelH : io.MouseWheel;
}

/// A finger, or the wheel, sideways or with Shift, moves through long logs; past the end it follows again.
void scroll_sideways(Context& context, const LogGrid& grid) {
  float& notches = context.memory.of<float>("log wheel");  // each moves two columns
  const float way = sideways(grid);
  if (way == 0 || !hovered(grid.area)) return;
  const LogIndex longest = longest_log(context.frame.observation);
  if (grid.first == 1 && longest <= grid.columns) return;
  notches -= way;
  const auto steps = static_cast<int64_t>(notches);
  if (steps == 0) return;
  notches -= static_cast<float>(steps);
  const int64_t first = std::max<int64_t>(static_cast<int64_t>(grid.first) + 2 * steps, 1);
  const auto asked = static_cast<LogIndex>(first);
  ask(context, cmd::ScrollLog{asked + grid.columns > longest + 3 ? 0 : asked});
}

/// Returns the width of a column in CSS pixels. While the logs leave columns empty, it grows to fit a command that would
/// otherwise be shortened.
float column_pitch(const Observation& seen, const Rect& area, const LogStyle& style) {
  constexpr float kSmallestText = 11, kLeastPadding = 13, kPadding = 24, kMaxPitch = 200;
  if (!style.totals || seen.window_first > 1 || seen.configurations.size() > 1) return style.pitch.x;
  const float room = area.width() / scale() - style.head_width - style.right_margin;
  const float available = std::min(room / static_cast<float>(longest_log(seen) + 2), kMaxPitch);
  if (available <= style.pitch.x) return style.pitch.x;
  float wanted = 0;
  for (const ServerView& server : seen.servers) {
    for (const LogCell& cell : server.cells) {
      const std::string words = cell_epoch_label(cell) + cell.label;
      if (text_width(Font::mono, kSmallestText, words) / scale() + kLeastPadding > style.pitch.x)
        wanted = std::max(wanted, text_width(Font::mono, style.cell.text_size, words) / scale() + kPadding);
    }
  }
  return std::max(style.pitch.x, std::floor(std::min(wanted, available)));
}

/// Returns the style for which log_window() has chosen the frame's window.
LogStyle frame_log_style(const Frame& frame, const Rect& area) {
  const Observation& seen = frame.observation;
  return narrowed_for_conflict(area, lab_log_style(area), longest_log(seen), configuration_ends(seen), frame.first_conflict);
}

}  // namespace

LogWindow log_window(const Rect& area, LogIndex longest, LogIndex asked_first, const std::vector<LogIndex>& ends, LogIndex conflict) {
  const LogStyle style = narrowed_for_conflict(area, lab_log_style(area), longest, ends, conflict);
  return visible_log_window(area, style, longest, asked_first, ends, conflict);
}

void draw_log_strip(Context& context, const Rect& area) {
  const ServerView* shown = nullptr;
  for (const ServerView& server : context.frame.observation.servers) {
    const bool leads = server.role == Role::leader, chosen = server.id == context.selection.server;
    if (shown == nullptr || leads || (chosen && shown->role != Role::leader)) shown = &server;
  }
  if (shown == nullptr) return;
  LogStyle style = frame_log_style(context.frame, area);
  style.only_server = shown->id;
  style.footer = 0;
  draw_log_view(context, lay_out_logs(context, area, style), style);
}

void draw_logs(Context& context, const Rect& area) {
  LogStyle style = frame_log_style(context.frame, area);
  style.pitch.x = column_pitch(context.frame.observation, area, style);
  const size_t rows = context.frame.observation.servers.size() + (context.selection.nobody_knows ? 1 : 0);
  // Narrow cells need tall rows to show both term and command.
  const float min_row = px(style.totals ? 24 : 40);
  const bool legend = area.height() - px(style.header + kLogsLegend) >= static_cast<float>(rows) * min_row;
  if (legend) style.footer = kLogsLegend;
  const LogGrid grid = lay_out_logs(context, area, style);
  draw_log_view(context, grid, style);
  if (legend) draw_log_legend(context, {{area.min.x + px(16), area.max.y - px(kLogsLegend)}, {area.max.x - px(16), area.max.y}});
  scroll_sideways(context, grid);
}

void draw_newest_entries(Context& context, const Rect& area) {
  LogStyle style;
  style.head_width = 112;
  const float room = area.width() - px(style.head_width + style.right_margin);
  style.columns = static_cast<uint32_t>(std::max(room / px(style.pitch.x), 2.0f));
  draw_log_view(context, lay_out_logs(context, area, style), style);
}

}  // namespace paxoscope::ui
