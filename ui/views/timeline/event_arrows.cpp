#include "ui/views/timeline/event_arrows.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/recording/reported_messages.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/spacetime/label_placer.h"
#include "ui/views/timeline/spacetime/message_arrows.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

/// A message that was sent this many events before the first column can still end in view.
constexpr uint64_t kArrowLookBack = 400;
constexpr uint64_t kHeldArrowLookBack = 20'000;  ///< The same in a tested run, which holds messages back.
constexpr size_t kMaxLanesWithReplyWords = 5;

/// A message that the user has delivered by hand matters even if it is a heartbeat.
bool is_background(const Frame& frame, const ArrowRecord& arrow) {
  const std::vector<OriginRecord>& origins = frame.timeline.origins;
  const bool by_hand = arrow.fate == MessageFate::delivered && arrow.end_event < origins.size() &&
                       origins[arrow.end_event].kind == EventKind::action;
  return (arrow.family == MessageFamily::heartbeat && !by_hand) ||
         is_hidden(frame, arrow.family, type_of(arrow));
}

/// Returns the texts and the glyph of a message's label. A reply goes without its name, which its request
/// gives.
Chip arrow_label_content(const std::vector<std::string>& names, const ArrowRecord& message,
                         size_t lane_count) {
  const ReplyKind reply = message.traits.reply;
  Chip chip{.first = {.face = Font::semibold}, .second = {brief_text(message, names)}};
  if (message.held) append_item(chip.second.text, ", ", traces::held_text(message));
  if (reply != ReplyKind::positive && reply != ReplyKind::negative) {
    chip.first.text = message.name;
    return chip;
  }
  if (lane_count > kMaxLanesWithReplyWords) chip.second.text.clear();
  if (reply == ReplyKind::negative) chip.glyph = {GlyphShape::rejection, px(7) / 2, ink.danger};
  if (reply == ReplyKind::positive && chip.second.text.empty())
    chip.glyph = {GlyphShape::tick, px(4), ink.ok};
  return chip;
}

/// A held message runs beside its sender's lane while it waits.
void bend_held_arrow(const LanePlane& plane, const ArrowRecord& message, SceneArrow& arrow) {
  const float start = plane.along_of(arrow.from), end = plane.along_of(arrow.to);
  const float dive = px(plane.downwards ? 32 : 110), lane = plane.across(message.from);
  if (end - start < dive * 1.5f) return;
  const float beside = std::round(lane + plane.pitch * (plane.across(message.to) > lane ? 0.5f : -0.5f));
  arrow.bends = {plane.point(start + dive / 3, beside), plane.point(end - dive, beside)};
  arrow.bend_count = 2;
}

/// In a failed run, the story's messages stand out from the many others.
ArrowEmphasis event_arrow_emphasis(const Context& context, const ArrowRecord& message) {
  const TestedRun* test = failed_run(context.frame);
  if (test != nullptr && test->message == message.message_id) return ArrowEmphasis::offending;
  if (is_message_lit(context.selection, message)) return ArrowEmphasis::current;
  if (is_background(context.frame, message)) return ArrowEmphasis::background;
  if (message.fate == MessageFate::delivered && message.end_event == context.frame.observation.event.number)
    return ArrowEmphasis::current;
  if (test == nullptr || test->story.empty()) return ArrowEmphasis::normal;
  return test->mentions(message.message_id) ? ArrowEmphasis::strong : ArrowEmphasis::faint;
}

/// Returns where a message's arrow ends. One that has not arrived has no event of its own to end at.
ImVec2 event_arrow_end(const Frame& frame, const RunAxis& axis, const ArrowRecord& message,
                       uint64_t left_event, ImVec2 from) {
  const LanePlane& plane = axis.plane;
  const float across = plane.across(message.to);
  if (message.fate == MessageFate::flying)
    return plane.point(axis.along(axis.last) + px(plane.downwards ? 32 : 64), across);
  if (message.fate == MessageFate::dropped || message.fate == MessageFate::unknown ||
      (message.fate == MessageFate::lost && (message.end_event == left_event || frame.recording != nullptr)))
    return lerp(from, plane.point(axis.along({left_event}) + px(32), across), 0.6f);
  return lane_contact(frame.timeline, axis, {message.end_event}, message.to, message.from);
}

/// Returns places on the part of a held message's arrow that waits, from its end back.
std::vector<LabelPlace> waiting_places(const Rect& plot, const SceneArrow& arrow) {
  const ImVec2 first{std::max(arrow.bends[0].x, plot.min.x), std::max(arrow.bends[0].y, plot.min.y)};
  const ImVec2 last{std::min(arrow.bends[1].x, plot.max.x), std::min(arrow.bends[1].y, plot.max.y)};
  return {{lerp(first, last, 0.75f)}, {lerp(first, last, 0.5f)}, {lerp(first, last, 0.25f)}};
}

}  // namespace

float event_gap(const Frame& frame, uint64_t event, bool downwards) {
  const Timeline& timeline = frame.timeline;
  const size_t lane_count = frame.observation.servers.size();
  float gap = px(2);
  for (const ArrowRecord& arrow : arrows_sent_by(timeline, event, event)) {
    if (is_background(frame, arrow)) continue;
    if (downwards) return px(30);
    return std::max(px(24), (chip_content_width(arrow_label_content({}, arrow, lane_count)) + px(12)) * 0.7f);
  }
  if (event < timeline.origins.size()) {
    const OriginRecord& origin = timeline.origins[static_cast<size_t>(event)];
    const ArrowRecord* arrived = timeline.arrow(origin.message_id);
    if (origin.kind == EventKind::action || origin.kind == EventKind::script ||
        origin.kind == EventKind::initial)
      gap = px(arrived != nullptr || downwards ? 20 : 40);
    else if (arrived != nullptr && !is_background(frame, *arrived))
      gap = px(downwards ? 10 : 16);
  }
  return gap;
}

