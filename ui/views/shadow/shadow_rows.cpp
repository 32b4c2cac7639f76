#include "ui/views/shadow/shadow_rows.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/following/server_following.h"
#include "ui/views/legend/legend.h"
#include "ui/views/logs/log_view.h"
#include "ui/views/logs/proposals.h"
#include "view/difference.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

// CSS pixels before the zoom.
constexpr float kShadowHeader = 24;
constexpr float kShadowLegend = 26;
constexpr float kShadowBand = 19;
constexpr float kShadowPitch = 104;
constexpr float kNarrowShadowPitch = 86;
constexpr float kPendingColumn = 280;
constexpr float kPendingBelow = 76;
constexpr float kMinShadowRow = 35;

float cell_row_height(const ShadowStyle& style) {
  return style.inspectable ? 29 : 24;
}

float height_with_rows_of(float css_row, const Observation& seen, const ShadowStyle& style) {
  const float rows =
      style.only_server != 0 ? css_row + kPendingBelow : css_row * static_cast<float>(seen.servers.size());
  return px(style.zoom * (kShadowHeader + rows + (style.legend ? kShadowLegend : 0))) + px(4);
}

/// An entry beside its proposer's log: pending, or just cancelled.
struct UnplacedEntry {
  ShadowEntry entry;
  std::string label;
  std::string status;
  uint64_t attempt_id = 0;
  bool cancelled = false;
};

/// Returns what stands beside a server's log, the selected future's entry first. A cancelled entry stays
/// while its future is selected, and otherwise only for the event that cancelled it.
std::vector<UnplacedEntry> unplaced_entries(const Observation& seen, const ServerView& server,
                                            const FutureLife* selected) {
  std::vector<UnplacedEntry> entries;
  for (const FutureLife& life : seen.lives) {
    if (life.server != server.id || life.last_stage().kind != LifeStageKind::cancelled) continue;
    if (&life != selected && life.last_stage().event != seen.event.number) continue;
    entries.push_back({life.attempts.back().entry, life.command,
                       life.certain ? "will never be decided" : "may still be decided", life.attempt_id,
                       true});
  }
  for (const PendingEntry& pending : server.shadow_log.pending)
    entries.push_back({pending.entry, pending.label, pending.status, pending.attempt_id});
  const auto first = std::find_if(entries.begin(), entries.end(), [&](const UnplacedEntry& each) {
    return selected != nullptr && each.attempt_id == selected->attempt_id;
  });
  if (first != entries.end()) std::rotate(entries.begin(), first, first + 1);
  return entries;
}

std::string describe_shadow_entry(const LogCell& cell) {
  if (!cell.shadow) return "shadow entry cleaned up";
  return concat("shadow entry ", shadow_label(cell.shadow), cell.cleaned_up ? ", cleaned up" : "");
}

std::string describe_shadow_row(const ServerView& server) {
  std::string words;
  for (const LogCell& cell : server.cells) {
    if (cell.index <= server.trimmed_to) continue;
    words += concat(words.empty() ? "" : "; ", "index ", cell.index, ": ", cell.label,
                    cell.index <= server.decided_index ? ", decided, " : ", ", describe_shadow_entry(cell));
  }
  return words.empty() ? "empty" : words;
}

/// Which columns the user has scrolled to. Not simulation state.
struct ShadowScroll {
  LogIndex first = 0;  ///< 0: the view follows the end of the logs.
  float notches = 0;
};

class ShadowRows {
 public:
  ShadowRows(Context& context, const Rect& area, const ShadowStyle& style, const FutureLife* selected)
      : context_(context),
        seen_(context.frame.observation),
        area_(area),
        style_(style),
        selected_(selected),
        narrow_(area.width() < size(640)) {
    const bool any_unplaced = std::any_of(
        seen_.servers.begin(), seen_.servers.end(),
        [&](const ServerView& server) { return !unplaced_entries(seen_, server, selected).empty(); });
    if (style.only_server == 0)
      pending_width_ = !narrow_ ? size(kPendingColumn) : any_unplaced ? size(kNarrowShadowPitch + 36) : 0;
  }

