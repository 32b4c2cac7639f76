#include "ui/views/log_column/registers.h"

#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/names.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/nodes.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/chosen.h"
#include "ui/views/logs/log_cells.h"
#include "ui/views/logs/proposals.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

// CSS pixels.
constexpr float kRegisterHead = 26, kRegisterLegend = 36, kRegisterCellsAt = 56, kRegisterCell = 52;
constexpr float kMinRegisterRow = 18;
constexpr float kRegisterColumn = 108, kNarrowRegisterColumn = 62;
constexpr float kRoundCommand = 60, kRoundPhase = 68, kRoundChip = 42, kRoundSlot = 18, kRoundCount = 50;
constexpr float kWideRegisters = 600;  ///< From this width on, operations stand beside the values.
constexpr float kTwoLineRow = 54;      ///< From this height on, they may stand under the values instead.
constexpr float kLeastRounds = 250;    ///< The width that operations keep beside many registers.

/// What a round's quorum is coloured by: the timestamp that it stores, or the newest that it has heard of.
EpochColours round_colours(const RoundView& round, const Timeline& timeline) {
  return ui::colours_of(round.stamp, timeline);
}

/// A server's place in a quorum: filled once it has answered.
void draw_slot(ImVec2 centre, std::string_view name, bool answered, const EpochColours& colours) {
  const float r = px(8);
  if (answered) {
    canvas().AddCircleFilled(centre, r, colours.fill);
    canvas().AddCircle(centre, r, colours.stroke, 0, 1.5f * scale());
  } else {
    dashed_circle(canvas(), centre, r, ink.line2, scale(), px(3), px(2));
  }
  // The round's tooltip lists the names that are too long for a slot.
  if (text_width(Font::semibold, 11, name) <= px(kRoundSlot))
    text(canvas(), centre, Align::centre, Font::semibold, 11, answered ? ink.text : ink.text3, name);
}

/// Draws one frame of the view.
class RegistersView {
 public:
  RegistersView(Context& context, const Rect& area)
      : context_(context), seen_(context.frame.observation), area_(area) {
    for (const ServerView& server : seen_.servers)
      for (const RegisterCell& cell : server.registers)
        if (std::find(keys_.begin(), keys_.end(), cell.key) == keys_.end()) keys_.push_back(cell.key);
    sort_items(keys_);
    const float content = area.height() - px(kRegisterHead);
    const auto rows = static_cast<float>(std::max<size_t>(seen_.servers.size(), 1) +
                                         (context.selection.nobody_knows ? 1 : 0));
    legend_ = content - px(kRegisterLegend) >= rows * px(22);
    row_ = std::floor((content - px(legend_ ? kRegisterLegend : 0)) / rows);
    const bool wide = area.width() >= px(kWideRegisters);
    two_lines_ = !wide && row_ >= px(kTwoLineRow);
    row_ = std::min(row_, px(two_lines_ ? 72 : 44));
    half_cell_ = std::min(px(12), std::floor(row_ / 2 - px(1)));

    const float room = area.width() - px(kRegisterCellsAt + (two_lines_ ? 84 : wide ? kLeastRounds : 120));
    chips_ = half_cell_ >= px(10) && px(kRegisterColumn) * static_cast<float>(keys_.size()) <= room;
    column_ = px(chips_ ? kRegisterColumn : kNarrowRegisterColumn);
    const auto fit = static_cast<size_t>(std::max(room / column_, 1.0f));
    hidden_ = keys_.size() > fit ? keys_.size() - fit : 0;
    keys_.resize(keys_.size() - hidden_);
    values_end_ = column(std::max<size_t>(keys_.size(), 1)) + px(4);
    rounds_at_ = two_lines_ ? column(0) : values_end_ + px(8);
    detailed_ = half_cell_ >= px(10) && area.max.x - px(8) - rounds_at_ >= detailed_width();
  }

