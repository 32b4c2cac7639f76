#include "ui/views/timeline/clocks/clock_picture.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/widgets.h"
#include "ui/views/timeline/clocks/clock_diagram.h"

namespace paxoscope::ui {
namespace {

constexpr float kClockLegendHeight = 26;

/// The user's choice lasts until the run moves.
struct ChosenClockEvent {
  uint64_t run_event = 0;
  EventName name;
};

}  // namespace

float clock_picture_height(const Observation& seen, float zoom) {
  const size_t rows = seen.servers.size() + (seen.byzantine.is_signed ? seen.clients.size() : 0);
  return px((kClockLegendHeight + (phone() ? 56.0f : 72.0f) * static_cast<float>(rows)) * zoom);
}

void draw_clock_picture(Context& context, const Rect& area, const StepFocus& focus, float zoom,
                        bool selectable) {
  const uint64_t now = context.frame.observation.event.number;
  const LogicalClocks clocks(context.frame.timeline, now,
                             {.separate_events = context.frame.scenario.separate_events});
  auto& chosen = context.memory.of<ChosenClockEvent>("chosen clock event");
  if (chosen.run_event != now || !selectable) chosen = {now, {}};
  const std::optional<size_t> selected = clocks.find(chosen.name.server != 0 ? chosen.name : focus.event);

  const float margin = std::round(std::max(0.0f, area.width() - px(680 * zoom)) / 2);
  const Rect legend{{area.min.x + margin, area.max.y - px(kClockLegendHeight * zoom)},
                    {area.max.x - margin, area.max.y}};
  const Timestamps timestamps = focus.view == StepView::lamport_clocks  ? Timestamps::lamport
                                : focus.view == StepView::vector_clocks ? Timestamps::vector
                                                                        : Timestamps::none;
  ClockDiagram diagram(context, clocks, {{legend.min.x, area.min.y}, {legend.max.x, legend.min.y}},
                       {timestamps, zoom, selectable, now});
  // The run's order is given up only if that makes every event fit.
  if (const size_t count = clocks.size();
      count != 0 && diagram.place_up_to(count - 1) != 0 && diagram.place_up_to(count - 1, false) != 0)
    diagram.place_up_to(count - 1);
  if (const std::optional<size_t> event = diagram.draw(selected)) {
    chosen.name = clocks[*event].name;
    context.animating = true;
  }
  if (selected) {
    draw_causal_legend(context, legend, diagram.name_of(*selected), zoom);
    return;
  }
  const char* key = "Arrows are messages. Dashed: in flight. ×: lost.";
  text({legend.min.x, legend.middle().y}, Font::regular, std::round(12 * zoom), ink.text2, key);
  context.semantics.add("clock picture key", SemanticRole::text, key, "", legend);
}

}  // namespace paxoscope::ui
