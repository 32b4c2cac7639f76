#include "ui/views/logs/certificates/certificate_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/certificates/certificate_layout.h"
#include "ui/views/logs/certificates/certificate_lines.h"
#include "ui/views/logs/log_view.h"
#include "view/difference.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// What the view keeps between frames.
struct CertificateMemory {
  static CertificateMemory& of(Memory& memory) { return memory.of<CertificateMemory>("certificates"); }

  LogIndex clicked = 0;  ///< 0 while the view follows the changes.
  LogIndex changed = 0;
  uint64_t changed_event = 0;
  LogIndex drawn = 0;
  Scroll scroll;
};

class CertificatePainter {
 public:
  CertificatePainter(Context& context, const Rect& area, const CertificateStyle& style)
      : context_(context),
        seen_(context.frame.observation),
        style_(style),
        memory_(CertificateMemory::of(context.memory)),
        colours_(seen_, context.frame.timeline),
        index_(style.index != 0 ? style.index : selected_index(context)),
        newest_(std::max(newest_certificate_index(seen_), index_)),
        rows_(certificate_rows(seen_, context.frame.timeline, index_, context.selection.eyes)),
        layout_(lay_out_certificates(rows_, area, index_, newest_, style.legend ? 2 : 1, style.zoom)) {
    for (CertificateRow& row : rows_) {
      if (!style.notes) row.note.clear();
      // Only the lab lists the invariants.
      if (row.exempt && !style.inspectable) row.note = "Only the correct servers' logs have to agree.";
    }
  }

  SymbolSet draw() {
    if (rows_.empty()) return {};
    // After a jump, the next frame's window holds the new index.
    const LogIndex previous = std::exchange(memory_.drawn, index_);
    context_.animating |= style_.inspectable && std::max(previous, index_) - std::min(previous, index_) > 1;
    // The header belongs to the correct servers, so the Byzantine ones stand above it unless the rows scroll.
    const float height = layout_.rows.back().max.y - layout_.body.min.y;
    const bool scrolls = height > layout_.body.height() + 1;
    if (scrolls) memory_.scroll.begin(context_, layout_.body, height);
    const float scrolled = scrolls ? memory_.scroll.top() - layout_.body.min.y : 0;
    float header_top = layout_.header.min.y;
    for (size_t i = 0; i < rows_.size(); ++i) {
      const bool raised = rows_[i].exempt && !scrolls;
      Rect rect = layout_.rows[i];
      const float shift = raised ? -layout_.header.height() : scrolled;
      rect.min.y += shift;
      rect.max.y += shift;
      if (raised) header_top = rect.max.y;
      const Rect visible = scrolls ? memory_.scroll.clipped(rect) : rect;
      draw_row(rows_[i], rect, visible);
    }
    if (scrolls) memory_.scroll.end(height);
    if (!rows_.back().exempt) draw_header(header_top);
    draw_footer();
    return std::move(symbols_);
  }

 private:
  float size(float css) const { return px(css * style_.zoom); }
  float font(float css) const { return std::round(css * style_.zoom); }

  void draw_header(float top) {
    const float y = top + layout_.header.height() * 0.55f;
    if (top > layout_.header.min.y)
      hairline(canvas(), {layout_.header.min.x + px(16), top}, {layout_.header.max.x - px(16), top},
               ink.line);
    for (LogIndex index = layout_.first; index <= layout_.last; ++index) {
      const Rect cell = layout_.cell(index, y);
      const std::string words = concat(index == index_ && cell.width() >= size(60) ? "index " : "", index);
      elided_text({cell.middle().x, y}, index == index_ ? Font::semibold : Font::regular, font(12),
                  index == index_ ? ink.text : ink.text2, words, cell.width(), Align::centre);
      if (style_.inspectable)
        offer_index(index, {{cell.min.x, top}, {cell.max.x, top + layout_.header.height()}});
    }
    if (style_.inspectable && (layout_.first > 1 || layout_.last < newest_)) draw_pager(top);
    draw_certificate_headings(rows_, layout_, y, style_.zoom);
  }

