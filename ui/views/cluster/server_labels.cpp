#include "ui/views/cluster/server_labels.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/nodes.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/entry_focus.h"
#include "ui/views/logs/log_cells.h"
#include "view/describe_text.h"
#include "view/difference.h"
#include "view/fields.h"

namespace paxoscope::ui {
namespace {

constexpr float kLabelLine = 1.4f;  ///< A line's height as a multiple of its text size.
constexpr float kLabelCellGap = 3;

/// Returns the role that a lesson mentions, and nothing for an ordinary follower or acceptor.
std::string notable_role(const ServerView& server, const Observation& seen) {
  if (server.status == ServerStatus::down) return "down";
  if (server.status == ServerStatus::paused) return "paused";
  if (server.role_id == RoleId::learner && !seen.decides_one_value) return "learner";
  if (server.role_id == RoleId::joining) return "joining";
  if (server.role_id == RoleId::spare) return "spare";
  if (server.role == Role::retired) return server.role_id == RoleId::removed ? "removed" : "retired";
  if (!seen.decides_one_value)
    return server.role == Role::old_leader ? concat("old ", seen.words.leader) : role_word(server);
  const auto has_all_roles = [](const ServerView& one) { return one.accepts && one.learns; };
  if (std::all_of(seen.servers.begin(), seen.servers.end(), has_all_roles))
    return server.role == Role::candidate ? "proposer" : "";
  std::string roles = server.role_text;
  if (!roles.empty()) roles[0] = static_cast<char>(roles[0] | 0x20);
  return roles;
}

/// Stacks the rows of one label, and then moves them to the server's side of the reserved box.
class LabelStack {
 public:
  LabelStack(const ServerView& server, const NodePlace& place, const ClusterStyle& style,
             std::vector<LabelPart>& parts)
      : server_(server), place_(place), style_(style), parts_(parts), first_(parts.size()) {}

  void add_text(LabelPart::Kind kind, const std::string& words, bool with_crown = false) {
    if (words.empty()) return;
    const Font face = kind == LabelPart::Kind::support ? Font::regular : Font::semibold;
    const float size = fitting_size(face, style_.label_size, 11, words, place_.facts.width());
    const float width = text_width(face, size, words);
    const float crown_width = px(style_.label_size * 1.2f);
    const float crown_room =
        with_crown && width + crown_width + px(4) <= place_.facts.width() ? crown_width + px(4) : 0;
    const float left = row_left(width + crown_room);
    const float bottom = height_ + px(style_.label_size * kLabelLine);
    if (crown_room > 0)
      parts_.push_back({LabelPart::Kind::crown, &server_, {{left, height_}, {left + crown_width, bottom}}});
    parts_.push_back(
        {kind, &server_, {{left + crown_room, height_}, {left + crown_room + width, bottom}}, words, size});
    height_ = bottom;
  }

  /// Adds a crown on a row of its own, centred over a text that is `text_width` wide.
  void add_crown(float text_width) {
    const float width = px(style_.label_size * 1.9f);
    const float left = row_left(text_width) + (text_width - width) / 2;
    parts_.push_back(
        {LabelPart::Kind::crown, &server_, {{left, height_}, {left + width, height_ + px(style_.cell.y)}}});
    height_ += px(style_.cell.y);
  }

  void add_cells(const std::vector<const LogCell*>& cells) {
    if (cells.empty()) return;
    const float pitch = px(style_.cell.x + kLabelCellGap);
    float x = row_left(pitch * static_cast<float>(cells.size()) - px(kLabelCellGap));
    cells_top_ = height_;
    for (const LogCell* cell : cells) {
      parts_.push_back({LabelPart::Kind::cell,
                        &server_,
                        {{x, height_}, {x + px(style_.cell.x), height_ + px(style_.cell.y)}},
                        {},
                        0,
                        cell});
      x += pitch;
    }
    height_ += px(style_.cell.y);
  }

  /// Beside a server, cells stay `cells_offset` below the top of the box while the text around them changes.
  /// Above a server, the label is lowered by `drop`.
  void finish(float cells_offset, float drop) {
    const Rect& box = place_.facts;
    float top = cells_top_ >= 0 ? box.min.y + cells_offset - cells_top_ : box.middle().y - height_ / 2;
    if (place_.side == FactsSide::above) top = box.max.y - height_ + drop;
    if (place_.side == FactsSide::below) top = box.min.y;
    for (size_t i = first_; i < parts_.size(); ++i) {
      parts_[i].rect.min.y += std::round(top);
      parts_[i].rect.max.y += std::round(top);
    }
  }

