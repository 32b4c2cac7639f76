#include "ui/views/log_column/grid_legend.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/log_column/progress_markers.h"
#include "ui/views/log_column/shadow_entries.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

/// Returns "A's first proposal, sent in ballot 1·A".
std::string explain_shadow_entry(const Observation& seen, const ShadowEntry& entry) {
  static constexpr const char* kOrdinals[] = {"first", "second", "third", "fourth", "fifth"};
  const std::string which = entry.counter >= 1 && entry.counter <= std::size(kOrdinals)
                                ? concat(kOrdinals[entry.counter - 1], " proposal")
                                : concat("proposal ", entry.counter);
  return concat(server_name(seen, entry.proposer), "'s ", which,
                entry.ballot ? ", sent in ballot " + epoch_name(seen, entry.ballot) : ", not sent yet");
}

/// Returns an item whose sample is a few words.
LegendItem words_item(std::string meaning, std::string words, ImU32 colour, float text_size) {
  const float width = text_width(Font::mono, text_size, words) / px(text_size);
  return {std::move(meaning), width,
          [words = std::move(words), colour, text_size](const Context& /*context*/, const Rect& rect) {
            text(canvas(), rect.middle(), Align::centre, Font::mono, text_size, colour, words);
          }};
}

/// Returns how far each joining server's migration has come.
std::string migration_progress(const Observation& seen) {
  std::string words;
  for (const ServerView& server : seen.servers) {
    if (server.joining == 0 || server.catch_up.empty()) continue;
    LogIndex fetched = 0, total = 0;
    for (const CatchUpPiece& piece : server.catch_up) {
      total += piece.to - piece.from;
      if (piece.done) fetched += piece.to - piece.from;
    }
    append_item(words, ", ", server_name(seen, server.id), " has ", fetched, " of ", total);
  }
  return words;
}

/// Returns the items for the states of entries.
std::vector<LegendItem> state_items(const Frame& frame, const GridSymbols& symbols, float text_size) {
  const ProtocolWords& words = frame.observation.words;
  std::vector<LegendItem> items;
  const auto add = [&](Symbol symbol) {
    if (symbols.common.has(symbol)) items.push_back(legend_item(symbol, frame));
  };
  add(Symbol::byzantine);
  if (symbols.common.has(Symbol::byzantine)) items.back().meaning = "Byzantine: exempt from the invariants";
  add(Symbol::pre_prepared);
  add(Symbol::prepared);
  add(Symbol::decided);
  add(Symbol::accepted);
  if (symbols.common.has(Symbol::accepted)) items.back().meaning = words.stored;
  if (symbols.endangered) {
    items.push_back(
        {concat(words.final, ", but ", symbols.conflict), 2, [](const Context& context, const Rect& rect) {
           draw_log_cell(context, rect, {}, true, {.conflicts = true});
         }});
  }
  add(Symbol::overwritten);
  if (symbols.common.has(Symbol::overwritten)) items.back().meaning = symbols.conflict;
  if (symbols.cancelled) {
    items.push_back({"cancelled", 0.8f, [](const Context& /*context*/, const Rect& rect) {
                       cross(canvas(), rect.middle(), px(4), ink.danger, line_width(2));
                     }});
  }
  add(Symbol::stop_sign);
  if (const std::string progress = migration_progress(frame.observation);
      !progress.empty() || symbols.donor != 0) {
    const std::string donor = symbols.donor != 0 ? server_name(frame.observation, symbols.donor) : "";
    items.push_back(words_item(
        concat(donor.empty() ? "migration" : "fetched from " + donor, progress.empty() ? "" : ": ", progress),
        "←" + donor, ink.text, text_size));
  }
  add(Symbol::snapshot);
  add(Symbol::unpersisted);
  return items;
}

/// Returns the items for what stands under the cells.
std::vector<LegendItem> band_items(const Observation& seen, const GridSymbols& symbols, float text_size) {
  std::vector<LegendItem> items;
  if (symbols.leader != 0) {
    const std::string owner = server_name(seen, symbols.leader) + "'s ";
    items.push_back({owner + "nextIndex: next to send", 1, [](const Context& /*context*/, const Rect& rect) {
                       draw_next_index_symbol(rect.middle(), ink.text);
                     }});
    items.push_back(
        {owner + "matchIndex: known to match", 1, [](const Context& /*context*/, const Rect& rect) {
           draw_match_index_symbol(rect.middle(), ink.text, true);
         }});
  }
  if (const ShadowEntry entry = symbols.shadow) {
    const float width =
        (text_width(Font::mono, text_size, shadow_entry_label(seen.names, entry)) + px(10)) / px(text_size);
    items.push_back({explain_shadow_entry(seen, entry), width,
                     [entry, text_size](const Context& context, const Rect& rect) {
                       draw_shadow_chip(context.frame.observation,
                                        {{rect.min.x, rect.min.y - px(2)}, {rect.max.x, rect.max.y + px(2)}},
                                        entry, {text_size});
                     }});
  }
  return items;
}

/// Returns the items that are left out first.
std::vector<LegendItem> minor_items(const Frame& frame, const GridSymbols& symbols, float text_size) {
  std::vector<LegendItem> items;
  if (symbols.next_configuration != 0) {
    items.push_back(
        {concat("configuration ", symbols.next_configuration, " begins"), 0.2f,
         [](const Context& /*context*/, const Rect& rect) {
           dashed_line(canvas(), rect.min, {rect.min.x, rect.max.y}, ink.text2, px(1), px(2), px(3));
         }});
  }
  for (const Symbol symbol : {Symbol::decided_line, Symbol::awaited})
    if (symbols.common.has(symbol)) items.push_back(legend_item(symbol, frame));
  if (symbols.cleaned_up) items.push_back(words_item("cleaned up", "faded", ink.text3, text_size));
  return items;
}

}  // namespace

void draw_grid_legend(Context& context, const Rect& area, int lines, const GridSymbols& symbols,
                      float text_size) {
  std::vector<std::vector<LegendItem>> rows(static_cast<size_t>(lines));
  std::string spoken;
  // Each item takes the first line with room, counting from `first_line`.
  const auto place = [&](const std::vector<LegendItem>& items, size_t first_line) {
    for (const LegendItem& item : items) {
      append_item(spoken, "; ", item.meaning);
      for (size_t i = 0; i < rows.size(); ++i) {
        std::vector<LegendItem>& row = rows[(first_line + i) % rows.size()];
        row.push_back(item);
        if (legend_width(row, text_size) <= area.width()) break;
        row.pop_back();
      }
    }
  };
  place(state_items(context.frame, symbols, text_size), 0);
  place(band_items(context.frame.observation, symbols, text_size), rows.size() - 1);
  place(minor_items(context.frame, symbols, text_size), 0);
  const float height = area.height() / static_cast<float>(lines);
  std::erase_if(rows, [](const std::vector<LegendItem>& row) { return row.empty(); });
  float top = area.max.y - height * static_cast<float>(rows.size());
  for (std::vector<LegendItem>& row : rows) {
    draw_legend_row(context, {{area.min.x, top}, {area.max.x, top + height}}, std::move(row), text_size,
                    Align::left);
    top += height;
  }
  if (!spoken.empty())
    context.semantics.add("logs legend", SemanticRole::text, "Legend of the logs", spoken, area);
}

}  // namespace paxoscope::ui
