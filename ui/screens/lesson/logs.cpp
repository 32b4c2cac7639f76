// The logs of a lesson: whole, with the command and the term of each entry, and the column of the entry in question lit.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {
namespace {

struct Table {
  float left, top;    ///< of the first cell
  float pitch, cell;  ///< across, device pixels
  float row, height;  ///< down
  LogIndex first, columns;
  Rect at(size_t row_number, LogIndex index) const {
    const ImVec2 min{left + pitch * static_cast<float>(index - first), top + row * static_cast<float>(row_number)};
    return {min, {min.x + cell, min.y + height}};
  }
};

Table make_table(const Rect& area, const LessonLook& look) {
  const LessonSizes& s = look.sizes;
  LogIndex longest = 0;
  for (const ServerView& server : look.seen.servers) longest = std::max(longest, server.log_length);
  const bool wide = look.form == LessonForm::wide, phone = look.form == LessonForm::phone;
  const float heads = px(s.badge * (wide ? 6.6f : 3.7f)), margin = px(phone ? 12 : 0);
  const float room = area.width() - heads - 2 * margin;
  const float narrowest = px(s.cell_words * 1.3f);
  Table table;
  // Room for what comes next, so that the columns stay where they are.
  constexpr LogIndex kMost = 12;  // of a lesson; of a longer log its end is shown
  table.columns = longest > kMost ? (wide ? 10 : 6) : std::max<LogIndex>(longest + 1, wide ? 7 : 5);
  table.pitch = std::min(px(s.pitch.x), std::floor(room / static_cast<float>(table.columns)));
  if (table.pitch < narrowest) table.pitch = narrowest, table.columns = static_cast<LogIndex>(room / narrowest);
  table.first = longest > table.columns ? longest - table.columns + 1 : 1;
  table.cell = table.pitch - std::min(px(s.pitch.x - s.cell.x), table.pitch * 0.12f);
  const auto rows = static_cast<float>(std::max<size_t>(look.seen.servers.size(), 1));
  table.row =
      std::min(px(s.pitch.y), std::floor((area.height() - px(s.header + (look.entry.attempt != 0 ? s.count : 4))) / rows));
  table.height = std::round(table.row * s.cell.y / s.pitch.y);
  const float used = heads + table.pitch * static_cast<float>(table.columns);
  table.left = std::round(area.min.x + heads + (area.width() - used) / 2);
  table.top = area.min.y + px(s.header);
  return table;
}

void draw_column_heads(const Table& table, const Rect& area, const LessonLook& look) {
  const LessonSizes& s = look.sizes;
  const auto rows = static_cast<float>(look.seen.servers.size());
  const float gap = (table.pitch - table.cell) / 2;
  for (LogIndex index = table.first; index < table.first + table.columns; ++index) {
    const Rect cell = table.at(0, index);
    const bool asked = index == look.entry.index;
    if (asked) {
      const float bottom = table.top + table.row * rows + (look.entry.attempt != 0 ? px(s.count) - gap : 0);
      canvas().AddRectFilled({cell.min.x - gap, area.min.y}, {cell.max.x + gap, bottom}, mix(ink.bg0, ink.accent, 0.1f), px(8));
      if (look.entry.attempt != 0)
        text(canvas(), {cell.middle().x, table.top + table.row * rows + px(s.count * 0.42f)}, Align::centre,
             Font::semibold, s.cell_words, ink.text, concat(look.entry.held, " of ", look.seen.servers.size()));
    }
    text(canvas(), {cell.middle().x, area.min.y + px(s.header * 0.45f)}, Align::centre, Font::mono, s.legend,
         asked ? ink.text : ink.text2, concat(index));
  }
}

std::string spoken_log(const ServerView& server, const LessonLook& look) {
  const ProtocolWords& words = look.seen.words;
  std::string spoken;
  for (const LogCell& cell : server.cells)
    spoken += concat(spoken.empty() ? "" : "; ", "index ", cell.index, ": ", cell.label, ", ", look.seen.words.epoch, " ",
                     epoch_label(cell.epoch), ", ", cell.index <= server.decided_index ? words.final : words.stored);
  return spoken.empty() ? "empty" : spoken;
}

void draw_row(Context& context, const Table& table, size_t number, const ServerView& server, LessonLook& look) {
  const LessonSizes& s = look.sizes;
  const Rect first = table.at(number, table.first);
  const float middle = first.middle().y;
  const ImVec2 badge{first.min.x - px(s.badge * (look.form == LessonForm::wide ? 3.8f : 2.2f)), middle};
  const bool down = server.status == ServerStatus::down;
  const float radius = std::min(px(s.badge), table.row / 2);
  down ? dashed_circle(canvas(), badge, radius, ink.line2, px(1.5f), px(4), px(3))
       : canvas().AddCircle(badge, radius, ink.line2, 32, line_width(1.5f));
  if (look.no_stage && !down) {
    const EpochColours colours = colours_of(server.epoch, look.timeline);
    canvas().AddCircleFilled(badge, radius, colours.fill, 32);
    canvas().AddCircle(badge, radius, colours.stroke, 32, line_width(server.role == Role::leader ? 4 : 1.5f));
  }
  text(canvas(), badge, Align::centre, Font::semibold, radius / scale() * 1.12f, down ? ink.text3 : ink.text, server_label(server.id));
  if (look.no_stage) offer_server(context, server, badge, radius, look);
  if (look.form == LessonForm::wide && server.role == Role::leader && !down)
    crown(canvas(), {badge.x - px(28), middle + px(1)}, px(21), colours_of(server.epoch, look.timeline).stroke, true);
  size_t at = 0;
  for (LogIndex index = table.first; index < table.first + table.columns; ++index) {
    const Rect cell = table.at(number, index);
    while (at < server.cells.size() && server.cells[at].index < index) ++at;
    if (at < server.cells.size() && server.cells[at].index == index) {
      draw_entry(cell, server.cells[at], index <= server.decided_index, look, true);
      look.drawn.replaced |= server.cells[at].will_be_overwritten && !look.hides;
    } else {
      rounded_rect(canvas(), cell, px(4), 0, index == look.entry.index ? ink.line2 : ink.line, px(1));
    }
  }
  context.semantics.add(concat("log ", server.id), SemanticRole::text, server_label(server.id) + "'s log",
                        spoken_log(server, look), {badge.x - px(s.badge), first.min.y},
                        table.at(number, table.first + table.columns - 1).max);
}

/// One line that steps down behind every row's last final entry.
void draw_boundary(const Table& table, LessonLook& look) {
  const float gap = (table.pitch - table.cell) / 2, half = line_width(2) / 2;
  const auto knows = [](const ServerView& server) { return server.decided_index > 0; };
  if (std::none_of(look.seen.servers.begin(), look.seen.servers.end(), knows)) return;
  float last = -1;
  for (size_t i = 0; i < look.seen.servers.size(); ++i) {
    const LogIndex final = look.seen.servers[i].decided_index;
    const float x =
        final < table.first ? table.left - gap : table.at(i, std::min(final, table.first + table.columns - 1)).max.x + gap;
    const float top = table.top + table.row * static_cast<float>(i) - px(4), bottom = top + table.row;
    if (last >= 0 && last != x)
      canvas().AddRectFilled({std::min(last, x) - half, top - half}, {std::max(last, x) + half, top + half}, ink.text);
    canvas().AddRectFilled({x - half, top}, {x + half, bottom}, ink.text);
    last = x;
    look.drawn.boundary = true;
  }
}

}  // namespace

