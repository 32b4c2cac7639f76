#include "ui/views/tools/compare.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/run.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/log_cells.h"
#include "ui/views/logs/proposals.h"
#include "view/difference.h"

namespace paxoscope::ui {
namespace {

constexpr float kCompareHead = 60, kCompareRow = 24, kLetter = 44, kCellPitch = 76, kStop = 124;

Scroll& compare_scroll(const Context& context) { return context.memory.of<Scroll>("compare"); }

/// Where the columns stand: names, the marked moment, the present one.
struct CompareColumns {
  explicit CompareColumns(const Rect& body) {
    const float free = body.width() - px(kLetter + 16);
    name = body.min.x + px(kLetter);
    then = name + std::floor(free * 0.34f);
    now = then + std::floor(free * 0.33f);
    end = body.max.x - px(16);
  }
  float name, then, now, end;
};

std::string moment_words(const std::string& branch, const Observation& seen) {
  return concat(branch, ", event ", seen.event.number, ", ", time_label(seen.time_us));
}

std::string present_words(const Frame& frame) {
  return moment_words(frame.run != nullptr ? frame.run->branches()[frame.run->branches().current()].name : "now", *frame.compared);
}

void draw_head(Context& context, const Rect& body, const CompareColumns& columns) {
  const Frame& frame = context.frame;
  const float middle = body.min.y + px(kCompareHead / 2), half = px(phone() ? 22 : 14), left = body.min.x + px(16);
  const std::string then = moment_words(frame.marked->branch, frame.marked->seen), now = present_words(frame);
  const Rect stop{{columns.end - px(kStop), middle - half}, {columns.end, middle + half}};
  elided_text({left, middle - px(10)}, Font::regular, 12, ink.text2, "Marked: " + then, stop.min.x - left - px(8));
  elided_text({left, middle + px(10)}, Font::semibold, 12, ink.text, "Now: " + now, stop.min.x - left - px(8));
  context.semantics.add("compared moments", SemanticRole::heading, "Compared: " + then, "with " + now, body.min,
                        {stop.min.x, body.min.y + px(kCompareHead)});
  if (button(context, "stop comparing", stop, ButtonStyle::outline, "Stop comparing", "Stop comparing", nullptr))
    ask(context, cmd::Unmark{});
  hairline(canvas(), {body.min.x, body.min.y + px(kCompareHead)}, {body.max.x, body.min.y + px(kCompareHead)}, ink.line);
}

void draw_row(Context& context, const CompareColumns& columns, float top, const Difference& one, bool first_of_server) {
  const float middle = top + px(kCompareRow / 2);
  if (first_of_server && one.server != 0) server_badge(&canvas(), columns.name - px(28), middle, server_name(context.frame.observation, one.server));
  elided_text({columns.name, middle}, Font::regular, 13, ink.text2, one.name, columns.then - columns.name - px(12));
  elided_text({columns.then, middle}, Font::mono, 12, ink.text2, one.then, columns.now - columns.then - px(12));
  canvas().AddRectFilled({columns.now - px(8), top + px(4)}, {columns.now - px(6), top + px(kCompareRow - 4)}, ink.accent);
  elided_text({columns.now, middle}, Font::mono, 12, ink.text, one.now, columns.end - columns.now);
  const std::string whose = one.server == 0 ? one.name : concat(server_name(context.frame.observation, one.server), ": ", one.name);
  const Rect seen = compare_scroll(context).clipped({{columns.name, top}, {columns.end, top + px(kCompareRow)}});
  context.semantics.add("differs " + whose, SemanticRole::text, whose, concat(one.then, ", now ", one.now), seen);
}

/// One log over the other, the entries of one index in one column; those that differ have the bar of a change.
float draw_log_rows(Context& context, const CompareColumns& columns, float top, const ServerView& then, const ServerView& now) {
  const LogDifference range = log_difference(then, now);
  if (range.first == 0) return 0;
  const float x0 = columns.name + px(88);
  const auto fit = static_cast<LogIndex>(std::max((columns.end - x0) / px(kCellPitch), 1.0f));
  const LogIndex last = std::min(range.last, range.first + fit - 1);
  const float pitch = px(28);
  std::string spoken;
  for (LogIndex index = range.first; index <= last; ++index) {
    const float x = x0 + px(kCellPitch) * static_cast<float>(index - range.first);
    text(canvas(), {x + px(36), top + px(8)}, Align::centre, Font::mono, 11, ink.text2, std::to_string(index));
    const LogCell* cells[] = {cell_at(then, index), cell_at(now, index)};
    const bool different = differs(cells[0], cells[1]);
    if (different) append_item(spoken, ", ", index);
    for (int side = 0; side < 2; ++side) {
      const float y = top + px(18) + pitch * static_cast<float>(side);
      const Rect rect{{x, y}, {x + px(72), y + px(24)}};
      if (cells[side] == nullptr) {
        draw_missing_cell(rect);
        continue;
      }
      LogCell cell = *cells[side];
      cell.changed = different && side == 1;
      draw_log_cell(context, rect, cell, cell.state == CellState::decided);
    }
  }
  for (int side = 0; side < 2; ++side)
    text({columns.name, top + px(30) + pitch * static_cast<float>(side)}, Font::regular, 13,
         side == 0 ? ink.text2 : ink.text, side == 0 ? "Marked log" : "Current log");
  if (last < range.last) spoken += concat(", and up to ", range.last);
  const Rect seen = compare_scroll(context).clipped({{columns.name, top}, {columns.end, top + px(18) + 2 * pitch}});
  const std::string whose = server_name(context.frame.observation, now.id) + "'s log";
  context.semantics.add("differs " + whose, SemanticRole::text, whose, "differs at index " + spoken, seen);
  return px(18) + 2 * pitch + px(4);
}

float draw_server(Context& context, const CompareColumns& columns, float top, const std::vector<Difference>& all, ServerId id) {
  const Frame& frame = context.frame;
  float y = top;
  for (const Difference& one : all) {
    if (one.server != id) continue;
    draw_row(context, columns, y, one, y == top);
    y += px(kCompareRow);
  }
  const ServerView* then = server_of(frame.marked->seen, id);
  const ServerView* now = server_of(*frame.compared, id);
  if (then != nullptr && now != nullptr) {
    const float used = draw_log_rows(context, columns, y, *then, *now);
    if (used > 0 && y == top) server_badge(&canvas(), columns.name - px(28), y + px(30), server_name(context.frame.observation, id));
    y += used;
  }
  if (y == top) return 0;
  hairline(canvas(), {columns.name, y + px(4)}, {columns.end, y + px(4)}, ink.line);
  return y - top + px(8);
}

}  // namespace

void draw_compare(Context& context, const Rect& area) {
  const Frame& frame = context.frame;
  if (frame.marked == nullptr || frame.compared == nullptr) {
    const Rect mark = around({std::round(area.middle().x), std::min(std::round(area.middle().y) + px(80), area.max.y - px(30))}, px(80), px(phone() ? 22 : 16));
    draw_nothing_yet(context, {area.min, {area.max.x, mark.min.y}}, "No moment is marked",
                     "Mark a moment, then step or switch branches to see what differs from it.");
    if (button(context, "mark moment", mark, ButtonStyle::primary, "Mark this moment", "Mark this moment", nullptr)) ask(context, cmd::MarkMoment{});
    return;
  }
  const CompareColumns columns(area);
  draw_head(context, area, columns);
  const std::vector<Difference> all = differences(frame.marked->seen, *frame.compared);
  Scroll& rows = compare_scroll(context);
  rows.begin(context, {{area.min.x, area.min.y + px(kCompareHead + 1)}, area.max});
  const float start = rows.top() + px(4);
  float y = start;
  for (const ServerView& server : frame.compared->servers) y += draw_server(context, columns, y, all, server.id);
  y += draw_server(context, columns, y, all, 0);
  if (y == start) {
    const char* const words = "No differences. Step, drag the timeline or switch branches to see what differs from the marked "
                              "moment. Press Esc to stop comparing.";
    y += paragraph(&canvas(), {columns.name, y + px(8)}, columns.end - columns.name, 13, 20, ink.text2, words) + px(16);
    context.semantics.add("nothing differs", SemanticRole::text, "No differences", "", {columns.name, start}, {columns.end, y});
  }
  rows.end(y - rows.top());
}

}  // namespace paxoscope::ui
