#include "ui/book/log_rows.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/message_label.h"
#include "ui/views/cluster/nodes.h"

namespace paxoscope::ui::book {
namespace {

constexpr float kIndexRowHeight = 22, kLogRowHeight = 33, kMarksHeight = 26, kMessageHeight = 36;
constexpr float kNoteWidth = 90, kSmallText = 12;
constexpr LogIndex kMaxColumns = 12, kMaxColumnsBesideNotes = 5;
constexpr size_t kMaxMessagesInGap = 2;

/// Returns the servers that the claims name, or 0 if one of them is about the whole cluster.
ServerSet concerned_servers(std::span<const Expectation> claims) {
  ServerSet named = 0;
  for (const Expectation& claim : claims) {
    const ServerSet own = claim.kind == Expectation::Kind::state ? named_servers(claim.state) : 0;
    if (own == 0) return 0;
    named |= own;
  }
  return named;
}

/// Returns whether the step emphasizes the server, one of its entries or one of its messages.
bool is_emphasized(const LessonLook& look, const ServerView& server) {
  if (look.emphasis == nullptr) return false;
  for (const LogCell& cell : server.cells)
    if (look.emphasis->has_cell(server, cell) && !look.emphasis->has_index(cell.index)) return true;
  for (const MessageView& message : look.seen.messages)
    if ((message.from == server.id || message.to == server.id) && look.emphasis->find(message) != nullptr)
      return true;
  return look.emphasis->has_server(server.id);
}

bool has_cut(const Observation& seen, ServerId from, ServerId to) {
  return std::any_of(seen.links.begin(), seen.links.end(),
                     [&](const LinkView& link) { return link.from == from && link.to == to && !link.up; });
}

}  // namespace

float LogRows::Row::marks_height() const {
  return next_index || match_index ? kMarksHeight : 0;
}

float LogRows::Row::height() const {
  return kLogRowHeight + marks_height() + kMessageHeight * static_cast<float>(messages.size());
}

std::optional<LogRows> LogRows::plan(const LessonLook& look, std::span<const Expectation> claims,
                                     const std::vector<const MessageView*>& messages) {
  const Observation& seen = look.seen;
  if (one_value(seen) || longest_log(seen) == 0 || seen.byzantine.marked != 0 || look.timers || look.clients)
    return std::nullopt;
  LogRows rows;
  rows.shows_overwritten_ = !look.hides;
  rows.columns_ = longest_log(seen);
  const ServerSet concerned = concerned_servers(claims);
  for (const ServerView& server : seen.servers) {
    if (count_of(concerned) < 2 || contains(concerned, server.id) || server.role == Role::leader ||
        is_emphasized(look, server))
      rows.rows_.push_back({.server = &server});
    else
      rows.omitted_ |= server_bit(server.id);
  }
  for (const Expectation& claim : claims) {
    const StateClaim& state = claim.state;
    for (Row& row : rows.rows_) {
      if (claim.kind != Expectation::Kind::state || state.negated || !contains(state.servers, row.server->id))
        continue;
      if (state.kind == StateKind::match_index) row.match_index = state.number;
      if (state.kind != StateKind::next_index) continue;
      row.next_index = state.number;
      rows.columns_ = std::max(rows.columns_, state.number);
    }
  }
  rows.shows_epochs_ = look.ballots;
  if (look.ballots && !rows.has_notes()) return std::nullopt;
  const bool about_cuts = std::any_of(claims.begin(), claims.end(), [](const Expectation& claim) {
    return claim.state.kind == StateKind::cut;
  });
  const auto fits = [&](const MessageView* message) {
    return !is_lost(*message) && rows.add_message(*message);
  };
  if (!rows.add_cuts(seen, about_cuts) || !std::all_of(messages.begin(), messages.end(), fits))
    return std::nullopt;
  return rows;
}

LogRows::Row* LogRows::row_of(ServerId id) {
  const auto found =
      std::find_if(rows_.begin(), rows_.end(), [id](const Row& row) { return row.server->id == id; });
  return found == rows_.end() ? nullptr : &*found;
}

/// Returns false if the message has no place between two neighbouring rows.
bool LogRows::add_message(const MessageView& message) {
  Row* from = row_of(message.from);
  Row* to = row_of(message.to);
  if (from == nullptr || to == nullptr) return !is_client(message.from) && !is_client(message.to);
  Row* upper = std::min(from, to);
  upper->messages.push_back(&message);
  return std::max(from, to) == upper + 1 && upper->messages.size() <= kMaxMessagesInGap;
}

/// Returns false if notes cannot say which links between the rows are cut. They can name isolated servers,
/// and one more link if the step is about something else.
bool LogRows::add_cuts(const Observation& seen, bool are_the_topic) {
  ServerSet isolated = 0;
  for (Row& row : rows_) {
    const ServerId id = row.server->id;
    const auto is_apart = [&](const ServerView& other) {
      return other.id == id || (has_cut(seen, id, other.id) && has_cut(seen, other.id, id));
    };
    if (!std::all_of(seen.servers.begin(), seen.servers.end(), is_apart)) continue;
    isolated |= server_bit(id);
    row.cut = "cut off";
  }
  int directions = 0;
  for (const LinkView& link : seen.links) {
    Row* from = row_of(link.from);
    if (link.up || from == nullptr || row_of(link.to) == nullptr || contains(isolated, link.from) ||
        contains(isolated, link.to))
      continue;
    if (are_the_topic || ++directions > 2 || !has_cut(seen, link.to, link.from)) return false;
    from->cut = concat("cut from ", server_name(seen, link.to));
  }
  return has_notes() || (isolated == 0 && directions == 0);
}

bool LogRows::has_notes() const {
  return columns_ <= kMaxColumnsBesideNotes;
}

float LogRows::height() const {
  float height = kIndexRowHeight + 4;
  for (const Row& row : rows_) height += row.height();
  return height;
}

SymbolSet LogRows::draw(Context& context, const Rect& area) const {
  const Observation& seen = context.frame.observation;
  LogStyle style = teaching_log_style(seen, 13);
  style.pitch = {84, kLogRowHeight};
  style.cell_height = 29;  // High enough to put the term above a command that does not fit beside it.
  style.cell.shows_overwritten = shows_overwritten_;
  style.header = kIndexRowHeight;
  style.head_width = 68;
  style.right_margin = has_notes() ? kNoteWidth : 4;
  style.columns = static_cast<uint32_t>(std::min(columns_, kMaxColumns));
  style.centred = style.decided_line = false;
  style.crowns = style.coloured_badges = true;
  // The rows are placed one by one below, so the grid must not shrink them to fit.
  LogGrid grid = lay_out_logs(context, {area.min, {area.max.x, area.max.y + px(1000)}}, style);
  Observation shown = seen;
  std::erase_if(shown.servers, [&](const ServerView& server) { return contains(omitted_, server.id); });
  for (const Row& row : rows_) {
    grid.servers = {row.server};
    draw_log_view(context, grid, style);
    style.header = 0;
    describe(row, context);
    if (has_notes()) draw_note(row, grid, seen);
    draw_marks(row, grid);
    draw_exchange(row, grid, context.frame);
    grid.top += px(row.height());
  }
  SymbolSet symbols;
  symbols.add_logs(shown, shows_overwritten_);
  symbols.remove(Symbol::decided_line);
  return symbols;
}

void LogRows::describe(const Row& row, Context& context) {
  const Observation& seen = context.frame.observation;
  const std::string name = concat("Server ", server_name(seen, row.server->id));
  std::string words =
      concat(role_words(*row.server), ", ", seen.words.epoch, " ", epoch_name(seen, row.server->epoch));
  if (!row.cut.empty()) words += ", " + row.cut;
  if (row.next_index) words += concat(", nextIndex ", *row.next_index);
  if (row.match_index) words += concat(", matchIndex ", *row.match_index);
  for (const MessageView* message : row.messages) words += ". " + message_name(seen, *message);
  context.semantics.add(name, SemanticRole::text, name, words, Rect());
}

/// Writes the server's role and term to the right of its log. A connected follower has a note only if terms
/// matter.
void LogRows::draw_note(const Row& row, const LogGrid& grid, const Observation& seen) const {
  const ServerView& server = *row.server;
  const bool down = server.status == ServerStatus::down;
  if (server.role == Role::follower && !down && row.cut.empty() && !shows_epochs_) return;
  const ImVec2 at{grid.right() + px(8), grid.badge(0).y};
  if (down) {
    text(at, Font::regular, kSmallText, ink.text2, "Down");
    return;
  }
  const std::string epoch = epoch_chip_text(server.epoch, seen.words);
  text({at.x, at.y - px(7)}, Font::regular, kSmallText, ink.text2,
       shows_epochs_ && !row.cut.empty() ? epoch : server.role_text);
  text({at.x, at.y + px(7)}, Font::regular, kSmallText, row.cut.empty() ? ink.text2 : ink.danger,
       row.cut.empty() ? epoch : row.cut);
}

void LogRows::draw_marks(const Row& row, const LogGrid& grid) {
  const float y = grid.bottom() + px(3), label_y = y + px(14);
  float taken = grid.cells_left;
  if (row.match_index) {
    const float x = *row.match_index < grid.first ? grid.cells_left : grid.cell(0, *row.match_index).max.x;
    canvas().AddLine({grid.cells_left, y}, {x, y}, ink.text2, line_width(1.5f));
    canvas().AddCircleFilled({x, y}, px(3.5f), ink.text2);
    taken += text({taken, label_y}, Font::regular, kSmallText, ink.text2,
                  concat("matchIndex ", *row.match_index)) +
             px(12);
  }
  if (!row.next_index || *row.next_index < grid.first || *row.next_index > grid.last()) return;
  const float x = grid.cell(0, *row.next_index).middle().x;
  const std::string label = concat("nextIndex ", *row.next_index);
  canvas().AddTriangleFilled({x, y - px(4)}, {x + px(6), y + px(5)}, {x - px(6), y + px(5)}, ink.accent);
  text({std::max(taken, x - text_width(Font::regular, kSmallText, label) / 2), label_y}, Font::regular,
       kSmallText, ink.accent, label);
}

/// Draws the messages between this row and the next: an arrow between their servers, and a label beside it.
void LogRows::draw_exchange(const Row& row, const LogGrid& grid, const Frame& frame) {
  const Observation& seen = frame.observation;
  const ImVec2 badge = grid.badge(0);
  const float top = badge.y + grid.badge_radius + px(2);
  const float bottom = badge.y + px(row.height()) - grid.badge_radius - px(2);
  float x = badge.x - px(5) * static_cast<float>(row.messages.size() > 1);
  float y = grid.bottom() + px(row.marks_height() + kMessageHeight / 2);
  for (const MessageView* message : row.messages) {
    const bool downwards = message->from == row.server->id,
               refuses = message->family == MessageFamily::refusal;
    const ImU32 colour = refuses ? ink.danger : colours_of(message->epoch, frame.timeline).stroke;
    const float tip = downwards ? bottom : top, sign = downwards ? 1 : -1;
    canvas().AddLine({x, downwards ? top : bottom}, {x, tip - sign * px(6)}, colour, line_width(2));
    arrow_head(canvas(), {x, tip}, {0, sign}, px(9), colour);

    const float room = grid.area.max.x - grid.cells_left;
    const bool has_room =
        !message->detail.empty() && text_width(Font::regular, kSmallText, message->detail) <= room;
    const float name = text({grid.cells_left, y - px(7)}, Font::semibold, kSmallText,
                            refuses ? ink.danger : ink.text, message->name);
    text({grid.cells_left + name + px(5), y - px(7)}, Font::regular, kSmallText, ink.text2,
         concat("from ", server_name(seen, message->from), " to ", server_name(seen, message->to),
                message->epoch ? concat(", ", seen.words.epoch, " ", epoch_name(seen, message->epoch)) : ""));
    text({grid.cells_left, y + px(7)}, Font::regular, kSmallText, ink.text2,
         has_room ? message->detail : message_details(*message, seen, {}));
    x += px(10);
    y += px(kMessageHeight);
  }
}

}  // namespace paxoscope::ui::book
