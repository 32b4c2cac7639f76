#include "ui/views/logs/log_view.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/transition.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/chosen.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/logs/proposals.h"
#include "view/describe_text.h"
#include "view/difference.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// When the newest event was first shown, so that the entries it decided can fill from left to right.
struct FillAnimation {
  uint64_t event = 0;
  double start_s = -10;
};

float advance_fill(Context& context) {
  constexpr double kFillSeconds = 0.16;
  const Frame& frame = context.frame;
  auto& fill = context.memory.of<FillAnimation>("log fill");
  const uint64_t event = frame.observation.event.number;
  if (event != fill.event) {
    fill.start_s = event > fill.event && !frame.reduced_motion ? frame.now_s : -10;
    fill.event = event;
  }
  const double age = frame.now_s - fill.start_s;
  if (age < 0 || age >= kFillSeconds) return 1;
  context.animating = true;
  return static_cast<float>(age / kFillSeconds);
}

std::string describe_cell(const Frame& frame, const LogCell& cell, bool decided, const CellStyle& style) {
  const Observation& seen = frame.observation;
  const ProtocolWords& words = seen.words;
  if (cell.removed)
    return concat("The entry at index ", cell.index, " was removed, although the server had to keep it");
  std::string result = is_typed(cell) ? "The entry" : cell.label;
  if (cell.state == CellState::stop_sign) result = concat(capital(words.stop_sign), " (", cell.label, ")");
  result += concat(" at index ", cell.index);
  if (style.colours->shows_epoch_of(cell))
    result += concat(", ", words.stored, " in ", words.epoch, " ", epoch_name(seen, cell.epoch));
  if (!decided && cell.phase == AgreementPhase::prepared) result += concat(", ", words.certified);
  if (decided) result += concat(", ", bar_meaning(frame), " at this server");
  if (style.conflicts || (style.shows_overwritten && cell.will_be_overwritten))
    result += concat("; ", conflict_meaning(seen, style.conflicts ? undisputed_leader(seen) : nullptr));
  if (cell.fetched_from != 0) result += concat(", fetched from ", server_name(seen, cell.fetched_from));
  if (!cell.durable) result += ", not yet persisted (a crash now would lose it)";
  if (shows_future_of(seen, cell))
    result += concat("; this server's future for it is ", future_word(cell.future));
  return result;
}

std::string describe_log(const ServerView& server, const Observation& seen) {
  const ProtocolWords& words = seen.words;
  std::string entries;
  const LogIndex gone = std::max(server.trimmed_to, server.snapshot_to);
  if (gone > 0) entries = concat(server.snapshot_to >= gone ? "snapshot up to " : "trimmed up to ", gone);
  for (const LogCell& cell : server.cells) {
    if (cell.index <= gone) continue;
    append_item(entries, ", ", cell.index, " ",
                is_typed(cell) ? concat(words.epoch, " ", epoch_name(seen, cell.epoch)) : cell.label);
    if (cell.fetched_from != 0) entries += concat(" fetched from ", server_name(seen, cell.fetched_from));
    if (cell.phase != AgreementPhase::none) entries += concat(" ", entry_state(server, cell, words));
    if (cell.removed) entries += " removed";
    if (!cell.durable) entries += " not yet persisted";
    if (shows_future_of(seen, cell)) entries += concat(", future ", future_word(cell.future));
  }
  return concat(entries, entries.empty() ? "" : "; ", words.final, " ", server.decided_index, ", length ",
                server.log_length, server.inferred ? " (last heard)" : "");
}

class LogPainter {
 public:
  LogPainter(Context& context, const LogGrid& grid, const LogStyle& style)
      : context_(context),
        seen_(context.frame.observation),
        grid_(grid),
        style_(style),
        colours_(seen_, context.frame.timeline) {}

