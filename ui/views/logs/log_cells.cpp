#include "ui/views/logs/log_cells.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/logs/proposals.h"
#include "view/named_text.h"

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

/// Returns the largest whole font size from `min_size` to `max_size` at which `words` fit into `room`.
float size_for(Font face, float max_size, float min_size, std::string_view words, float room) {
  const float width = text_width(face, 14, words);
  float size = std::max(min_size, std::floor(std::min(max_size, 14 * room / std::max(width, 1.0f))));
  while (size > min_size && text_width(face, size, words) > room) --size;
  return size;
}

/// Draws a term or ballot alone, as large as fits.
void term_line(const Rect& rect, float middle_y, float size, std::string_view term) {
  const float room = rect.width() - px(rect.width() < px(40) ? 4 : 10);
  elided_text({rect.middle().x, middle_y}, Font::semibold, size_for(Font::semibold, size, kMinCellText, term, room), ink.text, term,
              room, Align::centre);
}

/// Draws the term at up to `term_size`, and the command beside it. Returns false if that would make the term smaller than the
/// command, or leave less than `min_command_width` for the command.
bool term_and_command(const Rect& rect, std::string_view term, float term_size, std::string_view command, float size,
                      float min_command_width) {
  const float room = rect.width() - min_command_width - px(12);
  if (text_width(Font::semibold, size, term) > room) return false;
  term_size = size_for(Font::semibold, term_size, size, term, room - px(8));
  const float term_width = text_width(Font::semibold, term_size, term), middle = rect.middle().y;
  const float gap = std::min((rect.width() - term_width - min_command_width) / 3, px(16));
  const float split = rect.min.x + gap + term_width + gap / 2, right = rect.max.x - gap / 2;
  text({rect.min.x + gap, middle}, Font::semibold, term_size, ink.text, term);
  elided_text({(split + right) / 2, middle}, Font::mono, size, ink.text, command, right - split, Align::centre);
  return true;
}

/// A bar is three times as thick as the outline, which is heavier on a projector, unless the cell is too low for that.
float bar_height(const Rect& cell) {
  return std::round(std::min(cell.height() * 0.27f, std::max(line_width(4.5f), std::min(cell.height() * 0.17f, px(8)))));
}

float corner_radius(const Rect& cell) {
  return px(cell.height() > px(48) ? 6 : 4);
}

/// Draws the thick bar along the lower edge of a committed entry, over `share` of its width.
void draw_bar(const Rect& rect, ImU32 colour, float share) {
  const float height = bar_height(rect), right = rect.min.x + std::round(rect.width() * share);
  const float top = rect.max.y - height;
  const float radius = std::min(corner_radius(rect), height / 2);
  canvas().AddRectFilled({rect.min.x, top}, {right, rect.max.y}, colour, radius);
  canvas().AddRectFilled({rect.min.x, top}, {right, top + std::ceil(height / 2)}, colour);
}

/// `conflicts`: see is_in_conflict(). If the entry is committed too, safety is at stake.
void draw_frame(const Rect& rect, const EpochColours& colours, bool decided, bool conflicts, float fill) {
  Canvas& list = canvas();
  const float radius = corner_radius(rect), weight = line_width(1.5f);
  if (!decided && conflicts) {
    rounded_rect(list, rect, radius, colours.weak_fill, 0, 0);
    hatch(list, grown(rect, -px(1)), with_alpha(colours.stroke, 0.35f), px(7));
    return dashed_rect(list, rect, radius, colours.stroke, weight, 4 * scale(), 3 * scale());
  }
  rounded_rect(list, rect, radius, decided && fill >= 1 ? colours.fill : colours.weak_fill, colours.stroke, weight);
  if (!decided) return;
  draw_bar(rect, colours.stroke, fill);
  if (conflicts) rounded_rect(list, rect, radius, 0, ink.danger, line_width(rect.height() >= px(22) ? 3 : 2));
}

/// Draws three dots, for a group of servers, on the corner of an entry that changes the membership.
void draw_membership_badge(const Rect& rect) {
  const ImVec2 corner{rect.max.x - px(5), rect.min.y + px(2)};
  const float unit = scale();
  canvas().AddCircleFilled(corner, 7 * unit, ink.bg0);
  for (const ImVec2 offset : {ImVec2{0, -3}, ImVec2{-3, 2}, ImVec2{3, 2}})
    canvas().AddCircleFilled({corner.x + offset.x * unit, corner.y + offset.y * unit}, 2.2f * unit, ink.text);
}

