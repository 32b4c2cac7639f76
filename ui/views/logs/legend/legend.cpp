#include "ui/views/logs/legend/legend.h"

#include <algorithm>
#include <cmath>

#include "base/sort_items.h"
#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "kinds/kinds.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/logs/entry_focus.h"
#include "ui/views/logs/log_cells.h"

namespace paxoscope::ui {
namespace {

/// Distances as multiples of the text size.
constexpr float kSampleGap = 0.65f;
constexpr float kItemGap = 1.7f;

void draw_cell_sample(Symbol symbol, const Context& context, const Rect& rect, const Epoch& epoch) {
  LogCell cell;
  cell.epoch = epoch;
  cell.state = symbol == Symbol::stop_sign ? CellState::stop_sign : CellState::accepted;
  cell.will_be_overwritten = symbol == Symbol::overwritten;
  cell.durable = symbol != Symbol::unpersisted;
  cell.awaited = symbol == Symbol::awaited;
  cell.future = FutureState::accepted;
  if (symbol == Symbol::pre_prepared) cell.phase = AgreementPhase::pre_prepared;
  if (symbol == Symbol::prepared) cell.phase = AgreementPhase::prepared;
  draw_log_cell(context, rect, cell, symbol == Symbol::decided, {.shows_epoch = false});
}

void draw_message_sample(Symbol symbol, const Rect& rect, const EpochColours& colours) {
  const bool outlined = symbol == Symbol::reply || symbol == Symbol::refusal || symbol == Symbol::message_run;
  const ImVec2 mark{rect.min.x + rect.height() * 0.65f, rect.middle().y};
  rounded_rect(canvas(), rect, rect.height() / 2, outlined ? ink.bg0 : colours.fill, colours.stroke,
               line_width(1.5f));
  if (symbol == Symbol::altered) draw_liar_symbol({rect.min.x + px(3), rect.min.y + px(3)}, px(4));
  if (symbol == Symbol::refusal) rejection_mark(canvas(), mark, px(5), ink.danger);
  if (symbol == Symbol::decision) tick(canvas(), mark, ink.text);
  if (symbol == Symbol::message_run)
    text(canvas(), rect.middle(), Align::centre, Font::mono, 11, ink.text, "\u00d79");
  if (symbol != Symbol::delayed) return;
  const ImVec2 corner{rect.max.x - px(3), rect.min.y + px(2)};
  canvas().AddCircleFilled(corner, px(7), ink.bg0);
  clock_symbol(canvas(), corner, px(5), ink.text);
}

void draw_symbol(Symbol symbol, const Context& context, const Rect& rect, const Epoch& epoch) {
  Canvas& list = canvas();
  const EpochColours colours = colours_of(epoch, context.frame.timeline);
  const ImVec2 middle = rect.middle();
  const ImVec2 left{rect.min.x, middle.y};
  const ImVec2 right{rect.max.x, middle.y};
  const float radius = rect.width() / 2;
  switch (symbol) {
    case Symbol::leader:
    case Symbol::old_leader:
      return crown(list, middle, rect.width(), colours.stroke, symbol == Symbol::leader);
    case Symbol::quorum:
      return quorum_mark(list, middle, radius / scale(), true);
    case Symbol::quorum_belief:
      return belief_mark(list, middle, radius / scale(), true);
    case Symbol::byzantine:
      return draw_liar_symbol({middle.x, middle.y + px(1)}, radius * 0.75f);
    case Symbol::in_tray:
      return dashed_rect(list, rect, rect.height() / 2, ink.accent, line_width(1.5f), px(4), px(3));
    case Symbol::altered:
    case Symbol::request:
    case Symbol::reply:
    case Symbol::refusal:
    case Symbol::decision:
    case Symbol::delayed:
      return draw_message_sample(symbol, rect, colours);
    case Symbol::transfer:
    case Symbol::message_run:
      return draw_message_sample(symbol, rect, ink.neutral);
    case Symbol::heartbeat:
      return list.AddCircleFilled(middle, radius, ink.neutral.stroke);
    case Symbol::lost:
      return cross(list, middle, radius * 0.8f, ink.danger, line_width(2));
    case Symbol::timer:
      list.AddCircle(middle, radius * 0.85f, ink.line, 0, line_width(3));
      return arc(list, middle, radius * 0.85f, 0.7f, ink.text2, line_width(3));
    case Symbol::tally:
      text(list, middle, Align::centre, Font::semibold, std::round(rect.width() / px(3)), ink.text2,
           "m of n");
      return;
    case Symbol::working_link:
      return list.AddLine(left, right, ink.body, rect.height() * 0.22f);
    case Symbol::cut_link:
      return cut_line(list, left, right, 0.5f, rect.height() / px(15), 0.6f);
    case Symbol::down:
    case Symbol::target:
      return dashed_circle(list, middle, radius, symbol == Symbol::down ? ink.line2 : ink.accent,
                           line_width(1.5f), px(4), px(3));
    case Symbol::decided_line:
      return list.AddRectFilled(rect.min, {rect.min.x + line_width(2), rect.max.y}, ink.text);
    case Symbol::snapshot:
      return draw_gone_cell(rect, 0, true);
    case Symbol::last_entry:
      list.AddCircle({rect.min.x + rect.height() / 2, middle.y}, rect.height() / 2, ink.text2, 0, px(1));
      return rounded_rect(list, {{rect.min.x + 1.25f * rect.height(), rect.min.y}, rect.max}, px(3), 0,
                          ink.text2, px(1));
    case Symbol::missing:
      return draw_missing_cell(rect);
    default:
      return draw_cell_sample(symbol, context, rect, epoch);
  }
}

/// Returns the terms or ballots that colour the picture, oldest first, with each label and colour only once.
std::vector<Epoch> visible_epochs(const Frame& frame) {
  const bool is_whole = accepts_whole_logs(frame.observation);
  std::vector<Epoch> all;
  for (const ServerView& server : frame.observation.servers) {
    if (server.epoch) all.push_back(server.epoch);
    const Epoch* accepted = is_whole ? accepted_ballot(server) : nullptr;
    if (accepted != nullptr && *accepted) all.push_back(*accepted);
    for (const LogCell& cell : server.cells)
      if (cell.epoch && (!is_whole || is_typed(cell))) all.push_back(cell.epoch);
  }
  sort_items(all);
  all.erase(std::unique(all.begin(), all.end()), all.end());
  std::vector<Epoch> distinct;
  for (const Epoch& epoch : all) {
    const auto looks_alike = [&](const Epoch& other) {
      return epoch_label(other) == epoch_label(epoch) &&
             colours_of(other, frame.timeline).stroke == colours_of(epoch, frame.timeline).stroke;
    };
    if (std::none_of(distinct.begin(), distinct.end(), looks_alike)) distinct.push_back(epoch);
  }
  return distinct;
}

LegendItem epochs_item(const Frame& frame) {
  constexpr float kChipGap = 0.3f;
  const std::vector<Epoch> epochs = visible_epochs(frame);
  size_t longest = 1;
  for (const Epoch& epoch : epochs) longest = std::max(longest, epoch_name(frame.observation, epoch).size());
  const float chip = 0.6f * static_cast<float>(longest) + 0.5f;
  const float width = (chip + kChipGap) * static_cast<float>(epochs.size()) - kChipGap;
  const auto draw = [epochs, chip, width](const Context& context, const Rect& rect) {
    const float em = rect.width() / width;
    float x = rect.min.x;
    for (const Epoch& epoch : epochs) {
      const EpochColours colours = colours_of(epoch, context.frame.timeline);
      const Rect box{{std::round(x), rect.min.y}, {std::round(x + chip * em), rect.max.y}};
      rounded_rect(canvas(), box, px(4), colours.fill, colours.stroke, line_width(1));
      text(canvas(), box.middle(), Align::centre, Font::mono, std::round(em / scale()), ink.text,
           epoch_name(context.frame.observation, epoch));
      x += (chip + kChipGap) * em;
    }
  };
  return {frame.observation.words.epoch, width, draw};
}

struct KindSymbol {
  Symbol symbol;
  const char* KindLegend::*meaning;
};

/// The symbols whose meaning depends on the kind of protocol.
constexpr KindSymbol kKindSymbols[] = {
    {Symbol::leader, &KindLegend::crown},     {Symbol::old_leader, &KindLegend::hollow_crown},
    {Symbol::timer, &KindLegend::ring},       {Symbol::heartbeat, &KindLegend::dot},
    {Symbol::refusal, &KindLegend::refusal},  {Symbol::decision, &KindLegend::decision},
    {Symbol::transfer, &KindLegend::transfer}};

float legend_item_width(const LegendItem& item, float text_size) {
  return px((item.width + kSampleGap) * text_size) + text_width(Font::regular, text_size, item.meaning);
}

}  // namespace

void SymbolSet::add_logs(const Observation& seen, bool shows_overwritten) {
  for (const ServerView& server : seen.servers) {
    add(Symbol::decided, server.decided_index > 0);
    add(Symbol::decided_line, server.decided_index > 0);
    add(Symbol::accepted, server.log_length > server.decided_index && !uses_certificates(kind_of(seen)));
    add(Symbol::byzantine, is_byzantine(seen, server.id));
    add(Symbol::epochs, server.log_length > 0);
    add(Symbol::snapshot, server.snapshot_to > 0);
    for (const LogCell& cell : server.cells) {
      add(Symbol::overwritten, shows_overwritten && cell.will_be_overwritten &&
                                   cell.index > server.decided_index && cell.phase == AgreementPhase::none);
      if (cell.phase != AgreementPhase::none) add(cell_symbol(cell, cell.index <= server.decided_index));
      add(Symbol::stop_sign, cell.state == CellState::stop_sign);
      add(Symbol::unpersisted, !cell.durable);
    }
  }
}

Symbol cell_symbol(const LogCell& cell, bool decided) {
  if (decided || cell.phase == AgreementPhase::committed) return Symbol::decided;
  if (cell.phase == AgreementPhase::none) return Symbol::accepted;
  return cell.phase == AgreementPhase::prepared ? Symbol::prepared : Symbol::pre_prepared;
}

bool kind_has_symbol(Symbol symbol, const Observation& seen) {
  for (const KindSymbol& known : kKindSymbols)
    if (known.symbol == symbol) return kind_of(seen).legend.*known.meaning != nullptr;
  return true;
}

LegendItem legend_item(Symbol symbol, const Frame& frame, const Epoch& epoch) {
  const Observation& seen = frame.observation;
  const auto item = [&](std::string meaning, float width = 2) {
    const auto draw = [symbol, epoch](const Context& context, const Rect& rect) {
      draw_symbol(symbol, context, rect, epoch);
    };
    return LegendItem{std::move(meaning), width, draw};
  };
  // A trace may show a symbol that its protocol's kind does not have. It then has its usual meaning.
  const auto meaning = [&](const char* KindLegend::*member) {
    const char* own = kind_of(seen).legend.*member;
    return own != nullptr ? own : kReplicatedLogKind.legend.*member;
  };
  switch (symbol) {
    case Symbol::leader:
      return item(meaning(&KindLegend::crown), 1.2f);
    case Symbol::quorum:
      return item("quorum-connected (QC)", 1.2f);
    case Symbol::quorum_belief:
      return item("believes it is QC", 1.2f);
    case Symbol::byzantine:
      return item("Byzantine server", 1.2f);
    case Symbol::in_tray:
      return item("held by the traitor");
    case Symbol::altered:
      return item("altered or forged message");
    case Symbol::pre_prepared:
      return item(seen.words.uncertified);
    case Symbol::prepared:
      return item(seen.words.certified);
    case Symbol::request:
      return item(seen.byzantine.is_signed ? "message" : "request");
    case Symbol::reply:
      return item("reply");
    case Symbol::decided:
      // "Committed" is one of a server's own phases where there are certificates.
      return item(uses_certificates(kind_of(seen)) ? seen.words.final : bar_meaning(frame));
    case Symbol::accepted:
      return item(seen.words.stored);
    case Symbol::overwritten:
      return item(conflict_meaning(seen, nullptr));
    case Symbol::epochs:
      return epochs_item(frame);
    case Symbol::decided_line:
      return item(concat(seen.words.final, " up to here"), 0.2f);
    case Symbol::working_link:
      return item("working link", 2.8f);
    case Symbol::cut_link:
      return item("cut link", 3.2f);
    case Symbol::down:
      return item("down", 1.3f);
    case Symbol::target:
      return item("select one of these", 1.3f);
    case Symbol::heartbeat:
      return item(meaning(&KindLegend::dot), 0.5f);
    case Symbol::timer:
      return item(meaning(&KindLegend::ring), 1.2f);
    case Symbol::tally:
      return item("at a server: m so far, n needed", 3);
    case Symbol::refusal:
      return item(meaning(&KindLegend::refusal));
    case Symbol::decision:
      return kind_of(seen).elects_leaders ? item(concat("announces ", seen.words.final, " entries"))
                                          : item(meaning(&KindLegend::decision));
    case Symbol::lost:
      return item("lost message", 0.85f);
    case Symbol::transfer:
      return item(meaning(&KindLegend::transfer));
    case Symbol::delayed:
      return item("delayed message", 2.3f);
    case Symbol::old_leader:
      return item(concat("old ", seen.words.leader), 1.2f);
    case Symbol::message_run:
      return item("group of messages (timeline)", 2.3f);
    case Symbol::unpersisted:
      return item("not yet persisted");
    case Symbol::awaited:
      return item("entry with a future");
    case Symbol::stop_sign:
      return item(seen.words.stop_sign, traits_of(seen).seals_logs ? 1.5f : 2);
    case Symbol::snapshot:
      return item(kind_of(seen).has_checkpoints ? "checkpoint" : "snapshot");
    case Symbol::last_entry:
      return item("its last entry", 3.2f);
    case Symbol::missing:
      break;
  }
  return item("no entry");
}

std::vector<LegendItem> legend_items(const SymbolSet& symbols, const Frame& frame, bool brief) {
  constexpr float kMaxEpochsWidth = 16;
  constexpr float kDotWidth = 1.24f;  // The height of a sample, so that the pill becomes a circle.
  std::vector<LegendItem> items;
  for (int number = 0; number <= static_cast<int>(Symbol::missing); ++number) {
    const auto symbol = static_cast<Symbol>(number);
    if (!symbols.has(symbol) || (brief && symbol == Symbol::decided_line)) continue;
    if (symbol == Symbol::leader && !kind_has_symbol(symbol, frame.observation)) continue;
    if (symbol == Symbol::epochs && frame.observation.byzantine.is_signed) continue;
    // With signatures nearly all messages are filled, and the room is needed for the phases of an entry.
    if (symbol == Symbol::request && frame.observation.byzantine.is_signed) continue;
    if (brief && symbol == Symbol::accepted && symbols.has(Symbol::overwritten)) continue;
    LegendItem item = legend_item(symbol, frame);
    if (brief && symbol == Symbol::overwritten) item.meaning = "in conflict";
    if (symbol == Symbol::epochs &&
        (item.width <= 0 || item.width > kMaxEpochsWidth || (brief && items.size() >= 3)))
      continue;
    if (symbol == Symbol::leader && kind_of(frame.observation).elects_leaders)
      item.meaning = symbols.leader_name;
    const std::string& dots =
        symbol == Symbol::request ? symbols.unlabelled_requests : symbols.unlabelled_replies;
    if ((symbol == Symbol::request || symbol == Symbol::reply) && !dots.empty()) {
      item.meaning = dots;
      item.width = kDotWidth;
    }
    items.push_back(std::move(item));
  }
  return items;
}

float legend_width(const std::vector<LegendItem>& items, float text_size) {
  float width = 0;
  for (const LegendItem& item : items)
    width += (width > 0 ? px(kItemGap * text_size) : 0) + legend_item_width(item, text_size);
  return width;
}

float draw_legend_sample(const Context& context, ImVec2 at, const LegendItem& item, float text_size) {
  const float width = px(item.width * text_size);
  const float half = px(text_size * 0.62f);
  const ImVec2 start{std::round(at.x), std::round(at.y)};
  item.draw_sample(context, {{start.x, start.y - half}, {start.x + width, start.y + half}});
  return width;
}

float draw_legend_row(const Context& context, const Rect& row, std::vector<LegendItem> items, float text_size,
                      Align align) {
  const CanvasGroup group([] { return "Legend"; });
  while (!items.empty() && legend_width(items, text_size) > row.width()) items.pop_back();
  const float width = legend_width(items, text_size);
  const float left = align == Align::centre ? row.middle().x - width / 2 : row.min.x;
  const float middle = std::round(row.middle().y);
  float x = left;
  for (const LegendItem& item : items) {
    const float sample = draw_legend_sample(context, {x, middle}, item, text_size);
    text({x + sample + px(kSampleGap * text_size), middle}, Font::regular, text_size, ink.text2,
         item.meaning);
    x += legend_item_width(item, text_size) + px(kItemGap * text_size);
  }
  return left + width;
}

}  // namespace paxoscope::ui
