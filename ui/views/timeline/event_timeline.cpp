#include "ui/views/timeline/event_timeline.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/event_arrows.h"
#include "ui/views/timeline/event_lanes.h"
#include "ui/views/timeline/markers.h"
#include "ui/views/timeline/story_gaps.h"
#include "ui/views/timeline/story_marks.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {
namespace {

/// Lays the events out around the anchor, which moves to the playhead whenever that has left the view.
EventPlane make_event_plane(Context& context, const Rect& area, bool downwards) {
  const Frame& frame = context.frame;
  TimelineView& view = context.timeline_view;
  const Rect lanes =
      downwards ? Rect{{area.min.x + px(44), area.min.y + px(28)}, {area.max.x - px(8), area.max.y}}
                : Rect{{area.min.x + px(48), area.min.y + px(20)}, {area.max.x - px(16), area.max.y - px(2)}};
  // The end keeps room for the messages that are still in flight.
  const float length = std::max(px(40), downwards ? lanes.height() - px(56) : lanes.width() - px(132));
  EventColumns::Gap gap = [&](uint64_t event) {
    return event_gap(frame, event, downwards) * view.event_zoom;
  };
  if (const TestedRun* test = tested_run(frame)) gap = StoryGaps(context, *test, length, downwards);
  const auto columns_around = [&](uint64_t anchor) {
    return EventColumns(frame.timeline.last_event, anchor, length, gap);
  };
  EventPlane plane{downwards, lanes, lane_addresses(frame.observation), columns_around(view.anchor_event)};
  const uint64_t now = frame.observation.event.number;
  if (std::exchange(view.followed_event, now) != now && !plane.columns.shows(now)) {
    view.anchor_event = now;
    plane.columns = columns_around(now);
  }
  return plane;
}

void draw_event_letters(Context& context, const EventPlane& plane, const Rect& area) {
  const bool staggered = !plane.downwards && plane.pitch() < px(16);
  bool second = false;
  for (const ServerId lane : plane.servers) {
    const float from = plane.downwards ? area.min.y + px(2) : area.min.x + px(second ? 28 : 12);
    const float half = staggered ? plane.pitch() : std::min(std::floor(plane.pitch() / 2), px(12));
    draw_lane_name(context, plane.band(from, from + px(staggered ? 16 : 24), plane.across(lane), half), lane);
    second = staggered && !second;
  }
}

/// Numbers some events beside the lanes, and draws the playhead unless this is an exported figure.
void draw_event_axis(const Context& context, const EventPlane& plane, const Rect& area) {
  const uint64_t now = context.frame.observation.event.number;
  const float across = plane.downwards ? area.min.x + px(22) : area.min.y + px(10);
  LabelRoom room(area);
  // A test's report names events by their time.
  const TestedRun* test = plane.downwards ? nullptr : tested_run(context.frame);
  const auto name_of_event = [&](uint64_t event) {
    return test != nullptr ? time_label(context.frame.timeline.event_times_us[event]) : std::to_string(event);
  };
  const auto box_of = [&](uint64_t event) {
    const float half = std::ceil(text_width(Font::mono, 11, name_of_event(event)) / 2) + px(5);
    const ImVec2 centre = plane.point(std::round(plane.along(event)), across);
    return around({std::max(centre.x, area.min.x + half), centre.y}, half, px(9));
  };
  if (plane.columns.shows(now) && drawing_on_screen()) {
    const float along = std::round(plane.along(now));
    const Rect line = plane.stripe(along - px(1), along + px(1)), pill = box_of(now);
    room.take(pill);
    canvas().AddRectFilled(pill.min, pill.max, ink.accent, px(4));
    canvas().AddRectFilled(line.min, line.max, with_alpha(ink.accent, 0.7f));
    text(canvas(), pill.middle(), Align::centre, Font::mono, 11, ink.on_accent, name_of_event(now));
  }
  const auto label = [&](uint64_t event) {
    const bool has_room = room.take(box_of(event));
    if (has_room)
      text(canvas(), box_of(event).middle(), Align::centre, Font::mono, 11, ink.text3, name_of_event(event));
    return has_room;
  };
  if (test != nullptr)
    for (const StoryEvent& step : test->story)
      if (plane.columns.shows(step.event)) label(step.event);
  float free_from = 0;
  for (uint64_t event = plane.columns.first(); event <= plane.columns.last(); ++event) {
    if (plane.along(event) < free_from) continue;
    free_from =
        plane.along(event) + (label(event) ? px(plane.downwards ? 56 : 120) : px(test != nullptr ? 120 : 0));
  }
}

void handle_event_pointer(Context& context, const EventPlane& plane, const Rect& area) {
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
    const auto shown = static_cast<float>(plane.columns.last() - plane.columns.first() + 1);
    const auto events = static_cast<uint64_t>(std::ceil(std::abs(scroll) / length * shown));
    const uint64_t anchor = std::min(view.anchor_event, plane.columns.last());
    if (scroll < 0) view.anchor_event = std::min(anchor + events, context.frame.timeline.last_event);
    if (scroll > 0 && plane.columns.first() > 0) view.anchor_event = anchor - std::min(anchor, events);
  }
  context.animating |= zoom != 1 || scroll != 0;

  if (pressed(plane.lanes) && !points_at_marker()) view.scrubbing = true;
  if (!io.MouseDown[0]) view.scrubbing = false;
  const uint64_t under = plane.event_at(io.MousePos);
  if (view.scrubbing && under != context.frame.observation.event.number) ask(context, cmd::SeekEvent{under});
}

}  // namespace

void draw_event_timeline(Context& context, const Rect& area, bool downwards) {
  const Frame& frame = context.frame;
  const uint64_t now = frame.observation.event.number;
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  const EventPlane plane = make_event_plane(context, area, downwards);
  LabelRoom room(plane.lanes);
  const auto place = [&plane](uint64_t event, ServerId server) {
    return plane.at(event, server != 0 || plane.servers.empty() ? server : plane.servers.front());
  };
  StoryMarks story(context, plane.columns.first(), plane.columns.last(), place, room);
  const TestedRun* test = failed_run(frame);

  canvas().PushClipRect(plane.lanes.min, plane.lanes.max, true);
  {
    const Within within(context, plane.lanes);
    draw_event_lanes(context, plane);
    draw_event_arrows(context, plane);
    draw_event_spans(context, plane, room);
    draw_event_forks(context, plane, room);
    if (test != nullptr) draw_event_arrow_labels(context, plane, room, true);
    story.draw_story_prints();
    draw_event_arrow_labels(context, plane, room, false);
    if (!downwards) story.draw_other_prints();
    if (test == nullptr || test->story.empty()) draw_event_marks(context, plane, room);
  }
  if (now < frame.timeline.last_event && drawing_on_screen()) {
    const Rect future = plane.stripe(std::min(plane.along(now), plane.end()), plane.end());
    canvas().AddRectFilled(future.min, future.max, with_alpha(ink.bg1, 0.6f));
  }
  canvas().PopClipRect();

  draw_event_axis(context, plane, area);
  story.draw_numbers();
  draw_event_letters(context, plane, area);
  context.semantics.add(
      "timeline", SemanticRole::slider, "Timeline", concat("Event ", now), plane.lanes,
      slider_state(static_cast<int64_t>(now), static_cast<int64_t>(frame.timeline.last_event)));
  handle_event_pointer(context, plane, area);
}

}  // namespace paxoscope::ui