  void draw() {
    const LogStyle log_style = make_log_style();
    const Rect rows_area{area_.min,
                         {area_.max.x, area_.max.y - size(style_.only_server != 0 ? kPendingBelow : 0)}};
    // Shadow entries need wider columns than the window was observed for, so the log view gets a narrower
    // window.
    Observation part;
    part.words = seen_.words;
    part.event.number = seen_.event.number;
    part.servers = seen_.servers;
    // A narrow view has no room for the boundary between configurations; the stop-sign marks it.
    if (!narrow_) part.configurations = seen_.configurations;
    part.chosen = seen_.chosen;
    part.chosen_length = seen_.chosen_length;
    part.window_first = style_.inspectable ? first_shown(rows_area, log_style) : seen_.window_first;
    const Frame frame = context_.frame.with(part, context_.frame.timeline);
    Context of_part = context_.with(frame);
    const LogGrid grid = lay_out_logs(of_part, rows_area, log_style);
    const size_t commands_before = context_.commands.size();
    draw_log_view(of_part, grid, log_style);
    for (size_t row = 0; row < grid.servers.size(); ++row) {
      draw_folded_band(grid, row);
      draw_unplaced(grid, row);
    }
    draw_pending_heading(grid);
    const float legend_top = grid.bottom() + size(style_.only_server != 0 ? kPendingBelow : 0);
    if (style_.legend)
      draw_legend(
          {{area_.min.x + px(16), legend_top}, {area_.max.x - px(16), legend_top + size(kShadowLegend)}});
    if (style_.inspectable) scroll(grid, commands_before);
  }

 private:
  float size(float css) const { return px(css * style_.zoom); }
  float type(float css) const { return css * style_.zoom; }
  ShadowScroll& scrolled() const { return context_.memory.of<ShadowScroll>("shadow columns"); }

  LogStyle make_log_style() {
    LogStyle log = style_.inspectable ? LogStyle() : teaching_log_style(seen_, type(12));
    log.pitch = {type(narrow_ ? kNarrowShadowPitch : kShadowPitch), type(cell_row_height(style_))};
    log.cell_height = log.pitch.y - type(style_.inspectable ? 5 : 3);
    log.cell.shows_epoch = false;
    log.cell.details = false;
    log.cell.shows_overwritten = style_.shows_overwritten;
    log.header = type(kShadowHeader);
    log.footer = style_.legend ? type(kShadowLegend) : 0;
    log.right_margin = pending_width_ / scale() + 12;
    log.only_server = style_.only_server;
    if (!style_.inspectable) {
      const float room = area_.width() / scale() - log.head_width - log.right_margin;
      const auto fitting = static_cast<uint32_t>(std::max(room / type(kNarrowShadowPitch - 10), 2.0f));
      log.columns =
          std::min(fitting, static_cast<uint32_t>(std::clamp<LogIndex>(longest_log(seen_) + 1, 4, 12)));
      log.index_size = type(12);
      log.coloured_badges = true;
    }
    log.band_height = type(kShadowBand);
    log.draw_band = [this](const ServerView& server, LogIndex /*index*/, const LogCell* cell,
                           const Rect& band) {
      if (cell != nullptr && cell->index > server.trimmed_to) draw_band(server, *cell, band);
    };
    log.describe = describe_shadow_row;
    return log;
  }

  LogIndex first_shown(const Rect& area, const LogStyle& log_style) const {
    const LogWindow window = visible_log_window(area, log_style, longest_log(seen_), scrolled().first,
                                                narrow_ ? std::vector<LogIndex>() : configuration_ends(seen_),
                                                context_.frame.first_conflict);
    return std::max(window.first, seen_.window_first);
  }

  /// Follows the wheel, a finger, and a click on the folded column, which the log view reports as a command.
  void scroll(const LogGrid& grid, size_t commands_before) {
    ShadowScroll& kept = scrolled();
    for (size_t i = commands_before; i < context_.commands.size(); ++i)
      if (const auto* scroll = command_if<cmd::ScrollLog>(context_.commands[i])) kept.first = scroll->first;
    const ImGuiIO& io = ImGui::GetIO();
    const bool dragged = phone() && io.MouseDown[0] && !io.MouseClicked[0];
    if (hovered(grid.area)) kept.notches -= dragged ? io.MouseDelta.x / grid.pitch : io.MouseWheelH;
    const auto steps = static_cast<int64_t>(kept.notches);
    kept.notches -= static_cast<float>(steps);
    const LogIndex longest = longest_log(seen_);
    if (steps != 0)
      scroll_to(static_cast<LogIndex>(std::max<int64_t>(static_cast<int64_t>(grid.first) + steps, 1)), grid);
    if (longest <= grid.last() || kept.first == 0) return;
    // A mouse without a sideways wheel needs a way back.
    const Rect newer{{area_.min.x + px(12), area_.min.y + px(2)},
                     {area_.min.x + px(92), area_.min.y + px(22)}};
    if (!phone() &&
        button(context_, "shadow newer", newer, ButtonStyle::plain, "Show later entries", "Later ›", nullptr))
      scroll_to(grid.last() + 1, grid);
  }