  void draw() {
    for (LogIndex index = grid_.first; index <= grid_.last(); ++index)
      if (is_highlighted(index)) draw_highlight(index);
    if (style_.header > 0) draw_header();
    if (grid_.global_row) draw_global_row();
    if (style_.inspectable && drawing_on_screen()) fill_ = advance_fill(context_);
    for (size_t row = 0; row < grid_.servers.size(); ++row) draw_row(row, *grid_.servers[row]);
    if (style_.decided_line) draw_decided_line();
  }

 private:
  float half_gap() const { return (grid_.pitch - grid_.cell_width) / 2; }
  float header_middle() const { return grid_.area.min.y + px(style_.header * 0.5f); }

  bool is_highlighted(LogIndex index) const {
    const Emphasis* emphasis = context_.frame.emphasis;
    return index == style_.highlighted_index || (emphasis != nullptr && emphasis->has_index(index));
  }

  void draw_highlight(LogIndex index) const {
    const float x = grid_.column_x(index);
    const float caption = style_.highlight_caption.empty() ? 0 : px(style_.footer) - half_gap();
    canvas().AddRectFilled({x - half_gap(), style_.header > 0 ? grid_.area.min.y : grid_.top},
                           {x + grid_.pitch - half_gap(), grid_.bottom() + caption},
                           mix(ink.bg0, ink.accent, 0.16f), px(8));
    if (index != style_.highlighted_index) return;
    text(canvas(), {x + grid_.cell_width / 2, grid_.bottom() + caption * 0.45f}, Align::centre,
         Font::semibold, style_.cell.text_size, ink.text, style_.highlight_caption);
  }

  void draw_header() const {
    const float middle = header_middle();
    draw_ballot_headings(grid_.ballots, {grid_.ballots_left(), middle});
    if (grid_.fold_width > 0) {
      elided_text({grid_.folded_cell(0).middle().x, middle}, Font::mono, std::min(12.0f, style_.index_size),
                  ink.text2, concat("1\u2013", grid_.first - 1), grid_.fold_width, Align::centre);
    }
    const float size =
        fitting_size(Font::mono, style_.index_size, 11, concat(grid_.last()), grid_.pitch - px(2));
    for (LogIndex index = grid_.first; index <= grid_.last(); ++index) {
      text(canvas(), {grid_.column_x(index) + grid_.cell_width / 2, middle}, Align::centre, Font::mono, size,
           is_highlighted(index) ? ink.text : ink.text2, std::to_string(index));
    }
  }

  /// Draws the entries that are chosen, above the rows of the servers.
  void draw_global_row() {
    const auto raised = [&](Rect rect) {
      rect.min.y -= grid_.row_height;
      rect.max.y -= grid_.row_height;
      return rect;
    };
    const Rect row = raised(grid_.row(0));
    draw_chosen_row(context_, row, {row.min, {grid_.cells_left - px(4), row.max.y}});
    if (grid_.fold_width > 0 && seen_.chosen_length > 0)
      draw_folded_cell(raised(grid_.folded_cell(0)), std::min(seen_.chosen_length, grid_.first - 1), false);
    for (const ChosenView& chosen : seen_.chosen) {
      if (chosen.cell.index >= grid_.first && chosen.cell.index <= grid_.last())
        draw_chosen_cell(context_, raised(grid_.cell(0, chosen.cell.index)), chosen);
    }
  }

