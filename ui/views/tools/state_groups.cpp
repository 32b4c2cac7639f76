#include "ui/views/tools/state_groups.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <span>
#include <utility>

#include "base/quantity.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "engine/run/watchpoint.h"
#include "ui/kit/names.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/field_row.h"
#include "ui/views/tools/inspector.h"
#include "ui/views/tools/watch/watch_bar.h"
#include "view/describe_text.h"
#include "view/fields.h"

namespace paxoscope::ui {
namespace {

enum class StateGroup : uint8_t { persistent, transient, leader_only };

constexpr float kGroupHeading = 34, kStateRow = 24;

StateGroup group_of(const Field& field) {
  if (field.leader_only) return StateGroup::leader_only;
  return field.durable ? StateGroup::persistent : StateGroup::transient;
}

struct StateRow {
  const Field* field = nullptr;
  bool discarded = false;  ///< The server does not have this value any more.
};

/// Returns the rows of a group: the paper's variables, then this implementation's own fields.
std::vector<StateRow> rows_of(const ServerView& server, StateGroup group) {
  std::vector<StateRow> rows;
  for (const std::vector<Field>* fields : {&server.fields, &server.details, &server.discarded})
    for (const Field& field : *fields)
      if (group_of(field) == group) rows.push_back({&field, fields == &server.discarded});
  sort_items(rows, [](const StateRow& a, const StateRow& b) {
    return !a.field->variable.empty() && b.field->variable.empty();
  });
  return rows;
}

class StateGroups {
 public:
  StateGroups(Context& context, const Rect& area, const ServerView& server)
      : context_(context),
        area_(area),
        server_(server),
        shows_all_(context.memory.of<bool>("inspector shows all")),
        y_(area.min.y) {}

  float draw() {
    if (context_.frame.recording != nullptr) return draw_reported();
    for (const StateGroup group : {StateGroup::persistent, StateGroup::transient, StateGroup::leader_only})
      draw_group(group);
    if (extra_fields_ > 0) draw_more_button();
    return y_;
  }

 private:
  [[nodiscard]] bool is_down() const { return server_.status == ServerStatus::down; }

  /// The inspector has only the entries that the log view shows.
  [[nodiscard]] bool shows_part_of_log() const {
    return !server_.cells.empty() && (server_.cells.front().index > 1 || entries_after_window() > 0);
  }
  [[nodiscard]] LogIndex entries_after_window() const {
    return server_.cells.empty()
               ? 0
               : server_.log_length - std::min(server_.log_length, server_.cells.back().index);
  }

  Rect next_row(float css_height) {
    const float top = std::exchange(y_, y_ + px(css_height));
    return {{area_.min.x + px(8), top}, {area_.max.x - px(8), y_ - px(2)}};
  }

  /// A trace does not say which values are persistent, so they are listed without groups.
  float draw_reported() {
    y_ += px(6);
    for (const StateRow& row : rows_of(server_, StateGroup::transient)) draw_variable(row);
    return y_ + px(6);
  }

  void draw_group(StateGroup group) {
    std::vector<StateRow> rows = rows_of(server_, group);
    const std::optional<Field> marks = group == StateGroup::transient
                                           ? low_water_marks_field(server_, context_.frame.observation.names)
                                           : std::nullopt;
    if (marks) rows.push_back({&*marks});
    if (y_ > area_.min.y) hairline(canvas(), {area_.min.x, y_}, {area_.max.x, y_}, ink.line);
    draw_heading(group, rows);
    // A protocol that names no variables has all of its fields shown.
    const bool has_variables = std::any_of(server_.fields.begin(), server_.fields.end(),
                                           [](const Field& field) { return !field.variable.empty(); });
    const float rows_top = y_;
    bool has_table = false;
    for (const StateRow& row : rows) {
      const Field& field = *row.field;
      if (field.peer != 0) {
        if (!std::exchange(has_table, true)) draw_table(rows);
        continue;
      }
      const bool is_extra = has_variables && field.variable.empty();
      extra_fields_ += is_extra ? 1 : 0;
      if (!is_extra || shows_all_)
        draw_variable(row);
      else
        mirror(row, {{area_.min.x, y_}, {area_.max.x, y_}});
    }
    if (y_ > rows_top) y_ += px(6);
  }

  [[nodiscard]] std::string heading_note(StateGroup group, const std::vector<StateRow>& rows) const {
    if (group == StateGroup::persistent) return "survives a crash";
    if (is_down()) return rows.empty() ? "none" : "lost in the crash";
    if (group == StateGroup::transient) return "lost in a crash";
    if (rows.empty()) return "none on this server";
    const bool discarded =
        std::all_of(rows.begin(), rows.end(), [](const StateRow& row) { return row.discarded; });
    return discarded ? "discarded in this step" : "lost in a crash";
  }

