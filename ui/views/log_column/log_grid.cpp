#include "ui/views/log_column/log_grid.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/server_following.h"
#include "ui/views/log_column/log_scroll.h"
#include "ui/views/log_column/progress_markers.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/recording/tested_frame.h"
#include "view/difference.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

// CSS pixels.
constexpr float kMinRow = 15;
constexpr float kMinBankWidth = 150;
constexpr float kMinUnplacedSlot = 76;
constexpr float kUnplacedGap = 12;
constexpr float kUnplacedCount = 20;  ///< The room for "+3".
/// With more servers, rows have no bands.
constexpr size_t kMaxBandedServers = 7;
constexpr LogIndex kUnfoldedMessageEntries = 3;
/// With more servers, a failure's message is bracketed in a row instead of lined up under the logs.
constexpr size_t kMaxLinedUpServers = 4;

const char* status_word(const ServerView& server, const Observation& seen) {
  if (server.status != ServerStatus::up) return server.status == ServerStatus::down ? "down" : "paused";
  if (is_byzantine(seen, server.id)) return "exempt";
  if (server.joining != 0) return "joining";
  if (server.role == Role::retired) return "removed";
  return server.configuration == 0 && server.log_length == 0 ? "spare" : "";
}

bool counts_terms(const Observation& seen) {
  return std::any_of(seen.servers.begin(), seen.servers.end(),
                     [](const ServerView& server) { return server.epoch.is_term; });
}

}  // namespace

float log_area_text_size() {
  return ink.name == ThemeName::projector ? 13 : 12;
}

size_t LabLogGrid::row_count(const Context& context) {
  return std::max<size_t>(context.frame.observation.servers.size(), 1) +
         (context.selection.nobody_knows ? 1 : 0);
}

LabLogGrid::LabLogGrid(Context& context, const Rect& area, const LogViewOptions& options)
    : context_(context),
      seen_(context.frame.observation),
      area_(area),
      options_(options),
      extent_(measure_logs(seen_, context.frame.differing_indexes)),
      marking_leader_(marking_leader(seen_, chosen_server(context))),
      // An assignment must not hint at the outcome, and one server's point of view lacks the leader's log.
      ruling_leader_(context.frame.task == nullptr && context.selection.eyes == 0 ? undisputed_leader(seen_)
                                                                                  : nullptr),
      message_(lined_up_message(context.frame)) {
  // The end of a message that is lined up with the logs must not disappear into the fold.
  if (message_)
    extent_.foldable = std::min(
        extent_.foldable,
        std::max(message_->first(), message_->last() - std::min(message_->last(), kUnfoldedMessageEntries)) -
            1);
  if (const CheckView* violation = violation_in_log(seen_))
    extent_.foldable = std::min(extent_.foldable, violation->index - 1);
  lay_out_rows();
  if (seen_.has_shadow_log && options.shadow_entries) shadows_.emplace(context, banded_, 14);
  lay_out_columns();
}

void LabLogGrid::lay_out_rows() {
  const size_t rows = row_count(context_);
  float room = area_.height() - px(kIndexRow);
  // The room for a message is kept at every event, so that the rows stay in place.
  if (failed_run(context_.frame) != nullptr && rows <= kMaxLinedUpServers &&
      room - px(kLineupHeight) >= px(kBandedRow) * static_cast<float>(rows))
    room -= px(kLineupHeight);
  const auto fitting = std::max<size_t>(static_cast<size_t>(std::max(room, 0.0f) / px(kMinRow)), 1);
  const auto most_banks = std::max<size_t>(static_cast<size_t>(area_.width() / px(kMinBankWidth)), 1);
  banks_ = std::min((rows + fitting - 1) / fitting, most_banks);
  rows_per_bank_ = (rows + banks_ - 1) / banks_;
  row_height_ =
      std::clamp(std::floor(room / static_cast<float>(rows_per_bank_)), px(kMinRow - 3), px(kMaxRow));
  const bool phone_shadows = phone() && seen_.has_shadow_log;
  banded_ = row_height_ >= px(kBandedRow) && seen_.servers.size() <= kMaxBandedServers && !phone_shadows;
}

