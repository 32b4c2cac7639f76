#include "ui/app/slides/slide_scene.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "base/sort_items.h"
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/views/timeline/spacetime/label_placer.h"
#include "ui/views/timeline/spacetime/message_arrows.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxUntangledArrows = 200;  ///< Keeping names off other arrows takes quadratic time.

/// The arrow stops at the edge of a leader's bar, or leaves room for `timestamps` on the lanes.
SceneArrow slide_arrow(const Timeline& timeline, const RunAxis& axis, const RequestColours& colours,
                       const ArrowRecord& message, bool timestamps) {
  const LanePlane& plane = axis.plane;
  const auto contact = [&](uint64_t event, ServerId server, ServerId other) {
    if (!timestamps) return lane_contact(timeline, axis, {event}, server, other);
    const float inset = std::min(2 * plane.span_half(), plane.pitch / 2 - px(1)),
                across = plane.across(server);
    return plane.point(axis.along({event}), across + std::copysign(inset, plane.across(other) - across));
  };
  const MessageFate fate = message.end_event > axis.last.event ? MessageFate::flying : message.fate;
  const ImVec2 from = contact(std::max(message.sent_event, message.released_event), message.from, message.to);
  // A message that does not arrive stops short of its receiver's lane.
  const float receiver = plane.across(message.to);
  const ImVec2 to =
      fate == MessageFate::delivered
          ? contact(message.end_event, message.to, message.from)
          : ImVec2{std::min(from.x + px(48), plane.end() - px(6)),
                   receiver - std::copysign(plane.pitch * 0.3f, receiver - plane.across(message.from))};
  return message_arrow(colours, message, from, to, fate, ArrowEmphasis::strong);
}

void add_slide_timestamps(const Frame& frame, Scene& scene, const RunAxis& axis, bool vectors) {
  const LogicalClocks clocks(frame.timeline, axis.last.event,
                             {.separate_events = frame.scenario.separate_events});
  const std::vector<ServerId> processes = clock_processes(frame.observation, clocks);
  LabelRoom room;
  for (size_t event = 0; event < clocks.size(); ++event) {
    if (clocks[event].run_event < axis.first.event) continue;
    std::string label = vectors ? vector_label(clocks, event, processes) : concat(clocks[event].lamport);
    const float half = text_width(Font::mono, 12, label) / 2 + px(4);
    ImVec2 centre =
        axis.plane.point(axis.along({clocks[event].run_event}), axis.plane.across(clocks[event].name.server));
    centre.x = std::max(axis.plane.start() + half + 1, std::min(centre.x, axis.plane.end() - half - 1));
    // A receipt and its reply share a point, so their timestamps are stacked.
    if (clocks.step_continues(event))
      centre.y -= px(17) / 2;
    else if (event > 0 && clocks.step_continues(event - 1))
      centre.y += px(17) / 2;
    if (const Rect box = around(centre, half, px(8)); room.take(box))
      scene.events.push_back(
          {box,
           {.first = {std::move(label), Font::mono, 12, ink.bg0}, .box = {.fill = ink.text, .radius = px(3)}},
           SceneLayer::top});
  }
}

/// `messages` has one for each of the scene's arrows.
void add_slide_names(const Frame& frame, Scene& scene, const std::vector<const ArrowRecord*>& messages,
                     bool values) {
  // Requests are placed first, and then short arrows, which have the fewest places for a name.
  std::vector<size_t> order(messages.size());
  std::iota(order.begin(), order.end(), size_t{0});
  const auto rank = [&](size_t i) {
    return std::pair(messages[i]->traits.is_reply(), std::abs(scene.arrows[i].to.y - scene.arrows[i].from.y));
  };
  sort_items(order, [&](size_t a, size_t b) { return rank(a) < rank(b); });
  const RequestColours colours(frame.observation, frame.timeline);
  const uint32_t first_group = scene.last_group + 1;
  std::vector<const ArrowRecord*> named;  // One for each group.
  for (const size_t arrow : order) {
    const ArrowRecord& own = *messages[arrow];
    const auto shares_name = [&](const ArrowRecord* other) {
      return is_same_broadcast(*other, own) ||
             (messages.size() > kMaxLegibleMessages && other->from == own.from && other->epoch == own.epoch &&
              type_of(*other) == type_of(own));
    };
    const auto position =
        static_cast<uint32_t>(std::find_if(named.begin(), named.end(), shares_name) - named.begin());
    if (position == named.size()) named.push_back(&own);
    // A positive reply's value mostly repeats its name.
    const bool has_value = values && own.traits.reply != ReplyKind::positive;
    SceneLabel label = message_label(colours, own, arrow, own.name,
                                     has_value ? brief_text(own, frame.observation.names) : "");
    label.group = first_group + position;
    label.chip.box.radius = px(5);
    if (!label.chip.second.text.empty()) {
      label.chip.second.size = 11;
      label.chip.line_pitch = px(13);
      label.height = px(30);
    }
    scene.labels.push_back(std::move(label));
  }
  scene.last_group += static_cast<uint32_t>(named.size());
}

std::ptrdiff_t count_placed_labels(const Scene& scene) {
  const std::vector<std::optional<Rect>> areas = place_labels(scene);
  return std::count_if(areas.begin(), areas.end(),
                       [](const std::optional<Rect>& area) { return area.has_value(); });
}

}  // namespace

Scene slide_scene(const Context& context, const RunAxis& axis, float left, const SlideContent& content) {
  const Frame& frame = context.frame;
  const bool has_timestamps = content.timestamps != Timestamps::none;
  Scene scene = scene_with_lanes(context, axis.plane, left, px(24));
  scene.untangles_labels = content.messages.size() <= kMaxUntangledArrows;
  add_run_background(frame, scene, axis);
  if (has_timestamps)
    add_slide_timestamps(frame, scene, axis, content.timestamps == Timestamps::vector);
  else
    add_run_leaders(context, scene, axis);
  std::vector<RunMarker> markers = run_markers(frame, axis.first, axis.last, true);
  std::erase_if(markers, [&](const RunMarker& marker) { return marker.is_action && !content.actions; });
  add_run_markers(scene, axis, markers, true);
  const RequestColours colours(frame.observation, frame.timeline);
  for (const ArrowRecord* message : content.messages)
    scene.arrows.push_back(slide_arrow(frame.timeline, axis, colours, *message, has_timestamps));

  Scene with_values = scene;
  add_slide_names(frame, scene, content.messages, false);
  if (content.messages.size() > kMaxLegibleMessages) return scene;
  add_slide_names(frame, with_values, content.messages, true);
  return count_placed_labels(with_values) >= count_placed_labels(scene) ? std::move(with_values)
                                                                        : std::move(scene);
}

}  // namespace paxoscope::ui