  void draw_row(size_t row, const ServerView& server) {
    const CanvasGroup group(
        [&] { return concat("Server ", server_name(seen_, server.id), ": ", describe_log(server, seen_)); });
    const Rect whole = grid_.row(row);
    const ImVec2 badge = grid_.badge(row);
    const Item self{Item::Kind::server, server.id, 0, 0};
    const bool selected = context_.selection.server == server.id;
    const bool faulty = server.id == style_.faulty_server;
    if (style_.inspectable && (selected || faulty || context_.selection.hovered == self)) {
      const float bottom = whole.max.y - (grid_.band_is_part_of_entry ? 0 : grid_.band_height);
      canvas().AddRectFilled(
          whole.min, {whole.max.x, bottom},
          faulty ? mix(ink.bg0, ink.danger, 0.13f) : mix(ink.bg0, ink.accent, selected ? 0.1f : 0.05f),
          px(6));
    }
    if (style_.badges) draw_badge(badge, server);
    if (server.id == style_.hidden_server) {
      text({grid_.cells_left, badge.y}, Font::regular, 14, ink.text2, "hidden (length unknown)");
    } else {
      draw_log_ballots(context_.frame, grid_.ballots, {grid_.ballots_left(), badge.y}, grid_.cell_height,
                       server);
      draw_cells(row, server);
    }

    const std::string key = concat("log ", server.id);
    const std::string name =
        (style_.owners ? style_.owners(server) : server_name(seen_, server.id)) + "'s log";
    std::string remarks = exemption_words(seen_, server.id);
    if (grid_.ballots.count > 0 && server.id != style_.hidden_server)
      if (const std::string ballots = describe_log_ballots(seen_, server); !ballots.empty())
        remarks += "; " + ballots;
    if (style_.describe) {
      context_.semantics.add(key, SemanticRole::text, name, style_.describe(server) + remarks,
                             {badge.x - grid_.badge_radius, whole.min.y}, {grid_.right(), whole.max.y});
    } else {
      context_.semantics.add(key, SemanticRole::text,
                             concat(name, ": ", describe_log(server, seen_), remarks), "", whole);
    }
    if (!style_.inspectable || !hovered(whole)) return;
    if (context_.selection.hovering.kind == Item::Kind::none) context_.selection.hovering = self;
    const Rect head{whole.min, {grid_.cells_left - px(8), whole.max.y}};
    if (hovered(head)) {
      hand_cursor();
      tooltip(concat(name, " has length ", server.log_length, ", and is ", bar_meaning(context_.frame),
                     " up to index ", server.decided_index, remarks));
    }
    if (clicked(head)) {
      ask(context_, cmd::SelectServer{server.id});
      context_.selection.chosen = {};
    }
  }

  void draw_badge(ImVec2 centre, const ServerView& server) const {
    const float radius = grid_.badge_radius;
    const bool down = server.status == ServerStatus::down;
    const bool leader = server.role == Role::leader && !down;
    const EpochColours colours = colours_.of(0, server.epoch);
    if (context_.frame.emphasis != nullptr && context_.frame.emphasis->has_server(server.id))
      canvas().AddCircle(centre, radius + px(2), mix(ink.bg0, ink.accent, 0.5f), 0, px(3));
    if (is_byzantine(seen_, server.id)) draw_horns(centre, radius);
    if (down) {
      dashed_circle(canvas(), centre, radius, ink.line2, px(1.5f), px(4), px(3));
    } else if (is_byzantine(seen_, server.id)) {
      canvas().AddCircleFilled(centre, radius, style_.coloured_badges ? colours.fill : ink.bg0);
      canvas().AddCircle(centre, radius, ink.danger, 0, line_width(leader && radius >= px(11) ? 3.5f : 2));
    } else if (style_.coloured_badges) {
      canvas().AddCircleFilled(centre, radius, colours.fill);
      canvas().AddCircle(centre, radius, colours.stroke, 0,
                         line_width(!leader            ? 1.25f
                                    : radius >= px(11) ? 3.5f
                                                       : 2));
    } else if (radius >= px(9)) {
      canvas().AddCircle(centre, radius, ink.line2, 0, line_width(1.5f));
    }
    server_name_in_disc(canvas(), centre, radius,
                        std::max(radius < px(9) ? 11.0f : 12.0f, radius / scale() * 1.1f),
                        down ? ink.text3 : ink.text, server_name(seen_, server.id));
    if (style_.crowns && (leader || (server.role == Role::old_leader && !down)))
      crown(canvas(), {centre.x - radius - px(15), centre.y + px(1)}, px(21), colours.stroke, leader);
  }

