#include "ui/views/logs/log_cells.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/proposals.h"

namespace paxoscope::ui {
namespace {

ImVec2 middle_of(const Rect& rect) {
  return rect.middle();
}

constexpr float kMinCellText = 11;

/// Draws one centred line in the largest size up to `size` that fits.
void cell_line(const Rect& rect, float middle_y, float size, ImU32 colour, std::string_view words) {
  const float room = rect.width() - px(4);
  elided_text({rect.middle().x, middle_y}, Font::mono, fitting_size(Font::mono, size, kMinCellText, words, room), colour, words, room,
              Align::centre);
}

/// Draws the term, a separator and the command side by side. Returns false if the room left for the command is less than
/// `min_command_width`.
bool term_and_command(const Rect& rect, std::string_view term, std::string_view command, float size, float min_command_width) {
  const float term_size = std::max(kMinCellText, std::round(size * 0.85f));
  const float term_width = text_width(Font::mono, term_size, term), spare = rect.width() - term_width - min_command_width;
  if (spare < px(9)) return false;
  const float gap = std::min(px(size * 0.45f), spare / 3), middle = rect.middle().y, split = rect.min.x + gap + term_width + gap / 2;
  text({rect.min.x + gap, middle}, Font::mono, term_size, ink.body, term);
  if (gap >= px(4)) hairline(canvas(), {split + px(1), middle - px(size * 0.45f)}, {split + px(1), middle + px(size * 0.45f)}, with_alpha(ink.text2, 0.5f));
  elided_text({(split + rect.max.x - gap / 2) / 2, middle}, Font::mono, size, ink.text, command, rect.max.x - split - gap, Align::centre);
  return true;
}

/// Two pixels in the ballot's colour near the lower edge; at the edge of low cells.
void underline(const Rect& rect, ImU32 colour) {
  const float below = rect.height() >= px(22) ? px(1) : 0;
  canvas().AddRectFilled({rect.min.x + px(4), rect.max.y - below - px(2)},
                         {rect.max.x - px(4), rect.max.y - below}, colour);
}

/// Marks an entry whose loss violates safety.
void mark_lost_entry(const Rect& rect, float radius, float weight) {
  hatch(canvas(), rect, with_alpha(ink.danger, 0.45f), px(6));
  dashed_rect(canvas(), rect, radius, ink.danger, weight, 4 * scale(), 3 * scale());
}

void draw_frame(const Rect& rect, const EpochColours& colours, bool decided, bool overwritten, float fill) {
  Canvas& list = canvas();
  const float radius = px(rect.height() > px(40) ? 6 : 4), weight = line_width(rect.height() > px(26) ? 2 : 1.5f);
  if (!decided && overwritten) {
    rounded_rect(list, rect, radius, ink.bg0, 0, 0);
    hatch(list, rect, with_alpha(colours.stroke, 0.35f), px(6));
    return dashed_rect(list, rect, radius, colours.stroke, weight, 4 * scale(), 3 * scale());
  }
  if (!decided || fill < 1) rounded_rect(list, rect, radius, ink.bg0, colours.stroke, weight);
  if (!decided) return;
  if (fill < 1) list.PushClipRect(rect.min, {rect.min.x + rect.width() * fill, rect.max.y}, true);
  list.AddRectFilled(rect.min, rect.max, colours.fill, radius);
  underline(rect, colours.stroke);
  if (fill < 1) list.PopClipRect();
  if (overwritten) mark_lost_entry(rect, radius, weight);
}

/// Two sheets, one behind the other.
void sheets(Canvas& list, ImVec2 at, ImU32 colour, ImU32 ground) {
  const float s = scale();
  rounded_rect(list, {at.x - 2 * s, at.y - 6 * s}, {at.x + 5 * s, at.y + 3 * s}, s, ground, colour, 1.25f * s);
  rounded_rect(list, {at.x - 5 * s, at.y - 3 * s}, {at.x + 2 * s, at.y + 6 * s}, s, ground, colour, 1.25f * s);
}

}  // namespace

void draw_memory_edge(const Rect& rect) {
  const float y = rect.max.y - px(1);
  canvas().AddRectFilled({rect.min.x + px(2), y - px(2)}, {rect.max.x - px(2), rect.max.y + px(1)}, ink.bg0);
  dashed_line(canvas(), {rect.min.x + px(3), y}, {rect.max.x - px(2), y}, ink.text, line_width(2), 4 * scale(),
              3 * scale());
}

void draw_awaited(const Rect& rect, FutureState state, const EpochColours& colours) {
  const ImVec2 corner{rect.max.x - px(5), rect.min.y + px(1)};
  canvas().AddCircleFilled(corner, 7 * scale(), ink.bg0);
  draw_future_mark(corner, 5.5f * scale(), state, ink.bg0, colours.stroke);
}

std::string cell_epoch_label(const LogCell& cell) {
  Epoch epoch = cell.epoch;
  epoch.configuration = 1;
  return epoch_label(epoch);
}

void draw_cell_text(const Rect& rect, const LogCell& cell, const CellStyle& style) {
  const float height = rect.height() / scale(), middle = rect.middle().y;
  const float size = std::max(kMinCellText, std::min(style.text_size, std::round(height * 0.6f)));
  if (!style.shows_epoch || !cell.epoch) return cell_line(rect, middle, size, ink.text, cell.label);
  // An entry that a joining server has fetched but not installed shows its donor in place of its term.
  const std::string term = cell.fetched_from != 0 ? "\u2190" + server_label(cell.fetched_from) : cell_epoch_label(cell);
  const bool stacks = style.large_epoch ? height >= 46 : height >= 29 && rect.width() < 1.35f * rect.height();
  if (!stacks) {
    for (float shrunk = size; shrunk >= std::max(kMinCellText, size * 0.75f); --shrunk)
      if (term_and_command(rect, term, cell.label, shrunk, text_width(Font::mono, shrunk, cell.label))) return;
  }
  if (style.command_first) return cell_line(rect, middle, size, ink.text, cell.label);
  if (height >= 29 && rect.width() >= px(40)) {
    const float upper = style.large_epoch ? std::min(26.0f, height * 0.42f) : std::min(size, height * 0.36f);
    const float lower = std::clamp(std::min(size, height * 0.38f), kMinCellText, style.large_epoch ? 13 : size);
    cell_line(rect, middle - px(lower * 0.56f), std::max(upper, kMinCellText), style.large_epoch ? ink.text : ink.body, term);
    return cell_line(rect, middle + px(std::max(upper, kMinCellText) * 0.52f), lower, ink.text, cell.label);
  }
  // A long command is shortened to four characters at least, and below that only the term remains.
  if (!term_and_command(rect, term, cell.label, kMinCellText, px(28))) cell_line(rect, middle, size, ink.text, term);
}

void draw_log_cell(const Context& context, const Rect& rect, const LogCell& cell, bool decided, const CellStyle& style) {
  const EpochColours colours = colours_of(cell.epoch, context.frame.timeline);
  Canvas& list = canvas();
  register_label(rect, cell.label);
  switch (cell.state) {
    case CellState::decided:
    case CellState::accepted: {
      draw_frame(rect, colours, decided, cell.will_be_overwritten && style.shows_overwritten, style.fill);
      const float raise = decided ? px(1) : 0;  // clear of the underline
      draw_cell_text({{rect.min.x, rect.min.y - raise}, {rect.max.x, rect.max.y - raise}}, cell, style);
      break;
    }
    case CellState::trimmed:
      draw_missing_cell(rect);
      list.AddCircleFilled(middle_of(rect), 2 * scale(), ink.text3);
      break;
    case CellState::snapshot:
      draw_gone_cell(rect, cell.index, true);
      break;
    case CellState::stop_sign:
      octagon(list, middle_of(rect), std::min(rect.width(), rect.height() + px(6)) / 2,
              decided ? mix(ink.bg0, ink.danger, 0.24f) : ink.bg0, ink.danger, (decided ? 2 : 1.25f) * scale());
      if (cell.will_be_overwritten && style.shows_overwritten) mark_lost_entry(rect, px(4), line_width(1.5f));
      text(list, middle_of(rect), Align::centre, Font::semibold, 11, ink.text, cell.label);
      break;
  }
  if (style.details && !cell.durable) draw_memory_edge(rect);
  if (style.details && cell.awaited)
    draw_awaited(cell.state == CellState::stop_sign ? around(middle_of(rect), px(14), px(13)) : rect, cell.future, colours);
  if (style.details && cell.changed)
    list.AddRectFilled({rect.min.x - px(3), rect.min.y + px(2)}, {rect.min.x, rect.max.y - px(2)}, ink.accent,
                       px(1.5f));
  if (!style.lit) return;
  const Rect ring = grown(rect, px(2));
  rounded_rect(list, ring, px(5), 0, ink.accent, line_width(1));
}

void draw_missing_cell(const Rect& rect) {
  rounded_rect(canvas(), rect, px(4), 0, with_alpha(ink.line, 0.75f), px(1));
}

void draw_gone_cell(const Rect& rect, LogIndex last, bool snapshot) {
  Canvas& list = canvas();
  const ImVec2 c = middle_of(rect);
  const std::string words = concat("up to ", last);
  const float width = text_width(Font::mono, 12, words);
  const bool fits = width + px(24) < rect.width();
  if (snapshot)
    rounded_rect(list, rect, px(4), ink.neutral.fill, ink.neutral.stroke, line_width(1));
  else
    draw_missing_cell(rect);
  const ImVec2 mark{fits ? c.x - (width + px(4)) / 2 : c.x, c.y};
  if (snapshot)
    sheets(list, mark, ink.text, ink.neutral.fill);
  else
    list.AddCircleFilled(mark, 2 * scale(), ink.text3);
  if (fits) text(list, {mark.x + px(12), c.y}, Align::left, Font::mono, 12, snapshot ? ink.text : ink.text2, words);
}

void draw_folded_cell(const Rect& rect, LogIndex entries, LogIndex gone, bool decided, bool hot, bool conflicting) {
  Canvas& list = canvas();
  rounded_rect(list, {rect.min.x + px(4), rect.min.y - px(2)}, {rect.max.x + px(4), rect.max.y - px(3)},
               px(4), 0, with_alpha(ink.neutral.stroke, 0.5f), px(1));
  const ImU32 stroke = hot ? ink.text : conflicting ? ink.danger : ink.neutral.stroke;
  if (decided) {
    list.AddRectFilled(rect.min, rect.max, ink.neutral.fill, px(4));
    underline(rect, stroke);
  } else {
    rounded_rect(list, rect, px(4), ink.bg0, stroke, line_width(1.5f));
  }
  std::string words = gone > 0 ? concat("up to ", gone, ", +", entries) : concat(entries, entries == 1 ? " entry" : " entries");
  const bool low = rect.height() < px(20) || text_width(Font::regular, 12, words) > rect.width() - px(6);
  if (text_width(Font::regular, 11, words) > rect.width() - px(6)) words = concat("+", entries);
  const ImVec2 c = middle_of(rect);
  text(list, {c.x, c.y - (decided ? px(low ? 2 : 1) : 0)}, Align::centre, Font::regular, low ? 11 : 12, ink.text, words,
       rect.width() - px(6));
}

}  // namespace paxoscope::ui
