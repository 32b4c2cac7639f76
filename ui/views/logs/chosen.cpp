#include "ui/views/logs/chosen.h"

#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/log_cells.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

std::string name_of(const ChosenView& chosen, const Observation& seen) {
  if (!seen.has_log) return concat(chosen.key, "=", chosen.cell.label);
  if (is_typed(chosen.cell)) return concat(chosen.cell.index, " ", seen.words.epoch, " ", epoch_name(seen, chosen.cell.epoch));
  return concat(chosen.cell.index, " ", chosen.cell.state == CellState::stop_sign ? capital(seen.words.stop_sign) : chosen.cell.label);
}

Item item_of(const ChosenView& chosen) { return {Item::Kind::entry, 0, 0, chosen.cell.attempt_id}; }

}  // namespace

std::string chosen_words(const ChosenView& chosen, const Observation& seen) {
  std::string words = concat(seen.has_log ? "Chosen at " : "Stored on a quorum at ", time_label(chosen.at_us), ", when ", joined_names(seen, chosen.by),
                              seen.has_log ? " had stored it in " : " had reached at least ", seen.words.epoch, " ",
                              epoch_name(seen, chosen.epoch));
  if (chosen.learnt.empty()) return words + "; no server has learned this yet";
  for (const ChosenView::Learnt& learnt : chosen.learnt)
    words += concat(&learnt == &chosen.learnt.front() ? "; " : ", ", server_name(seen, learnt.server), " learned this at ",
                     time_label(learnt.at_us));
  return words;
}

void draw_chosen_row(Context& context, const Rect& row, const Rect& head) {
  const Observation& seen = context.frame.observation;
  const float middle = std::round(row.middle().y);
  dashed_rect(canvas(), {row.min.x, row.min.y + px(1)}, {row.max.x, row.max.y - px(1)}, px(6), ink.text3, line_width(1), px(4), px(3));
  const char* name = head.width() < px(80) ? "Chosen" : head.width() < px(200) ? "Global view" : seen.has_log ? "Global view: chosen" : "Global view: stored on a quorum";
  text({head.min.x + px(3), middle}, Font::regular, head.width() < px(56) ? 11 : 12, ink.text, name, head.width() - px(3));
  std::string words;
  for (const ChosenView& chosen : seen.chosen)
    append_item(words, ", ", name_of(chosen, seen), chosen.learnt.empty() ? " (not yet learned by any server)" : "");
  const std::string count = !seen.has_log ? "" : quantity(seen.chosen_length, "entry is chosen: ", "entries are chosen: ");
  context.semantics.add("chosen", SemanticRole::text, "Global view of chosen values", concat(count, words.empty() ? "nothing" : words), row);
  if (hovered(head))
    tooltip(seen.has_log ? "An entry is chosen once a quorum has persisted it in the same ballot or term, and can then never be lost. An entry without a fill is chosen, but no server has learned that yet."
                         : "A quorum stores this value or a newer one, so no later read can return an older value.");
}

void draw_chosen_cell(Context& context, const Rect& rect, const ChosenView& chosen) {
  const Observation& seen = context.frame.observation;
  Selection& selection = context.selection;
  const bool wears_epoch = RequestColours(seen, context.frame.timeline).shows_epoch_of(chosen.cell);
  const EpochColours colours =
      wears_epoch ? colours_of(chosen.cell.epoch ? chosen.cell.epoch : chosen.epoch, context.frame.timeline)
                  : ink.neutral;
  const bool known = !chosen.learnt.empty(), named = chosen.cell.attempt_id != 0;
  const Item self = item_of(chosen);
  rounded_rect(canvas(), rect, px(4), known ? colours.fill : ink.bg0, 0, 0);
  dashed_rect(canvas(), rect, px(4), colours.stroke, line_width(1.5f), px(4), px(3));
  LogCell shown = chosen.cell;
  if (shown.state == CellState::stop_sign) shown.label = "stop";
  draw_cell_text(rect, shown, {.shows_epoch = seen.has_log && wears_epoch}, seen.names);
  if (chosen.cell.changed)
    canvas().AddRectFilled({rect.min.x - px(3), rect.min.y + px(2)}, {rect.min.x, rect.max.y - px(2)}, ink.accent, px(1.5f));
  if (named && selection.lit(self)) {
    const Rect ring = grown(rect, px(2));
    rounded_rect(canvas(), ring, px(5), 0, ink.accent, px(1));
  }
  const std::string words = chosen_words(chosen, seen), name = name_of(chosen, seen);
  if (hovered(rect)) {
    if (named) selection.hovering = self;
    tooltip(words);
  }
  const bool kept = selection.chosen == self && named;
  if (hot_area(context, concat("chosen ", name), rect, concat("Chosen ", name), words, SemanticRole::button, kept, 4) && named) {
    selection.chosen = kept ? Item{} : self;
    context.animating = true;
  }
}

const ChosenView* lit_chosen(const Context& context) {
  if (!context.selection.nobody_knows) return nullptr;
  for (const ChosenView& chosen : context.frame.observation.chosen)
    if (chosen.cell.attempt_id != 0 && context.selection.lit(item_of(chosen))) return &chosen;
  return nullptr;
}

}  // namespace paxoscope::ui
