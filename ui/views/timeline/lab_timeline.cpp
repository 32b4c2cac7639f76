#include "ui/views/timeline/lab_timeline.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/run.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/magnified.h"
#include "ui/views/recording/prints_panel.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/clock_timeline.h"
#include "ui/views/timeline/event_timeline.h"
#include "ui/views/timeline/mode_switch.h"
#include "ui/views/timeline/phase_diagram.h"
#include "ui/views/timeline/spacetime/lane_order.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

void choose_timeline_order(Context& context) {
  TimelineView& view = context.timeline_view;
  if (view.order_chosen) return;
  const Run* run = context.frame.run;
  view.order_chosen = context.frame.playing;
  view.phases = run != nullptr && run->beside() == nullptr;
  const bool single_run = run != nullptr && run->beside() == nullptr;
  view.event_order = (single_run || tested_run(context.frame) != nullptr) && !context.frame.playing;
}

float draw_order_switch(Context& context, ImVec2 left_middle) {
  struct Mode {
    const char* word;
    const char* label;
    float width;
    bool phases, event_order;
    bool clocks = false;
  };
  constexpr Mode kModes[] = {{"Phases", "Phases", 68, true, true},
                             {"Event order", "Event order", 96, false, true},
                             {"Time", "Simulated time", 52, false, false},
                             {"Clocks", "Logical clocks", 62, false, true, true}};
  TimelineView& view = context.timeline_view;
  const Observation& seen = context.frame.observation;
  ModeSwitch modes(context, left_middle);
  for (const Mode& mode : kModes) {
    if (mode.phases && seen.byzantine.phases.empty()) continue;
    const bool current = shows_phases(view, seen) ? mode.phases
                                                  : !mode.phases && view.event_order == mode.event_order &&
                                                        view.clocks == mode.clocks;
    if (!modes.add(mode.word, mode.label, mode.width, current)) continue;
    view.phases = mode.phases;
    view.clocks = mode.clocks;
    view.event_order = mode.event_order;
    view.order_chosen = true;
    view.anchor_event = seen.event.number;
  }
  return modes.finish();
}

float draw_timeline_export(Context& context, ImVec2 right_middle) {
  const BarButton look{.word = "Export", .label = "Export this timeline", .style = ButtonStyle::plain};
  const float half = timeline_control_half();
  const Rect rect{{right_middle.x - bar_button_width(look), right_middle.y - half},
                  {right_middle.x, right_middle.y + half}};
  if (bar_button(context, "export timeline", rect, look)) ask(context, cmd::Share{ShareKind::timeline_svg});
  return rect.min.x;
}

float draw_test_toggles(Context& context, ImVec2 right_middle) {
  TestViewOptions& options = TestViewOptions::of(context.memory);
  const auto toggle = [&](const char* label, bool& checked) {
    const float half = timeline_control_half(), left = right_middle.x - checkbox_width(label);
    if (checkbox(context, concat("timeline ", label),
                 {{left, right_middle.y - half}, {right_middle.x, right_middle.y + half}}, label, checked))
      checked = !checked;
    right_middle.x = left - px(8);
  };
  if (tested_run(context.frame) != nullptr && context.timeline_view.event_order &&
      !context.timeline_view.clocks)
    toggle("Heartbeats", options.heartbeats);
  if (has_prints(context.frame) && !context.timeline_view.clocks) toggle("Show prints", options.prints);
  return right_middle.x;
}

float draw_header_clock_options(Context& context, const Rect& row, const Rect& diagram) {
  if (!context.timeline_view.clocks || !is_large_timeline(diagram)) return row.min.x;
  const float middle = std::round(row.middle().y), half = timeline_control_half();
  return draw_clock_options(context, {{row.min.x, middle - half}, {row.max.x, middle + half}}) + px(16);
}

void draw_chosen_timeline(Context& context, const Rect& area) {
  const Observation& seen = context.frame.observation;
  const bool phases = shows_phases(context.timeline_view, seen);
  if (context.timeline_view.clocks && !phases) return draw_clock_timeline(context, area);
  const Magnified magnified(
      lane_magnification(area, std::max(300.0f, 60 + 28 * static_cast<float>(seen.servers.size()))));
  if (phases)
    draw_phase_diagram(context, area);
  else if (context.timeline_view.event_order)
    draw_event_timeline(context, area, false);
  else
    draw_timeline(context, area);
}

void draw_timeline_tool(Context& context, const Rect& area) {
  choose_timeline_order(context);
  const float split = area.min.y + px(phone() ? 52 : 44), middle = std::round((area.min.y + split) / 2);
  const Rect diagram{{area.min.x, split}, area.max};
  const float left = draw_order_switch(context, {area.min.x + px(16), middle}) + px(12);
  const float right = draw_timeline_export(context, {area.max.x - px(8), middle});
  draw_header_clock_options(context, {{left, area.min.y}, {right, split}}, diagram);
  // A tool that is much wider than it is high has more room for events across.
  if (context.timeline_view.event_order && !shows_phases(context.timeline_view, context.frame.observation) &&
      !context.timeline_view.clocks && !is_large_timeline(diagram) && diagram.width() < 2 * diagram.height())
    draw_event_timeline(context, diagram, true);
  else
    draw_chosen_timeline(context, diagram);
}

}  // namespace paxoscope::ui
