#include "ui/views/logs/state_table/table_cell.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/widgets.h"
#include "ui/views/logs/log_cells.h"

namespace paxoscope::ui {
namespace {

constexpr float kSmallestTableText = 11;

void draw_table_cell_frame(const Rect& rect, StateTable::Style style, const EpochColours& colours) {
  const float radius = px(4);
  switch (style) {
    case StateTable::Style::absent:
      return;
    case StateTable::Style::empty:
      return rounded_rect(canvas(), rect, radius, 0, ink.line, px(1));
    case StateTable::Style::tentative:
      return draw_phase_frame(rect, colours, AgreementPhase::none);
    case StateTable::Style::final:
      return draw_phase_frame(rect, colours, AgreementPhase::committed);
    case StateTable::Style::negative:
      return rounded_rect(canvas(), rect, radius, mix(ink.bg0, ink.danger, 0.1f), ink.danger,
                          line_width(1.5f));
  }
}

void draw_table_cell_text(const Rect& rect, const StateTable::Cell& cell) {
  const float height = rect.height() / scale();
  const float room = rect.width() - px(rect.width() >= px(70) ? 12 : 8);
  const ImVec2 middle = rect.middle();
  if (cell.text.empty()) {
    if (!cell.note.empty())
      elided_text(middle, Font::regular, fitting_size(Font::regular, 13, kSmallestTableText, cell.note, room),
                  ink.text2, cell.note, room, Align::centre);
    return;
  }
  const bool has_note = !cell.note.empty() && height >= 38 &&
                        text_width(Font::regular, kSmallestTableText, cell.note) <= rect.width() - px(4);
  const float largest = has_note ? 18 : std::clamp(std::floor(height * 0.3f) * 2, 12.0f, 24.0f);
  const float size = fitting_size(Font::semibold, largest, kSmallestTableText, cell.text, room);
  elided_text({middle.x, middle.y - (has_note ? px(7) : 0)}, Font::semibold, size, ink.text, cell.text, room,
              Align::centre);
  if (has_note)
    text(canvas(), {middle.x, middle.y + px(11)}, Align::centre, Font::regular, kSmallestTableText, ink.body,
         cell.note);
}

}  // namespace

void draw_table_cell(const Rect& rect, const StateTable::Cell& cell, const Timeline& timeline) {
  if (cell.style == StateTable::Style::absent) return;
  draw_table_cell_frame(rect, cell.style, colours_of(cell.epoch, timeline));
  draw_table_cell_text(rect, cell);
  if (!cell.durable) draw_memory_edge(rect);
  if (cell.changed) rounded_rect(canvas(), grown(rect, px(2)), px(6), 0, ink.accent, line_width(2));
}

}  // namespace paxoscope::ui