  /// Leaves out the rows that are not wholly inside `visible`.
  void draw(const Rect& visible) {
    const float head = area_.min.y + px(kRegisterHead / 2);
    for (size_t i = 0; i < keys_.size(); ++i)
      text(canvas(), {column(i) + px(kRegisterCell / 2), head}, Align::centre, Font::mono, 12, ink.text2,
           keys_[i]);
    if (hidden_ != 0 || !two_lines_)
      text({two_lines_ ? values_end_ : rounds_at_, head}, Font::regular, 12, ink.text2,
           hidden_ != 0 ? concat("+", quantity(hidden_, "register")) : "Operations");
    float y = area_.min.y + px(kRegisterHead);
    const auto next_row = [&] {
      const float top = std::round(y);
      y += row_;
      return Rect{{area_.min.x + px(8), top}, {area_.max.x - px(8), top + row_}};
    };
    if (context_.selection.nobody_knows) draw_chosen(next_row());
    for (const ServerView& server : seen_.servers)
      if (const Rect row = next_row(); inside(row, grown(visible, 1))) draw_server(server, row);
    if (legend_)
      draw_legend(
          {{area_.min.x + px(16), area_.max.y - px(kRegisterLegend)}, {area_.max.x - px(16), area_.max.y}});
  }

 private:
  float column(size_t i) const {
    return area_.min.x + px(kRegisterCellsAt) + column_ * static_cast<float>(i);
  }

  float detailed_width() const {
    return px(kRoundCommand + kRoundPhase + kRoundChip + kRoundCount) +
           px(kRoundSlot) * static_cast<float>(seen_.servers.size());
  }

  void draw_chosen(const Rect& row) {
    const float middle = std::round(row.middle().y);
    draw_chosen_row(context_, row, {{values_end_, row.min.y}, row.max});
    for (size_t i = 0; i < keys_.size(); ++i)
      for (const ChosenView& chosen : seen_.chosen) {
        if (chosen.key != keys_[i]) continue;
        const Rect box{{column(i), middle - half_cell_},
                       {column(i) + px(kRegisterCell), middle + half_cell_}};
        draw_chosen_cell(context_, box, chosen);
        if (chips_) epoch_chip(&canvas(), box.max.x + px(6), middle, chosen.epoch, context_.frame);
      }
  }

  void draw_server(const ServerView& server, const Rect& row) {
    const Item self{Item::Kind::server, server.id, 0, 0};
    const std::string name = server_name(context_.frame.observation, server.id);
    const bool down = server.status == ServerStatus::down;
    if (context_.selection.server == server.id || context_.selection.lit(self))
      canvas().AddRectFilled(row.min, row.max, mix(ink.bg0, ink.accent, 0.08f), px(6));
    const float middle = std::round(row.middle().y - px(two_lines_ ? 13 : 0));
    const float rounds_middle = middle + px(two_lines_ ? 27 : 0);
    const bool byzantine = is_byzantine(seen_, server.id);
    if (byzantine && half_cell_ >= px(10)) draw_horns({area_.min.x + px(27), middle}, px(11));
    if (half_cell_ >= px(10))
      server_badge(&canvas(), area_.min.x + px(16), middle,
                   server_name(context_.frame.observation, server.id));
    else
      text({area_.min.x + px(22), middle}, Font::semibold, 12, byzantine ? ink.danger : ink.text, name);
    const Rect head{row.min, {area_.min.x + px(kRegisterCellsAt - 8), row.max.y}};
    if (hovered(head)) context_.selection.hovering = self;
    if (hot_area(context_, concat("registers ", name), head, concat("Registers on server ", name),
                 concat(down ? "down, showing its disk contents" : server.activity,
                        exemption_words(seen_, server.id))))
      ask(context_, cmd::SelectServer{server.id});
    for (size_t i = 0; i < keys_.size(); ++i) draw_cell(server, keys_[i], column(i), middle, down);
    float x = rounds_at_;
    size_t drawn = 0;
    for (const RoundView& round : server.rounds) {
      const float width = width_of(round);
      const bool last = drawn + 1 == server.rounds.size();
      if (drawn > 0 && x + width + (last ? 0 : px(32)) > row.max.x) break;
      draw_round(
          server, round,
          {{x, rounds_middle - half_cell_}, {std::min(x + width, row.max.x), rounds_middle + half_cell_}});
      x += width + px(12);
      ++drawn;
    }
    if (drawn < server.rounds.size()) {
      const std::string more = concat("+", server.rounds.size() - drawn);
      text(canvas(), {row.max.x - px(4), two_lines_ && x + px(24) > row.max.x ? middle : rounds_middle},
           Align::right, Font::mono, 12, ink.text2, more);
      context_.semantics.add(concat("more rounds ", name), SemanticRole::text,
                             concat("More operations at ", name), more, {row.max.x - px(40), row.min.y},
                             row.max);
    }
  }