ColumnWidths LabLogGrid::column_widths(float room) const {
  float term = text_width(Font::semibold, 12, "0"), command = 0, shadow = 0;
  const bool is_whole = ballots_.count > 0;
  for (const ServerView& server : seen_.servers) {
    for (const LogCell& cell : server.cells) {
      if (cell.epoch && (!is_whole || is_typed(cell)))
        term = std::max(term, text_width(Font::semibold, 12, cell_epoch_label(cell, seen_.names)));
      command = std::max(command, text_width(Font::mono, 12, cell_command(cell)));
      if (has_shadow_bands() && cell.shadow)
        shadow = std::max(shadow, text_width(Font::mono, 11, shadow_entry_name(seen_.names, cell.shadow)));
    }
  }
  ColumnWidths widths{.room = room, .fold = folded_cell_width(extent_.longest) + px(10)};
  const float term_pitch = std::ceil(std::max({px(32), term + px(10), shadow + px(12)}));
  if ((options_.contents == CellContents::epoch && !is_whole) ||
      (command == 0 && extent_.longest > 0 && !has_shadow_bands())) {
    widths.min_full = term_pitch;
    widths.max_full = std::max(term_pitch, px(has_shadow_bands() ? 112 : 66));
    return widths;
  }
  // One column with a very long command must still leave room for others.
  command = std::min(command, px(150));
  const bool shows_term =
      !is_whole && (options_.contents == CellContents::both ||
                    (options_.contents == CellContents::automatic && !has_shadow_bands()));
  const float text = std::ceil(command + (shows_term ? term + px(22) : px(12)));
  widths.min_full = std::max(std::min(text, px(128)), px(has_shadow_bands() ? 74 : shows_term ? 64 : 44));
  // A test's commands are long numbers, which stand under their terms where the rows are high enough.
  if (stacks_cells()) widths.min_full = std::ceil(std::max(command, term) + px(8));
  widths.min_full = std::max(std::min(widths.min_full, room), px(32));
  widths.max_full = std::max(std::ceil(text * 1.25f), px(has_shadow_bands() ? 112 : 110));
  if (stacks_cells()) widths.max_full = widths.min_full + px(8);
  if (options_.contents == CellContents::automatic) {
    widths.min_compact =
        is_whole ? std::max(term_pitch, std::min(std::ceil(command) + px(8), px(48))) : term_pitch;
    widths.max_compact = std::max(widths.min_compact, px(66));
  }
  return widths;
}

bool LabLogGrid::stacks_cells() const {
  return tested_run(context_.frame) != nullptr && row_height_ >= px(kBandedRow);
}

void LabLogGrid::lay_out_columns() {
  const float width = std::floor(area_.width() / static_cast<float>(banks_));
  float margin = px(banks_ > 1 ? 2 : 8);
  head_width_ = px(banks_ > 1 && !context_.selection.nobody_knows ? 34 : 56);
  // The room for markers is kept while no server leads, so that an election does not move the columns.
  if (banded_ && counts_terms(seen_) && context_.frame.recording == nullptr) {
    const float label = marker_label_width(extent_.longest);
    head_width_ = std::max(px(width >= px(490) ? 88 : 0), label + px(32));
    margin = label - px(8);
  }
  ballots_ = plan_ballot_columns(seen_, 13, width / scale());
  float room = width - head_width_ - px(ballots_.width()) - margin;
  // The spare column is for the next entry, and for a nextIndex that points there.
  const LogIndex last = std::max<LogIndex>(extent_.longest + (has_shadow_bands() ? 0 : 1), 1);
  if (message_) LogScroll::of(context_.memory).follow_message(seen_, message_->first(), message_->last());
  if (shadows_ && shadows_->most_unplaced() > 0 && room >= px(kMinUnplacedSlot + 64)) {
    const ColumnWidths widths = column_widths(room);
    const float spare = room - widths.min_full * static_cast<float>(last) - px(kUnplacedGap + kUnplacedCount);
    unplaced_slots_ = shadows_->most_unplaced() > 1 && spare >= 2 * px(kMinUnplacedSlot + 6) ? 2 : 1;
    const float count = px(shadows_->most_unplaced() > unplaced_slots_ ? kUnplacedCount : 0);
    const float share =
        std::floor((room - count - px(kUnplacedGap)) / static_cast<float>(last + unplaced_slots_));
    unplaced_width_ =
        std::clamp(share, px(kMinUnplacedSlot + 6), px(110)) * static_cast<float>(unplaced_slots_);
    room -= unplaced_width_ + count + px(kUnplacedGap);
  }
  plan_ = LogScroll::of(context_.memory).plan(context_, extent_, column_widths(std::max(room, px(32))), last);

  const auto has_command = [](const ServerView& server) {
    return std::any_of(server.cells.begin(), server.cells.end(),
                       [](const LogCell& cell) { return !is_typed(cell); });
  };
  const bool commands =
      extent_.longest == 0 || std::any_of(seen_.servers.begin(), seen_.servers.end(), has_command);
  contents_ = ballots_.count > 0 && commands                 ? CellContents::command
              : plan_.compact || !commands                   ? CellContents::epoch
              : options_.contents != CellContents::automatic ? options_.contents
              : has_shadow_bands()                           ? CellContents::command
                                                             : CellContents::both;
}

