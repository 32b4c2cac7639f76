#include "ui/views/timeline/event_lanes.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "kinds/kinds.h"
#include "scenarios/run/run.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/markers.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kLaneLabelSize = 12;

/// A range of events on one lane. An open range reaches a little past the newest event, so that it can be
/// named.
struct EventRange {
  uint64_t from = 0, to = 0;
  bool open = false;

  [[nodiscard]] bool in_view(const EventPlane& plane) const {
    return from <= plane.columns.last() && to >= plane.columns.first();
  }
  [[nodiscard]] float start(const EventPlane& plane) const { return std::round(plane.along(from)); }
  [[nodiscard]] float end(const EventPlane& plane) const {
    return std::round(std::max(plane.along(to), start(plane) + px(open && !plane.downwards ? 120 : 4)));
  }
};

template <class Span>
EventRange event_range_of(const Timeline& timeline, const Span& span) {
  const bool open = span.to_us < 0;
  return {event_or_at(timeline, span.from_event, span.from_us),
          open ? timeline.last_event : event_or_at(timeline, span.to_event, span.to_us), open};
}

/// Where nobody is elected, as in single-decree Paxos, a server that asks for promises is no candidate.
std::string span_role(const Observation& seen, bool leads) {
  return leads || !kind_of(seen).elects_leaders ? capital(seen.words.leader) : "Candidate";
}

void draw_lane_terms(const Frame& frame, const EventPlane& plane, ServerId id) {
  const Timeline& timeline = frame.timeline;
  const float across = plane.across(id);
  canvas().AddLine(plane.point(plane.start() - px(12), across), plane.point(plane.end(), across), ink.line2,
                   line_width(1));
  uint64_t from = 0;
  Epoch epoch;
  const auto draw_until = [&](uint64_t to) {
    if (!epoch || !EventRange{from, to}.in_view(plane)) return;
    const Rect piece = plane.band(plane.along(from), plane.along(to), across, std::round(line_width(1)));
    canvas().AddRectFilled(piece.min, piece.max, lane_colours(frame, epoch).stroke);
  };
  for (const EpochChange& change : timeline.lanes) {
    if (change.server != id) continue;
    const uint64_t event = event_or_at(timeline, change.from_event, change.from_us);
    draw_until(event);
    from = event;
    epoch = change.epoch;
  }
  draw_until(timeline.last_event);
}

/// Names a span inside it when the timeline runs to the right, and on a chip at its start when it runs
/// downwards.
void label_span(Context& context, const EventPlane& plane, const Rect& span, const Epoch& epoch,
                uint64_t first_event, bool leads, LabelRoom& room) {
  const ProtocolWords& words = context.frame.observation.words;
  const EpochColours colours = lane_colours(context.frame, epoch);
  const bool crowned = leads && kind_of(context.frame.observation).elects_leaders;
  const std::string chip = epoch.is_term || epoch.owner == 0 ? epoch_chip_text(epoch, words)
                                                             : epoch_name(context.frame.observation, epoch);
  if (!plane.downwards && span.height() < px(14)) return;
  for (const std::string& label : {concat(span_role(context.frame.observation, leads), ", ", chip), chip}) {
    const float width = std::ceil(text_width(Font::regular, kLaneLabelSize, label)) + px(crowned ? 28 : 12);
    const float wanted =
        plane.downwards ? std::min(span.middle().x - width / 2, plane.lanes.max.x - width) : span.min.x;
    const float left = std::round(std::max(wanted, plane.lanes.min.x));
    const float top = plane.downwards ? std::max(span.min.y, plane.lanes.min.y) : span.min.y;
    const Rect rect{{left, top}, {left + width, plane.downwards ? top + px(16) : span.max.y}};
    if ((!plane.downwards && rect.max.x > span.max.x) ||
        (plane.downwards && !leads && label.size() > chip.size()) || !room.take(rect))
      continue;
    if (plane.downwards)
      rounded_rect(canvas(), rect, px(4), leads ? colours.fill : colours.weak_fill, colours.stroke,
                   line_width(1));
    register_label(rect, label);
    if (plane.columns.shows(first_event))
      seek_on_click(context, {rect.min, {left + px(22), rect.max.y}}, first_event);
    if (crowned) crown(canvas(), {left + px(13), rect.middle().y}, px(11), colours.text, true);
    text({left + px(crowned ? 22 : 6), rect.middle().y}, Font::regular, kLaneLabelSize, colours.text, label);
    return;
  }
}