 private:
  float row_left(float width) const {
    if (place_.side == FactsSide::right) return place_.facts.min.x;
    if (place_.side == FactsSide::left) return std::round(place_.facts.max.x - width);
    return std::round(place_.facts.middle().x - width / 2);
  }

  const ServerView& server_;
  const NodePlace& place_;
  const ClusterStyle& style_;
  std::vector<LabelPart>& parts_;
  const size_t first_;
  float height_ = 0;
  float cells_top_ = -1;
};

std::vector<const LogCell*> label_cells(const ServerView& server, const ClusterStyle& style) {
  std::vector<const LogCell*> cells;
  if (style.labels == ClusterStyle::Labels::one_entry && style.cell_count <= 1) {
    const bool last = style.entry_index == ClusterStyle::kLastEntry && !server.cells.empty();
    if (style.entry_index != 0 && style.cell_count > 0)
      cells.push_back(last ? &server.cells.back() : cell_at(server, style.entry_index));
    return cells;
  }
  const size_t count = std::min<size_t>(server.cells.size(), style.cell_count);
  for (size_t i = server.cells.size() - count; i < server.cells.size(); ++i)
    cells.push_back(&server.cells[i]);
  return cells;
}

/// Returns the chip with a server's ballot or term. It lies on the server, so it needs no room in the layout.
LabelPart epoch_part(const Observation& seen, const ServerView& server, ImVec2 centre, float radius) {
  const bool is_promise =
      radius >= px(phone() ? 30 : 26) && server.accepts && find_field(server, field_id::kPromised) != nullptr;
  const std::string words =
      concat(is_promise ? "promised " : "", epoch_chip_text(server.epoch, seen.words, seen.names));
  const float size = radius >= px(34) ? 14 : 12;
  const Rect chip = around({std::round(centre.x), std::round(centre.y + radius * 0.9f)},
                           std::round(text_width(Font::semibold, size, words) / 2 + px(5)), px(size / 2 + 2));
  return {LabelPart::Kind::epoch, &server, chip, words, size};
}

}  // namespace

std::array<ImVec2, 3> entry_label_sizes(const ClusterStyle& style) {
  const float line = std::ceil(style.label_size * kLabelLine);
  const float cells =
      std::max(0.0f, (style.cell.x + kLabelCellGap) * static_cast<float>(style.cell_count) - kLabelCellGap);
  const float cell_row = style.cell_count > 0 ? style.cell.y : 0;
  const ImVec2 medium{std::max(cells, std::ceil(style.label_size * (style.crown_in_label ? 5.0f : 5.4f))),
                      line + cell_row};
  const bool has_support_row = style.labels == ClusterStyle::Labels::one_entry && !style.crown_in_label;
  const ImVec2 full = has_support_row
                          ? ImVec2{std::max(cells, std::ceil(style.label_size * 7.2f)), 2 * line + cell_row}
                          : medium;
  return {full, medium, ImVec2{cells, cell_row}};
}

void place_entry_label(const Observation& seen, const ServerView& server, const StageLayout& layout,
                       const NodePlace& place, const ClusterStyle& style, std::vector<LabelPart>& parts) {
  if (style.epochs && server.epoch) parts.push_back(epoch_part(seen, server, place.centre, layout.radius));
  if (place.facts.width() <= 0) return;
  const std::vector<const LogCell*> cells = label_cells(server, style);
  const bool teaching = style.labels == ClusterStyle::Labels::one_entry;
  const float line = px(style.label_size * kLabelLine);
  const float text_height = place.facts.height() - (cells.empty() ? 0 : px(style.cell.y));
  const int lines =
      layout.level == FactsLevel::one && !cells.empty() ? 0 : static_cast<int>((text_height + px(2)) / line);
  const auto if_fits = [&](const std::string& words, Font face) {
    return text_width(face, 11, words) <= place.facts.width() ? words : std::string();
  };
  // The crown still shows whether a Byzantine server leads.
  const bool byzantine = is_byzantine(seen, server.id) && server.status == ServerStatus::up;
  const char* accusation = is_played(seen, server.id) ? "You" : "Byzantine";
  const std::string role =
      if_fits(byzantine ? accusation : capital(notable_role(server, seen)), Font::semibold);
  const bool has_tally =
      teaching && !style.crown_in_label && !byzantine && !contains(style.hidden_tallies, server.id);
  std::string support = has_tally ? if_fits(server.support, Font::regular) : "";
  const bool crowned = !layout.crowns_above && wears_crown(server);

  LabelStack stack(server, place, style, parts);
  if (place.side == FactsSide::below) stack.add_cells(cells);
  if (crowned && cells.empty())
    stack.add_crown(std::min(place.facts.width(), text_width(Font::semibold, style.label_size, role)));
  // With room for one line, "2 of 3 votes" says more than "Candidate".
  if (lines > 1 || (lines == 1 && support.empty()))
    stack.add_text(byzantine ? LabelPart::Kind::byzantine : LabelPart::Kind::role, role,
                   crowned && !cells.empty());
  const bool support_last = lines > 1 && place.side != FactsSide::above;
  if (lines > 0 && !support_last) stack.add_text(LabelPart::Kind::support, support);
  if (place.side != FactsSide::below) stack.add_cells(cells);
  if (support_last) stack.add_text(LabelPart::Kind::support, support);
  stack.finish(lines > 0 ? line : 0, layout.crowns_above && !wears_crown(server) ? layout.radius * 0.6f : 0);
}

LogCell cell_for_label(const ServerView& server, LogCell cell) {
  const Field* accepted = find_field(server, field_id::kAcceptedValue);
  if (accepted != nullptr && accepted->value.text != cell.label) cell.epoch = {};
  return cell;
}

void draw_label_part(const Context& context, const LabelPart& part, const ClusterStyle& style,
                     const RequestColours& colours, SymbolSet& symbols) {
  const ServerView& server = *part.server;
  const ImVec2 middle = part.rect.middle();
  switch (part.kind) {
    case LabelPart::Kind::epoch:
      rounded_rect(canvas(), part.rect, px(5), ink.bg0, colours.of(0, server.epoch).stroke, px(1));
      [[fallthrough]];
    case LabelPart::Kind::role:
      text(canvas(), middle, Align::centre, Font::semibold, part.text_size,
           server.status == ServerStatus::up ? ink.text : ink.text2, part.text);
      return;
    case LabelPart::Kind::byzantine:
      text(canvas(), middle, Align::centre, Font::semibold, part.text_size, ink.danger, part.text);
      return;
    case LabelPart::Kind::support:
      symbols.add(Symbol::tally);
      text(canvas(), middle, Align::centre, Font::regular, part.text_size, ink.text2, part.text);
      return;
    case LabelPart::Kind::crown:
      draw_crown(server, middle, part.rect.width(), colours);
      return;
    case LabelPart::Kind::cell:
      break;
  }
  symbols.add(Symbol::last_entry, style.entry_index == ClusterStyle::kLastEntry);
  if (part.cell == nullptr) return rounded_rect(canvas(), part.rect, px(4), 0, ink.line2, px(1));
  const bool decided =
      part.cell->index <= server.decided_index || part.cell->phase == AgreementPhase::committed;
  symbols.add(cell_symbol(*part.cell, decided));
  symbols.add(Symbol::overwritten, part.cell->will_be_overwritten && style.shows_overwritten && !decided);
  draw_log_cell(context, part.rect, cell_for_label(server, *part.cell), decided,
                {.text_size = style.label_size,
                 .command_first = true,
                 .shows_overwritten = style.shows_overwritten,
                 .details = false,
                 .colours = &colours});
}

std::string role_word(const ServerView& server) {
  // Two-phase commit has no leader, and its participants have states that are worth naming.
  if (server.role_id == RoleId::coordinator) return "coordinator";
  if (server.role_id == RoleId::in_doubt) return "in doubt";
  if (server.role_id == RoleId::pre_committed) return "pre-committed";
  if (server.role_id == RoleId::blocked) return "blocked";
  const bool aspires = server.role == Role::candidate || server.role == Role::preparing;
  if (server.role != Role::leader && !aspires) return {};
  if (server.role_id == RoleId::primary || server.role_id == RoleId::next_primary)
    return aspires ? "next primary" : "primary";
  if (server.role_id == RoleId::pre_candidate) return "pre-candidate";
  return aspires ? "candidate" : "leader";
}

std::string brief_server_state(const ServerView& server, const Observation& seen) {
  std::string state = notable_role(server, seen);
  if (server.role_id == RoleId::participant && state.empty()) state = "participant";
  if (state.empty())
    state = one_value(seen)                                                ? "server"
            : server.role_id == RoleId::backup && seen.byzantine.is_signed ? "backup"
                                                                           : "follower";
  if (is_byzantine(seen, server.id)) state += concat(", ", byzantine_label(seen, server.id));
  if (server.epoch) state += concat(", ", seen.words.epoch, " ", epoch_name(seen, server.epoch));
  return state;
}

}  // namespace paxoscope::ui
