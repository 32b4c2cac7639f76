#include "ui/views/logs/state_table/state_table.h"

#include <algorithm>
#include <cmath>

#include "base/assert.h"
#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/legend/legend.h"
#include "ui/views/logs/state_table/table_cell.h"
#include "ui/views/logs/state_table/table_layout.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

StateTable build_state_table(const Observation& seen) {
  PAXO_ASSERT(has_state_table(seen));
  StateTable table = kind_of(seen).state_table(seen);
  for (const StateTable::Row& row : table.rows)
    PAXO_ASSERT(row.cells.size() == table.columns.size() && server_of(seen, row.server) != nullptr);
  return table;
}

/// What the view keeps between frames.
struct StateTableMemory {
  Scroll scroll;
  size_t skipped_groups = 0;  ///< How far the user has paged back through a history.
};

class StateTableView {
 public:
  StateTableView(Context& context, const Rect& body)
      : context_(context),
        seen_(context.frame.observation),
        memory_(context.memory.of<StateTableMemory>("state table")),
        table_(build_state_table(seen_)),
        layout_(lay_out_state_table(table_, body, context.selection.nobody_knows && !table_.is_history,
                                    memory_.skipped_groups)) {
    memory_.skipped_groups = layout_.later_groups;
  }

  void draw() {
    draw_header();
    draw_rows();
    draw_global_view();
    draw_legend(draw_pager());
  }

 private:
  void draw_header() const {
    const float top = layout_.header.min.y;
    for (const StateTableLayout::Group& group : layout_.groups) {
      const std::string& heading = table_.columns[group.position].group;
      const float room = group.right - group.left + px(10);  // A heading may reach into the gaps.
      elided_text({(group.left + group.right) / 2, top + px(9)}, Font::semibold,
                  fitting_size(Font::semibold, 13, 11, heading, room), ink.text, heading, room,
                  Align::centre);
    }
    for (const StateTableLayout::Column& column : layout_.columns)
      elided_text({(column.left + column.right) / 2, top + px(27)}, Font::regular, 12, ink.text2,
                  table_.columns[column.position].title, column.right - column.left, Align::centre);
  }

  void draw_rows() {
    const float height = layout_.pitch * static_cast<float>(table_.rows.size());
    const bool scrolls = height > layout_.rows.height();
    if (scrolls) memory_.scroll.begin(context_, layout_.rows, height);
    float top = scrolls ? memory_.scroll.top() : layout_.rows.min.y;
    for (const StateTable::Row& row : table_.rows) {
      const Rect whole{{layout_.rows.min.x + px(8), top}, {layout_.rows.max.x - px(8), top + layout_.pitch}};
      draw_row(row, whole, scrolls ? memory_.scroll.clipped(whole) : whole);
      top += layout_.pitch;
    }
    if (scrolls) memory_.scroll.end(height);
  }

  void draw_row(const StateTable::Row& row, const Rect& whole, const Rect& visible) {
    const ServerView& server = *server_of(seen_, row.server);
    const std::string description =
        concat(server_name(context_.frame.observation, server.id), "'s state: ", describe_row(row, server),
               exemption_words(seen_, server.id));
    const CanvasGroup group([&]() -> const std::string& { return description; });
    const Item self{Item::Kind::server, server.id, 0, 0};
    const bool selected = context_.selection.server == server.id;
    if (selected || context_.selection.hovered == self)
      canvas().AddRectFilled(whole.min, whole.max, mix(ink.bg0, ink.accent, selected ? 0.1f : 0.05f), px(6));
    draw_badge(server, {layout_.badge.x, whole.min.y + layout_.badge.y});
    const float top = std::round(whole.middle().y - layout_.cell_height / 2);
    const StateTable::Cell unknown{.style = StateTable::Style::empty, .note = "unknown"};
    for (const StateTableLayout::Column& column : layout_.columns) {
      const Rect rect{{column.left, top}, {column.right, top + layout_.cell_height}};
      const StateTable::Cell& cell = is_unknown(server) ? unknown : row.cells[column.position];
      if (!cell.text.empty() && inside(rect, visible)) register_label(rect, cell.text);
      draw_table_cell(rect, cell, context_.frame.timeline);
    }

    context_.semantics.add(concat("state row ", server.id), SemanticRole::text, description, "", visible);
    if (!hovered(visible)) return;
    if (context_.selection.hovering.kind == Item::Kind::none) context_.selection.hovering = self;
    hand_cursor();
    if (!clicked(visible)) return;
    ask(context_, cmd::SelectServer{server.id});
    context_.selection.chosen = {};
  }

  /// When the lab shows only what one server knows, the others have no fields.
  bool is_unknown(const ServerView& server) const {
    return context_.selection.eyes != 0 && server.id != context_.selection.eyes && server.fields.empty();
  }

  /// Returns "down", "paused" or the meaning of the server's crown; otherwise null.
  const char* caption_of(const ServerView& server) const {
    if (server.status != ServerStatus::up) return server.status == ServerStatus::down ? "down" : "paused";
    if (is_byzantine(seen_, server.id)) return "exempt";
    return server.role == Role::leader ? kind_of(seen_).legend.crown : nullptr;
  }