/// Draws a red octagon with a bar, and the entry's label if there is room beside it.
void draw_stop_sign(const Rect& rect, const LogCell& cell, float text_size) {
  const float radius = std::min(std::min(rect.width(), rect.height()) * 0.42f, px(text_size * 0.85f));
  const float room = rect.width() - 2 * radius - px(12);
  const float size = fitting_size(Font::mono, std::min(text_size, std::max(kMinCellText, rect.height() / scale() * 0.6f)), kMinCellText,
                                  cell.label, room);
  const float words = text_width(Font::mono, size, cell.label);
  const bool labelled = !cell.label.empty() && words <= room;
  const ImVec2 centre{std::round(rect.middle().x - (labelled ? (words + px(4)) / 2 : 0)), std::round(rect.middle().y)};
  octagon(canvas(), centre, radius, ink.danger, 0, 0);
  const Rect bar = around(centre, std::round(radius * 0.55f), std::max(px(1), std::round(radius * 0.15f)));
  canvas().AddRectFilled(bar.min, bar.max, ink.bg0);
  if (labelled) text({centre.x + radius + px(4), centre.y}, Font::mono, size, ink.text, cell.label);
}

/// Draws the place of an entry that its server had to keep, with the word if there is room for it.
void draw_removed_cell(const Rect& rect) {
  constexpr char kWord[] = "removed";
  const bool named = rect.height() >= px(32) && text_width(Font::regular, 11, kWord) + px(4) <= rect.width();
  dashed_rect(canvas(), rect, px(4), ink.danger, line_width(1.5f), 4 * scale(), 3 * scale());
  cross(canvas(), {rect.middle().x, rect.middle().y - px(named ? 8 : 0)}, px(4), ink.danger, line_width(2));
  if (named) text(canvas(), {rect.middle().x, rect.middle().y + px(8)}, Align::centre, Font::regular, 11, ink.danger, kWord);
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
  // The question mark of an unknown outcome would not fit into a corner.
  if (state == FutureState::unknown) return dashed_circle(canvas(), corner, 5 * scale(), ink.text2, line_width(1.25f), px(3), px(2));
  draw_future_mark(corner, 5.5f * scale(), state, ink.bg0, colours.stroke);
}

std::string cell_epoch_label(const LogCell& cell, const std::vector<std::string>& names) {
  Epoch epoch = cell.epoch;
  epoch.configuration = 1;
  return ballot_name(names, epoch);
}

std::string_view cell_command(const LogCell& cell) {
  if (cell.content == CellContent::no_op && cell.phase != AgreementPhase::none) return "null";
  return is_typed(cell) ? std::string_view() : cell.label;
}

void draw_cell_text(const Rect& rect, const LogCell& cell, const CellStyle& style, const std::vector<std::string>& names) {
  const float height = rect.height() / scale(), middle = rect.middle().y;
  const float size = std::max(kMinCellText, std::min(style.text_size, std::round(height * 0.62f)));
  const std::string_view command = cell_command(cell);
  if (!cell.epoch || (!style.shows_epoch && !is_typed(cell))) return cell_line(rect, middle, size, ink.text, command);
  // An entry that a joining server has fetched but not installed shows its donor in place of its term.
  const bool fetched = cell.fetched_from != 0;
  const std::string term = fetched ? "\u2190" + server_name(names, cell.fetched_from) : cell_epoch_label(cell, names);
  // A ballot has three characters where a term has one, so it needs less size to stand out.
  const float emphasis = cell.epoch.is_term && !fetched ? 1.72f : 1.3f;
  const float large = std::max(size, std::min(std::round(style.text_size * emphasis), std::round(height * 0.62f)));
  if (command.empty() || !style.shows_command) return term_line(rect, middle, large, term);
  const bool stacks = style.large_epoch ? height >= 46 : height >= 29 && rect.width() < 1.35f * rect.height();
  if (!stacks) {
    for (float shrunk = size; shrunk >= std::max(kMinCellText, size * 0.75f); --shrunk)
      if (term_and_command(rect, term, large, command, shrunk, text_width(Font::mono, shrunk, command))) return;
  }
  if (style.command_first) return cell_line(rect, middle, size, ink.text, command);
  if (height >= 29 && rect.width() >= px(40)) {
    const float upper = std::max(kMinCellText, std::floor(std::min(style.large_epoch ? 26.0f : large, height * 0.42f)));
    const float lower = std::clamp(std::min(size, height * 0.34f), kMinCellText, style.large_epoch ? 13 : size);
    term_line(rect, middle - px(lower * 0.56f), upper, term);
    return cell_line(rect, middle + px(upper * 0.52f), lower, ink.text, command);
  }
  // A long command is shortened to four characters at least, and below that only the term remains.
  if (!term_and_command(rect, term, kMinCellText, command, kMinCellText, px(28))) term_line(rect, middle, large, term);
}

