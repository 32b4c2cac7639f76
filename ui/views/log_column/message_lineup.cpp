#include "ui/views/log_column/message_lineup.h"

#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "engine/recording/recording.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/tested_frame.h"
#include "view/difference.h"
#include "view/lookup.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

struct LineupComparison {
  std::optional<bool> matches = {};  ///< Unset if the logs that are shown cannot tell.
  std::string words = {};
};

/// Compares the terms in the message with those in its receiver's log, as it stands at the frame's event.
LineupComparison compare_lineup(const Observation& seen, const LinedUpMessage& message) {
  const MessageContents& contents = message.contents;
  const ServerView* receiver = server_of(seen, message.arrow->to);
  const std::string log = server_name(seen, message.arrow->to) + "'s log";
  LineupComparison unknown{{},
                           contents.entries.empty()
                               ? concat("no entries, after index ", contents.first - 1)
                               : entry_range_text(contents.first, contents.entries.size())};
  if (receiver == nullptr || receiver->inferred) return unknown;
  for (LogIndex index = message.first(); index <= message.last(); ++index) {
    if (receiver->log_length == 0) return {{}, log + " is empty"};
    if (index > receiver->log_length) return {{}, concat(log, " ends at index ", receiver->log_length)};
    const LogCell* own = cell_at(*receiver, index);
    const Epoch& term =
        index < contents.first ? contents.previous : contents.entries[index - contents.first].epoch;
    if (own == nullptr || !own->epoch || !term) return unknown;
    if (own->epoch.number != term.number) return {false, concat("conflicts with ", log, " at index ", index)};
  }
  return {true, "matches " + log};
}

/// Draws a bracket that opens upwards, under the columns from `left` to `right`.
void draw_lineup_bracket(float left, float right, float y, ImU32 colour) {
  const ImVec2 points[] = {{left, y - px(4)}, {left, y}, {right, y}, {right, y - px(4)}};
  canvas().AddPolyline(points, 4, colour, ImDrawFlags_None, line_width(1.5f));
}

/// Draws the entry that the message expects before its own, of which it has only the term.
void draw_previous_entry(const Observation& seen, const Rect& rect, const Epoch& term) {
  const float middle = rect.middle().y;
  register_label(rect, "prev");
  dashed_rect(canvas(), rect, px(4), ink.text3, line_width(1), 4 * scale(), 3 * scale());
  elided_text({rect.middle().x, middle - px(7)}, Font::semibold, 16, ink.text2, epoch_name(seen, term),
              rect.width(), Align::centre);
  text(canvas(), {rect.middle().x, middle + px(10)}, Align::centre, Font::regular, 11, ink.text2, "prev");
}

void draw_lineup_caption(const LineupComparison& comparison, ImVec2 centre, const Rect& bounds) {
  const float mark = px(comparison.matches ? 18 : 0),
              width = text_width(Font::regular, 13, comparison.words) + mark;
  const float left = std::round(std::max(std::min(centre.x - width / 2, bounds.max.x - width), bounds.min.x));
  if (comparison.matches == true) tick(canvas(), {left + px(6), centre.y}, ink.ok);
  if (comparison.matches == false)
    cross(canvas(), {left + px(6), centre.y}, px(3.5f), ink.danger, line_width(1.5f));
  text({left + mark, centre.y}, Font::regular, 13, ink.body, comparison.words);
}

}  // namespace

std::optional<LinedUpMessage> lined_up_message(const Frame& frame) {
  uint64_t id = story_message(frame);
  if (id == 0) return {};
  MessageContents contents = frame.recording->contents(id);
  if (contents.first == 0 && contents.reply_to != 0) {
    id = contents.reply_to;
    contents = frame.recording->contents(id);
  }
  if (contents.first == 0 || (contents.first == 1 && contents.entries.empty())) return {};
  return LinedUpMessage{frame.timeline.arrow(id), std::move(contents)};
}

void draw_message_lineup(Context& context, const LogGrid& grid, const LinedUpMessage& message,
                         const CellStyle& style, float room) {
  const Observation& seen = context.frame.observation;
  const LogIndex first = std::max(message.first(), grid.first), last = std::min(message.last(), grid.last());
  if (first > last) return;
  const float left = grid.column_x(first), right = grid.column_x(last) + grid.cell_width;
  const LineupComparison comparison = compare_lineup(seen, message);
  const std::string title =
      concat(message.arrow->held ? "The late " : "", message.arrow->name, " from ",
             server_name(seen, message.arrow->from), " to ", server_name(seen, message.arrow->to));
  if (room < px(kLineupHeight)) {
    for (size_t row = 0; row < grid.servers.size(); ++row) {
      if (grid.servers[row]->id != message.arrow->to) continue;
      const Rect range{grid.cell(row, first).min, grid.cell(row, last).max};
      draw_lineup_bracket(left - px(1), right + px(1), range.max.y + px(4), ink.accent);
      context.semantics.add("message lineup", SemanticRole::text, title, comparison.words, range);
    }
    return;
  }
  const Rect place{{grid.area.min.x + px(16), grid.bottom() + px(2)},
                   {grid.area.max.x - px(16), grid.bottom() + px(kLineupHeight)}};
  hairline(canvas(), place.min, {place.max.x, place.min.y}, ink.line);
  elided_text({place.min.x, place.min.y + px(14)}, Font::semibold, 13, ink.text, title, place.width());
  const float top = place.min.y + px(28), bottom = top + px(40);
  for (LogIndex index = first; index <= last; ++index) {
    const Rect rect{{grid.column_x(index), top}, {grid.column_x(index) + grid.cell_width, bottom}};
    if (index < message.contents.first)
      draw_previous_entry(seen, rect, message.contents.previous);
    else
      draw_log_cell(context, rect, message.contents.entries[index - message.contents.first], false, style);
  }
  draw_lineup_bracket(left, right, bottom + px(7), ink.text3);
  draw_lineup_caption(comparison, {(left + right) / 2, bottom + px(18)}, place);
  context.semantics.add("message lineup", SemanticRole::text, title, comparison.words, place);
}

}  // namespace paxoscope::ui