void draw_event_span(Context& context, const EventPlane& plane, const LeaderSpan& span, EventRange range,
                     bool leads, LabelRoom& room) {
  if (!range.in_view(plane)) return;
  const EpochColours colours = lane_colours(context.frame, span.epoch);
  const Rect rect =
      plane.band(range.start(plane), range.end(plane), plane.across(span.server), plane.span_half());
  rounded_rect(canvas(), rect, px(4), leads ? colours.fill : colours.weak_fill, leads ? colours.stroke : 0,
               line_width(1));
  if (!leads) dashed_rect(canvas(), rect, px(4), colours.stroke, line_width(1), px(3), px(3));
  label_span(context, plane, rect, span.epoch, range.from, leads, room);
  const ProtocolWords& words = context.frame.observation.words;
  const std::string label = concat(span_role(context.frame.observation, leads), " ",
                                   server_name(context.frame.observation, span.server), ", ", words.epoch,
                                   " ", epoch_name(context.frame.observation, span.epoch));
  context.semantics.add(concat("span ", range.from, " ", label), SemanticRole::text, label,
                        concat("from event ", range.from), rect);
}

/// Writes `words` beside a point on a lane, if there is room. Returns where.
Rect label_point(const EventPlane& plane, ImVec2 at, std::string_view words, ImU32 colour, LabelRoom& room) {
  const float width = std::ceil(text_width(Font::regular, kLaneLabelSize, words)) + px(6);
  for (const ImVec2 offset : {ImVec2{px(7), 0}, ImVec2{-width / 2, -px(17)}, ImVec2{-width / 2, px(17)},
                              ImVec2{-width - px(7), 0}}) {
    const ImVec2 min{std::round(at.x + offset.x), std::round(at.y + offset.y) - px(8)};
    const Rect rect{min, {min.x + width, min.y + px(16)}};
    if (!plane.lanes.contains(at) || !room.take(rect)) continue;
    canvas().AddRectFilled(rect.min, rect.max, with_alpha(ink.bg1, 0.85f), px(3));
    text({min.x + px(3), rect.middle().y}, Font::regular, kLaneLabelSize, colour, words);
    return rect;
  }
  return around(at, px(6), px(6));
}

/// Deliveries, timeouts and crashes need no mark, because an arrow or a span shows them.
bool is_marked(const Timeline& timeline, const MarkRecord& mark) {
  if (mark.kind != MarkKind::action)
    return mark.kind != MarkKind::decided && mark.kind != MarkKind::leader_change;
  if (mark.event < timeline.origins.size() &&
      timeline.origins[static_cast<size_t>(mark.event)].message_id != 0)
    return false;
  const auto at_mark = [&](const auto& span) {
    return span.from_event == mark.event || (span.to_us >= 0 && span.to_event == mark.event);
  };
  return std::none_of(timeline.downs.begin(), timeline.downs.end(), at_mark) &&
         std::none_of(timeline.leaders.begin(), timeline.leaders.end(), at_mark);
}

}  // namespace

void draw_event_lanes(const Context& context, const EventPlane& plane) {
  const Timeline& timeline = context.frame.timeline;
  for (const CutSpan& cut : timeline.cuts) {
    const EventRange range = event_range_of(timeline, cut);
    if (!range.in_view(plane)) continue;
    const Rect stripe = plane.stripe(range.start(plane), range.open ? plane.end() : range.end(plane));
    canvas().AddRectFilled(stripe.min, stripe.max, with_alpha(ink.danger, 0.08f));
  }
  for (const ServerId id : plane.servers) draw_lane_terms(context.frame, plane, id);
  for (const DownSpan& down : timeline.downs) {
    const EventRange range = event_range_of(timeline, down);
    if (!range.in_view(plane)) continue;
    const Rect rect = plane.band(range.start(plane), range.open ? plane.end() + px(4) : range.end(plane),
                                 plane.across(down.server), plane.span_half());
    canvas().AddRectFilled(rect.min, rect.max, ink.bg1, px(3));
    dashed_rect(canvas(), rect, px(3), ink.line2, line_width(1), px(3), px(3));
  }
}

