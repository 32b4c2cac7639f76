// The legend: every symbol of the views with its meaning, and the row that lists some of them.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "ui/kit/draw.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// The symbols, in the order in which a legend lists them.
enum class Symbol : uint8_t {
  leader,
  byzantine,
  quorum,
  quorum_belief,
  request,
  reply,
  in_tray,
  altered,
  pre_prepared,
  prepared,
  decided,
  accepted,
  overwritten,
  epochs,
  decided_line,
  working_link,
  cut_link,
  down,
  target,
  heartbeat,
  timer,
  tally,
  refusal,
  decision,
  lost,
  transfer,
  delayed,
  old_leader,
  message_run,
  unpersisted,
  awaited,
  stop_sign,
  snapshot,
  last_entry,
  missing,
};

/// The symbols that views have drawn, so that a legend can explain exactly those.
struct SymbolSet {
  uint64_t bits = 0;
  std::string leader_name = "leader";
  /// The names of the requests and replies that had no room for a label; empty if there are none.
  std::string unlabelled_requests;
  std::string unlabelled_replies;

  bool has(Symbol symbol) const { return (bits >> static_cast<int>(symbol) & 1) != 0; }
  void add(Symbol symbol, bool present = true) {
    bits |= static_cast<uint64_t>(present) << static_cast<int>(symbol);
  }
  void remove(Symbol symbol) { bits &= ~(uint64_t{1} << static_cast<int>(symbol)); }
  /// Adds the symbols that a log view of this observation shows.
  void add_logs(const Observation& seen, bool shows_overwritten);
};

/// Returns the symbol that explains how an entry is drawn.
Symbol cell_symbol(const LogCell& cell, bool decided);

struct LegendItem {
  std::string meaning;
  float width = 2;  ///< The sample's width, as a multiple of the text size.
  std::function<void(const Context&, const Rect&)> draw_sample;
};

/// Returns false if the observed protocol's kind never shows this symbol.
bool kind_has_symbol(Symbol symbol, const Observation& seen);
/// Returns a symbol's sample in the colours of `epoch`, and its meaning in the protocol's terminology.
LegendItem legend_item(Symbol symbol, const Frame& frame, const Epoch& epoch = {});
/// Returns the items for a set of symbols. `brief` selects shorter wording for narrow screens.
std::vector<LegendItem> legend_items(const SymbolSet& symbols, const Frame& frame, bool brief = false);

/// Returns the width of a row with all of the items.
float legend_width(const std::vector<LegendItem>& items, float text_size);
/// Draws as many items as fit into `row`, and returns the right edge of the last one.
float draw_legend_row(const Context& context, const Rect& row, std::vector<LegendItem> items, float text_size,
                      Align align);
/// Draws an item's sample with its left edge at `at.x`, and returns the sample's width.
float draw_legend_sample(const Context& context, ImVec2 at, const LegendItem& item, float text_size);

}  // namespace paxoscope::ui
