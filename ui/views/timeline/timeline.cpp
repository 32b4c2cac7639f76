#include "ui/views/timeline/timeline.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/widgets.h"
#include "ui/views/timeline/spacetime/message_arrows.h"
#include "ui/views/timeline/story_marks.h"
#include "ui/views/timeline/time_extras.h"
#include "ui/views/timeline/time_messages.h"

namespace paxoscope::ui {
namespace {

constexpr TimeUs kFirstLength = 400'000;  // a message of 10 ms is then about 34 px long at 1440
constexpr TimeUs kShortest = 5'000;
constexpr float kMinEventZoom = 0.25f, kMaxEventZoom = 3;

void clamp_window(TimelineView& view, TimeUs length, TimeUs end_us) {
  const TimeUs whole = std::max(end_us, kShortest);
  length = std::clamp(length, kShortest, whole);
  view.from_us = std::clamp<TimeUs>(view.from_us, 0, whole - length);
  view.to_us = view.from_us + length;
}

/// The pointer on the diagram: wheel zooms and pans, pressing and dragging moves the playhead (not where it presses
/// something else).
void handle_pointer(Context& context, TimelineView& view, const Lanes& lanes) {
  const ImGuiIO& io = ImGui::GetIO();
  const bool over = hovered(lanes.area);
  const TimeUs end = std::max(context.frame.end_us, context.frame.timeline.last_time_us);
  if (over && io.MouseWheel != 0 && !io.KeyShift)
    zoom_timeline(view, std::pow(1.25f, io.MouseWheel), lanes.time_at(io.MousePos.x), end);
  if (pinched(context, lanes.area)) {
    const Pinch& pinch = context.selection.pinch;
    zoom_timeline(view, pinch.factor, lanes.time_at(pinch.at.x - pinch.by.x), end);
    const double share = static_cast<double>(pinch.by.x) / static_cast<double>(std::max(lanes.right - lanes.left, 1.0f));
    const TimeUs length = view.length_us();
    view.from_us -= static_cast<TimeUs>(share * static_cast<double>(length));
    clamp_window(view, length, end);
    context.animating = true;  // the next frame shows it
  }
  const float sideways = io.MouseWheelH + (io.KeyShift ? io.MouseWheel : 0);
  if (over && sideways != 0) {
    view.from_us -= static_cast<TimeUs>(sideways * 0.1f * static_cast<float>(view.length_us()));
    clamp_window(view, lanes.to_us - lanes.from_us, end);
  }
  const Rect ground{{lanes.left, lanes.area.min.y}, lanes.area.max};
  if (pressed(ground) && !points_at_marker()) view.scrubbing = true;
  if (!io.MouseDown[0]) view.scrubbing = false;
  if (!view.scrubbing || !(io.MouseClicked[0] || io.MouseDelta.x != 0)) return;
  ask_time(context, std::clamp<TimeUs>(lanes.time_at(std::clamp(io.MousePos.x, lanes.left, lanes.right)), 0, end));
}

}  // namespace

void follow_playhead(TimelineView& view, TimeUs shown_us, TimeUs end_us) {
  TimeUs length = view.length_us();
  if (length <= 0) length = kFirstLength;
  // Room on the right for what comes, most of the width for what was.
  if (shown_us < view.from_us + length / 20 || view.length_us() <= 0) view.from_us = shown_us - length / 2;
  if (shown_us > view.from_us + length * 3 / 4) view.from_us = shown_us - length * 3 / 4;
  clamp_window(view, length, end_us);
}

void zoom_timeline(TimelineView& view, float factor, TimeUs around_us, TimeUs end_us) {
  if (view.event_order) return void(view.event_zoom = std::clamp(view.event_zoom * factor, kMinEventZoom, kMaxEventZoom));
  const auto old_length = static_cast<double>(std::max(view.length_us(), kShortest));
  const auto length =
      std::clamp(old_length / static_cast<double>(std::max(factor, 0.01f)), static_cast<double>(kShortest),
                 static_cast<double>(std::max(end_us, kShortest)));
  const double share = static_cast<double>(around_us - view.from_us) / old_length;
  view.from_us = around_us - static_cast<TimeUs>(share * length);
  clamp_window(view, static_cast<TimeUs>(length), end_us);
}

void fit_timeline(TimelineView& view, TimeUs end_us) {
  if (view.event_order) return void(view.event_zoom = kMinEventZoom);
  view.from_us = 0;
  clamp_window(view, end_us, end_us);
}

TimeUs tick_distance(TimeUs least_us) {
  TimeUs step = 1;
  while (step < least_us) {
    for (TimeUs factor : {1, 2, 5})
      if (step * factor >= least_us) return step * factor;
    step *= 10;
  }
  return step;
}

void draw_timeline(Context& context, const Rect& area) {
  TimelineView& view = context.timeline_view;
  Canvas& list = canvas();
  list.AddRectFilled(area.min, area.max, ink.bg1);
  hairline(list, area.min, {area.max.x, area.min.y}, ink.line);
  const Lanes lanes(context.frame, area, view, context.memory.of<Folds>(kFolds));

  const Frame& frame = context.frame;
  const RunAxis axis = lanes.axis();
  Scene scene = scene_with_lanes(context, axis.plane, area.min.x + px(12), px(32));
  scene.clip = {{lanes.left, area.min.y}, {lanes.right + px(1), area.max.y}};
  const std::vector<Bead> beads = place_beads(frame, lanes, view);
  add_time_grid(scene, lanes);
  add_time_folds(scene, lanes);
  add_time_playhead(frame, scene, lanes);
  add_memberships(frame, scene, lanes);
  add_run_background(frame, scene, axis);
  add_run_leaders(context, scene, axis);
  add_time_messages(context, scene, lanes, axis, beads);
  add_beads(frame, scene, lanes, beads);
  add_cut_labels(frame, scene, lanes);
  add_run_markers(scene, axis, run_markers(frame, axis.first, axis.last));
  add_time_ticks(scene, lanes);
  add_clock_skews(frame, scene, lanes);
  add_future_veil(scene, axis.plane, lanes.x_of(frame.shown_us));

  const std::vector<TimeUs>& times = frame.timeline.event_times_us;
  const auto first = std::lower_bound(times.begin(), times.end(), lanes.from_us), end = std::upper_bound(first, times.end(), lanes.to_us);
  std::optional<StoryMarks> story;
  if (frame.recording != nullptr && first != end)
    story.emplace(context, scene, axis, static_cast<uint64_t>(first - times.begin()), static_cast<uint64_t>(end - times.begin()) - 1);
  if (story && lanes.pitch >= px(34)) {  // Closer lanes have no room for a label between them.
    story->add_story_prints();
    story->add_other_prints();
  }

  list.PushClipRect(area.min, area.max, true);
  const PaintedScene painted = paint_scene(context, scene);
  draw_lit_futures(context, lanes);
  list.PopClipRect();
  show_pointed_message(context, painted, true);
  if (story) story->show_pointed_prints(painted);
  if (painted.chosen) toggle_bead(frame.timeline, beads[static_cast<size_t>(*painted.chosen)], view);
  context.animating |= painted.chosen.has_value();
  context.semantics.add("timeline", SemanticRole::slider, "Timeline", time_label(context.frame.shown_us),
                        {{lanes.left, area.min.y}, area.max}, slider_state(context.frame.shown_us, context.frame.end_us));
  handle_pointer(context, view, lanes);
}

}  // namespace paxoscope::ui
