#include "ui/views/timeline/event_arrows.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "scenarios/recording/reported_messages.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/log_view/request_colours.h"
#include "ui/views/recording/tested_frame.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kArrowLabelSize = 12, kArrowLabelHalf = 8, kArrowLabelPadding = 6, kReplyMarkWidth = 12;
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
         is_hidden(frame, arrow.family, std::string(type_of(arrow)));
}

struct ArrowLabel {
  std::string name, value;
  ReplyKind mark = ReplyKind::none;  ///< Positive is drawn as a tick, and negative as a cross.

  [[nodiscard]] float width() const {
    const float words =
        text_width(Font::semibold, kArrowLabelSize, name) + text_width(Font::regular, kArrowLabelSize, value);
    return std::ceil(words) + px(name.empty() || value.empty() ? 0 : 4) +
           px(mark == ReplyKind::none ? 0 : kReplyMarkWidth) + px(2 * kArrowLabelPadding);
  }
};

/// A reply goes without its name, which its request gives.
ArrowLabel label_of_arrow(const std::vector<std::string>& names, const ArrowRecord& arrow,
                          size_t lane_count) {
  const ReplyKind reply = arrow.traits.reply;
  std::string value = brief_text(arrow, names);
  if (arrow.held) append_item(value, ", ", traces::held_text(arrow));
  if (reply != ReplyKind::positive && reply != ReplyKind::negative) return {arrow.name, std::move(value)};
  if (lane_count > kMaxLanesWithReplyWords || value.empty()) return {"", "", reply};
  return {"", std::move(value), reply == ReplyKind::negative ? reply : ReplyKind::none};
}

bool is_lit(const Selection& selection, const ArrowRecord& arrow) {
  return selection.lit({Item::Kind::message, 0, 0, arrow.message_id}) ||
         std::find(selection.path.begin(), selection.path.end(), arrow.message_id) != selection.path.end();
}

struct PlacedArrow {
  const ArrowRecord* arrow;
  ImVec2 from, to;
  bool background;
  bool in_story = false;
  /// A held message runs beside its sender's lane between these two points. Otherwise both are `from`.
  ImVec2 wait_from = from, wait_to = from;

  [[nodiscard]] bool waits() const { return distance(wait_from, wait_to) > 0; }
};

void bend_held_arrow(const EventPlane& plane, PlacedArrow& placed) {
  const float start = plane.downwards ? placed.from.y : placed.from.x,
              end = plane.downwards ? placed.to.y : placed.to.x;
  const float dive = px(plane.downwards ? 32 : 110), lane = plane.across(placed.arrow->from);
  if (end - start < dive * 1.5f) return;
  const float beside =
      std::round(lane + plane.pitch() * (plane.across(placed.arrow->to) > lane ? 0.5f : -0.5f));
  placed.wait_from = plane.point(start + dive / 3, beside);
  placed.wait_to = plane.point(end - dive, beside);
}

/// Returns where an arrow meets `server`'s lane: outside the bar of a leader or candidate, on the side of
/// `other`.
ImVec2 arrow_end(const Timeline& timeline, const EventPlane& plane, uint64_t event, ServerId server,
                 ServerId other) {
  const bool on_bar =
      std::any_of(timeline.leaders.rbegin(), timeline.leaders.rend(), [&](const LeaderSpan& span) {
        return span.server == server && span.from_event <= event &&
               (span.to_us < 0 || event <= span.to_event);
      });
  const float inset = on_bar ? plane.span_half() : 0, across = plane.across(server);
  return plane.point(plane.along(event), plane.across(other) > across ? across + inset : across - inset);
}

