#include "ui/views/log_column/log_area.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/quantity.h"
#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/kit/widgets.h"
#include "ui/views/log_column/log_grid.h"
#include "ui/views/log_column/log_scroll.h"
#include "ui/views/log_column/registers.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/logs/state_table/state_table.h"
#include "ui/views/recording/tested_frame.h"

namespace paxoscope::ui {
namespace {

// CSS pixels.
constexpr float kLogHeading = 44;
constexpr float kLogLegendLine = 22;

/// Draws the title, and returns the rest of the heading up to `right`.
Rect draw_log_title(Context& context, const Rect& heading, float right, std::string_view title) {
  const float left = heading.min.x + px(16);
  const float end =
      left + elided_text({left, heading.middle().y}, Font::semibold, 14, ink.text, title, right - left);
  context.semantics.add("log area", SemanticRole::heading, title, "", {left, heading.min.y},
                        {end, heading.max.y});
  return {{end + px(8), heading.min.y}, {right - px(4), heading.max.y}};
}

void draw_log_subtitle(const Rect& place, const std::string& words) {
  if (text_width(Font::regular, log_area_text_size(), words) <= place.width())
    text({place.min.x, place.middle().y}, Font::regular, log_area_text_size(), ink.text2, words);
}

bool has_inferred_logs(const Observation& seen) {
  return std::any_of(seen.servers.begin(), seen.servers.end(),
                     [](const ServerView& server) { return server.inferred; });
}

std::string grid_subtitle(const Frame& frame, const LabLogGrid& grid) {
  const char* epoch = frame.observation.words.epoch;
  if (has_inferred_logs(frame.observation)) return "inferred from messages";
  if (tested_run(frame) != nullptr) return "read from the program's memory";
  if (frame.recording != nullptr) return "as each server last reported them";
  if (grid.has_shadow_bands()) return "with shadow entries";
  if (grid.contents() == CellContents::epoch) return concat("each cell shows its entry's ", epoch);
  if (grid.contents() == CellContents::command) return "each cell shows its entry's command";
  return concat(epoch, " and command of each entry");
}

/// The indexes that a grid has scrolled out of view on one side.
struct HiddenSide {
  bool earlier = false;
  LogIndex first = 1;
  LogIndex last = 0;
};

/// Draws an arrow that counts the hidden entries and their differences, at the outer end of `place`. It leads
/// to the first hidden conflict, or else one page further.
void draw_hidden_arrow(Context& context, const Rect& place, const LabLogGrid& grid, const HiddenSide& side) {
  const LogExtent& extent = grid.extent();
  const ColumnPlan& plan = grid.plan();
  const uint64_t differences = extent.differences(side.first, side.last);
  const std::string count = concat(side.last - side.first + 1, side.earlier ? " earlier" : " later");
  const std::string differ = quantity(differences, "differs", "differ");
  const std::string whole = differences == 0 ? count : concat(count, ", ", differ);
  const auto with_arrow = [&](const std::string& words) {
    return side.earlier ? "← " + words : words + " →";
  };
  const Font face = differences == 0 ? Font::regular : Font::semibold;
  std::string words = with_arrow(whole);
  if (differences != 0 && text_width(face, 12, words) + px(12) > place.width()) words = with_arrow(differ);
  const float width = std::min(place.width(), std::ceil(text_width(face, 12, words)) + px(12));
  const float left = side.earlier ? place.min.x : place.max.x - width, half = px(phone() ? 22 : 12);
  const Rect rect{{left, place.middle().y - half}, {left + width, place.middle().y + half}};

  const auto conflict = std::lower_bound(extent.conflicts.begin(), extent.conflicts.end(), side.first);
  const bool hides_conflict = conflict != extent.conflicts.end() && *conflict <= side.last;
  if (hovered(rect)) canvas().AddRectFilled(rect.min, rect.max, ink.bg2, px(6));
  elided_text(rect.middle(), face, 12,
              hides_conflict     ? ink.danger
              : differences != 0 ? ink.text
                                 : ink.text2,
              words, width, Align::centre);
  const std::string label = hides_conflict ? concat("Show index ", *conflict, ", where the logs differ")
                                           : concat("Show ", side.earlier ? "earlier" : "later", " entries");
  if (!hot_area(context, side.earlier ? "log earlier" : "log later", rect, label, whole)) return;
  const LogIndex page = side.earlier ? plan.first - std::min<LogIndex>(plan.columns, plan.first) : side.first;
  // The entry before a conflict shows where the logs still agree.
  LogScroll::of(context.memory)
      .scroll_to(context, hides_conflict ? *conflict - (plan.columns > 2 ? 1 : 0) : page);
}

/// Fills the heading with arrows to whatever is out of view, or else with the subtitle.
void draw_grid_heading(Context& context, const Rect& place, const LabLogGrid& grid) {
  const ColumnPlan& plan = grid.plan();
  const LogIndex longest = grid.extent().longest;
  const bool earlier = !plan.folded && plan.first > 1, later = plan.last() < longest;
  const float split = earlier && later ? std::floor(place.middle().x) : earlier ? place.max.x : place.min.x;
  if (earlier) draw_hidden_arrow(context, {place.min, {split, place.max.y}}, grid, {true, 1, plan.first - 1});
  if (later)
    draw_hidden_arrow(context, {{split, place.min.y}, place.max}, grid, {false, plan.last() + 1, longest});
  if (!earlier && !later) draw_log_subtitle(place, grid_subtitle(context.frame, grid));
  if (tested_run(context.frame) != nullptr)
    context.semantics.add("log source", SemanticRole::text, "Source of the logs",
                          grid_subtitle(context.frame, grid), place);
  context.semantics.add(
      "log columns", SemanticRole::text, "Indexes in view",
      longest == 0 ? "none" : concat(plan.first, " to ", std::min(plan.last(), longest), " of ", longest),
      place);
}

/// Returns how many lines the legend gets. The rows come first.
int legend_lines(const Context& context, const Rect& body) {
  constexpr float kLegibleRow = 21;
  const auto rows = static_cast<float>(LabLogGrid::row_count(context));
  const auto lines_beside = [&](float row) {
    const float spare = body.height() - px(LabLogGrid::kIndexRow + 4) - px(row) * rows;
    return static_cast<int>(std::max(spare, 0.0f) / px(kLogLegendLine));
  };
  if (const int lines = lines_beside(LabLogGrid::kMaxRow); lines > 2)
    return failed_run(context.frame) != nullptr ? 2 : 3;
  // A line less is better than rows without their markers or shadow entries.
  if (const int lines = lines_beside(LabLogGrid::kBandedRow); lines > 0) return std::min(lines, 2);
  return std::min(lines_beside(phone() ? 28 : kLegibleRow), 2);
}

void draw_grid_and_legend(Context& context, const Rect& heading, const Rect& body) {
  const int lines = legend_lines(context, body);
  const float legend_top = body.max.y - px(4) - px(kLogLegendLine) * static_cast<float>(lines);
  LabLogGrid grid(context, {body.min, {body.max.x, legend_top}}, LogViewOptions::of(context.memory));
  draw_grid_heading(context, heading, grid);
  const GridSymbols symbols = grid.draw();
  if (lines == 0) return;
  draw_grid_legend(context, {{body.min.x + px(16), legend_top}, {body.max.x - px(8), body.max.y - px(4)}},
                   lines, symbols, log_area_text_size());
}

/// The row of chosen entries exists only in the grid.
bool shows_certificates(const Context& context) {
  return has_certificates(context.frame.observation) && LogViewOptions::of(context.memory).certificates &&
         !context.selection.nobody_knows;
}

void draw_certificate_heading(Context& context, const Rect& place) {
  const std::string subject = certificates_subject(context);
  draw_log_subtitle(place, "and " + subject);
  context.semantics.add("log columns", SemanticRole::text, "In view", subject, place);
}

}  // namespace

void draw_log_area(Context& context, const Rect& area, float heading_right, std::string_view name) {
  const Observation& seen = context.frame.observation;
  const Rect heading{area.min,
                     {heading_right > 0 ? heading_right : area.max.x, area.min.y + px(kLogHeading)}};
  const Rect body{{area.min.x, heading.max.y - px(phone() ? 0 : 2)}, area.max};
  const bool has_table = has_state_table(seen), has_registers = kind_of(seen).has_registers;
  const float right =
      draw_view_menu(context, heading, !has_table && !has_registers && !shows_certificates(context));
  const auto draw_title = [&](std::string_view title) {
    return draw_log_title(context, heading, right, name.empty() ? title : name);
  };
  LogViewOptions::of(context.memory).drew_certificates = shows_certificates(context);
  if (has_table) {
    const StateTableHeading words = state_table_heading(seen);
    draw_log_subtitle(draw_title(words.title), words.subtitle);
    draw_state_table(context, body);
  } else if (has_registers) {
    draw_log_subtitle(draw_title("Registers"), "and the operations in progress");
    draw_registers(context, body);
  } else if (shows_certificates(context)) {
    draw_certificate_heading(context, draw_title("Logs"));
    draw_certificates(context, body, {.inspectable = true, .legend = true});
  } else {
    draw_grid_and_legend(context, draw_title(has_inferred_logs(seen) ? "Logs, as last heard" : "Logs"), body);
  }
}

LogWindow log_area_window(Memory& memory, const Observation& last) {
  if (LogViewOptions::of(memory).drew_certificates) return certificate_window(memory, last);
  return LogScroll::of(memory).window(longest_log(last));
}

bool shows_shadow_entries(Memory& memory, const Observation& seen) {
  return seen.has_shadow_log && LogViewOptions::of(memory).shadow_entries;
}

void show_shadow_entries(Memory& memory, bool shown) {
  LogViewOptions::of(memory).shadow_entries = shown;
}

}  // namespace paxoscope::ui
