#include "ui/views/timeline/event_timeline.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/event_arrows.h"
#include "ui/views/timeline/spacetime/message_arrows.h"
#include "ui/views/timeline/story_gaps.h"
#include "ui/views/timeline/story_marks.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {
namespace {

/// Lays the events out around the anchor, which moves to the playhead whenever that has left the view.
EventColumns follow_event_columns(Context& context, const LanePlane& plane) {
  const Frame& frame = context.frame;
  TimelineView& view = context.timeline_view;
  const bool downwards = plane.downwards;
  // The end keeps room for the messages that are still in flight.
  const float length = std::max(px(40), plane.end() - plane.start() - px(downwards ? 56 : 132));
  EventColumns::Gap gap = [&](uint64_t event) {
    return event_gap(frame, event, downwards) * view.event_zoom;
  };
  if (const TestedRun* test = tested_run(frame)) gap = StoryGaps(context, *test, length, downwards);
  const auto columns_around = [&](uint64_t anchor) {
    return EventColumns(frame.timeline.last_event, anchor, length, gap);
  };
  EventColumns columns = columns_around(view.anchor_event);
  const uint64_t now = frame.observation.event.number;
  if (std::exchange(view.followed_event, now) == now || columns.shows(now)) return columns;
  view.anchor_event = now;
  return columns_around(now);
}

/// Numbers some events beside the lanes, and adds the playhead unless this is an exported figure.
void add_event_numbers(const Frame& frame, Scene& scene, const RunAxis& axis, const Rect& area) {
  const LanePlane& plane = axis.plane;
  const uint64_t now = frame.observation.event.number;
  const float across = plane.downwards ? area.min.x + px(22) : area.min.y + px(10);
  // A test's report names events by their time.
  const TestedRun* test = plane.downwards ? nullptr : tested_run(frame);
  const auto name_of_event = [&](uint64_t event) {
    return test != nullptr ? time_label(frame.timeline.event_times_us[event]) : std::to_string(event);
  };
  const auto shows = [&](uint64_t event) { return event >= axis.first.event && event <= axis.last.event; };
  const auto add_number = [&](uint64_t event) {
    scene.labels.push_back({.chip = {{name_of_event(event), Font::mono, 11, ink.text3}},
                            .padding = px(5),
                            .height = px(14),
                            .places = {{plane.point(axis.along({event}), across)}},
                            .bounds = area,
                            .slides = true});
  };
  if (drawing_on_screen() && shows(now))
    add_playhead(scene, plane, std::round(axis.along({now})), across, area, name_of_event(now));
  if (drawing_on_screen() && now < frame.timeline.last_event)
    add_future_veil(scene, plane, axis.along({now}));
  if (test != nullptr)
    for (const StoryEvent& step : test->story)
      if (shows(step.event)) add_number(step.event);
  float free_from = 0;
  for (uint64_t event = axis.first.event; event <= axis.last.event; ++event) {
    if (axis.along({event}) < free_from) continue;
    add_number(event);
    free_from = axis.along({event}) + px(plane.downwards ? 56 : 120);
  }
}

void handle_event_pointer(Context& context, const RunAxis& axis, const EventColumns& columns,
                          const Rect& area) {
  const LanePlane& plane = axis.plane;
  const ImGuiIO& io = ImGui::GetIO();
  TimelineView& view = context.timeline_view;
  const bool over = hovered(area), wheel_scrolls = plane.downwards || io.KeyShift;
  float zoom = over && !wheel_scrolls ? std::pow(1.25f, io.MouseWheel) : 1;
  float scroll = over ? (io.MouseWheelH + (wheel_scrolls ? io.MouseWheel : 0)) * px(80) : 0;
  if (pinched(context, area)) {
    const Pinch& pinch = context.selection.pinch;
    zoom *= pinch.factor;
    scroll += plane.downwards ? pinch.by.y : pinch.by.x;
  }
  if (zoom != 1) zoom_timeline(view, zoom, 0, 0);
  if (scroll != 0) {
    const float length = plane.end() - plane.start();
    const auto shown = static_cast<float>(columns.last() - columns.first() + 1);
    const auto events = static_cast<uint64_t>(std::ceil(std::abs(scroll) / length * shown));
    const uint64_t anchor = std::min(view.anchor_event, columns.last());
    if (scroll < 0) view.anchor_event = std::min(anchor + events, context.frame.timeline.last_event);
    if (scroll > 0 && columns.first() > 0) view.anchor_event = anchor - std::min(anchor, events);
  }
  context.animating |= zoom != 1 || scroll != 0;

  if (pressed(plane.plot) && !points_at_marker()) view.scrubbing = true;
  if (!io.MouseDown[0]) view.scrubbing = false;
  const uint64_t under = columns.nearest_event(plane.along_of(io.MousePos) - axis.along(axis.first));
  if (view.scrubbing && under != context.frame.observation.event.number) ask(context, cmd::SeekEvent{under});
}

}  // namespace

void draw_event_timeline(Context& context, const Rect& area, bool downwards) {
  const Frame& frame = context.frame;
  const uint64_t now = frame.observation.event.number;
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  const Rect plot =
      downwards ? Rect{{area.min.x + px(44), area.min.y + px(28)}, {area.max.x - px(8), area.max.y}}
                : Rect{{area.min.x + px(48), area.min.y + px(20)}, {area.max.x - px(16), area.max.y - px(2)}};
  const LanePlane plane(plot, lane_addresses(frame.observation), downwards);
  const EventColumns columns = follow_event_columns(context, plane);
  const RunAxis axis = event_order_axis(frame.timeline, plane, columns);
  Scene scene =
      scene_with_lanes(context, plane, downwards ? area.min.y + px(2) : area.min.x + px(12), px(24));

  std::vector<RunMarker> markers = run_markers(frame, axis.first, axis.last);
  if (const TestedRun* test = failed_run(frame);
      test != nullptr && !test->story.empty())  // The story tells the rest.
    std::erase_if(markers, [](const RunMarker& marker) { return marker.scope != MarkerScope::server; });
  add_event_numbers(frame, scene, axis, area);
  add_run_background(frame, scene, axis);
  add_run_leaders(context, scene, axis);
  add_run_markers(scene, axis, markers);
  add_event_arrows(context, scene, axis);
  StoryMarks story(context, scene, axis, columns.first(), columns.last());
  add_event_arrow_labels(frame, scene, axis, true);
  story.add_story_prints();
  add_event_arrow_labels(frame, scene, axis, false);
  if (!downwards) story.add_other_prints();

  const PaintedScene painted = paint_scene(context, scene);
  describe_named_arrows(context, scene, painted);
  show_pointed_message(context, painted, false);
  story.show_pointed_prints(painted);
  context.semantics.add(
      "timeline", SemanticRole::slider, "Timeline", concat("Event ", now), plot,
      slider_state(static_cast<int64_t>(now), static_cast<int64_t>(frame.timeline.last_event)));
  handle_event_pointer(context, axis, columns, area);
}

}  // namespace paxoscope::ui
