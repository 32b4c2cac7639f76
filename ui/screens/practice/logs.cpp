// The logs of a question, large enough to compare terms.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {
namespace {

struct Grid {
  float badge, left, top;     ///< middle of the badges; corner of the first cell
  ImVec2 pitch, cell;
  float options;              ///< where they begin; 0: there are none
  LogIndex columns;
};

Grid make_grid(const Rect& area, const LessonLook& look, const Sheet& sheet) {
  const bool wide = look.form == LessonForm::wide || look.form == LessonForm::low, rows = sheet.question.several;
  const auto servers = static_cast<float>(look.seen.servers.size());
  LogIndex longest = 3;
  for (const ServerView& server : look.seen.servers) longest = std::max(longest, server.log_length);
  Grid grid;
  const float head = px(wide ? 36 : 24), badge = px(wide ? 44 : 34);
  const float side = !rows ? 0 : !wide ? px(sheet.open ? 60 : 108) : sheet.open ? px(208) : px(152) + px(28) * servers;
  grid.columns = longest;
  grid.badge = area.min.x + badge / 2;
  grid.left = area.min.x + badge + px(wide ? 24 : 8);
  grid.pitch.x = std::min(px(120), std::floor((area.max.x - side - grid.left) / static_cast<float>(longest)));
  grid.pitch.y = std::min(px(wide ? 92 : 48), std::floor((area.height() - head) / servers));
  grid.cell = {grid.pitch.x - std::min(px(12), grid.pitch.x * 0.1f), std::min(px(64), std::round(grid.pitch.y * 0.74f))};
  grid.top = area.min.y + head;
  grid.options = rows ? grid.left + grid.pitch.x * static_cast<float>(longest) + px(wide ? 24 : 8) : 0;
  return grid;
}

void draw_cell(const Rect& rect, const LogCell& cell, bool final, const LessonLook& look) {
  Canvas& list = canvas();
  const EpochColours colours = colours_of(cell.epoch, look.timeline);
  const float middle = (rect.min.y + rect.max.y) / 2, centre = (rect.min.x + rect.max.x) / 2, height = rect.height() / scale();
  rounded_rect(list, rect.min, rect.max, px(6), final ? colours.fill : ink.bg0, final ? 0 : colours.stroke, line_width(2.5f));
  if (final) list.AddRectFilled({rect.min.x + px(6), rect.max.y - px(6)}, {rect.max.x - px(6), rect.max.y - px(3)}, colours.stroke);
  // Entries have names that questions ask for: below the term, or beside it where a row is low.
  const std::string term = epoch_label(cell.epoch);
  const float name = text_width(Font::mono, 13, cell.label), beside = text_width(Font::mono, 16, term) + px(8) + name;
  const bool below = height >= 46 && name < rect.width() - px(6);
  if (below) {
    text(list, {centre, middle - px(height * 0.14f)}, Align::centre, Font::mono, std::min(26.0f, height * 0.42f), ink.text, term);
    text(list, {centre, middle + px(height * 0.22f)}, Align::centre, Font::mono, 13, ink.body, cell.label);
  } else if (beside < rect.width() - px(9)) {
    text(list, {centre - beside / 2, middle}, Align::left, Font::mono, 16, ink.text, term);
    text(list, {centre + beside / 2, middle}, Align::right, Font::mono, 13, ink.body, cell.label);
  } else {
    text(list, {centre, middle}, Align::centre, Font::mono, std::min(26.0f, height * 0.6f), ink.text, term);
  }
}

void draw_tick(const Rect& box, bool on) {
  rounded_rect(canvas(), box.min, box.max, px(5), on ? ink.accent : 0, on ? 0 : ink.line2, px(1.5f));
  if (on) tick(canvas(), {(box.min.x + box.max.x) / 2, (box.min.y + box.max.y) / 2}, ink.on_accent, box.width() * 0.24f, px(3));
}

/// A row to tick. True: it was pressed.
bool draw_open(Context& context, const Grid& grid, float middle, float right, size_t number, const LessonLook& look, const Sheet& sheet) {
  const bool wide = look.form == LessonForm::wide || look.form == LessonForm::low, on = sheet.ticked[number];
  const Rect row{{grid.options, middle - std::min(px(30), grid.pitch.y * 0.44f)},
                 {wide ? std::min(right, grid.options + px(200)) : right, middle + std::min(px(30), grid.pitch.y * 0.44f)}};
  const std::string words = sheet.question.options[number].words + " can win";
  rounded_rect(canvas(), row.min, row.max, px(8), on ? mix(ink.bg0, ink.accent, 0.16f) : hovered(row) ? ink.bg2 : 0, on ? ink.accent : ink.line2,
               px(on ? 2.0f : 1.0f));
  const float half = std::min(px(16), row.height() * 0.3f), x = wide ? row.min.x + px(18) + half : (row.min.x + row.max.x) / 2;
  draw_tick(around({x, middle}, half, half), on);
  if (wide) text(canvas(), {x + half + px(14), middle}, Align::left, Font::semibold, 18, ink.text, words);
  return hot_area(context, concat("option ", number), row, words, on ? "selected" : "not selected", SemanticRole::button, on, 8);
}

/// What was ticked, whether that is right, and who votes for it.
void draw_votes(Context& context, const Grid& grid, float middle, float right, size_t number, const LessonLook& look, const Sheet& sheet) {
  const exam::Option& option = sheet.question.options[number];
  const ServerSet votes = sheet.question.proofs[option.proof].votes;
  const bool wide = look.form == LessonForm::wide || look.form == LessonForm::low, on = sheet.ticked[number], good = on == option.right;
  const float half = px(wide ? 15 : 11);
  float x = grid.options + half;
  draw_tick(around({x, middle}, half, half), on);
  // On the box's corner: the mark judges the tick, not the server.
  const ImVec2 corner{x + half, middle - half + px(3)};
  canvas().AddCircleFilled(corner, px(9), mix(ink.bg0, good ? ink.ok : ink.danger, 0.28f), 24);
  good ? tick(canvas(), corner, ink.ok) : cross(canvas(), corner, px(3.5f), ink.danger, px(1.8f));
  x += half + px(wide ? 48 : 34);
  const EpochColours colours = ink.epochs[0];
  std::string voters;
  for (const ServerId id : servers_in(votes)) voters += (voters.empty() ? "" : ", ") + server_label(id);
  for (const ServerView& server : look.seen.servers) {
    if (!wide || server.status != ServerStatus::up) continue;
    const bool gives = contains(votes, server.id);
    canvas().AddCircleFilled({x, middle}, px(12), gives ? colours.fill : ink.bg0, 24);
    canvas().AddCircle({x, middle}, px(12), gives ? colours.stroke : ink.line2, 24, px(1.2f));
    text(canvas(), {x, middle}, Align::centre, Font::semibold, 12, gives ? ink.text : ink.text3, server_label(server.id));
    x += px(28);
  }
  const float words = text(canvas(), {x, middle}, Align::left, Font::semibold, wide ? 18 : 16, ink.text, concat(count_of(votes)));
  if (option.right && x + words + px(34) < right + px(12)) crown(canvas(), {x + words + px(20), middle + px(1)}, px(24), colours.stroke, true);
  context.semantics.add(concat("option ", number), SemanticRole::text, concat(option.words, option.right ? " can win" : " cannot win"),
                        concat("would get votes from ", voters, "; you said ", on ? "it can" : "it cannot"), {grid.options, middle - half},
                        {right, middle + half});
}

}  // namespace

