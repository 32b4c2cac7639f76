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
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/debug_state.h"
#include "ui/views/recording/filter_box.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

/// Draws the tool's rows from the top down.
class BreakpointList {
 public:
  BreakpointList(Context& context, Scroll& scroll)
      : context_(context),
        scroll_(scroll),
        left_(scroll.area().min.x + px(16)),
        right_(scroll.area().max.x - px(16)),
        y_(scroll.top()) {}

  void heading(std::string_view title) {
    const Rect row{{left_, y_ + px(12)}, {right_, y_ + px(36)}};
    text({left_, row.middle().y}, Font::semibold, 14, ink.text, title);
    context_.semantics.add(concat("breakpoints ", title), SemanticRole::heading, title, "", row);
    y_ = row.max.y;
  }

  void note(std::string_view words) {
    const float top = y_;
    y_ += paragraph(&canvas(), {left_, top}, right_ - left_, 13, 20, ink.text2, words);
    context_.semantics.add(words, SemanticRole::text, words, "", Rect{{left_, top}, {right_, y_}});
  }

  /// `stop` is written as parse_stop() reads it.
  void breakpoint(const std::string& stop, const std::string& label) {
    const auto parsed = parse_stop(stop);
    const bool checked = parsed && context_.frame.debug->breaks_at(*parsed);
    if (option(stop, label, concat("Pause when: ", label), checked))
      ask(context_, cmd::ToggleBreakpoint{stop});
  }

  bool option(const std::string& key, const std::string& label, const std::string& name, bool checked) {
    const float indent = px(26), width = right_ - left_ - indent;
    const float lines = paragraph(nullptr, {}, width, 13, 18, 0, label);
    const Rect row{{left_, y_}, {right_, y_ + std::max(px(phone() ? 44 : 28), lines + px(10))}};
    y_ = row.max.y;
    draw_check_square({left_ + px(8), row.middle().y}, checked, hovered(row) ? ink.text2 : ink.line2);
    paragraph(&canvas(), {left_ + indent, row.middle().y - lines / 2}, width, 13, 18, ink.text, label);
    const std::string id = "breakpoint " + key;
    if (context_.semantics.focused(id) && !inside(row, scroll_.area()))
      scroll_.reveal(context_, row.min.y, row.max.y);
    return hot_area(context_, id, row, name, "", SemanticRole::toggle, checked ? 1 : 0);
  }

  [[nodiscard]] float height() const { return y_ + px(12) - scroll_.top(); }

 private:
  Context& context_;
  Scroll& scroll_;
  float left_, right_, y_;
};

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

void list_typed_breakpoints(BreakpointList& list, const Frame& frame) {
  const std::string server = server_name(frame.observation, 1);
  list.note(concat("For example: server ", server, "; event 42; ",
                   frame.run != nullptr ? concat("when ", server, " log > 2 and ", server, " role != leader")
                                        : concat("watch ", server, " role"),
                   "; watch ", server, " entry 2"));
  for (const Stop& stop : *frame.debug->breakpoints)
    if (stop.server != 0 || stop.unit == StepUnit::number ||
        ((stop.unit == StepUnit::condition || !stop.guard.empty()) && frame.run != nullptr))
      list.breakpoint(format_stop(stop), format_stop(stop, frame.observation.names));
}

void list_line_breakpoints(BreakpointList& list, const Frame& frame) {
  list.heading("Lines");
  for (const Stop& stop : *frame.debug->breakpoints)
    if (stop.unit == StepUnit::line && stop.server == 0 && stop.guard.empty())
      list.breakpoint("line " + stop.message,
                      capital(line_location(*frame.run, frame.debug->listing(*frame.run), stop.message)));
  list.note("Click a line number in Algorithm to pause there.");
}

void list_event_breakpoints(BreakpointList& list, const Frame& frame) {
  constexpr std::pair<const char*, const char*> kEvents[] = {{"leader", "A leader is elected"},
                                                             {"decided", "An entry is decided"},
                                                             {"settled", "A future is resolved or cancelled"},
                                                             {"violation", "An invariant is violated"},
                                                             {"delivery", "A message arrives"}};
  list.heading("Events");
  for (const auto& [stop, label] : kEvents) list.breakpoint(stop, frame.observation.words.say(label));
  if (!frame.lesson.empty()) list.breakpoint("narration", "The next lesson step is reached");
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
  auto& scroll = context.memory.of<Scroll>("breakpoints");
  scroll.begin(context, {{area.min.x, area.min.y + draw_breakpoint_field(context, area)}, area.max});
  const Within within(context, scroll.area());
  BreakpointList list(context, scroll);
  list_typed_breakpoints(list, frame);
  list_event_breakpoints(list, frame);
  if (frame.run != nullptr) list_line_breakpoints(list, frame);
  list.heading("Messages");
  for (const std::string& name : message_names(context))
    list.breakpoint(concat("message ", name), concat(name, " is sent"));
  list.heading("Invariants");
  for (const CheckView& check : frame.observation.checks)
    list.breakpoint(
        "invariant " + check.id,
        (frame.run != nullptr ? invariant_title(check.id, frame.observation.protocol) : check.name) +
            " is violated");
  if (frame.debug->can_trap && frame.run != nullptr) {
    constexpr char kTrap[] = "Trap into an attached debugger";
    list.heading("Debugger");
    if (list.option("trap", kTrap, kTrap, frame.debug->traps)) ask(context, cmd::ToggleTrap{});
  }
  scroll.end(list.height());
}

}  // namespace paxoscope::ui