  void scroll_to(LogIndex first, const LogGrid& grid) {
    scrolled().first = first + grid.columns > longest_log(seen_) + 1 ? 0 : first;
    ask(context_, cmd::ScrollLog{scrolled().first});
  }

  bool is_selected(const ShadowEntry& entry) const {
    return selected_ != nullptr &&
           std::any_of(selected_->attempts.begin(), selected_->attempts.end(),
                       [&](const LifeAttempt& attempt) { return attempt.entry.same_attempt(entry); });
  }

  /// Draws one centred line. It is set smaller, and then replaced by `fallback`, if it does not fit.
  void band_text(const Rect& band, Font face, ImU32 colour, const std::string& words,
                 const std::string& fallback) const {
    const float room = band.width() - px(4);
    const float largest = std::max(11.0f, std::min(type(12), std::floor(band.height() / scale() * 0.75f)));
    const std::string& shown = text_width(face, 11, words) <= room ? words : fallback;
    elided_text(band.middle(), face, fitting_size(face, largest, 11, shown, room), colour, shown, room,
                Align::centre);
  }

  void draw_label(const Rect& band, const ShadowEntry& entry, bool cleaned_up) const {
    const bool selected = is_selected(entry);
    if (!cleaned_up) canvas().AddRectFilled(band.min, band.max, selected ? ink.accent : ink.bg3, px(3));
    if (cleaned_up && selected) dashed_rect(canvas(), band, px(3), ink.accent, line_width(1), px(3), px(2));
    band_text(band, Font::mono,
              cleaned_up ? ink.text3
              : selected ? ink.on_accent
                         : ink.text,
              shadow_label(entry), shadow_name(entry));
  }

  void draw_band(const ServerView& server, const LogCell& cell, const Rect& band) {
    if (!cell.shadow) return band_text(band, Font::regular, ink.text3, "cleaned up", "–");
    draw_label(band, cell.shadow, cell.cleaned_up);
    if (!style_.inspectable) return;
    const std::string words =
        concat("Proposer ", server_label(cell.shadow.proposer), ", counter ", cell.shadow.counter,
               ", ballot ", epoch_label(cell.shadow.ballot), ", low-water mark ", cell.low_water_mark,
               cell.cleaned_up ? "; cleaned up" : "");
    const Rect with_cell{{band.min.x, band.min.y - size(cell_row_height(style_) - 2)}, band.max};
    offer(concat("shadow ", server.id, " ", cell.index), phone() ? with_cell : band,
          concat(shadow_name(cell.shadow), " at index ", cell.index, " on ", server_label(server.id)), words,
          cell.attempt_id);
    if (hovered(band)) tooltip(words);
  }

  /// Lets a click select the future behind an entry.
  void offer(const std::string& key, const Rect& rect, const std::string& label, const std::string& value,
             uint64_t attempt_id) {
    const Item item = proposal_item(attempt_id, 0);
    if (hovered(rect)) context_.selection.hovering = item;
    if (!hot_area(context_, key, rect, label, value, SemanticRole::button, context_.selection.chosen == item,
                  3))
      return;
    context_.selection.chosen = item;
    context_.animating = true;
  }

  /// Says under the folded column whether shadow entries are left in it, as far as the server's marks tell.
  void draw_folded_band(const LogGrid& grid, size_t row) const {
    const ServerView& server = *grid.servers[row];
    if (grid.fold_width <= 0 || server.log_length == 0) return;
    const Rect first = grid.band(row, grid.first);
    const Rect band{{grid.cells_left, first.min.y}, {grid.cells_left + grid.fold_width - px(9), first.max.y}};
    if (prefix_is_cleaned_up(server, grid.first))
      band_text(band, Font::regular, ink.text3, "cleaned up", "–");
  }