  void draw_heading(StateGroup group, const std::vector<StateRow>& rows) {
    const Rect row = next_row(kGroupHeading);
    const ImVec2 symbol{area_.min.x + px(24), row.middle().y + px(1)};
    std::string title;
    if (group == StateGroup::persistent) {
      title = "Persistent";
      disk(canvas(), symbol, ink.text2);
    } else if (group == StateGroup::transient) {
      title = "Volatile";
      text(canvas(), symbol, Align::centre, Font::icon, 13, ink.text2, icon::bolt);
    } else {
      title = concat(capital(context_.frame.observation.words.leader), " only");
      crown(canvas(), symbol, px(13), ink.text2, true);
    }
    const std::string note = heading_note(group, rows);
    const float title_right =
        area_.min.x + px(42) + text({area_.min.x + px(42), symbol.y}, Font::semibold, 14, ink.text, title);
    text(canvas(), {area_.max.x - px(16), symbol.y}, Align::right, Font::regular, 12, ink.text2, note,
         std::max(area_.max.x - px(24) - title_right, px(16)));
    context_.semantics.add("state " + title, SemanticRole::heading, title, note,
                           inspector_scroll(context_).clipped(row));
  }

  void mirror(const StateRow& row, const Rect& place) {
    const Field& field = *row.field;
    std::string value = row.discarded ? concat(is_down() ? "lost" : "discarded", ", was ", field.value.text)
                                      : spoken_value(field);
    if (field.id == field_id::kLog && !row.discarded && shows_part_of_log())
      value += concat(" (indexes ", server_.cells.front().index, " to ", server_.cells.back().index, " of ",
                      server_.log_length, ")");
    const Rect target = inspector_scroll(context_).clipped(place);
    if (can_watch(context_.frame) && hovered(target)) hand_cursor();
    if (context_.semantics.add("field " + field.name, SemanticRole::text, field.name, value, target) ||
        clicked(target))
      watch_value(context_, server_.id, watch_name(field));
  }

  void draw_variable(const StateRow& state) {
    const Field& field = *state.field;
    const bool is_log = field.id == field_id::kLog && !state.discarded;
    const Rect row =
        next_row(is_log || state.discarded ? kStateRow : field_row_height(context_, area_, field));
    mirror(state, row);
    if (!inspector_scroll(context_).visible(row.min.y, row.max.y)) return;
    if (state.discarded)
      draw_discarded(field, row);
    else if (is_log)
      draw_log(field, row);
    else
      draw_field_row(context_, area_, row, field);
  }

  void draw_name(std::string_view name, const Rect& row, bool changed) const {
    elided_text({row.min.x + px(12), row.middle().y}, Font::regular, 13, changed ? ink.text : ink.text2, name,
                px(kFieldValueAt - 28));
  }

  void draw_discarded(const Field& field, const Rect& row) const {
    if (!is_down()) draw_change(row);
    draw_name(shown_name(field), row, false);
    const float middle = row.middle().y, right = area_.max.x - px(16);
    const char* fate = is_down() ? "lost" : "discarded";
    const float left = area_.min.x + px(kFieldValueAt);
    const float room = right -
                       text(canvas(), {right, middle}, Align::right, Font::regular, 12, ink.text2, fate) -
                       px(8) - left;
    const float width =
        text({left, middle}, Font::mono, 13, ink.text2, field.value.text, std::max(room, px(16)));
    hairline(canvas(), {left, std::round(middle)}, {left + width, std::round(middle)}, ink.text2);
  }

  /// Draws the newest entries that fit, each as its term or ballot.
  void draw_log(const Field& field, const Rect& row) const {
    if (field.old) draw_change(row);
    draw_name(shown_name(field), row, field.old.has_value());
    const float middle = row.middle().y, gap = px(3);
    float x = area_.min.x + px(kFieldValueAt), room = area_.max.x - px(16 + 12) - x;
    const std::string more = entries_after_window() > 0 ? concat("+", entries_after_window(), " more") : "";
    room -= text_width(Font::regular, 12, more);
    auto first = server_.cells.end();
    while (first != server_.cells.begin() && (first - 1)->epoch) {
      room -= epoch_chip(nullptr, 0, 0, (first - 1)->epoch, context_.frame) + gap;
      if (room < 0) break;
      --first;
    }
    if (first == server_.cells.end())
      return void(text({x, middle}, Font::mono, 13, ink.text, field.value.text, area_.max.x - px(16) - x));
    if (first->index > 1) x += text({x, middle}, Font::regular, 12, ink.text2, "…") + gap;
    for (; first != server_.cells.end(); ++first)
      x += epoch_chip(&canvas(), x, middle, first->epoch, context_.frame) + gap;
    text({x, middle}, Font::regular, 12, ink.text2, more);
  }