void draw_entry(const Rect& rect, const LogCell& cell, bool final, const LessonLook& look, bool with_term) {
  const LessonSizes& s = look.sizes;
  Canvas& list = canvas();
  const EpochColours colours = colours_of(cell.epoch, look.timeline);
  const float weight = line_width(2 * px(s.held.y) / px(34)), radius = px(rect.height() > px(40) ? 6 : 4);
  if (final) {
    list.AddRectFilled(rect.min, rect.max, colours.fill, radius);
    const float edge = std::max(px(1), std::round(rect.height() * 0.03f));
    list.AddRectFilled({rect.min.x + px(4), rect.max.y - edge - weight}, {rect.max.x - px(4), rect.max.y - edge},
                       colours.stroke);
  } else if (cell.will_be_overwritten && !look.hides) {
    rounded_rect(list, rect, radius, ink.bg0, 0, 0);
    hatch(list, rect, with_alpha(colours.stroke, 0.35f), px(7));
    dashed_rect(list, rect, radius, colours.stroke, weight, px(5), px(4));
  } else {
    rounded_rect(list, rect, radius, ink.bg0, colours.stroke, weight);
  }
  const float middle = rect.middle().y - (final ? px(1) : 0), centre = rect.middle().x;
  const std::string label = cell.label, term = epoch_label(cell.epoch);
  if (!with_term) {
    const float most = rect.width() - px(6), width = text_width(Font::mono, s.words, label);
    text(list, {centre, middle}, Align::centre, Font::mono, s.words * std::min(1.0f, most / width), ink.text, label);
    return;
  }
  // The label gives way to the term, down to where it cannot be read.
  const float most = std::min(s.cell_words, rect.height() / scale() * 0.58f);
  const float small = most * 0.82f, term_width = text_width(Font::mono, small, term);
  for (const float size : {most, most * 0.85f, most * 0.72f}) {
    const float width = text_width(Font::mono, size, label),
                gap = std::min(px(most * 0.5f), (rect.width() - width - term_width) / 3);
    if (gap < px(3)) continue;
    text(list, {rect.min.x + gap, middle}, Align::left, Font::mono, small, final ? ink.body : ink.text2, term);
    text(list, {rect.min.x + (rect.width() + gap + term_width) / 2, middle}, Align::centre, Font::mono, size, ink.text, label);
    return;
  }
  const float room = rect.width() - px(6), width = text_width(Font::mono, most, term);
  text(list, {centre, middle}, Align::centre, Font::mono, most * std::min(1.0f, room / width), ink.text, term);
}

void draw_lesson_logs(Context& context, const Rect& area, LessonLook& look) {
  const Table table = make_table(area, look);
  draw_column_heads(table, area, look);
  for (size_t i = 0; i < look.seen.servers.size(); ++i) {
    const ServerView& server = look.seen.servers[i];
    look.drawn.final |= server.decided_index > 0;
    look.drawn.stored |= server.log_length > server.decided_index;
    look.drawn.term |= server.log_length > 0;
    draw_row(context, table, i, server, look);
  }
  draw_boundary(table, look);
}

}  // namespace paxoscope::ui