  void draw_cell(const ServerView& server, const std::string& key, float x, float middle, bool down) {
    const auto found = std::find_if(server.registers.begin(), server.registers.end(),
                                    [&](const RegisterCell& cell) { return cell.key == key; });
    const Rect box{{x, middle - half_cell_}, {x + px(kRegisterCell), middle + half_cell_}};
    const std::string name = concat(key, " at ", server_name(context_.frame.observation, server.id));
    std::string words = "no value";
    if (found == server.registers.end()) {
      draw_missing_cell(box);
    } else {
      LogCell cell;
      cell.label = found->value;
      cell.epoch = found->stamp;
      cell.durable = found->durable;
      cell.changed = found->changed;
      // A register's value is never committed, so it has no bar.
      draw_log_cell(context_, box, cell, false, {.shows_epoch = false, .outlined = down});
      if (chips_) epoch_chip(&canvas(), box.max.x + px(6), middle, found->stamp, context_.frame);
      words =
          concat(found->value, ", timestamp ", epoch_name(seen_, found->stamp),
                 found->durable ? "" : ", not yet persisted", found->changed ? ", stored by this event" : "");
    }
    if (hovered(box)) tooltip(concat(name, ": ", words));
    context_.semantics.add(concat("register ", name), SemanticRole::text, name, words, box);
  }

  float width_of(const RoundView& round) const {
    if (round.phase == RoundPhase::waiting) return px(kRoundCommand + 46);
    return detailed_ ? detailed_width() : px(kRoundCommand + 46);
  }

  void draw_round(const ServerView& server, const RoundView& round, const Rect& box) {
    const float middle = box.middle().y;
    const bool waits = round.phase == RoundPhase::waiting;
    const std::string count = concat(round.answers, " of ", round.needed);
    const std::string words =
        waits ? "queued"
              : concat(round_word(round.phase),
                       round.stamp ? concat(" ", round.value, " ", epoch_name(seen_, round.stamp)) : "", ", ",
                       round.answered == 0 ? "no server" : joined_names(seen_, round.answered, " "),
                       " replied, ", count);
    const std::string key =
        concat("round ", round.id, " ", server_name(context_.frame.observation, server.id));
    const Item self = proposal_item(round.attempt_id, 0);
    if (offer_proposal(context_, key, box, concat(round.id, " ", round.command), words, self,
                       made_at(server, round), 0))
      rounded_rect(canvas(), box, px(5), mix(ink.bg0, ink.accent, 0.12f), 0, 0);
    if (hovered(box)) tooltip(concat(round.command, ": ", words));
    float x = box.min.x;
    elided_text({x, middle}, Font::mono, 13, waits ? ink.text2 : ink.text, round.command,
                px(kRoundCommand - 4));
    x += px(kRoundCommand);
    if (!detailed_) return void(text({x, middle}, Font::regular, 12, ink.text2, waits ? "queued" : count));
    text({x, middle}, Font::regular, 12, ink.text2, round_word(round.phase));
    x += px(kRoundPhase);
    const float chip =
        round.stamp && !waits ? epoch_chip(&canvas(), x, middle, round.stamp, context_.frame) : 0;
    x += std::max(px(kRoundChip), chip);
    if (waits) return;
    const EpochColours colours = round_colours(round, context_.frame.timeline);
    for (const ServerView& other : seen_.servers) {
      if (is_twin(other.id)) continue;  // A quorum counts identities.
      draw_slot({x + px(kRoundSlot / 2), middle}, server_name(seen_, other.id),
                contains(round.answered, other.id), colours);
      x += px(kRoundSlot);
    }
    text({x + px(6), middle}, Font::regular, 12, ink.text, count);
  }

