#include "ui/screens/solve/question_logs.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/draw.h"

namespace paxoscope::ui {

QuestionLogs::QuestionLogs(const Context& context, const solve::Diagram& diagram, float max_pitch)
    : context_(context), diagram_(diagram), frame_(context.frame.with(seen_, timeline_)) {
  seen_.window_first = 1;
  for (const solve::DiagramRow& row : diagram.rows) {
    ServerView& server = seen_.servers.emplace_back();
    server.id = static_cast<ServerId>(seen_.servers.size());
    server.inferred = row.is_down;  // Its cells are only outlined.
  }
  columns_ = std::max(columns_, static_cast<uint32_t>(diagram.axis.size()));
  for (const solve::DiagramItem& item : diagram.items) {
    LogCell& cell = seen_.servers[item.row].cells.emplace_back();
    cell.index = item.end;
    cell.label = item.label;
    cell.epoch = {.number = item.colour, .is_term = true};
    columns_ = std::max(columns_, item.end);
  }
  style_.pitch.x = std::max(max_pitch, pitch_at(phone() ? 16 : 22) / scale());
  style_.cell = {.text_size = phone() ? 16.0f : 22.0f, .shows_epoch = false, .details = false};
  style_.header = style_.footer = style_.head_width = style_.right_margin = 0;
  style_.badges = style_.decided_line = false;
}

float QuestionLogs::pitch_at(float css_size) const {
  float pitch = px(2 * css_size);
  for (const solve::DiagramItem& item : diagram_.items)
    pitch = std::max(pitch, text_width(Font::mono, css_size, item.label) * 1.1f + px(8));
  for (const std::string& title : diagram_.axis)
    pitch = std::max(pitch, text_width(Font::regular, 12, title) + px(6));
  return std::ceil(pitch);
}

float QuestionLogs::width_at(float css_size) const {
  return pitch_at(css_size) * static_cast<float>(columns_);
}

float QuestionLogs::lay_out(const Rect& area, float pan) {
  style_.columns = std::clamp(static_cast<uint32_t>(area.width() / pitch_at(11)), 1U, columns_);
  style_.pitch.y = area.height() / scale() / static_cast<float>(std::max<size_t>(seen_.servers.size(), 1));
  style_.cell_height = std::round(style_.pitch.y * 0.84f);
  grid_ = lay_out_logs(context_.with(frame_), area, style_);
  const uint32_t hidden = columns_ - grid_.columns;
  grid_.first = 1 + std::min(static_cast<uint32_t>(std::lround(std::max(pan, 0.0f) / grid_.pitch)), hidden);
  return grid_.pitch * static_cast<float>(hidden);
}

void QuestionLogs::draw() {
  Semantics unused;  // The caller describes the rows, by the names that were typed.
  Context quiet{frame_, context_.selection, context_.timeline_view, context_.memory,
                unused, context_.commands,  context_.animating};
  draw_log_view(quiet, grid_, style_);
}

}  // namespace paxoscope::ui