  /// An entry at or above a proposer's mark is held, so the prefix is clean if every mark's own entry comes
  /// after it.
  static bool prefix_is_cleaned_up(const ServerView& server, LogIndex first_shown) {
    const auto& marks = server.shadow_log.marks;
    return server.decided_index + 1 >= first_shown &&
           std::all_of(marks.begin(), marks.end(), [&](const LowWaterMark& mark) {
             const ShadowEntry oldest_held{mark.proposer, mark.incarnation, mark.counter, {}};
             return std::any_of(server.cells.begin(), server.cells.end(), [&](const LogCell& cell) {
               return cell.index >= first_shown && cell.shadow.same_attempt(oldest_held);
             });
           });
  }

  float pending_left(const LogGrid& grid) const {
    const float left = area_.max.x - pending_width_;
    return style_.inspectable ? left : std::min(left, grid.right() + size(24));
  }

  void draw_pending_heading(const LogGrid& grid) const {
    const std::string heading =
        narrow_ && style_.only_server == 0 ? "Pending" : "Pending shadow entries (no index yet)";
    if (style_.only_server != 0) {
      text({area_.min.x + px(16), grid.bottom() + size(14)}, Font::regular, type(12), ink.text2, heading);
    } else if (pending_width_ > 0) {
      const float x = pending_left(grid);
      hairline(canvas(), {x - size(10), area_.min.y + size(4)}, {x - size(10), grid.bottom()}, ink.line2);
      text({x, area_.min.y + size(kShadowHeader / 2)}, Font::regular, type(12), ink.text2, heading);
    }
  }

  void draw_unplaced(const LogGrid& grid, size_t row) {
    const bool below = style_.only_server != 0;
    if (!below && pending_width_ <= 0) return;
    const ServerView& server = *server_of(seen_, grid.servers[row]->id);
    const std::vector<UnplacedEntry> entries = unplaced_entries(seen_, server, selected_);
    const float shift = below ? grid.row_height + size(24) : 0;
    const float top = grid.cell(row, grid.first).min.y + shift;
    const Rect first_band = grid.band(row, grid.first);
    const float width = size((narrow_ ? kNarrowShadowPitch : kShadowPitch) - 4);
    float x = below ? area_.min.x + px(16) : pending_left(grid);
    if (entries.empty()) {
      text({x, top + grid.cell_height / 2}, Font::regular, type(12), ink.text2, "none");
      return;
    }
    const bool roomy = below || !narrow_;
    const size_t shown = std::min<size_t>(entries.size(), roomy ? 2 : 1);
    for (size_t i = 0; i < shown; ++i) {
      draw_unplaced_entry(entries[i], {{x, top}, {x + width, top + grid.cell_height}},
                          {{x, first_band.min.y + shift}, {x + width, first_band.max.y + shift}});
      x += width + size(6);
    }
    const uint64_t more =
        entries.size() - shown + server.shadow_log.pending_count - server.shadow_log.pending.size();
    const float middle = top + grid.cell_height / 2;
    if (more > 0) {
      const float words = text({x, middle}, Font::semibold, type(12), ink.text2,
                               more > 99 && !roomy ? "…" : concat("+", more));
      context_.semantics.add(concat("more pending ", server.id), SemanticRole::text,
                             concat(more, " more pending at ", server_label(server.id)), "",
                             Rect{{x, top}, {x + words, top + grid.cell_height}});
    } else if (shown == 1 && roomy) {
      const UnplacedEntry& entry = entries.front();
      draw_future_mark({x + size(11), middle}, size(7),
                       entry.cancelled ? FutureState::cancelled : FutureState::pending, ink.bg0, 0);
      text({x + size(24), middle}, Font::semibold, type(12), entry.cancelled ? ink.danger : ink.text,
           entry.cancelled ? "cancelled" : "pending");
      elided_text({x + size(24), first_band.middle().y + shift}, Font::regular, type(12), ink.text2,
                  entry.status, area_.max.x - x - size(28));
    }
  }