void add_event_arrows(Context& context, Scene& scene, const RunAxis& axis) {
  const Frame& frame = context.frame;
  const uint64_t first = axis.first.event;
  const TestedRun* test = tested_run(frame);
  const bool heartbeats = test == nullptr || TestViewOptions::of(context.memory).heartbeats;
  const RequestColours colours(frame.observation, frame.timeline);
  std::vector<SceneArrow> in_front;
  const uint64_t look_back = std::min(first, test != nullptr ? kHeldArrowLookBack : kArrowLookBack);
  for (const ArrowRecord& message : arrows_sent_by(frame.timeline, first - look_back, axis.last.event)) {
    // A message from a traitor's tray leaves at the event that releases it.
    const uint64_t left_event = std::max(message.sent_event, message.released_event);
    const uint64_t last_event = message.fate == MessageFate::delivered ? message.end_event : left_event;
    if (message.from == message.to || is_in_tray(message) || last_event < first) continue;
    const bool lit = is_message_lit(context.selection, message);
    if (!lit && is_hidden(frame, message.family, type_of(message))) continue;
    const bool kept = lit || message.held || (test != nullptr && test->mentions(message.message_id));
    if (!kept && message.fate == MessageFate::flying && left_event != frame.observation.event.number)
      continue;
    if (!kept && !heartbeats && message.family == MessageFamily::heartbeat) continue;
    const ImVec2 from = lane_contact(frame.timeline, axis, {left_event}, message.from, message.to);
    const ArrowEmphasis emphasis = event_arrow_emphasis(context, message);
    SceneArrow arrow =
        message_arrow(colours, message, from, event_arrow_end(frame, axis, message, left_event, from),
                      message.fate, emphasis);
    if (message.held) bend_held_arrow(axis.plane, message, arrow);
    (emphasis == ArrowEmphasis::background ? scene.arrows : in_front).push_back(arrow);
  }
  scene.arrows.insert(scene.arrows.end(), in_front.begin(), in_front.end());
}

void add_event_arrow_labels(const Frame& frame, Scene& scene, const RunAxis& axis, bool of_story) {
  const TestedRun* test = tested_run(frame);
  const bool failed = failed_run(frame) != nullptr;
  const RequestColours colours(frame.observation, frame.timeline);
  // Requests come before replies, and newer messages before older ones.
  for (const bool replies : {false, true}) {
    const ArrowRecord* previous = nullptr;
    size_t first_undelivered = 0;  // A broadcast's label prefers the messages that have arrived.
    for (size_t arrow = scene.arrows.size();
         arrow-- > 0 && scene.arrows[arrow].end != SceneArrow::End::none;) {
      const ArrowRecord& message = *frame.timeline.arrow(scene.arrows[arrow].id);
      if (message.traits.is_reply() != replies || is_background(frame, message)) continue;
      if ((test != nullptr && test->mentions(message.message_id)) != of_story) continue;
      if (!of_story && never_arrives(message.fate)) continue;
      // Among squeezed events, a label could belong to any arrow.
      if (failed && !of_story &&
          axis.along({message.sent_event + 1}) - axis.along({message.sent_event}) < px(20))
        continue;
      Chip content = arrow_label_content(frame.observation.names, message, axis.plane.lanes.size());
      SceneLabel label = message_label(colours, message, arrow, std::move(content.first.text),
                                       std::move(content.second.text));
      label.chip.glyph = content.glyph;
      label.share = 0;
      const bool is_new = previous == nullptr || !is_same_broadcast(*previous, message);
      label.group = is_new ? scene.new_group() : scene.last_group;
      if (is_new) first_undelivered = scene.labels.size();
      if (scene.arrows[arrow].bend_count > 0) label.places = waiting_places(scene.plot, scene.arrows[arrow]);
      const size_t position =
          message.fate == MessageFate::delivered ? first_undelivered++ : scene.labels.size();
      scene.labels.insert(scene.labels.begin() + static_cast<std::ptrdiff_t>(position), std::move(label));
      previous = &message;
    }
  }
}

void describe_named_arrows(Context& context, const Scene& scene, const PaintedScene& painted) {
  const Frame& frame = context.frame;
  for (size_t i = 0; i < scene.labels.size(); ++i) {
    const std::optional<size_t>& arrow = scene.labels[i].arrow;
    const std::optional<Rect>& area = painted.labels[i];
    if (!arrow || !area) continue;
    // A broadcast is described by its preferred message, whichever arrow had room for the label.
    size_t first = i;
    while (first > 0 && scene.labels[i].group != 0 && scene.labels[first - 1].group == scene.labels[i].group)
      --first;
    const ArrowRecord& message =
        *frame.timeline.arrow(scene.arrows[scene.labels[first].arrow.value_or(*arrow)].id);
    context.semantics.add(concat("arrow ", message.message_id), SemanticRole::text,
                          concat("Arrow: ", describe_message(frame.observation, message, false)), "", *area);
  }
}

}  // namespace paxoscope::ui
