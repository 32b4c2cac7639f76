#include "ui/views/timeline/spacetime/run_scene.h"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/kit/draw.h"
#include "ui/views/timeline/spacetime/label_placer.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

struct RunStretch {
  RunMoment from, to;
  bool open = false;  ///< It has not ended, so `to` is the newest event.
};

template <class Span>
RunStretch stretch_of(const Timeline& timeline, const Span& span) {
  const bool open = span.to_us < 0;
  return {{event_or_at(timeline, span.from_event, span.from_us), span.from_us},
          open ? RunMoment{timeline.last_event, timeline.last_time_us}
               : RunMoment{event_or_at(timeline, span.to_event, span.to_us), span.to_us},
          open};
}

/// Returns the stretch's two ends along the axis, or nothing if it is out of view. In event order, an open
/// one is at least `open_length` long, so that it can be named.
std::optional<std::pair<float, float>> stretch_ends(const RunAxis& axis, const RunStretch& stretch,
                                                    float open_length) {
  if (!axis.in_order(stretch.from, axis.last) || !axis.in_order(axis.first, stretch.to)) return std::nullopt;
  const float from = std::round(std::max(axis.along(stretch.from), axis.plane.start() - px(16)));
  const float to =
      std::max(axis.along(stretch.to), from + (stretch.open && !axis.by_time ? open_length : px(4)));
  return std::pair(from, std::round(std::min(to, axis.plane.end() + px(16))));
}

Rect part_within(const Rect& rect, const Rect& bounds) {
  return {{std::max(rect.min.x, bounds.min.x), std::max(rect.min.y, bounds.min.y)},
          {std::min(rect.max.x, bounds.max.x), std::min(rect.max.y, bounds.max.y)}};
}

/// Adds a label inside a span, or across it if time runs downwards. The caller fills in its chip.
SceneLabel& add_span_label(Scene& scene, const LanePlane& plane, const Rect& span, uint32_t group) {
  const Rect visible = part_within(span, plane.plot);
  SceneLabel& label = scene.labels.emplace_back();
  label.group = group;
  label.padding = px(plane.downwards ? 6 : 2);
  label.height = px(plane.downwards ? 16 : 11);
  label.slides = plane.downwards;
  if (!plane.downwards)
    label.bounds = Rect{{visible.min.x, plane.plot.min.y}, {visible.max.x, plane.plot.max.y}};
  const float from = plane.along_of(visible.min), length = plane.along_of(visible.max) - from;
  for (const float offset : {0.0f, 8.0f, 24.0f, 56.0f, 104.0f, 168.0f}) {
    if (offset > 0 && px(offset) >= length) break;
    label.places.push_back(plane.downwards
                               ? LabelPlace{{span.middle().x, from + px(offset)}, {0.5f, 0}}
                               : LabelPlace{{from + px(offset + 2), span.middle().y}, kLeftMiddle});
  }
  return label;
}

void add_lane_epochs(const Frame& frame, Scene& scene, const RunAxis& axis, ServerId id) {
  const Timeline& timeline = frame.timeline;
  RunMoment from;
  Epoch epoch;
  const auto add_until = [&](RunMoment to) {
    if (!epoch || !axis.in_order(from, axis.last) || !axis.in_order(axis.first, to)) return;
    scene.spans.push_back({axis.plane.band(std::max(axis.along(from), axis.plane.start()),
                                           std::min(axis.along(to), axis.plane.end()), axis.plane.across(id),
                                           std::round(line_width(1))),
                           {lane_colours(frame, epoch).stroke}});
  };
  for (const EpochChange& change : timeline.lanes) {
    if (change.server != id) continue;
    const RunMoment at{event_or_at(timeline, change.from_event, change.from_us), change.from_us};
    add_until(at);
    from = at;
    epoch = change.epoch;
  }
  add_until({timeline.last_event, timeline.last_time_us});
}

void add_outage(const Frame& frame, Scene& scene, const RunAxis& axis, const DownSpan& down) {
  const LanePlane& plane = axis.plane;
  const RunStretch stretch = stretch_of(frame.timeline, down);
  const auto ends = stretch_ends(axis, stretch, FLT_MAX);
  if (!ends) return;
  const Rect rect = plane.band(ends->first, ends->second, plane.across(down.server), plane.span_half());
  scene.spans.push_back({rect, {ink.bg0, ink.line2, px(3), line_width(1), px(3)}});
  const char* state = down.paused ? "paused" : "down";
  const std::string words = concat(server_name(frame.observation, down.server), " is ", state,
                                   down.state_lost ? ", disk wiped" : "");
  scene.targets.push_back({part_within(rect, plane.plot),
                           concat("down ", down.server, " ", stretch.from.event), words,
                           "from " + axis.words_for(stretch.from)});
  const uint32_t group = scene.new_group();
  for (const std::string& text : {words, std::string(state)}) {
    SceneLabel& label = add_span_label(scene, plane, rect, group);
    label.chip.first = {text, Font::regular, 11, ink.text2};
    if (plane.downwards) label.chip.box = {.fill = with_alpha(ink.bg1, 0.85f), .radius = px(3)};
    label.target = {.press = SceneTarget::Press::seek, .number = stretch.from.event};
  }
}

