// The Breakpoints tool: a checkbox for everything at which playing can pause.
#include "engine/debug/breakpoints.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "engine/debug/diagnosis.h"
#include "engine/recording/recording.h"
#include "engine/run/run.h"
#include "protocols.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/scroll_column.h"
#include "ui/views/common/debug_state.h"
#include "ui/views/recording/filter_box.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

void draw_breakpoint_note(ScrollColumn& column, std::string_view words) {
  column.text(words, {13, 20, ink.text2});
}

bool breakpoint_checkbox(ScrollColumn& column, const std::string& key, const std::string& label,
                         const std::string& name, bool checked) {
  const float indent = px(26), width = column.width() - indent;
  const float lines = paragraph(nullptr, {}, width, 13, 18, 0, label);
  const Rect row = column.row(std::max(px(phone() ? 44 : 28), lines + px(10)));
  draw_check_square({row.min.x + px(8), row.middle().y}, checked, hovered(row) ? ink.text2 : ink.line2);
  paragraph(&canvas(), {row.min.x + indent, row.middle().y - lines / 2}, width, 13, 18, ink.text, label);
  return column.hot_area("breakpoint " + key, row, name, "", SemanticRole::toggle, checked);
}

/// `stop` is written as parse_stop() reads it.
void list_breakpoint(Context& context, ScrollColumn& column, const std::string& stop,
                     const std::string& label) {
  const auto parsed = parse_stop(stop);
  const bool checked = parsed && context.frame.debug->breaks_at(*parsed);
  if (breakpoint_checkbox(column, stop, label, concat("Pause when: ", label), checked))
    ask(context, cmd::ToggleBreakpoint{stop});
}

/// Returns the height of the field, which stays above the list.
float draw_breakpoint_field(Context& context, const Rect& area) {
  auto& box = context.memory.of<FilterBox>("new breakpoint");
  const Rect field{{area.min.x + px(16), area.min.y + px(8)},
                   {area.max.x - px(16), area.min.y + px(phone() ? 52 : 40)}};
  draw_filter_box(context, field, "Add a breakpoint", box);
  if (std::exchange(box.entered, false) && box.query[0] != 0)
    ask(context, cmd::AddBreakpoint{box.query.data()});
  return field.max.y + px(4) - area.min.y;
}

void list_typed_breakpoints(Context& context, ScrollColumn& column) {
  const Frame& frame = context.frame;
  const std::string server = server_name(frame.observation, 1);
  draw_breakpoint_note(column, concat("For example: server ", server, "; event 42; ",
                                      frame.run != nullptr ? concat("when ", server, " log > 2 and ", server,
                                                                    " role != leader")
                                                           : concat("watch ", server, " role"),
                                      "; watch ", server, " entry 2"));
  for (const Stop& stop : *frame.debug->breakpoints)
    if (stop.server != 0 || stop.unit == StepUnit::number ||
        ((stop.unit == StepUnit::condition || !stop.guard.empty()) && frame.run != nullptr))
      list_breakpoint(context, column, format_stop(stop), format_stop(stop, frame.observation.names));
}

void list_line_breakpoints(Context& context, ScrollColumn& column) {
  const Frame& frame = context.frame;
  column.heading("Lines");
  for (const Stop& stop : *frame.debug->breakpoints)
    if (stop.unit == StepUnit::line && stop.server == 0 && stop.guard.empty())
      list_breakpoint(context, column, "line " + stop.message,
                      capital(line_location(*frame.run, frame.debug->listing(*frame.run), stop.message)));
  draw_breakpoint_note(column, "Click a line number in Algorithm to pause there.");
}

void list_event_breakpoints(Context& context, ScrollColumn& column) {
  const Frame& frame = context.frame;
  constexpr std::pair<const char*, const char*> kEvents[] = {{"leader", "A leader is elected"},
                                                             {"decided", "An entry is decided"},
                                                             {"settled", "A future is resolved or cancelled"},
                                                             {"violation", "An invariant is violated"},
                                                             {"delivery", "A message arrives"}};
  column.heading("Events");
  for (const auto& [stop, label] : kEvents)
    list_breakpoint(context, column, stop, frame.observation.words.say(label));
  if (!frame.lesson.empty()) list_breakpoint(context, column, "narration", "The next lesson step is reached");
}

std::vector<std::string> message_names(Context& context) {
  if (const Recording* recording = context.frame.recording) {
    auto& known = context.memory.of<std::vector<std::string>>("recorded message types");
    if (known.empty()) known = message_types(*recording);
    return known;
  }
  const std::span<const char* const> names =
      find_protocol(context.frame.observation.protocol)->info().message_names;
  return {names.begin(), names.end()};
}

}  // namespace

void draw_breakpoints(Context& context, const Rect& area) {
  const Frame& frame = context.frame;
  const Rect list{{area.min.x, area.min.y + draw_breakpoint_field(context, area)}, area.max};
  ScrollColumn column(context, "breakpoints", list, {.above_heading = 12});
  list_typed_breakpoints(context, column);
  list_event_breakpoints(context, column);
  if (frame.run != nullptr) list_line_breakpoints(context, column);
  column.heading("Messages");
  for (const std::string& name : message_names(context))
    list_breakpoint(context, column, concat("message ", name), concat(name, " is sent"));
  column.heading("Invariants");
  for (const CheckView& check : frame.observation.checks)
    list_breakpoint(
        context, column, "invariant " + check.id,
        (frame.run != nullptr ? invariant_title(check.id, frame.observation.protocol) : check.name) +
            " is violated");
  if (frame.debug->can_trap && frame.run != nullptr) {
    constexpr char kTrap[] = "Trap into an attached debugger";
    column.heading("Debugger");
    if (breakpoint_checkbox(column, "trap", kTrap, kTrap, frame.debug->traps))
      ask(context, cmd::ToggleTrap{});
  }
}

}  // namespace paxoscope::ui