std::vector<PlacedArrow> place_arrows(const Context& context, const EventPlane& plane) {
  const Frame& frame = context.frame;
  const uint64_t first = plane.columns.first();
  const TestedRun* test = tested_run(frame);
  const bool heartbeats = test == nullptr || TestViewOptions::of(context.memory).heartbeats;
  std::vector<PlacedArrow> placed;
  for (const ArrowRecord& arrow : arrows_sent_by(
           frame.timeline, first - std::min(first, test != nullptr ? kHeldArrowLookBack : kArrowLookBack),
           plane.columns.last())) {
    const bool lit = is_lit(context.selection, arrow), delivered = arrow.fate == MessageFate::delivered;
    // A message from a traitor's tray leaves at the event that releases it.
    const uint64_t left_event = std::max(arrow.sent_event, arrow.released_event);
    if (arrow.from == arrow.to || is_in_tray(arrow) || (delivered ? arrow.end_event : left_event) < first)
      continue;
    if (!lit && is_hidden(frame, arrow.family, std::string(type_of(arrow)))) continue;
    const bool in_story = test != nullptr && test->mentions(arrow.message_id),
               kept = lit || in_story || arrow.held;
    if (!kept && arrow.fate == MessageFate::flying && left_event != frame.observation.event.number) continue;
    if (!kept && !heartbeats && arrow.family == MessageFamily::heartbeat) continue;
    const ImVec2 from = arrow_end(frame.timeline, plane, left_event, arrow.from, arrow.to);
    ImVec2 to = arrow_end(frame.timeline, plane, arrow.end_event, arrow.to, arrow.from);
    if (arrow.fate == MessageFate::flying) {
      to = plane.point(plane.along(plane.columns.last()) + px(plane.downwards ? 32 : 64),
                       plane.across(arrow.to));
    } else if (!delivered &&
               (arrow.fate == MessageFate::dropped || arrow.end_event == left_event || test != nullptr)) {
      to = lerp(from, plane.point(plane.along(left_event) + px(32), plane.across(arrow.to)), 0.6f);
    }
    placed.push_back({&arrow, from, to, !lit && is_background(frame, arrow), in_story});
    if (arrow.held) bend_held_arrow(plane, placed.back());
  }
  return placed;
}

std::string describe_arrow(const Observation& seen, const ArrowRecord& arrow) {
  const std::string value = brief_text(arrow, seen.names);
  const std::string words =
      concat(arrow.name, value.empty() ? "" : " (" + value + ")", " from ", server_name(seen, arrow.from),
             " to ", server_name(seen, arrow.to), arrow.held ? ", " + traces::held_text(arrow) : "");
  if (arrow.fate == MessageFate::delivered) return concat(words, ", delivered at event ", arrow.end_event);
  return words + (arrow.fate == MessageFate::flying ? ", in flight"
                  : arrow.fate == MessageFate::lost ? ", lost"
                                                    : ", dropped");
}

void draw_placed_arrow(const Context& context, const RequestColours& colours, const PlacedArrow& placed) {
  const ArrowRecord& arrow = *placed.arrow;
  const uint64_t now = context.frame.observation.event.number;
  const bool stands_out = is_lit(context.selection, arrow) || (arrow.fate == MessageFate::delivered &&
                                                               arrow.end_event == now && !placed.background);
  const ImU32 own = arrow.traits.reply == ReplyKind::negative
                        ? ink.text3
                        : colours.of(arrow.slot.request, arrow.epoch).stroke;
  // In a failed run, the story's messages stand out from the many others.
  const TestedRun* test = failed_run(context.frame);
  const bool offending = test != nullptr && test->message == arrow.message_id,
             faint = test != nullptr && !test->story.empty() && !placed.in_story;
  const ImU32 colour = offending    ? ink.danger
                       : stands_out ? ink.accent
                                    : with_alpha(own, placed.background ? 0.2f
                                                      : faint           ? 0.35f
                                                                        : 0.9f);
  const float thickness = line_width(stands_out || offending ? 2 : placed.in_story ? 1.5f : 1);
  const ImVec2 wait[] = {placed.from, placed.wait_from, placed.wait_to};
  if (placed.waits()) canvas().AddPolyline(wait, 3, colour, ImDrawFlags_None, thickness);
  if (arrow.fate == MessageFate::flying)
    dashed_line(canvas(), placed.wait_to, placed.to, colour, thickness, px(4), px(3));
  else
    canvas().AddLine(placed.wait_to, placed.to, colour, thickness);
  if (placed.background) return;
  if (arrow.fate == MessageFate::lost || arrow.fate == MessageFate::dropped)
    cross(canvas(), placed.to, px(2.5f), with_alpha(ink.danger, faint ? 0.45f : 1), line_width(1.5f));
  else
    arrow_head(canvas(), placed.to, direction(placed.wait_to, placed.to), (faint ? 5.0f : 8.0f) * scale(),
               colour);
}