/// Adds a label for a leader's or candidate's bar in each length that might fit.
void add_bar_labels(const Frame& frame, Scene& scene, const RunAxis& axis, const Rect& bar,
                    const LeaderSpan& span, const std::string& role, bool leads,
                    std::optional<uint64_t> first_event) {
  const Observation& seen = frame.observation;
  const LanePlane& plane = axis.plane;
  if (!plane.downwards && bar.height() < px(10)) return;
  const EpochColours colours = lane_colours(frame, span.epoch);
  const bool crowned = leads && kind_of(seen).elects_leaders;
  const std::string number = epoch_name(seen, span.epoch);
  const std::string chip =
      span.epoch.is_term || span.epoch.owner == 0 ? epoch_chip_text(span.epoch, seen.words) : number;
  std::vector<std::string> texts = {chip};
  if (leads || !plane.downwards) texts.insert(texts.begin(), concat(role, ", ", chip));
  if (number != chip) texts.push_back(number);
  if (crowned) texts.emplace_back();
  const uint32_t group = scene.new_group();
  for (std::string& text : texts) {
    SceneLabel& label = add_span_label(scene, plane, bar, group);
    label.chip.first = {std::move(text), Font::regular, bar.height() < px(14) ? 11.0f : 12.0f, colours.text};
    if (crowned) label.chip.glyph = {GlyphShape::crown, px(11) / 2, colours.text};
    if (plane.downwards)
      label.chip.box = {leads ? colours.fill : colours.weak_fill, colours.stroke, px(4), line_width(1)};
    if (axis.by_time) label.layer = SceneLayer::top;
    if (first_event) label.target = {.press = SceneTarget::Press::seek, .number = *first_event};
  }
}

void add_leader_bar(const Context& context, Scene& scene, const RunAxis& axis, const LeaderSpan& span,
                    const RunStretch& stretch, bool leads) {
  const Frame& frame = context.frame;
  const Observation& seen = frame.observation;
  const LanePlane& plane = axis.plane;
  const auto ends = stretch_ends(axis, stretch, px(plane.downwards ? 4 : 120));
  if (!ends) return;
  const Rect bar = plane.band(ends->first, ends->second, plane.across(span.server), plane.span_half());
  const EpochColours colours = lane_colours(frame, span.epoch);
  const Item item = epoch_item(span.epoch, frame.timeline);
  const bool lit = leads && context.selection.hovered == item;
  scene.spans.push_back({bar,
                         {leads ? colours.fill : colours.weak_fill, lit ? ink.text : colours.stroke, px(4),
                          line_width(lit ? 2 : 1), leads ? 0 : px(3)},
                         SceneLayer::front});
  // Where nobody is elected, as in single-decree Paxos, a server that asks for promises is no candidate.
  const std::string role = leads || !kind_of(seen).elects_leaders ? capital(seen.words.leader) : "Candidate";
  const std::string name = concat(role, " ", server_name(seen, span.server), ", ", seen.words.epoch, " ",
                                  epoch_name(seen, span.epoch));
  scene.targets.push_back({.area = part_within(bar, plane.plot),
                           .key = concat("span ", stretch.from.event, " ", name),
                           .name = name,
                           .value = "from " + axis.words_for(stretch.from),
                           .item = item});
  const uint64_t first_event = leads ? std::max(stretch.from.event, span.elected_event) : stretch.from.event;
  add_bar_labels(frame, scene, axis, bar, span, role, leads,
                 axis.in_order(axis.first, stretch.from) ? std::optional(first_event) : std::nullopt);
}

}  // namespace

std::string RunAxis::words_for(RunMoment moment) const {
  return by_time ? time_label(moment.time_us) : concat("event ", moment.event);
}

RunAxis event_order_axis(const Timeline& timeline, LanePlane plane, const EventColumns& columns) {
  const auto moment = [&](uint64_t event, TimeUs otherwise) {
    return RunMoment{event,
                     event < timeline.event_times_us.size() ? timeline.event_times_us[event] : otherwise};
  };
  const float start = plane.start() + px(12);
  // An action may have a later time than the event before it, so the range ends where the next event is.
  return {std::move(plane),
          false,
          moment(columns.first(), 0),
          {columns.last(), moment(columns.last() + 1, INT64_MAX).time_us},
          [start, &columns](RunMoment at) { return start + columns.offset_of(at.event); }};
}

void add_run_background(const Frame& frame, Scene& scene, const RunAxis& axis) {
  for (const CutSpan& cut : frame.timeline.cuts)
    if (const auto ends = stretch_ends(axis, stretch_of(frame.timeline, cut), FLT_MAX))
      scene.spans.push_back({axis.plane.stripe(ends->first, ends->second),
                             {with_alpha(ink.danger, 0.08f)},
                             SceneLayer::ground});
  for (const ServerId id : axis.plane.lanes) add_lane_epochs(frame, scene, axis, id);
  for (const DownSpan& down : frame.timeline.downs) add_outage(frame, scene, axis, down);
}

