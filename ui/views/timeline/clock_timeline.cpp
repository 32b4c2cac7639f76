#include "ui/views/timeline/clock_timeline.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "engine/run/run.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/checkbox.h"
#include "ui/views/timeline/clocks/clock_diagram.h"
#include "ui/views/timeline/clocks/clock_example.h"
#include "ui/views/timeline/clocks/concurrency_card.h"
#include "ui/views/timeline/mode_switch.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {
namespace {

struct ClockTimelineMemory {
  const Timeline* timeline = nullptr;
  uint64_t revision = 0;
  size_t arrows = 0;
  bool separate_events = false;
  LogicalClocks clocks;
  std::optional<size_t> followed;  ///< The selected event when the view last followed it.
  float followed_width = 0;        ///< With `followed_clock`, what decided then how many events fit.
  Timestamps followed_clock = Timestamps::none;
  float scrolled = 0;  ///< Scrolling that does not yet amount to a whole event.
};

ClockTimelineMemory& updated_clocks(Context& context) {
  const Frame& frame = context.frame;
  auto& kept = context.memory.of<ClockTimelineMemory>("clock timeline");
  const uint64_t revision = frame.run != nullptr ? frame.run->simulation().revision() : 0;
  if (kept.timeline != &frame.timeline || kept.revision != revision ||
      kept.arrows > frame.timeline.arrows.size() || kept.separate_events != frame.scenario.separate_events) {
    kept = {};
    kept.separate_events = frame.scenario.separate_events;
    kept.clocks =
        LogicalClocks(frame.timeline, frame.timeline.last_event, {.separate_events = kept.separate_events});
  }
  kept.timeline = &frame.timeline;
  kept.revision = revision;
  kept.arrows = frame.timeline.arrows.size();
  kept.clocks.extend(frame.timeline, frame.timeline.last_event);
  return kept;
}

/// Returns the clock event at the playhead, or else the latest one before it.
std::optional<size_t> clock_event_at(const LogicalClocks& clocks, uint64_t run_event, size_t pressed_event) {
  if (pressed_event < clocks.size() && clocks[pressed_event].run_event == run_event) return pressed_event;
  const size_t count = clocks.count_until(run_event);
  return count == 0 ? std::nullopt : std::optional(count - 1);
}

Timestamps chosen_timestamps(const TimelineView& view) {
  if (!view.vector_clocks) return Timestamps::lamport;
  return view.both_clocks ? Timestamps::both : Timestamps::vector;
}

/// The example replaces only a run that has no script and none of the user's actions.
bool offers_clock_example(const Frame& frame) {
  return frame.run != nullptr && !frame.read_only && frame.task == nullptr &&
         frame.run->beside() == nullptr && frame.run->journal().empty() && frame.scenario.steps.empty() &&
         frame.scenario.edited_source != kClockExample;
}

bool is_unstarted(const Frame& frame) {
  return frame.timeline.last_event == 0 && offers_clock_example(frame);
}

void show_clock_example(Context& context) {
  ask(context, cmd::ApplySetup{kClockExample});
  ask(context, cmd::SeekEvent{kClockExampleEnd});
  ask(context, cmd::SeekEvent{kClockExampleQuestion});
}

/// Takes the room for the options and the card from `body`, draws the options, and returns the card's place.
Rect lay_out_clock_controls(Context& context, const Rect& area, float card_zoom, Rect& body) {
  if (!is_large_timeline(area)) {
    const Rect row{body.min, {body.max.x, body.min.y + px(phone() ? 44 : 28)}};
    const bool shares_row = area.width() >= px(900);
    const float right =
        draw_clock_options(context, {row.min, {shares_row ? row.min.x + px(440) : row.max.x, row.max.y}});
    body.min.y = row.max.y + px(4);
    if (shares_row) return {{right + px(16), row.min.y}, row.max};
  }
  if (is_large_timeline(area)) body.min.y += px(6);
  const Rect card{{body.min.x, body.max.y - concurrency_card_height(body.width(), card_zoom)}, body.max};
  body.max.y = card.min.y - px(6);
  return card;
}

/// Returns by how many events the user has scrolled to the right in this frame.
int64_t scrolled_clock_events(Context& context, const Rect& area, ClockTimelineMemory& kept) {
  const ImGuiIO& io = ImGui::GetIO();
  if (hovered(area)) kept.scrolled -= 3 * (io.MouseWheel + io.MouseWheelH);
  if (pinched(context, area)) kept.scrolled -= context.selection.pinch.by.x / px(24);
  const float whole = std::trunc(kept.scrolled);
  kept.scrolled -= whole;
  return static_cast<int64_t>(whole);
}

/// Places the events up to `last`, or around `wanted` if that would be hidden. Returns the last one placed.
size_t place_clock_window(ClockDiagram& diagram, size_t count, size_t last, std::optional<size_t> wanted) {
  size_t first = diagram.place_up_to(last);
  if (wanted && (*wanted < first || *wanted > last)) {
    last = std::min(count - 1, *wanted + (*wanted - diagram.place_up_to(*wanted)) / 2);
    first = diagram.place_up_to(last);
    while (first > *wanted) first = diagram.place_up_to(--last);
  }
  if (first != 0) return last;
  while (last + 1 < count && diagram.place_up_to(last + 1) == 0) ++last;
  diagram.place_up_to(last);
  return last;
}

}  // namespace

bool is_large_timeline(const Rect& area) {
  return area.width() >= px(900) && area.height() > px(356);
}

