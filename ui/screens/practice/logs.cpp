// The logs of a question, large enough to compare terms.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

/// The column to the right of the logs in which servers are ticked.
struct Grid {
  float options;  ///< where it begins
  float pitch;    ///< of its rows
};

LogStyle question_log_style(const LessonLook& look, const Sheet& sheet) {
  const bool wide = look.form == LessonForm::wide || look.form == LessonForm::low;
  const auto servers = static_cast<float>(look.seen.servers.size());
  LogStyle style = teaching_log_style(look.seen, wide ? 18 : 14);
  style.pitch = {120, wide ? 92.0f : 48.0f};
  style.cell_height = wide ? 66 : 38;
  style.cell.large_epoch = true;
  style.cell.shows_overwritten = false;
  style.header = wide ? 30 : 22;
  style.index_size = 14;
  style.badge_radius = wide ? 22 : 15;
  style.head_width = wide ? 72 : 46;
  style.right_margin = !sheet.question.several ? 0 : !wide ? (sheet.open ? 60 : 108) : sheet.open ? 208 : 152 + 28 * servers;
  style.columns = static_cast<uint32_t>(std::max<LogIndex>(longest_log(look.seen), 3));
  style.centred = style.decided_line = false;
  style.hidden_server = sheet.open ? sheet.question.hidden : 0;
  style.describe = [hidden = style.hidden_server, epoch = look.seen.words.epoch,
                    is_whole = accepts_whole_logs(look.seen)](const ServerView& server) {
    std::string spoken;
    for (const LogCell& cell : server.cells)
      append_item(spoken, ", ", is_whole ? "" : concat(epoch, " ", epoch_label(cell.epoch), " "), cell.label,
                  cell.index > server.decided_index ? ""
                  : is_whole                        ? " decided"
                                                    : " committed");
    return server.id == hidden ? "hidden" : spoken.empty() ? "empty" : spoken;
  };
  return style;
}

void draw_tick(const Rect& box, bool on) {
  rounded_rect(canvas(), box.min, box.max, px(5), on ? ink.accent : 0, on ? 0 : ink.line2, px(1.5f));
  if (on) tick(canvas(), {(box.min.x + box.max.x) / 2, (box.min.y + box.max.y) / 2}, ink.on_accent, box.width() * 0.24f, px(3));
}

/// A row to tick. True: it was pressed.
bool draw_open(Context& context, const Grid& grid, float middle, float right, size_t number, const LessonLook& look, const Sheet& sheet) {
  const bool wide = look.form == LessonForm::wide || look.form == LessonForm::low, on = sheet.ticked[number];
  const Rect row{{grid.options, middle - std::min(px(30), grid.pitch * 0.44f)},
                 {wide ? std::min(right, grid.options + px(200)) : right, middle + std::min(px(30), grid.pitch * 0.44f)}};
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
  const std::string voters = labels_of(votes);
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
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const LogStyle style = question_log_style(look, sheet);
  const LogGrid logs = lay_out_logs(of_look, area, style);
  draw_log_view(of_look, logs, style);
  look.drawn.add_logs(look.seen, false);
  look.drawn.remove(Symbol::decided_line);
  if (!sheet.question.several) return {};
  const bool wide = look.form == LessonForm::wide || look.form == LessonForm::low;
  const Grid grid{logs.right() + px(wide ? 28 : 10), logs.row_height};
  const float heads = area.min.y + px(style.header / 2);
  if (wide && sheet.open) text(canvas(), {grid.options, heads}, Align::left, Font::semibold, 15, ink.text, "Select all that apply");
  if (wide && !sheet.open) {
    text(canvas(), {grid.options, heads}, Align::left, Font::semibold, 15, ink.text, "You");
    text(canvas(), {grid.options + px(66), heads}, Align::left, Font::semibold, 15, ink.text,
         concat("Would vote (", look.seen.servers.size() / 2 + 1, " needed)"));
  }
  if (!wide)
    text(canvas(), {area.max.x, heads}, Align::right, Font::semibold, 12, ink.text,
         sheet.open ? "can win" : concat("votes (need ", look.seen.servers.size() / 2 + 1, ")"));
  std::optional<size_t> pressed;
  for (size_t i = 0; i < look.seen.servers.size(); ++i) {
    const ServerView& server = look.seen.servers[i];
    const float middle = std::round(logs.badge(i).y);
    const bool down = server.status == ServerStatus::down;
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