LogGrid LabLogGrid::make_grid(size_t bank) const {
  const float width = std::floor(area_.width() / static_cast<float>(banks_));
  LogGrid grid;
  grid.left = area_.min.x + width * static_cast<float>(bank);
  grid.area = {{grid.left, area_.min.y}, {grid.left + width, area_.max.y}};
  const size_t chosen_rows = context_.selection.nobody_knows ? 1 : 0;
  grid.global_row = chosen_rows > 0 && bank == 0;
  const std::vector<const ServerView*> servers = servers_in_display_order(seen_);
  for (size_t i = 0; i < servers.size(); ++i)
    if ((i + chosen_rows) / rows_per_bank_ == bank) grid.servers.push_back(servers[i]);

  grid.first = plan_.first;
  grid.columns = plan_.columns;
  grid.pitch = plan_.pitch;
  grid.cell_width = plan_.pitch - px(plan_.pitch >= px(90) ? 8 : plan_.pitch >= px(48) ? 6 : 4);
  grid.ballots = ballots_;
  grid.cells_left = grid.left + head_width_ + px(ballots_.width());
  grid.fold_width = plan_.folded ? folded_cell_width(extent_.longest) + px(10) : 0;

  grid.top = area_.min.y + px(kIndexRow) + (grid.global_row ? row_height_ : 0);
  grid.row_height = row_height_;
  const float row = row_height_ / scale();
  if (has_shadow_bands()) {
    grid.cell_height = px(std::min(32.0f, row * 0.47f));
    grid.band_height = px(std::min(24.0f, row * 0.4f));
    grid.band_is_part_of_entry = true;
  } else if (stacks_cells()) {
    grid.cell_height = px(std::min(46.0f, row - 10));
  } else if (banded_ && counts_terms(seen_)) {
    grid.cell_height = px(std::min(42.0f, row - 22));
    grid.band_height = px(16);
  } else {
    grid.cell_height = px(std::min(42.0f, row - (row >= 30 ? 6 : row >= 18 ? 3 : 1)));
  }
  grid.badge_radius = std::min(px(14), std::floor(row_height_ / 2 - px(1)));
  if (!grid.band_is_part_of_entry)
    grid.badge_radius = std::min(grid.badge_radius, grid.cell_height / 2 + px(1));
  grid.badge_x = grid.left + px(head_width_ < px(40) ? 18 : 30);
  return grid;
}

LogStyle LabLogGrid::make_style() {
  LogStyle style;
  style.header = kIndexRow;
  style.index_size = 13;
  style.inspectable = true;
  style.coloured_badges = true;
  style.faulty_server = faulty_server(context_.frame);
  style.cell.text_size = contents_ == CellContents::command ? 18 : 14;
  style.cell.shows_epoch = contents_ != CellContents::command || ballots_.count > 0;  // For a donor's name.
  style.cell.shows_command = contents_ != CellContents::epoch;
  style.adjust_cell = [this](const ServerView& server, const LogCell& cell, Rect& rect,
                             CellStyle& cell_style) {
    cell_style.shows_overwritten = ruling_leader_ == nullptr;
    cell_style.conflicts = ruling_leader_ != nullptr && is_in_conflict(seen_, ruling_leader_, server, cell);
    if (shadows_) shadows_->adjust_cell(cell, rect, cell_style);
    // The band names the ballot only as long as the shadow entry exists.
    if (has_shadow_bands() && !cell.shadow && options_.contents == CellContents::automatic) {
      cell_style.shows_epoch = true;
      cell_style.text_size = 14;
    }
    note_symbols(server, cell, cell_style);
  };
  if (has_shadow_bands()) {
    style.draw_band = [this](const ServerView& server, LogIndex /*index*/, const LogCell* cell,
                             const Rect& band) {
      if (cell != nullptr) shadows_->draw_band(server, *cell, band);
    };
  }
  return style;
}

void LabLogGrid::note_symbols(const ServerView& server, const LogCell& cell, const CellStyle& style) {
  if (cell.removed) return;
  const bool decided = is_decided(server, cell), doomed = is_in_conflict(seen_, ruling_leader_, server, cell);
  SymbolSet& common = symbols_.common;
  common.add(Symbol::decided, decided);
  common.add(cell_symbol(cell, false), !decided && (!doomed || cell.phase != AgreementPhase::none));
  common.add(Symbol::overwritten, !decided && doomed && cell.phase == AgreementPhase::none);
  common.add(Symbol::stop_sign, cell.state == CellState::stop_sign);
  common.add(Symbol::unpersisted, !cell.durable);
  common.add(Symbol::awaited, style.shows_future && shows_future_of(seen_, cell));
  symbols_.endangered |= decided && doomed;
  if (symbols_.donor == 0) symbols_.donor = cell.fetched_from;
  if (!has_shadow_bands()) return;
  symbols_.cleaned_up |= cell.cleaned_up;
  if (!symbols_.shadow) symbols_.shadow = cell.shadow;
}