  uint64_t made_at(const ServerView& server, const RoundView& round) const {
    for (const FutureView& future : seen_.futures)
      if (future.attempt_id == round.attempt_id && future.server == server.id) return future.made_event;
    return 0;
  }

  void draw_legend(const Rect& row) {
    const float middle = row.middle().y;
    EpochColours colours = ink.neutral;
    for (const ServerView& server : seen_.servers)
      if (server.epoch) colours = ui::colours_of(server.epoch, context_.frame.timeline);
    float x = row.min.x;
    const auto words = [&](const char* what) {
      x += px(8);
      x += text({x, middle}, Font::regular, 12, ink.text2, what) + px(24);
    };
    const Rect held{{x, middle - px(8)}, {x + px(24), middle + px(8)}};
    rounded_rect(canvas(), held, px(4), colours.fill, 0, 0);
    x += px(24);
    words("value, coloured by timestamp");
    if (row.max.x - x > px(72)) {
      draw_slot({x + px(8), middle}, server_name(seen_, 1), true, colours);
      x += px(16);
      words("replied");
    }
    if (row.max.x - x > px(104)) {
      draw_slot({x + px(8), middle}, server_name(seen_, 2), false, colours);
      x += px(16);
      words("no reply yet");
    }
    const Rect memory{{x, middle - px(8)}, {x + px(24), middle + px(8)}};
    if (row.max.x - x > px(140)) {
      rounded_rect(canvas(), memory, px(4), colours.fill, 0, 0);
      draw_memory_edge(memory);
      x += px(24);
      words("not yet persisted");
    }
    context_.semantics.add("registers legend", SemanticRole::text, "Legend",
                           "Each cell is the value that a server stores, coloured by its timestamp. A dashed "
                           "lower edge means that it is "
                           "not yet persisted. Next to the cells are the operations that the server "
                           "coordinates, with their phase "
                           "and the servers that have replied.",
                           row);
  }

  Context& context_;
  const Observation& seen_;
  Rect area_;
  bool two_lines_ = false;  ///< Operations stand under the values.
  bool detailed_ = false;   ///< An operation shows its phase and who has replied.
  bool chips_ = true, legend_ = true;
  std::vector<std::string> keys_;
  size_t hidden_ = 0;
  float column_ = 0, row_ = 0, half_cell_ = 0, values_end_ = 0, rounds_at_ = 0;
};

}  // namespace

void draw_registers(Context& context, const Rect& area) {
  const size_t rows = context.frame.observation.servers.size() + (context.selection.nobody_knows ? 1 : 0);
  const float height =
      std::max(area.height(), px(kRegisterHead) + px(kMinRegisterRow) * static_cast<float>(rows));
  // It scrolls only where many servers meet a low area, as on a phone.
  auto& scroll = context.memory.of<Scroll>("registers");
  scroll.begin(context, area, height);
  {
    const Within within(context, area);
    RegistersView(context, {{area.min.x, scroll.top()}, {area.max.x, scroll.top() + height}}).draw(area);
  }
  scroll.end(height);
}

}  // namespace paxoscope::ui
