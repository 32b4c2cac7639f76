#include "ui/views/logs/legend/lab_legend.h"

#include <algorithm>
#include <cmath>
#include <span>

#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/legend/legend.h"
#include "ui/views/logs/entry_claims.h"

namespace paxoscope::ui {
namespace {

// The most important symbols come first.
constexpr Symbol kClusterSymbols[] = {Symbol::leader,   Symbol::quorum,  Symbol::quorum_belief, Symbol::request,    Symbol::reply,      Symbol::heartbeat,
                                      Symbol::timer,    Symbol::cut_link, Symbol::refusal,   Symbol::decision,   Symbol::lost,
                                      Symbol::transfer, Symbol::delayed, Symbol::old_leader, Symbol::message_run};
constexpr Symbol kLogSymbols[] = {Symbol::decided,   Symbol::accepted, Symbol::unpersisted, Symbol::awaited,
                                  Symbol::stop_sign, Symbol::snapshot, Symbol::missing,     Symbol::decided_line};
constexpr Symbol kSignedLogSymbols[] = {Symbol::pre_prepared, Symbol::prepared, Symbol::decided, Symbol::unpersisted, Symbol::snapshot, Symbol::missing};

/// Whether the pictures of this protocol have it.
bool stands(Symbol symbol, const Observation& seen) {
  // They count whom they hear, though none may have come to the end of it.
  if (symbol == Symbol::quorum_belief)
    return std::any_of(seen.servers.begin(), seen.servers.end(), [](const ServerView& server) { return server.heard > 0; });
  if (symbol == Symbol::decision && uses_certificates(kind_of(seen))) return false;  // Its Commit is a vote, and has no tick.
  return kind_has_symbol(symbol, seen);
}

/// Samples take the colours of the newest term, which most of the picture has.
Epoch sample_epoch(const Frame& frame) {
  Epoch newest;
  if (frame.observation.byzantine.is_signed) return newest;  // Views have no colour there.
  for (const ServerView& server : frame.observation.servers) newest = std::max(newest, server.epoch);
  return newest;
}

/// Returns the item for messages that have no room for a label. `dots` of them lie on one spot.
LegendItem dot_item(const char* meaning, int dots, const Epoch& epoch) {
  return {meaning, 2, [dots, epoch](const Context& context, const Rect& rect) {
            const EpochColours colours = colours_of(epoch, context.frame.timeline);
            const ImVec2 centre{rect.middle().x - px(2), rect.middle().y};
            for (int behind = dots - 1; behind >= 0; --behind)
              rounded_rect(canvas(), around({centre.x - px(5) * static_cast<float>(behind), centre.y}, px(7), px(7)), px(7), colours.fill,
                           colours.stroke, line_width(1.5f));
            arrow_head(canvas(), {centre.x + px(16), centre.y}, {1, 0}, px(9), colours.stroke);
          }};
}

std::vector<LegendItem> cluster_items(const Frame& frame) {
  const Epoch epoch = sample_epoch(frame);
  std::vector<LegendItem> items;
  for (const Symbol symbol : kClusterSymbols) {
    if (symbol == Symbol::quorum ? frame.progress != nullptr : stands(symbol, frame.observation)) items.push_back(legend_item(symbol, frame, epoch));
    if (symbol != Symbol::reply) continue;
    items.push_back(dot_item("message; hover for its label", 1, epoch));
    items.push_back(dot_item("several messages", 2, epoch));
  }
  if (const ByzantineView& faults = frame.observation.byzantine; faults.is_signed || faults.marked != 0)
    for (const Symbol symbol : {Symbol::byzantine, Symbol::in_tray, Symbol::altered}) items.push_back(legend_item(symbol, frame, epoch));
  const std::vector<ServerView>& servers = frame.observation.servers;
  if (std::any_of(servers.begin(), servers.end(), [](const ServerView& server) { return server.clock_offset_us != 0; }))
    items.push_back({"skewed clock", 1.2f, [](const Context&, const Rect& rect) { clock_symbol(canvas(), rect.middle(), px(5.5f), ink.text); }});
  return items;
}

/// Returns every symbol that the logs can show. A state table has a legend of its own.
std::vector<LegendItem> log_items(const Frame& frame) {
  std::vector<LegendItem> items;
  if (!frame.observation.has_log || kind_of(frame.observation).state_table != nullptr) return items;
  const std::span<const Symbol> symbols = uses_certificates(kind_of(frame.observation)) ? std::span<const Symbol>(kSignedLogSymbols) : kLogSymbols;
  const ProtocolTraits& traits = traits_of(frame.observation);
  for (const Symbol symbol : symbols) {
    if ((symbol == Symbol::awaited && !traits.has_shadow_log) || (symbol == Symbol::stop_sign && !traits.reconfigures)) continue;
    items.push_back(legend_item(symbol, frame, sample_epoch(frame)));
  }
  return items;
}

/// Describes the symbols' shapes, for a user who cannot see the samples.
std::string describe_symbols(const Observation& seen) {
  const KindLegend& legend = kind_of(seen).legend;
  return concat(legend.crown != nullptr ? concat("A crown marks the ", legend.crown, ". ") : "",
                legend.dot != nullptr ? concat("A small grey dot is a ", legend.dot, ". ") : "",
                "Filled labels are requests and outlined labels are replies. The colour indicates the ",
                seen.byzantine.is_signed ? "client's request" : seen.words.epoch, ".",
                seen.byzantine.marked != 0 ? " Horns mark a Byzantine server." : "");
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

void draw_legend_card(Context& context, const Rect& view) {
  Scroll& scroll = context.memory.of<Scroll>("legend");
  uint8_t& state = context.selection.legend;
  if (state == 0) return scroll.to_top();
  const OnTop on_top;
  const std::vector<LegendItem> of_cluster = cluster_items(context.frame), of_logs = log_items(context.frame);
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
  context.semantics.add("legend card", SemanticRole::heading, "Legend of all symbols", describe_symbols(context.frame.observation), min,
                        {card.max.x - px(48), min.y + px(kCardHead)});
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