  /// Draws the buttons that lead to the indexes that have no cell.
  void draw_pager(float top) {
    const float left = layout_.header.min.x + px(3), right = layout_.cells_left - px(1);
    const float split = std::round((left + right) / 2), bottom = top + layout_.header.height();
    if (button(context_, "certificates earlier", {{left, top}, {split, bottom}}, ButtonStyle::plain,
               "Previous index", "", icon::angle_left, index_ > 1))
      select(index_ - 1);
    if (button(context_, "certificates later", {{split, top}, {right, bottom}}, ButtonStyle::plain,
               "Next index", "", icon::angle_right, index_ < newest_))
      select(index_ + 1);
  }

  void offer_index(LogIndex index, const Rect& rect) {
    const bool kept = memory_.clicked == index;
    const char* effect =
        kept ? "Click to follow the index that changes" : "Click to keep its certificates in view";
    if (kept) canvas().AddRectFilled({rect.min.x, rect.max.y - px(2)}, rect.max, ink.accent);
    if (hovered(rect)) tooltip(effect);
    if (hot_area(context_, concat("certificates ", index), rect, concat("Certificates for index ", index), "",
                 SemanticRole::toggle, kept ? 1 : 0, 4))
      select(kept ? 0 : index);
  }

  void select(LogIndex index) {
    memory_.clicked = index;
    context_.animating = true;
  }

  void draw_row(const CertificateRow& row, const Rect& rect, const Rect& visible) {
    const ServerView& server = *row.server;
    const std::string name = server_name(seen_, server.id) + "'s log";
    const std::string description = describe_certificate_row(row, seen_, index_);
    const CanvasGroup group([&] { return concat(name, ": ", description); });
    context_.semantics.add(concat("log ", server.id), SemanticRole::text, name, description, visible);
    if (visible.height() < rect.height() - 1) return;
    const Item self{Item::Kind::server, server.id, 0, 0};
    const bool selected = context_.selection.server == server.id;
    if (style_.inspectable && (selected || context_.selection.hovered == self))
      canvas().AddRectFilled(rect.min, rect.max, mix(ink.bg0, ink.accent, selected ? 0.1f : 0.05f), px(6));
    const float note = row.exempt ? 0 : layout_.note_height;
    const float middle = std::round(rect.middle().y - (row.note.empty() ? 0 : note / 2));
    draw_badge(row, {layout_.badge_x, middle}, rect.height());
    bool on_cell = false;
    if (row.exempt) {
      draw_story(row, rect);
    } else {
      for (LogIndex index = layout_.first; index <= layout_.last; ++index)
        on_cell |= draw_cell(server, index, middle);
      draw_certificate_lines(seen_, row, layout_, middle, colours_, style_.zoom);
      if (note > 0 && !row.note.empty()) draw_note(row, rect.max.y - note * 0.65f, rect.max.x);
    }
    if (!style_.inspectable || on_cell || !hovered(rect)) return;
    if (context_.selection.hovering.kind == Item::Kind::none) context_.selection.hovering = self;
    if (note <= 0 && !row.exempt && !row.note.empty()) tooltip(row.note);
    hand_cursor();
    if (!clicked(rect)) return;
    ask(context_, cmd::SelectServer{server.id});
    context_.selection.chosen = {};
  }