  /// Draws the wide cell that stands for the folded entries, and for a snapshot or trimmed entries that reach
  /// into the window. Returns the first index that still needs its own cell.
  LogIndex draw_prefix(size_t row, const ServerView& server) {
    const bool folded = grid_.fold_width > 0;
    const LogIndex before = std::min(server.log_length, grid_.first - 1);
    const LogIndex all_gone = std::max(server.trimmed_to, server.snapshot_to);
    const LogIndex gone = std::min(all_gone, grid_.last());
    if (!folded && gone < grid_.first) return grid_.first;
    Rect rect = grid_.folded_cell(row);
    if (gone >= grid_.first) rect.max.x = grid_.cell(row, gone).max.x;
    const bool hot = style_.inspectable && hovered(rect);
    if (gone != 0 && gone >= before) {
      bool snapshot = server.snapshot_to >= gone;
      for (const LogCell& cell : server.cells)
        if (cell.index <= gone) snapshot = cell.state == CellState::snapshot;
      draw_gone_cell(rect, all_gone, snapshot);
      if (hot)
        tooltip(concat(
            snapshot ? "A snapshot replaces the entries up to index " : "The log is trimmed up to index ",
            all_gone));
    } else if (before > 0) {
      draw_folded_cell(rect, before, server.decided_index >= before);
      if (hot && gone > 0) tooltip(concat("The entries up to index ", gone, " have been compacted"));
    } else {
      draw_missing_cell(rect);
    }
    return std::max(gone + 1, grid_.first);
  }

  void draw_cells(size_t row, const ServerView& server) {
    const LogIndex first_own = draw_prefix(row, server);
    auto next = server.cells.begin();
    for (LogIndex index = grid_.first; index <= grid_.last(); ++index) {
      while (next != server.cells.end() && next->index < index) ++next;
      const LogCell* cell = next != server.cells.end() && next->index == index ? &*next : nullptr;
      if (index >= first_own) draw_index(grid_.cell(row, index), server, index, cell);
      if (style_.draw_band) style_.draw_band(server, index, cell, grid_.band(row, index));
    }
  }

  /// A new entry slides in from the right, and pushes the one before it out downwards.
  void draw_index(const Rect& rect, const ServerView& server, LogIndex index, const LogCell* cell) {
    const ServerView* earlier = style_.before != nullptr ? server_of(*style_.before, server.id) : nullptr;
    const LogCell* old = earlier != nullptr ? cell_at(*earlier, index) : cell;
    const bool is_same = old == cell || (old != nullptr && cell != nullptr &&
                                         old->attempt_id == cell->attempt_id && old->label == cell->label);
    const float share = style_.change_share;
    if (cell == nullptr || (!is_same && share < 1)) draw_missing_cell(rect);
    if (!is_same) {
      draw_replacement(
          share, share < 0.5f ? ImVec2{0, rect.height()} : ImVec2{-rect.width(), 0},
          [&] {
            if (old != nullptr) draw_entry(rect, *earlier, *old);
          },
          [&] {
            if (cell != nullptr) draw_entry(rect, server, *cell);
          });
      return draw_change_mark(rect, share);
    }
    if (cell == nullptr) return;
    if (earlier == nullptr || is_decided(*earlier, *old) == is_decided(server, *cell))
      return draw_entry(rect, server, *cell);
    share > 0 ? draw_entry(rect, server, *cell, share) : draw_entry(rect, *earlier, *old);
    draw_change_mark(rect, share);
  }