void draw_phase_frame(const Rect& rect, const EpochColours& colours, AgreementPhase phase) {
  const bool accepted_only = phase == AgreementPhase::pre_prepared;
  EpochColours shown = colours;
  if (accepted_only) shown.weak_fill = ink.bg0;
  draw_frame(rect, shown, phase == AgreementPhase::committed, false, 1);
  if (phase == AgreementPhase::prepared) draw_bar(rect, colours.stroke, 0.5f);
}

void draw_log_cell(const Context& context, const Rect& rect, const LogCell& cell, bool decided,
                   const CellStyle& style) {
  const bool wears_epoch = style.colours != nullptr
                               ? style.colours->shows_epoch_of(cell)
                               : is_typed(cell) || !accepts_whole_logs(context.frame.observation);
  EpochColours colours = !wears_epoch               ? ink.neutral
                         : style.colours != nullptr ? style.colours->of(cell.attempt_id, cell.epoch)
                                                    : colours_of(cell.epoch, context.frame.timeline);
  CellStyle text_style = style;
  // A fetched entry shows its donor in place of its ballot.
  text_style.shows_epoch &= wears_epoch || cell.fetched_from != 0;
  Canvas& list = canvas();
  register_label(rect, cell.label);
  if (cell.removed) return draw_removed_cell(rect);
  if (style.outlined) colours.fill = colours.weak_fill = 0;
  const Observation& seen = context.frame.observation;
  switch (cell.state) {
    case CellState::decided:
    case CellState::accepted:
    case CellState::stop_sign: {
      if (!decided && cell.phase != AgreementPhase::none)
        draw_phase_frame(rect, colours, cell.phase);
      else
        draw_frame(rect, colours, decided, style.conflicts || (style.shows_overwritten && cell.will_be_overwritten), style.fill);
      const float raise = decided ? std::floor(bar_height(rect) / 2) : 0;
      const Rect content{{rect.min.x, rect.min.y - raise}, {rect.max.x, rect.max.y - raise}};
      const bool reconfigures = cell.state == CellState::stop_sign;
      const bool seals = reconfigures && traits_of(seen).seals_logs;
      seals ? draw_stop_sign(content, cell, style.text_size)
            : draw_cell_text(content, cell, text_style, seen.names);
      if (reconfigures && !seals) draw_membership_badge(rect);
      break;
    }
    case CellState::trimmed:
      draw_missing_cell(rect);
      list.AddCircleFilled(middle_of(rect), 2 * scale(), ink.text3);
      break;
    case CellState::snapshot:
      draw_gone_cell(rect, cell.index, true);
      break;
  }
  if (!cell.durable) draw_memory_edge(rect);
  if (style.details && style.shows_future && shows_future_of(seen, cell)) draw_awaited(rect, cell.future, colours);
  if (style.details && cell.changed)
    list.AddRectFilled({rect.min.x - px(3), rect.min.y}, {rect.min.x, rect.max.y}, ink.accent);
  if (!style.lit) return;
  const Rect ring = grown(rect, px(2));
  rounded_rect(list, ring, px(5), 0, ink.accent, line_width(2));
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

float folded_cell_width(LogIndex entries) {
  // Zeros keep the width the same for all counts with as many digits.
  return std::ceil(text_width(Font::regular, 11, std::string(concat(entries).size(), '0') + " entries")) + px(8);
}

void draw_folded_cell(const Rect& rect, LogIndex entries, bool decided) {
  Canvas& list = canvas();
  rounded_rect(list, {rect.min.x + px(3), rect.min.y - px(2)}, {rect.max.x + px(3), rect.max.y - px(3)}, px(4), 0,
               with_alpha(ink.neutral.stroke, 0.5f), px(1));
  draw_frame(rect, ink.neutral, decided, false, 1);
  const ImVec2 c{rect.middle().x, rect.middle().y - (decided ? std::floor(bar_height(rect) / 2) : 0)};
  const char* noun = entries == 1 ? "entry" : "entries";
  if (rect.height() < px(38)) return void(text(list, c, Align::centre, Font::regular, 11, ink.text, concat(entries, " ", noun)));
  text(list, {c.x, c.y - px(8)}, Align::centre, Font::semibold, 14, ink.text, concat(entries));
  text(list, {c.x, c.y + px(6)}, Align::centre, Font::regular, 11, ink.text, noun);
}

}  // namespace paxoscope::ui
