#include "ui/app/slides/diagram_slide.h"

#include <algorithm>
#include <cfloat>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/event_arrows.h"
#include "ui/views/timeline/event_lanes.h"

namespace paxoscope::ui {
namespace {

constexpr float kLegibleLength = 720;
constexpr uint64_t kMaxSuggestedEvents = 1000;

/// Returns the room that an event needs. One that only concerns heartbeats gets almost none.
float slide_event_gap(const Frame& frame, uint64_t event) {
  const float gap = event_gap(frame, event, false);
  return gap > px(2) ? gap : gap / 8;
}

/// Spreads exactly `events` over `length`.
EventColumns slide_columns(const Frame& frame, SlideRange events, float length) {
  float needed = 0;
  for (uint64_t event = events.first; event < events.last; ++event) needed += slide_event_gap(frame, event);
  // The gaps leave some slack against rounding, which EventColumns takes up again.
  return {events.last, events.first, length, [&](uint64_t event) {
            return event < events.first ? FLT_MAX : slide_event_gap(frame, event) * 0.9f * length / needed;
          }};
}

SymbolSet draw_slide_diagram(Context& context, const Rect& area, SlideRange events) {
  const Frame& frame = context.frame;
  const Rect lanes{{area.min.x + px(36), area.min.y}, area.max};
  const EventPlane plane{false, lanes, lane_addresses(frame.observation),
                         slide_columns(frame, events, lanes.width() - px(56))};
  LabelRoom room(lanes);
  canvas().PushClipRect(lanes.min, lanes.max, true);
  draw_event_lanes(context, plane);
  draw_event_arrows(context, plane);
  draw_event_spans(context, plane, room);
  draw_event_arrow_labels(context, plane, room, false);
  draw_event_marks(context, plane, room);
  canvas().PopClipRect();
  for (const ServerId lane : plane.servers)
    draw_lane_name(context, plane.band(area.min.x, area.min.x + px(24), plane.across(lane), px(12)), lane);

  SymbolSet symbols;
  symbols.add(Symbol::epochs);
  for (const ArrowRecord& arrow : arrows_sent_by(frame.timeline, events.first, events.last))
    symbols.add(Symbol::lost, arrow.fate == MessageFate::lost || arrow.fate == MessageFate::dropped);
  return symbols;
}

}  // namespace

SlideRange legible_events(const Frame& frame, uint64_t event) {
  SlideRange range{event, event};
  float length = 0;
  const auto has_room = [&] {
    return length < px(kLegibleLength) && range.last - range.first < kMaxSuggestedEvents;
  };
  while (range.first > 0 && has_room()) length += slide_event_gap(frame, --range.first);
  while (range.last < frame.timeline.last_event && has_room()) length += slide_event_gap(frame, range.last++);
  const auto is_quiet = [&](uint64_t one) { return slide_event_gap(frame, one) < px(2); };
  while (range.last > event && is_quiet(range.last)) --range.last;
  return range;
}

Slide diagram_slide(const Frame& frame, const TimelineView& view, SlideRange events) {
  const std::vector<TimeUs>& times = frame.timeline.event_times_us;
  PAXO_ASSERT(events.first <= events.last && events.last < times.size());
  Slide slide;
  slide.title = frame.scenario.title;
  slide.caption = concat(protocol_name(frame.observation.protocol), ", from ",
                         time_label(times[events.first]), " to ", time_label(times[events.last]));
  slide.footnote = "Time → (not to scale)";
  slide.draw = [view, events](Context& context, const Rect& area) {
    context.timeline_view = view;
    return draw_slide_diagram(context, area, events);
  };
  return slide;
}

}  // namespace paxoscope::ui