void add_run_leaders(const Context& context, Scene& scene, const RunAxis& axis) {
  for (const LeaderSpan& span : context.frame.timeline.leaders) {
    RunStretch stretch = stretch_of(context.frame.timeline, span);
    // A candidacy that was won at the instant at which it began shares its record with the leadership.
    if (!axis.by_time && span.has_followers && span.elected_event > stretch.from.event) {
      const RunMoment elected{span.elected_event, span.from_us};
      add_leader_bar(context, scene, axis, span, {stretch.from, elected}, false);
      stretch.from = elected;
    }
    add_leader_bar(context, scene, axis, span, stretch, span.has_followers);
  }
}

void add_run_markers(Scene& scene, const RunAxis& axis, const std::vector<RunMarker>& markers,
                     bool on_slide) {
  const LanePlane& plane = axis.plane;
  LabelRoom header_room;  // Of thousands of markers, only those whose glyphs are apart need a label.
  const RunMarker* leading = nullptr;  // The first marker of `group`.
  uint32_t group = 0;
  for (const RunMarker& marker : markers) {
    const float along = std::round(axis.along(marker.at));
    if (axis.header && marker.scope != MarkerScope::server) {
      if (header_room.take(around({along, 0}, px(6), 1)) || marker.always_shown)
        add_header_marker(scene, marker, along, *axis.header, plane.plot.max.y, axis.words_for(marker.at));
      continue;
    }
    if (marker.scope == (on_slide ? MarkerScope::screen : MarkerScope::implied)) continue;
    const bool on_lane = lane_position(plane.lanes, marker.server) < plane.lanes.size() && marker.server != 0;
    const Rect line = plane.stripe(along, along + px(1));
    if (!on_lane || marker.glyph.shape == GlyphShape::diamond)
      scene.spans.push_back({line, {with_alpha(marker.glyph.colour, 0.5f)}});
    // A branch or a script's step begins at an action, so their markers stand at opposite edges.
    const ImVec2 edge = marker.scope == MarkerScope::screen ? ImVec2{line.max.x - px(9), line.max.y - px(9)}
                                                            : ImVec2{line.min.x + px(8), line.min.y + px(8)};
    const float across = on_lane ? plane.across(marker.server) : plane.downwards ? edge.x : edge.y;
    RunMarker shown = marker;
    // When several servers do the same in quick succession, one label is enough.
    if (leading == nullptr || leading->label != marker.label ||
        std::abs(along - axis.along(leading->at)) > px(220)) {
      leading = &marker;
      group = scene.new_group();
    }
    if (marker.scope == MarkerScope::implied) shown.glyph.shape = GlyphShape::none;
    add_marker(scene, shown, plane.point(along, across), axis.words_for(marker.at),
               on_slide ? FLT_MAX : px(220), group);
  }
}

void add_playhead(Scene& scene, const LanePlane& plane, float along, float across, const Rect& bounds,
                  std::string words) {
  const float half = std::round(line_width(1));
  Rect line = plane.stripe(along - half, along + half);
  line.min = plane.point(along - half, across);
  scene.spans.push_back({line, {with_alpha(ink.accent, 0.85f)}, SceneLayer::top});
  scene.labels.push_back(
      {.chip = {.first = {std::move(words), Font::mono, plane.downwards ? 11.0f : 12.0f, ink.on_accent},
                .box = {.fill = ink.accent, .radius = px(4)}},
       .padding = px(plane.downwards ? 4 : 6),
       .height = px(18),
       .places = {{plane.point(along, across)}},
       .bounds = bounds,
       .slides = true,
       .required = true,
       .layer = SceneLayer::top});
}

void add_future_veil(Scene& scene, const LanePlane& plane, float along) {
  scene.spans.push_back({plane.stripe(std::clamp(along, plane.start(), plane.end()), plane.end()),
                         {with_alpha(ink.bg1, 0.6f)},
                         SceneLayer::veil});
}

ImVec2 lane_contact(const Timeline& timeline, const RunAxis& axis, RunMoment at, ServerId server,
                    ServerId other) {
  const bool on_bar =
      std::any_of(timeline.leaders.rbegin(), timeline.leaders.rend(), [&](const LeaderSpan& span) {
        return span.server == server && axis.in_order({span.from_event, span.from_us}, at) &&
               (span.to_us < 0 || axis.in_order(at, {span.to_event, span.to_us}));
      });
  const float inset = on_bar ? axis.plane.span_half() : px(1), across = axis.plane.across(server);
  return axis.plane.point(axis.along(at),
                          axis.plane.across(other) > across ? across + inset : across - inset);
}

}  // namespace paxoscope::ui