  /// Draws the per-server arrays among `rows` as one table with a column for each server. Columns that do not
  /// fit continue in another table below.
  void draw_table(const std::vector<StateRow>& rows) {
    std::vector<ServerId> peers;
    std::vector<std::string_view> variables;
    float column_width = px(28);
    for (const StateRow& row : rows) {
      const Field& field = *row.field;
      if (field.peer == 0) continue;
      if (std::find(peers.begin(), peers.end(), field.peer) == peers.end()) peers.push_back(field.peer);
      if (std::find(variables.begin(), variables.end(), field.variable) == variables.end())
        variables.emplace_back(field.variable);
      column_width = std::max(column_width, text_width(Font::mono, 12, element_text(field)) + px(10));
    }
    const float left = area_.min.x + px(120), room = area_.max.x - px(12) - left;
    const size_t per_table = std::clamp<size_t>(static_cast<size_t>(room / column_width), 1, peers.size());
    column_width = std::min(std::floor(room / static_cast<float>(per_table)), std::max(column_width, px(44)));
    for (size_t first = 0; first < peers.size(); first += per_table) {
      const std::span<const ServerId> columns(peers.data() + first,
                                              std::min(per_table, peers.size() - first));
      const float middle = next_row(20).middle().y;
      for (size_t i = 0; i < columns.size(); ++i)
        text(canvas(), {left + column_width * (static_cast<float>(i) + 0.5f), middle}, Align::centre,
             Font::semibold, 12, ink.text2, server_name(context_.frame.observation, columns[i]));
      for (const std::string_view variable : variables)
        draw_array(rows, variable, columns, left, column_width);
    }
  }

  static std::string element_text(const Field& field) {
    return field.old ? concat(field.old->text, "→", field.value.text) : field.value.text;
  }

  void draw_array(const std::vector<StateRow>& rows, std::string_view variable,
                  std::span<const ServerId> columns, float left, float column_width) {
    const Rect row = next_row(kStateRow);
    std::vector<StateRow> elements;
    for (const StateRow& one : rows)
      if (one.field->variable == variable &&
          std::find(columns.begin(), columns.end(), one.field->peer) != columns.end())
        elements.push_back(one);
    if (elements.empty()) return;
    const bool changed = std::any_of(elements.begin(), elements.end(), [&](const StateRow& element) {
      return element.field->old || (element.discarded && !is_down());
    });
    if (changed) draw_change(row);
    const float middle = row.middle().y;
    elided_text({row.min.x + px(12), middle}, Font::regular, 13, changed ? ink.text : ink.text2,
                concat(variable, "[]"), left - row.min.x - px(12));
    for (const StateRow& element : elements) {
      const auto column = std::find(columns.begin(), columns.end(), element.field->peer) - columns.begin();
      const Rect cell = around({left + column_width * (static_cast<float>(column) + 0.5f), middle},
                               column_width / 2, row.height() / 2);
      const float width =
          text(canvas(), cell.middle(), Align::centre, Font::mono, 12,
               element.discarded ? ink.text2 : ink.text, element_text(*element.field), column_width);
      if (element.discarded)
        hairline(canvas(), {cell.middle().x - width / 2 - px(2), std::round(middle)},
                 {cell.middle().x + width / 2 + px(2), std::round(middle)}, ink.text2);
      mirror(element, cell);
    }
  }

  void draw_more_button() {
    const Rect row = next_row(phone() ? 46 : 28);
    const std::string label = shows_all_ ? "Hide implementation details"
                                         : concat("Show ", quantity(extra_fields_, "implementation detail"));
    const Rect target = inspector_scroll(context_).clipped(row);
    text({row.min.x + px(12), row.middle().y}, Font::regular, 12, hovered(target) ? ink.text : ink.accent,
         label, row.width() - px(16));
    reveal_when_focused(context_, "implementation details", row);
    if (!hot_area(context_, "implementation details", target, "Implementation details", "",
                  SemanticRole::toggle, shows_all_ ? 1 : 0))
      return;
    shows_all_ = !shows_all_;
    context_.animating = true;
  }

  Context& context_;
  const Rect area_;
  const ServerView& server_;
  bool& shows_all_;
  float y_;
  size_t extra_fields_ = 0;  ///< The fields so far that are not variables of the paper.
};

}  // namespace

float draw_state_groups(Context& context, const Rect& area, const ServerView& server) {
  return StateGroups(context, area, server).draw();
}

}  // namespace paxoscope::ui