void draw_arrow_label(const Rect& rect, const ArrowLabel& label, const ArrowRecord& arrow,
                      const EpochColours& colours) {
  const bool reply = label.name.empty(), negative = label.mark == ReplyKind::negative;
  rounded_rect(canvas(), rect, px(kArrowLabelHalf), reply ? ink.bg0 : colours.fill,
               negative ? ink.text3 : colours.stroke, line_width(1));
  register_label(rect, arrow.name);
  const ImU32 colour = reply ? ink.text : colours.text;
  const float middle = rect.middle().y;
  float x = rect.min.x + px(kArrowLabelPadding);
  if (label.mark != ReplyKind::none) {
    const ImVec2 centre{x + px(label.value.empty() ? 6 : 4), middle};
    if (negative)
      cross(canvas(), centre, px(3.5f), ink.danger, line_width(1.5f));
    else
      tick(canvas(), centre, ink.ok);
    x += px(kReplyMarkWidth);
  }
  if (!reply) x += text({x, middle}, Font::semibold, kArrowLabelSize, colour, label.name) + px(4);
  if (!label.value.empty()) text({x, middle}, Font::regular, kArrowLabelSize, colour, label.value);
}

Rect arrow_label_rect(const EventPlane& plane, ImVec2 centre, float width) {
  const float left =
      std::round(std::max(plane.lanes.min.x, std::min(centre.x - width / 2, plane.lanes.max.x - width)));
  const float middle = std::round(centre.y);
  return {{left, middle - px(kArrowLabelHalf)}, {left + width, middle + px(kArrowLabelHalf)}};
}

/// Tries places on the part of a held message's arrow that waits, from its end back.
bool find_waiting_label_place(const EventPlane& plane, const PlacedArrow& placed, float width,
                              LabelRoom& room, Rect& rect) {
  const ImVec2 first{std::max(placed.wait_from.x, plane.lanes.min.x),
                     std::max(placed.wait_from.y, plane.lanes.min.y)};
  const ImVec2 last{std::min(placed.wait_to.x, plane.lanes.max.x),
                    std::min(placed.wait_to.y, plane.lanes.max.y)};
  for (const float share : {0.75f, 0.5f, 0.25f}) {
    const ImVec2 centre = lerp(first, last, share);
    rect = arrow_label_rect(plane, centre, width);
    if (room.take(rect)) return true;
  }
  return false;
}

/// Tries places along the arrow, between the lanes, and moves a label sideways rather than out of the plane.
bool find_label_place(const EventPlane& plane, const PlacedArrow& placed, float width, LabelRoom& room,
                      Rect& rect) {
  if (placed.waits()) return find_waiting_label_place(plane, placed, width, room, rect);
  const float lanes_crossed = std::max(
      1.0f, std::abs(plane.across(placed.arrow->to) - plane.across(placed.arrow->from)) / plane.pitch());
  for (const float shift : {0.0f, -0.4f, 0.4f}) {
    for (float lane = 0.5f; lane < lanes_crossed; lane += 1) {
      const float share = lane / lanes_crossed;
      const ImVec2 on_arrow = lerp(placed.from, placed.to, share);
      const float between =
          std::lerp(plane.across(placed.arrow->from), plane.across(placed.arrow->to), share);
      ImVec2 centre = plane.point(plane.downwards ? on_arrow.y : on_arrow.x, between);
      if (plane.downwards)
        centre.y += shift * px(40);
      else
        centre.x += shift * width;
      rect = arrow_label_rect(plane, centre, width);
      if (centre.x >= plane.lanes.min.x && centre.x <= plane.lanes.max.x && room.take(rect)) return true;
    }
  }
  return false;
}

}  // namespace

