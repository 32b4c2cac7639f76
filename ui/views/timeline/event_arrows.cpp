#include "ui/views/timeline/event_arrows.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kArrowLabelSize = 12, kArrowLabelHalf = 8, kArrowLabelPadding = 6, kReplyMarkWidth = 12;
/// A message that was sent this many events before the first column can still end in view.
constexpr uint64_t kArrowLookBack = 400;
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
ArrowLabel label_of_arrow(const ArrowRecord& arrow, size_t lane_count) {
  const ReplyKind reply = arrow.traits.reply;
  std::string value = brief_text(arrow);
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
};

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
  std::vector<PlacedArrow> placed;
  for (const ArrowRecord& arrow :
       arrows_sent_by(frame.timeline, first - std::min(first, kArrowLookBack), plane.columns.last())) {
    const bool lit = is_lit(context.selection, arrow), delivered = arrow.fate == MessageFate::delivered;
    if (arrow.from == arrow.to || (delivered ? arrow.end_event : arrow.sent_event) < first) continue;
    if (!lit && is_hidden(frame, arrow.family, std::string(type_of(arrow)))) continue;
    if (!lit && arrow.fate == MessageFate::flying && arrow.sent_event != frame.observation.event.number)
      continue;
    const ImVec2 from = arrow_end(frame.timeline, plane, arrow.sent_event, arrow.from, arrow.to);
    ImVec2 to = arrow_end(frame.timeline, plane, arrow.end_event, arrow.to, arrow.from);
    if (arrow.fate == MessageFate::flying) {
      to = plane.point(plane.along(plane.columns.last()) + px(plane.downwards ? 32 : 64),
                       plane.across(arrow.to));
    } else if (!delivered && (arrow.fate == MessageFate::dropped || arrow.end_event == arrow.sent_event)) {
      to = lerp(from, plane.point(plane.along(arrow.sent_event) + px(32), plane.across(arrow.to)), 0.6f);
    }
    placed.push_back({&arrow, from, to, !lit && is_background(frame, arrow)});
  }
  return placed;
}

std::string describe_arrow(const ArrowRecord& arrow) {
  const std::string value = brief_text(arrow);
  const std::string words = concat(arrow.name, value.empty() ? "" : " (" + value + ")", " from ",
                                   server_label(arrow.from), " to ", server_label(arrow.to));
  if (arrow.fate == MessageFate::delivered) return concat(words, ", delivered at event ", arrow.end_event);
  return words + (arrow.fate == MessageFate::flying ? ", in flight"
                  : arrow.fate == MessageFate::lost ? ", lost"
                                                    : ", dropped");
}

void draw_placed_arrow(const Context& context, const PlacedArrow& placed) {
  const ArrowRecord& arrow = *placed.arrow;
  const uint64_t now = context.frame.observation.event.number;
  const bool stands_out = is_lit(context.selection, arrow) || (arrow.fate == MessageFate::delivered &&
                                                               arrow.end_event == now && !placed.background);
  const ImU32 own = arrow.traits.reply == ReplyKind::negative
                        ? ink.text3
                        : colours_of(arrow.epoch, context.frame.timeline).stroke;
  const ImU32 colour = stands_out ? ink.accent : with_alpha(own, placed.background ? 0.2f : 0.9f);
  const float thickness = line_width(stands_out ? 2 : 1);
  if (arrow.fate == MessageFate::flying)
    dashed_line(canvas(), placed.from, placed.to, colour, thickness, px(4), px(3));
  else
    canvas().AddLine(placed.from, placed.to, colour, thickness);
  if (placed.background) return;
  if (arrow.fate == MessageFate::lost || arrow.fate == MessageFate::dropped)
    cross(canvas(), placed.to, px(2.5f), ink.danger, line_width(1.5f));
  else
    arrow_head(canvas(), placed.to, direction(placed.from, placed.to), 8 * scale(), colour);
}

void draw_arrow_label(const Context& context, const Rect& rect, const ArrowLabel& label,
                      const ArrowRecord& arrow) {
  const EpochColours colours = colours_of(arrow.epoch, context.frame.timeline);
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

/// Tries places along the arrow, between the lanes, and moves a label sideways rather than out of the plane.
bool find_label_place(const EventPlane& plane, const PlacedArrow& placed, float width, LabelRoom& room,
                      Rect& rect) {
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
      const float left =
          std::round(std::max(plane.lanes.min.x, std::min(centre.x - width / 2, plane.lanes.max.x - width)));
      rect = {{left, std::round(centre.y) - px(kArrowLabelHalf)},
              {left + width, std::round(centre.y) + px(kArrowLabelHalf)}};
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
    return downwards ? px(30) : std::max(px(24), label_of_arrow(arrow, lane_count).width() * 0.7f);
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
  for (const bool background : {true, false})
    for (const PlacedArrow& placed : arrows)
      if (placed.background == background) draw_placed_arrow(context, placed);
  if (!hovered(plane.lanes)) return;
  const ArrowRecord* nearest = nullptr;
  float best = px(5);
  for (const PlacedArrow& placed : arrows) {
    const float away = distance(ImGui::GetIO().MousePos, placed.from, placed.to);
    if (away >= best) continue;
    best = away;
    nearest = placed.arrow;
  }
  if (nearest == nullptr) return;
  context.selection.hovering = {Item::Kind::message, 0, 0, nearest->message_id};
  tooltip(describe_arrow(*nearest));
}

void draw_event_arrow_labels(Context& context, const EventPlane& plane, LabelRoom& room) {
  const std::vector<PlacedArrow> arrows = place_arrows(context, plane);
  // Requests come before replies, and newer messages before older ones.
  for (const bool replies : {false, true}) {
    std::vector<const ArrowRecord*> named;  // Of the event that is being labelled.
    for (auto placed = arrows.rbegin(); placed != arrows.rend(); ++placed) {
      const ArrowRecord& arrow = *placed->arrow;
      if (arrow.traits.is_reply() != replies || is_background(context.frame, arrow)) continue;
      if (arrow.fate == MessageFate::lost || arrow.fate == MessageFate::dropped) continue;
      if (!named.empty() && named.front()->sent_event != arrow.sent_event) named.clear();
      const ArrowLabel label = label_of_arrow(arrow, plane.servers.size());
      const auto shares_label = [&](const ArrowRecord* other) {
        return type_of(*other) == type_of(arrow) && brief_text(*other) == brief_text(arrow);
      };
      Rect rect;
      if (std::any_of(named.begin(), named.end(), shares_label) ||
          !find_label_place(plane, *placed, label.width(), room, rect))
        continue;
      named.push_back(&arrow);
      draw_arrow_label(context, rect, label, arrow);
      context.semantics.add(concat("arrow ", arrow.message_id), SemanticRole::text,
                            concat("Arrow: ", describe_arrow(arrow)), "", rect);
      if (hovered(rect)) tooltip(describe_arrow(arrow));
    }
  }
}

}  // namespace paxoscope::ui
