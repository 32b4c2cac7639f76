#include "ui/views/legend/lab_legend.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/legend/legend.h"

namespace paxoscope::ui {
namespace {

// The most important symbols come first, because a row shows only as many as fit.
constexpr Symbol kClusterSymbols[] = {Symbol::leader,   Symbol::quorum,  Symbol::request,    Symbol::reply,      Symbol::heartbeat,
                                      Symbol::timer,    Symbol::cut_link, Symbol::refusal,   Symbol::decision,   Symbol::lost,
                                      Symbol::transfer, Symbol::delayed, Symbol::old_leader, Symbol::message_run};
constexpr Symbol kLogSymbols[] = {Symbol::decided,   Symbol::accepted, Symbol::unpersisted, Symbol::awaited,
                                  Symbol::stop_sign, Symbol::snapshot, Symbol::missing,     Symbol::decided_line};

/// Whether the pictures of this protocol have it.
bool stands(Symbol symbol, const Observation& seen) {
  // They count whom they hear, though none may have come to the end of it.
  if (symbol == Symbol::quorum)
    return std::any_of(seen.servers.begin(), seen.servers.end(), [](const ServerView& server) { return server.heard > 0; });
  return kind_has_symbol(symbol, seen);
}

/// Samples take the colours of the newest term, which most of the picture has.
Epoch sample_epoch(const Frame& frame) {
  Epoch newest;
  for (const ServerView& server : frame.observation.servers) newest = std::max(newest, server.epoch);
  return newest;
}

std::vector<LegendItem> cluster_items(const Frame& frame) {
  std::vector<LegendItem> items;
  for (const Symbol symbol : kClusterSymbols)
    if (stands(symbol, frame.observation)) items.push_back(legend_item(symbol, frame, sample_epoch(frame)));
  return items;
}

/// The symbols that the logs show at the moment, or with `all` every one that they can show.
std::vector<LegendItem> log_items(const Frame& frame, bool all) {
  SymbolSet shown;
  shown.add_logs(frame.observation, true);
  for (const Symbol symbol : {Symbol::decided, Symbol::accepted, Symbol::missing, Symbol::decided_line}) shown.add(symbol);
  for (const ServerView& server : frame.observation.servers)
    for (const LogCell& cell : server.cells) {
      shown.add(Symbol::unpersisted, !cell.durable);
      shown.add(Symbol::awaited, cell.awaited);
    }
  std::vector<LegendItem> items;
  for (const Symbol symbol : kLogSymbols) {
    if (!frame.observation.has_log || kind_of(frame.observation).state_table != nullptr || !(all || shown.has(symbol))) continue;
    items.push_back(legend_item(symbol, frame, sample_epoch(frame)));
    if (symbol == Symbol::accepted && phone() && !all) items.back().meaning = frame.observation.words.stored;
  }
  return items;
}

/// Draws the items that fit. If some do not, a button follows that opens the card. Returns where the items end.
float draw_row_with_more(Context& context, const Rect& row, std::vector<LegendItem> items, std::string_view button_key) {
  constexpr float kMore = 60;
  if (legend_width(items, 12) <= row.width()) return draw_legend_row(context, row, std::move(items), 12, Align::left);
  const float end = draw_legend_row(context, {row.min, {row.max.x - px(kMore + 8), row.max.y}}, std::move(items), 12, Align::left);
  const float middle = std::round(row.middle().y);
  legend_button(context, button_key, {{end + px(8), middle - px(12)}, {end + px(8 + kMore), middle + px(12)}}, "more\xe2\x80\xa6",
                ButtonStyle::plain);
  return end;
}

constexpr float kCardHead = 44, kCardRow = 24, kCardColumn = 288;

/// A column of the card.
struct Column {
  Context& context;
  const Scroll& scroll;
  float x, y;
  void add(const LegendItem& item) {
    const std::string& words = item.meaning;
    draw_legend_sample(context, {x + px(12), y}, item, 12);
    text({x + px(60), y}, Font::regular, 13, ink.body, words, px(kCardColumn - 76));
    const Rect seen = scroll.clipped({{x + px(16), y - px(12)}, {x + px(kCardColumn - 16), y + px(12)}});
    context.semantics.add(concat("legend ", words), SemanticRole::text, words, "", seen);
    y += px(kCardRow);
  }
};

}  // namespace

void legend_button(Context& context, std::string_view key, const Rect& rect, std::string_view word, ButtonStyle style) {
  if (button(context, key, rect, style, "Full legend", word, nullptr)) context.selection.legend = 1, context.animating = true;
}

void draw_log_legend(Context& context, const Rect& row) {
  const Observation& seen = context.frame.observation;
  const std::vector<LegendItem> items = log_items(context.frame, false);
  const std::string note = concat("each cell shows its ", seen.words.epoch, ", then its command");
  const float end = draw_row_with_more(context, row, items, "more log legend");
  if (legend_width(items, 12) + px(24) + text_width(Font::regular, 12, note) <= row.width())
    text(canvas(), {row.max.x, std::round(row.middle().y)}, Align::right, Font::regular, 12, ink.text2, note);
  context.semantics.add(
      "logs legend", SemanticRole::text, "Legend",
      concat(seen.words.say("Filled cells are decided and outlined cells are accepted. The colour indicates the ballot"),
              ". A dashed lower edge means that the entry is not yet persisted. An octagon is a ",
              seen.words.stop_sign, ". A mark in the corner shows the state of this server's future for the entry: pending, "
              "accepted, resolved, cancelled or lost."),
      row.min, {end, row.max.y});
}

void draw_stage_legend(Context& context, const Rect& row) {
  const Observation& seen = context.frame.observation;
  const float end = draw_row_with_more(context, row, cluster_items(context.frame), "show legend");
  const KindLegend& legend = kind_of(seen).legend;
  context.semantics.add("stage legend", SemanticRole::text, "Cluster view legend",
                        concat(legend.crown != nullptr ? concat("A crown marks the ", legend.crown, ". ") : "",
                               stands(Symbol::quorum, seen) ? "QC means quorum-connected. " : "",
                               legend.dot != nullptr ? concat("A dot is a ", legend.dot, ". ") : "",
                                "Filled capsules are requests and outlined capsules are replies. The colour indicates the ", seen.words.epoch, "."),
                        row.min, {end, row.max.y});
}

void draw_legend_card(Context& context, const Rect& view) {
  Scroll& scroll = context.memory.of<Scroll>("legend");
  uint8_t& state = context.selection.legend;
  if (state == 0) return scroll.to_top();
  const OnTop on_top;
  const std::vector<LegendItem> of_cluster = cluster_items(context.frame), of_logs = log_items(context.frame, true);
  const auto marks = static_cast<float>(of_cluster.size());
  const float cells = of_logs.empty() ? 0 : static_cast<float>(of_logs.size()) + 0.5f;
  const bool beside = cells > 0 && px(kCardHead + kCardRow * (marks + cells) + 24) > view.height() &&
                      px(2 * kCardColumn) <= view.width() - px(16);
  const float rows = beside ? std::max(marks, cells) : marks + cells;
  const float content = px(kCardRow * rows + 8);
  const ImVec2 size{std::min(px(kCardColumn * (beside ? 2 : 1)), view.width() - px(16)),
                    std::min(px(kCardHead) + content, view.height() - px(16))};
  const ImVec2 min{std::round((view.min.x + view.max.x - size.x) / 2), std::round((view.min.y + view.max.y - size.y) / 2)};
  const Rect card{min, {min.x + size.x, min.y + size.y}};
  register_sheet(card);
  rounded_rect(canvas(), card, px(8), ink.bg2, ink.line2, px(1));
  text({min.x + px(16), min.y + px(22)}, Font::semibold, 14, ink.text, "Legend");
  context.semantics.add("legend card", SemanticRole::heading, "Legend of all symbols", "", min, {card.max.x - px(48), min.y + px(kCardHead)});
  scroll.begin(context, {{min.x, min.y + px(kCardHead)}, {card.max.x, card.max.y - px(1)}});
  const float first = scroll.top() + px(kCardRow / 2);
  Column column{context, scroll, min.x, first};
  for (const LegendItem& item : of_cluster) column.add(item);
  if (beside) {
    column.x += px(kCardColumn);
    column.y = first;
  } else {
    column.y += px(kCardRow / 2);
  }
  for (const LegendItem& item : of_logs) column.add(item);
  scroll.end(content);
  const bool closed = button(context, "close legend", {{card.max.x - px(44), min.y}, {card.max.x, min.y + px(44)}}, ButtonStyle::plain,
                             "Close the legend", "", icon::times);
  const ImGuiIO& io = ImGui::GetIO();
  const bool elsewhere = state == 2 && io.MouseReleased[0] && !card.contains(io.MousePos);
  state = closed || elsewhere || key_pressed(ImGuiKey_Escape) ? 0 : 2;
  cover(view);
  context.animating |= state == 0;
}

}  // namespace paxoscope::ui