void draw_event_spans(Context& context, const EventPlane& plane, LabelRoom& room) {
  const Timeline& timeline = context.frame.timeline;
  for (const LeaderSpan& span : timeline.leaders) {
    EventRange range = event_range_of(timeline, span);
    // A candidacy that was won at the instant at which it began shares its record with the leadership.
    if (span.has_followers && span.elected_event > range.from) {
      draw_event_span(context, plane, span, {range.from, span.elected_event}, false, room);
      range.from = span.elected_event;
    }
    draw_event_span(context, plane, span, range, span.has_followers, room);
  }
  for (const DownSpan& down : timeline.downs) {
    const EventRange range = event_range_of(timeline, down);
    if (!range.in_view(plane)) continue;
    const ImVec2 start = plane.at(range.from, down.server);
    if (!down.paused) cross(canvas(), start, px(4), ink.danger, line_width(2));
    if (!range.open) canvas().AddCircle(plane.at(range.to, down.server), px(4), ink.ok, 0, line_width(1.5f));
    const char* state = down.paused ? "paused" : "down";
    const Rect rect = label_point(plane, start, state, ink.text2, room);
    for (const Rect& spot : {rect, around(start, px(7), px(7))}) seek_on_click(context, spot, range.from);
    if (!range.open) seek_on_click(context, around(plane.at(range.to, down.server), px(7), px(7)), range.to);
    context.semantics.add(concat("down ", down.server, " ", range.from), SemanticRole::text,
                          concat(server_name(context.frame.observation, down.server), " is ", state),
                          concat("from event ", range.from), rect);
  }
}

void draw_event_forks(Context& context, const EventPlane& plane, LabelRoom& room) {
  if (context.frame.run == nullptr) return;
  const Branches& branches = context.frame.run->branches();
  for (size_t i = 1; i < branches.size(); ++i) {
    const Branch& branch = branches[i];
    if (branch.parent != branches.current() || i == branches.current() ||
        !plane.columns.shows(branch.fork_event))
      continue;
    const float along = std::round(plane.along(branch.fork_event));
    const Rect line = plane.stripe(along, along + px(1));
    canvas().AddRectFilled(line.min, line.max, with_alpha(ink.accent, 0.5f));
    const std::string words = "branch: " + branch.name;
    const ImVec2 at = plane.point(along, (plane.downwards ? plane.lanes.max.x : plane.lanes.max.y) - px(9));
    canvas().AddCircleFilled(at, px(4), ink.accent);
    const Rect spot = label_point(plane, at, words, ink.accent, room);
    if (hovered(spot)) tooltip(words);
    if (hot_area(context, concat("fork ", i), spot, words, concat("after event ", branch.fork_event)))
      ask(context, cmd::GoToBranch{i});
  }
}

void draw_event_marks(Context& context, const EventPlane& plane, LabelRoom& room) {
  constexpr float kMaxMarkWidth = 220;
  const Timeline& timeline = context.frame.timeline;
  const auto first =
      std::partition_point(timeline.marks.begin(), timeline.marks.end(),
                           [&](const MarkRecord& mark) { return mark.event < plane.columns.first(); });
  for (auto mark = first; mark != timeline.marks.end() && mark->event <= plane.columns.last(); ++mark) {
    if (!is_marked(timeline, *mark)) continue;
    const bool on_lane =
        std::find(plane.servers.begin(), plane.servers.end(), mark->server) != plane.servers.end();
    const float along = std::round(plane.along(mark->event));
    const ImVec2 at =
        on_lane ? plane.at(mark->event, mark->server)
                : plane.point(along, (plane.downwards ? plane.lanes.min.x : plane.lanes.min.y) + px(8));
    const bool alarms = mark->kind == MarkKind::violation || mark->kind == MarkKind::stop_sign;
    const ImU32 colour = alarms ? ink.danger : mark->kind == MarkKind::narration ? ink.accent : ink.text2;
    if (!on_lane || mark->kind == MarkKind::violation) {
      const Rect line = plane.stripe(along, along + px(1));
      canvas().AddRectFilled(line.min, line.max, with_alpha(colour, 0.5f));
    }
    if (mark->kind == MarkKind::stop_sign)
      octagon(canvas(), at, plane.span_half(), mix(ink.bg1, ink.danger, 0.3f), ink.danger, line_width(1.5f));
    else
      canvas().AddCircleFilled(at, px(3.5f), colour);
    // A narration's title could give away the answer to an open question.
    const bool named = mark->kind != MarkKind::narration &&
                       text_width(Font::regular, kLaneLabelSize, mark->label) <= px(kMaxMarkWidth);
    if (named || mark->kind == MarkKind::violation)
      seek_on_click(
          context,
          label_point(plane, at, named ? std::string_view(mark->label) : "Invariant violated", colour, room),
          mark->event);
    const Rect spot = around(at, px(6), px(6));
    seek_on_click(context, spot, mark->event);
    if (hovered(spot)) tooltip(mark->label);
    const std::string key = concat("mark ", mark - timeline.marks.begin() + 1);
    context.semantics.add(key, SemanticRole::text, mark->label, concat("at event ", mark->event), spot);
  }
}

}  // namespace paxoscope::ui