/// Says that a server is down, joining or outside the cluster: after its row, or else in its last cell if
/// that is empty.
void LabLogGrid::draw_status_words(const LogGrid& grid) const {
  for (size_t row = 0; row < grid.servers.size(); ++row) {
    const ServerView& server = *grid.servers[row];
    const char* word = status_word(server, seen_);
    const ImU32 colour = server.status == ServerStatus::down ? ink.danger : ink.text2;
    const Rect last = grid.cell(row, grid.last());
    const float width = text_width(Font::regular, 12, word), after = last.max.x + px(12);
    const bool last_is_empty = server.log_length < grid.last() && cell_at(server, grid.last()) == nullptr;
    if (unplaced_width_ <= 0 && after + width <= grid.area.max.x - px(8))
      text({after, last.middle().y}, Font::regular, 12, colour, word);
    else if (last_is_empty && width + px(4) <= last.width())
      text(canvas(), last.middle(), Align::centre, Font::regular, 12, colour, word);
  }
}

void LabLogGrid::draw_configuration_ends(const LogGrid& grid) {
  for (const ConfigurationView& configuration : seen_.configurations) {
    const LogIndex end = configuration.sealed_length;
    if (!configuration.sealed || end == 0 || end + 1 < grid.first || end > grid.last()) continue;
    const float x = std::floor(grid.column_x(end + 1) - (grid.pitch - grid.cell_width) / 2) + 0.5f;
    const float top = grid.area.min.y + px(2);
    dashed_line(canvas(), {x, top}, {x, grid.bottom()}, ink.text2, px(1), px(2), px(3));
    symbols_.next_configuration = configuration.id + 1;
    if (grid.left > area_.min.x) continue;  // The first bank has announced it.
    context_.semantics.add(concat("log divider ", end), SemanticRole::text,
                           concat("config ", configuration.id + 1, " begins after index ", end), "",
                           {x - px(2), top}, {x + px(2), grid.bottom()});
  }
}

GridSymbols LabLogGrid::draw() {
  const LogStyle style = make_style();
  for (size_t bank = 0; bank < banks_; ++bank) {
    const LogGrid grid = make_grid(bank);
    draw_log_view(context_, grid, style);
    if (head_width_ >= px(64)) {
      text(canvas(), {grid.cells_left - px(14), grid.area.min.y + px(kIndexRow / 2)}, Align::right,
           Font::regular, 12, ink.text2, "index");
    }
    draw_configuration_ends(grid);
    draw_status_words(grid);
    if (marking_leader_ != nullptr) draw_progress_markers(context_, grid, *marking_leader_);
    if (message_)
      draw_message_lineup(
          context_, grid, *message_, style.cell,
          banks_ == 1 && grid.servers.size() <= kMaxLinedUpServers ? area_.max.y - grid.bottom() : 0);
    if (unplaced_width_ > 0) {
      const float slot = unplaced_width_ / static_cast<float>(unplaced_slots_) - px(6);
      const float count = px(shadows_->most_unplaced() > unplaced_slots_ ? kUnplacedCount : 0);
      const float left = std::min(grid.right() + px(28), grid.area.max.x - px(8) - count - unplaced_width_);
      shadows_->draw_unplaced(grid, left, slot, unplaced_slots_);
    }
    if (!plan_.folded || grid.servers.empty()) continue;
    const Rect fold{grid.folded_cell(0).min, grid.folded_cell(grid.servers.size() - 1).max};
    if (hot_area(
            context_, concat("log fold ", bank), fold, "Show the folded entries",
            concat("indexes 1 to ", plan_.first - 1, " are ", seen_.words.final, " and equal in all logs")))
      LogScroll::of(context_.memory)
          .scroll_to(context_, plan_.first - std::min<LogIndex>(plan_.columns, plan_.first));
  }
  LogScroll::of(context_.memory).take_input(context_, area_, plan_);

  for (const ServerView& server : seen_.servers) {
    symbols_.common.add(Symbol::byzantine, is_byzantine(seen_, server.id));
    symbols_.common.add(Symbol::snapshot, server.snapshot_to > 0);
    symbols_.common.add(Symbol::decided_line, server.decided_index > 0);
  }
  symbols_.conflict = conflict_meaning(seen_, ruling_leader_);
  if (marking_leader_ != nullptr) symbols_.leader = marking_leader_->id;
  if (shadows_ && shadows_->selected() != nullptr)
    symbols_.shadow = shadows_->selected()->attempts.back().entry;
  symbols_.cancelled = unplaced_width_ > 0 && shadows_->any_cancelled();
  return symbols_;
}

}  // namespace paxoscope::ui