  /// A click on an entry with a future opens that instead, and its page leads on to the journey.
  void offer_journey(const Rect& rect, const ServerView& server, const LogCell& cell) {
    if (hovered(rect)) hand_cursor();
    if (!clicked(rect)) return;
    context_.selection.entry_server = server.id;
    context_.selection.entry_index = cell.index;
    if (cell.attempt_id != 0) context_.selection.chosen = {Item::Kind::entry, 0, 0, cell.attempt_id};
    const std::vector<FutureLife>& lives = seen_.lives;
    const auto is_its_life = [&](const FutureLife& life) { return life.attempt_id == cell.attempt_id; };
    if (std::none_of(lives.begin(), lives.end(), is_its_life))
      ask(context_, cmd::ShowPanel{PanelId::journey});
  }

  void draw_entry(Rect rect, const ServerView& server, const LogCell& cell, float decided_share = 1) {
    const Item self{Item::Kind::entry, 0, 0, cell.attempt_id};
    const bool selectable = style_.inspectable && cell.attempt_id != 0;
    if (selectable && hovered(rect)) context_.selection.hovering = self;
    CellStyle cell_style = style_.cell;
    const Emphasis* emphasis = context_.frame.emphasis;
    cell_style.lit = emphasis != nullptr
                         ? emphasis->has_cell(server, cell) && !emphasis->has_index(cell.index)
                         : selectable && context_.selection.lit(self);
    cell_style.colours = &colours_;
    cell_style.outlined = server.inferred;
    cell_style.fill = std::min(decided_share, cell.changed ? fill_ : 1);
    const Rect whole = rect;
    if (style_.adjust_cell) style_.adjust_cell(server, cell, rect, cell_style);
    if (style_.inspectable && context_.frame.causes != nullptr) offer_journey(whole, server, cell);
    const bool decided = is_decided(server, cell);
    draw_log_cell(context_, rect, cell, decided, cell_style);
    if (style_.inspectable && hovered(rect))
      tooltip(describe_cell(context_.frame, cell, decided, cell_style));
  }

  /// Draws one line that steps down along the right edge of every row's last decided cell. Where labels stand
  /// under the cells, it has gaps for them.
  void draw_decided_line() const {
    const auto has_decided = [](const ServerView* server) { return server->decided_index > 0; };
    if (std::none_of(grid_.servers.begin(), grid_.servers.end(), has_decided)) return;
    const float half = line_width(2) / 2;
    float last_x = -1;
    for (size_t i = 0; i < grid_.servers.size(); ++i) {
      const Rect row = grid_.row(i);
      const LogIndex decided = std::min(grid_.servers[i]->decided_index, grid_.last());
      const bool before_view = decided + 1 < grid_.first && (decided != 0 || grid_.fold_width <= 0);
      if (before_view || grid_.servers[i]->decided_index > grid_.last()) {
        last_x = -1;
        continue;
      }
      const float x = decided >= grid_.first ? grid_.cell(i, decided).max.x + half_gap()
                      : decided == 0         ? grid_.cells_left - half_gap()
                                             : grid_.column_x(grid_.first) - half_gap();
      if (grid_.band_height > 0 && !grid_.band_is_part_of_entry) {
        const Rect cell = grid_.cell(i, grid_.first);
        canvas().AddRectFilled({x - half, cell.min.y - px(2)}, {x + half, cell.max.y + px(2)}, ink.text);
        continue;
      }
      if (last_x >= 0 && last_x != x) {
        canvas().AddRectFilled({std::min(last_x, x) - half, row.min.y - half},
                               {std::max(last_x, x) + half, row.min.y + half}, ink.text);
      }
      canvas().AddRectFilled({x - half, row.min.y}, {x + half, row.max.y}, ink.text);
      last_x = x;
    }
  }

  Context& context_;
  const Observation& seen_;
  const LogGrid& grid_;
  const LogStyle& style_;
  const RequestColours colours_;
  float fill_ = 1;
};

}  // namespace

void draw_log_view(Context& context, const LogGrid& grid, const LogStyle& style) {
  canvas().PushClipRect(grid.area.min, grid.area.max, true);
  LogPainter(context, grid, style).draw();
  canvas().PopClipRect();
}

}  // namespace paxoscope::ui
