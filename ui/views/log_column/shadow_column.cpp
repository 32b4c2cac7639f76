#include "ui/views/log_column/shadow_column.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/log_column/future_selection.h"
#include "ui/views/logs/proposals.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

/// Returns the width of a chip that shares a cell with its entry's command.
float inline_chip_width(const Observation& seen, const ShadowEntry& entry) {
  return std::ceil(text_width(Font::mono, 11, shadow_entry_name(seen.names, entry))) + px(6);
}

}  // namespace

GridShadows::GridShadows(Context& context, bool banded, float text_size)
    : context_(context),
      selected_(selected_life(context.frame.observation, context.selection)),
      banded_(banded),
      text_size_(text_size) {
  const Observation& seen = context.frame.observation;
  for (const ServerView& server : seen.servers) {
    const std::vector<UnplacedEntry> entries = unplaced_entries(seen, server, selected_);
    most_unplaced_ = std::max<uint64_t>(most_unplaced_, entries.size() + unlisted_pending(server));
    for (const UnplacedEntry& entry : entries) any_cancelled_ |= entry.cancelled;
  }
}

void GridShadows::draw_band(const ServerView& server, const LogCell& cell, const Rect& band) const {
  if (cell.index <= std::max(server.trimmed_to, server.snapshot_to)) return;
  if (cell.fetched_from != 0) {
    // A narrow cell has lost its command, and names the donor itself.
    if (band.width() >= px(64))
      text(canvas(), band.middle(), Align::centre, Font::semibold, 12, ink.text,
           "from " + server_name(context_.frame.observation, cell.fetched_from));
    return;
  }
  draw_shadow_band(context_.frame.observation, band, cell, selected_, text_size_);
  if (!cell.shadow) return;
  const std::string words =
      concat("Proposer ", server_name(context_.frame.observation, cell.shadow.proposer), ", counter ",
             cell.shadow.counter, ", ballot ", epoch_name(context_.frame.observation, cell.shadow.ballot),
             ", low-water mark ", cell.low_water_mark, cell.cleaned_up ? "; cleaned up" : "");
  offer(concat("shadow ", server.id, " ", cell.index), band,
        concat(shadow_entry_name(context_.frame.observation.names, cell.shadow), " at index ", cell.index,
               " on ", server_name(context_.frame.observation, server.id)),
        words, cell.attempt_id);
  if (hovered(band)) tooltip(words);
}

void GridShadows::adjust_cell(const LogCell& cell, Rect& rect, CellStyle& style) const {
  style.shows_future = !banded_;  // A click on the band shows the future instead.
  if (!cell.shadow) return;
  if (hovered(rect)) hand_cursor();
  if (clicked(rect)) show_future(context_, cell.attempt_id);
  if (banded_) {
    // The band has the highlight of the selected future.
    style.lit = context_.selection.hovered == proposal_item(cell.attempt_id, 0);
    return;
  }
  if (!belongs_to(cell.shadow, selected_)) return;
  const float width = inline_chip_width(context_.frame.observation, cell.shadow);
  style.lit = rect.width() < width + px(32);
  if (style.lit) return;
  draw_shadow_chip(context_.frame.observation, {rect.min, {rect.min.x + width, rect.max.y}}, cell.shadow,
                   {11, true});
  rect.min.x += width + px(3);
  style.command_first = true;
}

void GridShadows::draw_unplaced(const LogGrid& grid, float left, float slot_width, size_t slots) const {
  const Observation& seen = context_.frame.observation;
  const float pitch = slot_width + px(6), width = pitch * static_cast<float>(slots) - px(6);
  constexpr char kHeading[] = "Not in the log";
  const float size = fitting_size(Font::regular, text_size_, 11, kHeading, width + px(4));
  const float header = grid.top - (grid.global_row ? grid.row_height : 0);
  text(canvas(), {left + width / 2, (grid.area.min.y + header) / 2}, Align::centre, Font::regular, size,
       ink.text2, kHeading);
  for (size_t row = 0; row < grid.servers.size(); ++row) {
    const ServerView& server = *grid.servers[row];
    const std::vector<UnplacedEntry> entries = unplaced_entries(seen, server, selected_);
    const Rect cell = grid.cell(row, grid.first), band = grid.band(row, grid.first);
    const size_t shown = std::min(entries.size(), slots);
    float x = left;
    for (size_t i = 0; i < shown; ++i, x += pitch) {
      draw_unplaced_entry(entries[i], {{x, cell.min.y}, {x + slot_width, cell.max.y}},
                          {{x, band.min.y}, {x + slot_width, band.max.y}});
    }
    const uint64_t more = entries.size() - shown + unlisted_pending(server);
    if (more == 0) continue;
    const float words = text({x - px(3), cell.middle().y}, Font::semibold, 11, ink.text2,
                             concat("+", std::min<uint64_t>(more, 99)));
    context_.semantics.add(
        concat("more pending ", server.id), SemanticRole::text,
        concat(more, " more pending at ", server_name(context_.frame.observation, server.id)), "",
        Rect{{x - px(3), cell.min.y}, {x + words, cell.max.y}});
  }
}

void GridShadows::draw_unplaced_entry(const UnplacedEntry& entry, const Rect& cell, const Rect& band) const {
  const bool selected = belongs_to(entry.entry, selected_);
  Rect command = cell;
  if (banded_) {
    draw_shadow_chip(context_.frame.observation, band, entry.entry, {text_size_, selected});
  } else if (const float width = inline_chip_width(context_.frame.observation, entry.entry);
             selected && cell.width() >= width + px(44)) {
    draw_shadow_chip(context_.frame.observation, {cell.min, {cell.min.x + width, cell.max.y}}, entry.entry,
                     {11, true});
    command.min.x += width + px(3);
  }
  draw_unplaced_cell(command, entry, banded_ ? 18 : 14);
  const Rect whole{cell.min, banded_ ? band.max : cell.max};
  const std::string words = concat(entry.label, ", ", entry.status);
  offer(concat("unplaced ", shadow_name(entry.entry)), whole,
        unplaced_name(context_.frame.observation, entry), words, entry.attempt_id);
  if (hovered(whole)) tooltip(words);
}

void GridShadows::offer(const std::string& key, const Rect& rect, const std::string& label,
                        const std::string& value, uint64_t attempt_id) const {
  const Item item = proposal_item(attempt_id, 0);
  if (hovered(rect)) context_.selection.hovering = item;
  if (hot_area(context_, key, rect, label, value, SemanticRole::button, context_.selection.chosen == item, 3))
    show_future(context_, attempt_id);
}

}  // namespace paxoscope::ui