float event_gap(const Frame& frame, uint64_t event, bool downwards) {
  const Timeline& timeline = frame.timeline;
  const size_t lane_count = frame.observation.servers.size();
  float gap = px(2);
  for (const ArrowRecord& arrow : arrows_sent_by(timeline, event, event)) {
    if (is_background(frame, arrow)) continue;
    return downwards ? px(30) : std::max(px(24), label_of_arrow({}, arrow, lane_count).width() * 0.7f);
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

void draw_event_arrows(Context& context, const EventPlane& plane) {
  const std::vector<PlacedArrow> arrows = place_arrows(context, plane);
  const RequestColours colours(context.frame.observation, context.frame.timeline);
  for (const bool background : {true, false})
    for (const PlacedArrow& placed : arrows)
      if (placed.background == background) draw_placed_arrow(context, colours, placed);
  if (!hovered(plane.lanes)) return;
  const ArrowRecord* nearest = nullptr;
  float best = px(5);
  for (const PlacedArrow& placed : arrows) {
    const float away = std::min(distance(ImGui::GetIO().MousePos, placed.wait_from, placed.wait_to),
                                distance(ImGui::GetIO().MousePos, placed.wait_to, placed.to));
    if (away >= best) continue;
    best = away;
    nearest = placed.arrow;
  }
  if (nearest == nullptr) return;
  context.selection.hovering = {Item::Kind::message, 0, 0, nearest->message_id};
  tooltip(describe_arrow(context.frame.observation, *nearest));
}

void draw_event_arrow_labels(Context& context, const EventPlane& plane, LabelRoom& room, bool of_story) {
  const bool failed = failed_run(context.frame) != nullptr;
  const std::vector<PlacedArrow> arrows = place_arrows(context, plane);
  const RequestColours colours(context.frame.observation, context.frame.timeline);
  // Requests come before replies, and newer messages before older ones.
  for (const bool replies : {false, true}) {
    std::vector<const ArrowRecord*> named;  // Of the event that is being labelled.
    for (auto placed = arrows.rbegin(); placed != arrows.rend(); ++placed) {
      const ArrowRecord& arrow = *placed->arrow;
      if (arrow.traits.is_reply() != replies || is_background(context.frame, arrow)) continue;
      if (placed->in_story != of_story) continue;
      if (!of_story && (arrow.fate == MessageFate::lost || arrow.fate == MessageFate::dropped)) continue;
      // Among squeezed events, a label could belong to any arrow.
      if (failed && !of_story && plane.along(arrow.sent_event + 1) - plane.along(arrow.sent_event) < px(20))
        continue;
      if (!named.empty() && named.front()->sent_event != arrow.sent_event) named.clear();
      const ArrowLabel label = label_of_arrow(context.frame.observation.names, arrow, plane.servers.size());
      const auto shares_label = [&](const ArrowRecord* other) {
        return type_of(*other) == type_of(arrow) && brief_text(*other) == brief_text(arrow);
      };
      Rect rect;
      if (std::any_of(named.begin(), named.end(), shares_label) ||
          !find_label_place(plane, *placed, label.width(), room, rect))
        continue;
      named.push_back(&arrow);
      draw_arrow_label(rect, label, arrow, colours.of(arrow.slot.request, arrow.epoch));
      context.semantics.add(concat("arrow ", arrow.message_id), SemanticRole::text,
                            concat("Arrow: ", describe_arrow(context.frame.observation, arrow)), "", rect);
      if (hovered(rect)) tooltip(describe_arrow(context.frame.observation, arrow));
    }
  }
}

}  // namespace paxoscope::ui