  void draw_unplaced_entry(const UnplacedEntry& entry, const Rect& cell, const Rect& band) {
    rounded_rect(canvas(), cell, px(4), ink.bg0, entry.cancelled ? ink.danger : ink.text2, line_width(1));
    band_text(cell, Font::mono, ink.text, entry.label, entry.label);
    draw_label(band, entry.entry, false);
    const std::string key = concat("unplaced ", shadow_name(entry.entry));
    const std::string label =
        concat(entry.cancelled ? "Cancelled" : "Pending", " shadow entry ", shadow_label(entry.entry));
    const std::string value = concat(entry.label, ", ", entry.status);
    if (style_.inspectable)
      offer(key, {cell.min, band.max}, label, value, entry.attempt_id);
    else
      context_.semantics.add(key, SemanticRole::text, label, value, Rect{cell.min, band.max});
  }

  /// Returns the server whose low-water marks are listed: the selected one, or else the one that has decided
  /// most.
  const ServerView& marks_server() const {
    const ServerId wanted = style_.only_server != 0 ? style_.only_server
                            : style_.inspectable    ? chosen_server(context_)
                                                    : 0;
    if (const ServerView* server = server_of(seen_, wanted)) return *server;
    return *std::max_element(
        seen_.servers.begin(), seen_.servers.end(),
        [](const ServerView& a, const ServerView& b) { return a.decided_index < b.decided_index; });
  }

  void draw_legend(Rect row) const {
    const ServerView& server = marks_server();
    std::string marks;
    for (const LowWaterMark& mark : server.shadow_log.marks)
      marks +=
          concat(marks.empty() ? "" : ", ", shadow_name({mark.proposer, mark.incarnation, mark.counter, {}}));
    // A lesson mentions marks only once one has cleaned something up.
    const auto& rows = server.shadow_log.marks;
    const bool moved =
        std::any_of(rows.begin(), rows.end(), [](const LowWaterMark& mark) { return mark.counter > 1; });
    if (moved || (style_.inspectable && !marks.empty())) {
      const std::string name = concat("Low-water marks at ", server_label(server.id));
      const float width = elided_text({row.max.x, std::round(row.middle().y)}, Font::regular, type(12),
                                      ink.text2, concat(name, ": ", marks), row.width(), Align::right);
      context_.semantics.add("low-water marks", SemanticRole::text, name, marks,
                             Rect{{row.max.x - width, row.min.y}, row.max});
      row.max.x -= width + size(16);
    }
    const auto sample = [this](const char* words, bool cleaned_up) {
      return [this, words, cleaned_up](const Context& /*context*/, const Rect& rect) {
        if (!cleaned_up) canvas().AddRectFilled(rect.min, rect.max, ink.bg3, px(3));
        text(canvas(), rect.middle(), Align::centre, Font::mono, type(11), cleaned_up ? ink.text3 : ink.text,
             words);
      };
    };
    // The samples name the parts of an entry. Sample values would read as part of the run's state.
    std::vector<LegendItem> items = {{"shadow entry", 16, sample("proposer#counter · ballot", false)},
                                     {"cleaned up", 3.5f, sample("faded", true)}};
    // A lesson has a legend of its own for the symbols of the logs.
    if (style_.inspectable)
      for (const Symbol symbol : {Symbol::overwritten, Symbol::decided_line})
        items.push_back(legend_item(symbol, context_.frame));
    draw_legend_row(context_, row, std::move(items), type(12), Align::left);
  }

  Context& context_;
  const Observation& seen_;
  Rect area_;
  ShadowStyle style_;
  const FutureLife* selected_;
  bool narrow_;
  float pending_width_ = 0;  ///< 0: no column of pending entries stands beside the rows.
};

}  // namespace

float shadow_rows_height(const Observation& seen, const ShadowStyle& style) {
  return height_with_rows_of(cell_row_height(style) + kShadowBand, seen, style);
}

float shadow_rows_min_height(const Observation& seen, const ShadowStyle& style) {
  return height_with_rows_of(kMinShadowRow, seen, style);
}

void draw_shadow_rows(Context& context, const Rect& area, const ShadowStyle& style,
                      const FutureLife* selected) {
  if (!context.frame.observation.servers.empty()) ShadowRows(context, area, style, selected).draw();
}

}  // namespace paxoscope::ui