  void draw_badge(const CertificateRow& row, ImVec2 centre, float height) {
    const ServerView& server = *row.server;
    const float radius = std::min(layout_.badge_radius, std::floor(height * (row.exempt ? 0.38f : 0.5f)));
    const EpochColours colours = colours_.of(0, server.epoch);
    const bool down = server.status == ServerStatus::down;
    symbols_.add(Symbol::byzantine, row.exempt);
    if (row.exempt) draw_horns(centre, radius);
    canvas().AddCircleFilled(centre, radius, down ? ink.bg0 : colours.fill);
    const ImU32 stroke = row.exempt ? ink.danger : down ? ink.line2 : colours.stroke;
    const bool bold = (row.exempt || server.role == Role::leader) && radius >= px(10);
    if (down)
      dashed_circle(canvas(), centre, radius, stroke, line_width(1.5f), px(4), px(3));
    else
      canvas().AddCircle(centre, radius, stroke, 0, line_width(bold ? 3 : 1.25f));
    server_name_in_disc(canvas(), centre, radius, std::max(11.0f, std::round(radius / scale() * 1.05f)),
                        down ? ink.text3 : ink.text, server_name(seen_, server.id));
  }

  void draw_story(const CertificateRow& row, const Rect& rect) const {
    const float room = rect.max.x - layout_.cells_left;
    const bool two_lines = rect.height() >= size(34);
    const float y = rect.middle().y - (two_lines ? size(9) : 0);
    elided_text({layout_.cells_left, y}, Font::regular,
                fitting_size(Font::regular, font(two_lines ? 14 : 13), 11, row.status, room), ink.text,
                row.status, room);
    if (two_lines)
      elided_text({layout_.cells_left, y + size(18)}, Font::regular,
                  fitting_size(Font::regular, font(12), 11, row.note, room), ink.text2, row.note, room);
  }

  void draw_note(const CertificateRow& row, float y, float right) const {
    const float room = right - px(4) - layout_.cells_left;
    const float text_size = fitting_size(Font::regular, font(12), 11, row.note, room);
    const float width = text_width(Font::regular, text_size, row.note);
    const float x = std::clamp(right - px(4) - width, layout_.cells_left, layout_.name_x);
    elided_text({x, y}, Font::regular, text_size, ink.text2, row.note, room);
  }

  /// Returns whether the pointer is on the cell.
  bool draw_cell(const ServerView& server, LogIndex index, float middle) {
    const Rect rect = layout_.cell(index, middle);
    const LogCell* cell = cell_at(server, index);
    std::string words = "no entry";
    if (index <= server.low_watermark) {
      words = concat("covered by the stable checkpoint at index ", server.low_watermark);
      symbols_.add(Symbol::snapshot);
      draw_gone_cell(rect, server.low_watermark, true);
    } else if (cell == nullptr) {
      if (server.high_watermark != 0 && index > server.high_watermark) {
        words = concat("above the high watermark, ", server.high_watermark);
        hatch(canvas(), rect, ink.line2, px(7));
      }
      draw_missing_cell(rect);
    } else {
      const char* state = entry_state(server, *cell, seen_.words);
      words =
          concat(cell->label, ", ", state, " in ", seen_.words.epoch, " ", epoch_name(seen_, cell->epoch));
      draw_entry(rect, server, *cell, state);
    }
    if (!style_.inspectable || !hovered(rect)) return false;
    tooltip(concat("Index ", index, ": ", words));
    if (cell != nullptr && cell->attempt_id != 0)
      context_.selection.hovering = {Item::Kind::entry, 0, 0, cell->attempt_id};
    if (index == index_) return false;
    hand_cursor();
    if (clicked(rect)) select(index);
    return true;
  }