std::optional<size_t> draw_exam_logs(Context& context, const Rect& area, LessonLook& look, const Sheet& sheet) {
  const Grid grid = make_grid(area, look, sheet);
  const bool wide = look.form == LessonForm::wide || look.form == LessonForm::low;
  const float heads = area.min.y + px(wide ? 14 : 10);
  for (LogIndex index = 1; index <= grid.columns; ++index)
    text(canvas(), {grid.left + grid.pitch.x * static_cast<float>(index - 1) + grid.cell.x / 2, heads}, Align::centre, Font::mono, 14, ink.text2,
         concat(index));
  if (grid.options > 0 && wide && sheet.open) text(canvas(), {grid.options, heads}, Align::left, Font::semibold, 15, ink.text, "Select all that apply");
  if (grid.options > 0 && wide && !sheet.open) {
    text(canvas(), {grid.options, heads}, Align::left, Font::semibold, 15, ink.text, "You");
    text(canvas(), {grid.options + px(66), heads}, Align::left, Font::semibold, 15, ink.text,
         concat("Would vote (", look.seen.servers.size() / 2 + 1, " needed)"));
  }
  if (grid.options > 0 && !wide)
    text(canvas(), {area.max.x, heads}, Align::right, Font::semibold, 12, ink.text,
         sheet.open ? "can win" : concat("votes (need ", look.seen.servers.size() / 2 + 1, ")"));
  std::optional<size_t> pressed;
  for (size_t i = 0; i < look.seen.servers.size(); ++i) {
    const ServerView& server = look.seen.servers[i];
    const float top = grid.top + grid.pitch.y * static_cast<float>(i), middle = std::round(top + grid.cell.y / 2);
    const bool down = server.status == ServerStatus::down, hidden = sheet.open && sheet.question.hidden == server.id;
    const float radius = std::min(px(wide ? 22 : 15), grid.cell.y * 0.46f);
    down ? dashed_circle(canvas(), {grid.badge, middle}, radius, ink.line2, px(1.5f), px(4), px(3))
         : canvas().AddCircle({grid.badge, middle}, radius, ink.line2, 32, line_width(1.5f));
    text(canvas(), {grid.badge, middle}, Align::centre, Font::semibold, wide ? 17 : 14, down ? ink.text3 : ink.text, server_label(server.id));
    std::string spoken;
    size_t next = 0;
    if (hidden) text({grid.left, middle}, Font::regular, 14, ink.text2, "hidden (length unknown)");
    for (LogIndex index = 1; index <= grid.columns && !hidden; ++index) {
      const ImVec2 min{grid.left + grid.pitch.x * static_cast<float>(index - 1), top};
      const Rect rect{min, {min.x + grid.cell.x, min.y + grid.cell.y}};
      if (next < server.cells.size() && server.cells[next].index == index) {
        const LogCell& cell = server.cells[next++];
        draw_cell(rect, cell, index <= server.decided_index, look);
        spoken += concat(spoken.empty() ? "" : ", ", "term ", epoch_label(cell.epoch), " ", cell.label, index <= server.decided_index ? " committed" : "");
      } else {
        rounded_rect(canvas(), rect.min, rect.max, px(6), 0, ink.line, px(1));
      }
    }
    context.semantics.add(concat("log ", server.id), SemanticRole::text, server_label(server.id) + "'s log", hidden ? "hidden" : spoken.empty() ? "empty" : spoken,
                          {grid.badge - radius, top}, {grid.left + grid.pitch.x * static_cast<float>(grid.columns), top + grid.cell.y});
    if (grid.options <= 0) continue;
    if (down) text(canvas(), {grid.options, middle}, Align::left, Font::semibold, wide ? 17 : 13, ink.text3, "down");
    for (size_t option = 0; option < sheet.question.options.size(); ++option) {
      if (sheet.question.options[option].server != server.id) continue;
      if (!sheet.open) draw_votes(context, grid, middle, area.max.x, option, look, sheet);
      else if (draw_open(context, grid, middle, area.max.x, option, look, sheet)) pressed = option;
    }
  }
  return pressed;
}

}  // namespace paxoscope::ui