  void draw_badge(const ServerView& server, ImVec2 centre) const {
    const float radius = layout_.badge_radius;
    const bool down = server.status == ServerStatus::down;
    const bool byzantine = is_byzantine(seen_, server.id);
    if (byzantine) draw_horns(centre, radius);
    if (down) {
      dashed_circle(canvas(), centre, radius, ink.line2, line_width(1.25f), px(4), px(3));
    } else {
      const EpochColours colours = colours_of(server.epoch, context_.frame.timeline);
      canvas().AddCircleFilled(centre, radius, colours.fill, 32);
      canvas().AddCircle(centre, radius, byzantine ? ink.danger : colours.stroke, 32,
                         line_width(server.role == Role::leader ? 3 : 1.25f));
    }
    text(canvas(), centre, Align::centre, Font::semibold, radius >= px(12) ? 14 : 11,
         down ? ink.text2 : ink.text, server_name(context_.frame.observation, server.id));
    if (const char* caption = caption_of(server); caption != nullptr && layout_.has_captions)
      elided_text({centre.x, centre.y + radius + px(10)}, Font::regular, 11, ink.text2, caption, px(74),
                  Align::centre);
  }

  /// Returns "Promised ballot 2·B; Accepted ballot none; …" for the columns that are shown.
  std::string describe_row(const StateTable::Row& row, const ServerView& server) const {
    if (is_unknown(server)) return "unknown";
    const char* caption = caption_of(server);
    std::string words = caption != nullptr ? caption : "";
    for (const StateTableLayout::Column& shown : layout_.columns) {
      const StateTable::Cell& cell = row.cells[shown.position];
      const StateTable::Column& column = table_.columns[shown.position];
      if (cell.style == StateTable::Style::absent) continue;
      append_item(words, "; ", column.group, column.group.empty() ? "" : " ", column.title, " ",
                  cell.text.empty() ? "none" : cell.text);
      if (!cell.note.empty()) words += concat(" (", cell.note, ")");
      if (!cell.durable) words += ", not yet persisted";
      if (cell.changed) words += ", just changed";
    }
    return words;
  }

  void draw_global_view() const {
    const Rect& area = layout_.global_view;
    if (area.height() <= 0 || table_.global_view.empty()) return;
    // The text quotes the user's values, so it must not pass through paragraph(), which reads markup.
    text({area.min.x, area.min.y + px(11)}, Font::regular, 12, ink.text2, "Global view");
    elided_text({area.min.x, area.min.y + px(28)}, Font::semibold,
                fitting_size(Font::semibold, 13, 11, table_.global_view, area.width()), ink.text,
                table_.global_view, area.width());
    context_.semantics.add("state table global view", SemanticRole::text, "Global view", table_.global_view,
                           area);
  }

  /// Draws the buttons that page through a history, if it does not fit. Returns where the legend must end.
  float draw_pager() {
    const Rect& row = layout_.legend;
    if (layout_.earlier_groups + layout_.later_groups == 0 || !drawing_on_screen()) return row.max.x;
    const float size = px(phone() ? 44 : 26);
    const Rect later = around({row.max.x - size / 2, row.middle().y}, size / 2, size / 2);
    const Rect earlier = around({later.min.x - size / 2, row.middle().y}, size / 2, size / 2);
    const size_t before = memory_.skipped_groups;
    if (button(context_, "state table earlier", earlier, ButtonStyle::plain, "Show earlier columns", "",
               icon::angle_left, layout_.earlier_groups > 0))
      ++memory_.skipped_groups;
    if (button(context_, "state table later", later, ButtonStyle::plain, "Show later columns", "",
               icon::angle_right, layout_.later_groups > 0))
      --memory_.skipped_groups;
    context_.animating |= memory_.skipped_groups != before;
    return earlier.min.x - px(8);
  }

  void draw_legend(float right) const {
    std::vector<LegendItem> items;
    std::string meanings;
    const auto add = [&](const StateTable::Cell& sample, const std::string& meaning) {
      items.push_back({meaning, 1.7f, [sample](const Context& context, const Rect& rect) {
                         draw_table_cell(rect, sample, context.frame.timeline);
                       }});
      append_item(meanings, "; ", meaning);
    };
    for (const StateTable::LegendEntry& entry : table_.legend) add({.style = entry.style}, entry.meaning);
    const auto has_volatile_cell = [](const StateTable::Row& row) {
      return std::any_of(row.cells.begin(), row.cells.end(), [](const auto& cell) { return !cell.durable; });
    };
    if (std::any_of(table_.rows.begin(), table_.rows.end(), has_volatile_cell))
      add({.style = StateTable::Style::tentative, .durable = false}, "not yet persisted");
    const Rect row{layout_.legend.min, {right, layout_.legend.max.y}};
    draw_legend_row(context_, row, std::move(items), 12, Align::left);
    context_.semantics.add("state table legend", SemanticRole::text, "Legend", meanings, row);
  }

  Context& context_;
  const Observation& seen_;
  StateTableMemory& memory_;
  const StateTable table_;
  const StateTableLayout layout_;
};

}  // namespace

bool has_state_table(const Observation& seen) {
  return kind_of(seen).state_table != nullptr;
}

StateTableHeading state_table_heading(const Observation& seen) {
  StateTable table = build_state_table(seen);
  return {std::move(table.title), std::move(table.subtitle)};
}

float state_table_height(const Observation& seen) {
  const auto rows = static_cast<float>(seen.servers.size());
  const float pitch = phone() ? (rows <= 5 ? 32 : 22) : rows <= 7 ? 56 : 32;
  return px(kTableHeaderHeight + (phone() ? 44 : kTableLegendHeight)) + px(pitch) * rows;
}

void draw_state_table(Context& context, const Rect& body) {
  StateTableView(context, body).draw();
}

}  // namespace paxoscope::ui