  void draw_entry(const Rect& rect, const ServerView& server, const LogCell& cell, const char* state) {
    const bool decided = is_decided(server, cell);
    symbols_.add(cell_symbol(cell, decided));
    register_label(rect, cell.label);
    draw_phase_frame(rect, colours_.of(cell.attempt_id, cell.epoch),
                     decided ? AgreementPhase::committed : cell.phase);
    if (style_.inspectable && !cell.durable) draw_memory_edge(rect);
    if (style_.inspectable && cell.attempt_id != 0 &&
        context_.selection.lit({Item::Kind::entry, 0, 0, cell.attempt_id}))
      rounded_rect(canvas(), grown(rect, px(1)), px(5), 0, ink.accent, line_width(1.5f));
    const float room = rect.width() - px(4);
    const ImVec2 centre{rect.middle().x, rect.middle().y - px(rect.height() >= size(24) ? 2 : 1)};
    const bool null = cell.content == CellContent::no_op;
    if (cell.index != index_) {
      // A narrow cell has room for a short request, or else for its key.
      std::string_view words = null ? std::string_view("null") : cell.label;
      if (text_width(Font::regular, font(11), words) > room) words = words.substr(0, words.find('='));
      if (text_width(Font::regular, font(11), words) > room) words = words.substr(words.rfind(' ') + 1);
      if (text_width(Font::regular, font(11), words) <= room)
        text(canvas(), centre, Align::centre, Font::regular, font(11), ink.text, words);
      return;
    }
    const std::string_view request = null ? std::string_view("null request") : cell.label;
    const bool two_lines = rect.height() >= size(34) && text_width(Font::regular, 11, state) <= room;
    const bool tall = rect.height() >= size(48);
    const float request_size = fitting_size(Font::semibold, font(tall ? 18 : 13), 11, request, room);
    elided_text({centre.x, centre.y - (two_lines ? size(tall ? 9 : 6) : 0)}, Font::semibold, request_size,
                ink.text, request, room, Align::centre);
    if (two_lines)
      text(canvas(), {centre.x, centre.y + size(tall ? 11 : 7)}, Align::centre, Font::regular,
           fitting_size(Font::regular, font(tall ? 12 : 11), 11, state, room), ink.text, state);
  }

  /// Returns the note that has no room in its row, the selected server's first, or else the watermarks.
  std::string footer_sentence() const {
    const ServerView* subject = nullptr;
    const CertificateRow* noted = nullptr;
    for (const CertificateRow& row : rows_) {
      const bool selected = row.server->id == context_.selection.server;
      if (row.exempt) continue;
      if (layout_.note_height <= 0 && !row.note.empty() && (noted == nullptr || selected)) noted = &row;
      if (row.server->high_watermark != 0 && (subject == nullptr || selected)) subject = row.server;
    }
    if (noted != nullptr) return concat("At ", server_name(seen_, noted->server->id), ": ", noted->note);
    return subject != nullptr && (style_.inspectable || subject->low_watermark != 0)
               ? describe_watermarks(seen_, *subject)
               : "";
  }

  void draw_footer() {
    Rect line{{layout_.footer.min.x, layout_.footer.max.y - layout_.footer_line}, layout_.footer.max};
    const std::string sentence = footer_sentence();
    const bool has_two_lines = layout_.footer.height() >= 2 * layout_.footer_line;
    if (layout_.footer.height() <= 0) return;
    if (style_.legend && (has_two_lines || layout_.note_height > 0 || !has_note())) {
      draw_legend(line);
      if (!has_two_lines) return;
      line = {layout_.footer.min, {line.max.x, line.min.y}};
    }
    if (sentence.empty()) return;
    elided_text({line.min.x, line.middle().y}, Font::regular,
                fitting_size(Font::regular, font(12), 11, sentence, line.width()), ink.text2, sentence,
                line.width());
    context_.semantics.add("certificates note", SemanticRole::text, "Note on the logs", sentence, line);
  }

  bool has_note() const {
    return std::any_of(rows_.begin(), rows_.end(),
                       [](const CertificateRow& row) { return !row.exempt && !row.note.empty(); });
  }

  void draw_legend(const Rect& line) {
    std::vector<LegendItem> items;
    for (const Symbol symbol : {Symbol::pre_prepared, Symbol::prepared, Symbol::decided})
      items.push_back(legend_item(symbol, context_.frame));
    if (symbols_.has(Symbol::snapshot)) items.push_back(legend_item(Symbol::snapshot, context_.frame));
    std::string spoken;
    for (const LegendItem& item : items) append_item(spoken, "; ", item.meaning);
    draw_legend_row(context_, line, std::move(items), font(12), Align::left);
    context_.semantics.add("logs legend", SemanticRole::text, "Legend of the logs", spoken, line);
  }