void keep_clock_mode(const TimelineView& before, TimelineView& view) {
  if (!before.clocks) return;
  view.clocks = view.event_order = view.order_chosen = true;
  view.vector_clocks = before.vector_clocks;
  view.both_clocks = before.both_clocks;
  view.hides_timestamps = before.hides_timestamps;
}

float draw_clock_options(Context& context, const Rect& row) {
  TimelineView& view = context.timeline_view;
  const Timestamps shown = chosen_timestamps(view);
  ModeSwitch clocks(context, {row.min.x, row.middle().y});
  const bool lamport = clocks.add("Lamport", "Lamport clocks", 76, shown == Timestamps::lamport);
  const bool vector = clocks.add("Vector", "Vector clocks", 64, shown == Timestamps::vector);
  const bool both = clocks.add("Both", "Both clocks", 50, shown == Timestamps::both);
  if (lamport || vector || both) {
    view.vector_clocks = !lamport;
    view.both_clocks = both;
  }
  constexpr char kShowTimestamps[] = "Show timestamps";
  const float left = clocks.finish() + px(8), right = left + checkbox_width(kShowTimestamps);
  view.hides_timestamps ^= checkbox(context, kShowTimestamps, {{left, row.min.y}, {right, row.max.y}},
                                    kShowTimestamps, !view.hides_timestamps);

  // Until the run has started, the card offers the example.
  const BarButton look{.word = "Example", .label = "Show an example", .style = ButtonStyle::plain};
  const Rect example{{right + px(8), row.min.y}, {right + px(8) + bar_button_width(look), row.max.y}};
  const Frame& frame = context.frame;
  if (example.max.x > row.max.x || !offers_clock_example(frame) || is_unstarted(frame)) return right;
  if (bar_button(context, "clock example", example, look)) show_clock_example(context);
  return example.max.x;
}

void draw_clock_timeline(Context& context, const Rect& area) {
  TimelineView& view = context.timeline_view;
  ClockTimelineMemory& kept = updated_clocks(context);
  const LogicalClocks& clocks = kept.clocks;
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  // An exported figure has only the question, or the shading's legend, in place of the card.
  const bool asks = drawing_on_screen();
  const float card_zoom =
      is_large_timeline(area) ? std::min(area.width() / px(740), area.height() / px(330)) : 1;
  Rect body{{area.min.x + px(16), area.min.y},
            {area.max.x - px(16), area.max.y - px(card_zoom > 1 ? 10 : 6)}};
  Rect card{body.min, {body.max.x, body.min.y + px(26)}};
  if (asks)
    card = lay_out_clock_controls(context, area, card_zoom, body);
  else
    body.min.y += px(32);
  const size_t rows = clock_processes(context.frame.observation, clocks).size();
  ClockDiagramStyle style = fitting_clock_style(body, rows);
  if (const float spare = body.height() - static_cast<float>(rows) * px(88); !style.discs && spare > 0) {
    if (card.min.y > body.max.y) card = {{card.min.x, card.min.y - spare}, {card.max.x, card.max.y - spare}};
    body.max.y -= spare;
  }

  const std::optional<size_t> selected =
      clock_event_at(clocks, context.frame.observation.event.number, view.pressed_clock_event);
  bool follows = std::exchange(kept.followed, selected.value_or(0)) != selected.value_or(0);
  if (follows && asks) view.clocks_revealed = false;
  style.timestamps = chosen_timestamps(view);
  style.hides_timestamps = view.hides_timestamps;
  style.shades = view.clocks_revealed;
  follows |= std::exchange(kept.followed_clock, style.timestamps) != style.timestamps;
  follows |= std::exchange(kept.followed_width, body.width()) != body.width();
  ClockDiagram diagram(context, clocks, body, style);
  if (clocks.size() != 0) {
    const int64_t last = std::clamp<int64_t>(
        static_cast<int64_t>(view.last_clock_event) + scrolled_clock_events(context, body, kept), 0,
        static_cast<int64_t>(clocks.size()) - 1);
    view.last_clock_event = place_clock_window(diagram, clocks.size(), static_cast<size_t>(last),
                                               follows ? kept.followed : std::nullopt);
  }
  if (const std::optional<size_t> chosen = diagram.draw(selected)) {
    view.pressed_clock_event = *chosen;
    ask(context, cmd::SeekEvent{clocks[*chosen].run_event});
    context.animating = true;
  }

  if (!asks) {
    if (selected && style.shades)
      draw_causal_legend(context, card, diagram.name_of(*selected), 1);
    else if (selected)
      text({card.min.x, card.middle().y}, Font::semibold, 14, ink.text,
           concat(kConcurrencyQuestion, diagram.name_of(*selected), "?"));
    return;
  }
  ConcurrencyCard question(context, card, card_zoom);
  if (!selected || is_unstarted(context.frame)) {
    if (question.draw_start(selected ? "The run has not started yet." : "No message has been sent yet.",
                            is_unstarted(context.frame)))
      show_clock_example(context);
    return;
  }
  const auto answer = [&] {
    const std::string names = diagram.concurrent_with(*selected);
    return names.empty() ? "None of the events shown." : concat("Of the events shown: ", names, ".");
  };
  question.draw_question(diagram.name_of(*selected), style.shades ? answer() : "", view.clocks_revealed);
  if (view.clocks_revealed && !style.shades) context.semantics.say(answer());
}

}  // namespace paxoscope::ui