  Context& context_;
  const Observation& seen_;
  const CertificateStyle& style_;
  CertificateMemory& memory_;
  const RequestColours colours_;
  const LogIndex index_;
  const LogIndex newest_;
  std::vector<CertificateRow> rows_;
  const CertificateLayout layout_;
  SymbolSet symbols_;
};

/// Returns the index that the last event's headline is about, or 0.
LogIndex event_index(const Frame& frame) {
  const Observation& seen = frame.observation;
  const LogIndex changed = changed_certificate_index(seen);
  const ArrowRecord* arrived = frame.timeline.arrow(seen.event.message_id);
  const ServerView* receiver = arrived != nullptr ? server_of(seen, arrived->to) : nullptr;
  if (seen.event.kind != EventKind::delivery || receiver == nullptr || is_byzantine(seen, receiver->id))
    return changed;
  const MessageSlot& slot = arrived->slot;
  if (slot.phase <= seen.byzantine.normal_phases)
    return slot.index != 0 && slot.index <= newest_certificate_index(seen) ? slot.index : changed;
  // A new view proposes again from the checkpoint on, which leaves the committed entries unchanged.
  const LogCell* cell = cell_at(*receiver, changed);
  return cell != nullptr && cell->content != CellContent::no_op ? receiver->low_watermark + 1 : changed;
}

}  // namespace

LogIndex selected_index(const Context& context) {
  // After a longer jump through time, the remembered change is no longer the last one.
  constexpr uint64_t kMaxEventsSinceChange = 64;
  const Observation& seen = context.frame.observation;
  CertificateMemory& memory = CertificateMemory::of(context.memory);
  const uint64_t event = seen.event.number;
  const LogIndex newest = newest_certificate_index(seen);
  if (const LogIndex changed = event_index(context.frame); changed != 0)
    memory.changed = changed;
  else if (event < memory.changed_event || event - memory.changed_event > kMaxEventsSinceChange)
    memory.changed = 0;
  memory.changed_event = event;
  if (memory.clicked > std::max(newest, memory.changed)) memory.clicked = 0;
  return memory.clicked != 0 ? memory.clicked : memory.changed != 0 ? memory.changed : newest;
}

LogIndex clicked_index(Memory& memory) {
  return CertificateMemory::of(memory).clicked;
}

LogWindow certificate_window(Memory& memory, const Observation& last) {
  constexpr uint32_t kHalfWindow = 16;
  const CertificateMemory& kept = CertificateMemory::of(memory);
  const LogIndex index = kept.clicked != 0   ? kept.clicked
                         : kept.changed != 0 ? kept.changed
                                             : newest_certificate_index(last);
  return {index > kHalfWindow ? index - kHalfWindow : 1, 2 * kHalfWindow};
}

std::string certificates_subject(const Context& context) {
  const LogIndex index = selected_index(context);
  const CertificateLine* view_change = nullptr;
  int balance = 0;
  const std::vector<CertificateRow> rows =
      certificate_rows(context.frame.observation, {}, index, context.selection.eyes);
  for (const CertificateRow& row : rows) {
    if (row.lines.empty()) continue;
    const bool changing = row.lines.front().certificate.kind == CertificateKind::view_change;
    if (changing) view_change = &row.lines.front();
    balance += changing ? 1 : -1;
  }
  if (view_change == nullptr || balance < 0) return concat("the certificates for index ", index);
  return concat("the ", view_change->certificate.name, " messages for ", view_change->subject);
}

SymbolSet draw_certificates(Context& context, const Rect& area, const CertificateStyle& style) {
  return CertificatePainter(context, area, style).draw();
}

}  // namespace paxoscope::ui
