#include "ui/views/timeline/timeline_parts.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "base/text.h"
#include "scenarios/run/run.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/event_columns.h"
#include "ui/views/timeline/in_sight.h"
#include "ui/views/timeline/lane_order.h"
#include "ui/views/timeline/markers.h"

namespace paxoscope::ui {
namespace {

constexpr float kCrown = 11;

void draw_span(Context& context, const Lanes& lanes, const LeaderSpan& span) {
  const TimeUs to = end_of(span.to_us, context.frame.timeline);
  if (!lanes.overlaps(span.from_us, to)) return;
  const EpochColours colours = lane_colours(context.frame, span.epoch);
  const float y = lanes.y_of(span.server), half = std::min(px(8), std::floor(lanes.pitch / 2 - px(1)));
  const float left = std::max(lanes.x_of(span.from_us), lanes.left - px(16));
  const float right = std::min(std::max(lanes.x_of(to), left + px(4)), lanes.right + px(16));
  const ImVec2 min{std::round(left), y - half}, max{std::round(right), y + half};
  const Item self = epoch_item(span.epoch, context.frame.timeline);
  const bool lit = context.selection.hovered == self;
  if (hovered({min, max})) context.selection.hovering = self;
  if (span.has_followers) {
    rounded_rect(canvas(), min, max, px(4), colours.fill, lit ? ink.text : colours.stroke, px(lit ? 2 : 1));
  } else {
    canvas().AddRectFilled(min, max, mix(ink.bg1, colours.fill, 0.5f), px(4));
    dashed_rect(canvas(), min, max, px(4), colours.stroke, line_width(1), px(3), px(3));
  }
}

void draw_down(const Context& context, const Lanes& lanes, const DownSpan& down) {
  const TimeUs to = end_of(down.to_us, context.frame.timeline);
  if (!lanes.overlaps(down.from_us, to)) return;
  const float y = lanes.y_of(down.server), half = std::min(px(8), std::floor(lanes.pitch / 2 - px(1)));
  const float left = lanes.x_of(down.from_us), right = std::max(lanes.x_of(to), left + px(2));
  const ImVec2 min{std::round(std::max(left, lanes.left - px(16))), y - half};
  const ImVec2 max{std::round(std::min(right, lanes.right + px(16))), y + half};
  canvas().AddRectFilled({min.x, min.y}, max, ink.bg0, px(3));
  dashed_rect(canvas(), min, max, px(3), ink.line2, line_width(1), px(2), px(3));
  const std::string name = server_name(context.frame.observation, down.server);
  const std::string words =
      down.paused ? name + " is paused" : name + (down.state_lost ? " is down, disk wiped" : " is down");
  const float width = text_width(Font::regular, 11, words);
  const float visible_left = std::max(min.x, lanes.left), visible_right = std::min(max.x, lanes.right);
  if (visible_right - visible_left > width + px(16)) {
    const float x = std::min(visible_left + px(24) + width, visible_right - px(6));
    text(canvas(), {x, y}, Align::right, Font::regular, 11, ink.text2, words);
  }
  context.semantics.add(concat("down ", name, " ", down.from_us), SemanticRole::text, words,
                        "from " + time_label(down.from_us), min, max);
}

/// The crash and the return lie above the messages.
void draw_down_ends(Context& context, const Lanes& lanes, const DownSpan& down) {
  const float y = lanes.y_of(down.server);
  const float left = lanes.x_of(down.from_us), right = lanes.x_of(end_of(down.to_us, context.frame.timeline));
  if (!down.paused) cross(canvas(), {left, y}, px(4), ink.danger, line_width(2));
  const Timeline& timeline = context.frame.timeline;
  const auto mark = [&](float x, uint64_t event, TimeUs time_us) {
    if (x >= lanes.left && x <= lanes.right) seek_on_click(context, around({x, y}, px(7), px(7)), event_or_at(timeline, event, time_us));
  };
  mark(left, down.from_event, down.from_us);
  if (down.to_us < 0) return;
  mark(right, down.to_event, down.to_us);
  canvas().AddCircleFilled({right, y}, px(4), ink.bg1);
  canvas().AddCircle({right, y}, px(3.5f), ink.ok, 0, line_width(1.5f));
}

void draw_cut_labels(Context& context, const Lanes& lanes, Places& places) {
  const auto& cuts = context.frame.timeline.cuts;
  const float middle = lanes.area.min.y + px(14);
  for (size_t i = 0; i < cuts.size(); ++i) {
    if (!lanes.overlaps(cuts[i].from_us, end_of(cuts[i].to_us, context.frame.timeline))) continue;
    const float left = std::max(lanes.x_of(cuts[i].from_us), lanes.left) + px(8);
    float room = lanes.right - left;
    if (i + 1 < cuts.size()) room = std::min(room, lanes.x_of(cuts[i + 1].from_us) - left - px(8));
    const std::string words = cuts[i].label;
    if (room < px(24)) continue;
    const float width = std::min(room, text_width(Font::regular, 11, words));
    context.semantics.add(concat("cut ", cuts[i].from_us), SemanticRole::text, words,
                          "from " + time_label(cuts[i].from_us), {left, lanes.area.min.y},
                          {left + width, lanes.top});
    if (!places.take(left, left + width)) continue;
    elided_text({left, middle}, Font::regular, 11, ink.danger, words, room);
    seek_on_click(context, {{left - px(14), lanes.area.min.y}, {left + width, lanes.top}},
                  event_or_at(context.frame.timeline, cuts[i].from_event, cuts[i].from_us));
  }
}

ImU32 mark_colour(MarkKind kind) {
  if (kind == MarkKind::violation) return ink.danger;
  return kind == MarkKind::narration ? ink.accent : ink.text2;
}

void draw_mark_shape(const MarkRecord& mark, ImVec2 at) {
  const float r = px(5);
  const ImU32 colour = mark_colour(mark.kind);
  const ImVec2 diamond[] = {{at.x, at.y - r}, {at.x + r, at.y}, {at.x, at.y + r}, {at.x - r, at.y}};
  if (mark.kind == MarkKind::narration) {
    canvas().AddCircleFilled(at, px(3), colour);
  } else if (mark.kind == MarkKind::violation) {
    canvas().AddConvexPolyFilled(diamond, 4, colour);
  } else {
    canvas().AddPolyline(diamond, 4, colour, ImDrawFlags_Closed, line_width(1.5f));
  }
}

/// Marks on the axis; pressing one goes to its event.
void draw_marks(Context& context, const Lanes& lanes, Places& places) {
  const float middle = lanes.area.min.y + px(14);
  const Timeline& timeline = context.frame.timeline;
  for (const MarkRecord& mark : marks_in(timeline, lanes.from_us, lanes.to_us)) {
    if (mark.kind != MarkKind::action && mark.kind != MarkKind::narration && mark.kind != MarkKind::violation)
      continue;
    const float x = lanes.x_of(mark.time_us);
    if (x < lanes.left || x > lanes.right || !places.take(x - px(6), x + px(6))) continue;
    draw_mark_shape(mark, {x, middle});
    const Rect spot{{x - px(6), middle - px(10)}, {x + px(6), middle + px(10)}};
    if (hovered(spot)) tooltip(mark.label);
    hairline(canvas(), {x, lanes.top}, {x, lanes.bottom}, with_alpha(mark_colour(mark.kind), 0.3f));
    const float width = text_width(Font::regular, 11, mark.label);
    if (width < px(180) && x + px(12) + width < lanes.right && places.take(x + px(6), x + px(14) + width)) {
      text({x + px(10), middle}, Font::regular, 11,
           mark.kind == MarkKind::violation ? ink.danger : ink.text2, mark.label);
      seek_on_click(context, {{spot.max.x, spot.min.y}, {x + px(10) + width, spot.max.y}}, mark.event);
    }
    if (hot_area(context, concat("mark ", &mark - timeline.marks.data() + 1), spot, mark.label,
                 "at " + time_label(mark.time_us)))
      ask(context, cmd::SeekEvent{mark.event});
  }
}

/// Where other branches leave the present one; pressing one shows it.
void draw_forks(Context& context, const Lanes& lanes, Places& places) {
  if (context.frame.run == nullptr) return;
  const float middle = lanes.area.min.y + px(14);
  for (size_t i = 1; i < context.frame.run->branches().size(); ++i) {
    const Branch& branch = context.frame.run->branches()[i];
    const float x = lanes.x_of(branch.fork_us);
    if (branch.parent != context.frame.run->branches().current() || i == context.frame.run->branches().current() || x < lanes.left || x > lanes.right) continue;
    hairline(canvas(), {x, lanes.top}, {x, lanes.bottom}, with_alpha(ink.accent, 0.5f));
    const std::string words = "branch: " + branch.name;
    const float width = text_width(Font::regular, 11, words);
    if (!places.take(x - px(6), x + px(6))) continue;
    const float r = px(5);
    const ImVec2 diamond[] = {{x, middle - r}, {x + r, middle}, {x, middle + r}, {x - r, middle}};
    canvas().AddConvexPolyFilled(diamond, 4, ink.accent);
    const bool room = x + px(14) + width < lanes.right && places.take(x + px(6), x + px(14) + width);
    if (room) text({x + px(10), middle}, Font::regular, 11, ink.text, words);
    const Rect spot{{x - px(6), middle - px(10)}, {x + (room ? px(14) + width : px(6)), middle + px(10)}};
    if (hovered(spot)) tooltip(words);
    if (hot_area(context, concat("fork ", i), spot, words, "at " + time_label(branch.fork_us)))
      ask(context, cmd::GoToBranch{i});
  }
}

/// A dotted line where a configuration starts; left of it what ended the last one.
void draw_starts(Context& context, const Lanes& lanes, Places& places) {
  const float middle = lanes.area.min.y + px(14);
  // Memberships take effect as soon as they are in the log; only stop-signs end something first.
  const Stretch<MarkRecord> marks = marks_in(context.frame.timeline, lanes.from_us, lanes.to_us);
  const bool sealed = std::any_of(marks.begin(), marks.end(), [](const MarkRecord& m) { return m.kind == MarkKind::stop_sign; });
  for (const MarkRecord& mark : marks) {
    const float x = std::floor(lanes.x_of(mark.time_us)) + 0.5f;
    if (mark.kind != MarkKind::configuration || x < lanes.left || x > lanes.right) continue;
    dashed_line(canvas(), {x, lanes.area.min.y + px(6)}, {x, lanes.bottom}, ink.text2, line_width(1), px(2), px(3));
    constexpr std::string_view kBefore = "stop-sign decided";
    const float before = text_width(Font::regular, 11, kBefore), after = text_width(Font::regular, 11, mark.label);
    if (places.take(x - px(4), x + px(14) + after))
      text({x + px(10), middle}, Font::regular, 11, ink.text2, mark.label);
    if (sealed && x - px(14) - before > lanes.left && places.take(x - px(14) - before, x - px(4)))
      text(canvas(), {x - px(10), middle}, Align::right, Font::regular, 11, ink.text2, kBefore);
    const Rect spot{{x - px(8), lanes.area.min.y}, {x + px(14) + after, lanes.top}};
    if (hot_area(context, "start " + mark.label, spot, mark.label, "at " + time_label(mark.time_us)))
      ask(context, cmd::SeekEvent{mark.event});
  }
}

std::string tick_label(TimeUs time, TimeUs distance) {
  const int digits = distance >= 100'000 ? 1 : distance >= 10'000 ? 2 : distance >= 1000 ? 3 : distance >= 100 ? 4 : distance >= 10 ? 5 : 6;
  char buffer[32];
  std::snprintf(buffer, sizeof buffer, "%.*f s", digits, static_cast<double>(time) / 1e6);
  return buffer;
}

float pill_width(const Frame& frame) {
  return std::ceil(text_width(Font::mono, 12, time_label(frame.shown_us))) + px(14);
}

TimeUs axis_distance(const Lanes& lanes) {
  return tick_distance(static_cast<TimeUs>(px(96) / lanes.pixels_per_us()));
}

}  // namespace

void draw_grid(const Lanes& lanes) {
  const TimeUs distance = axis_distance(lanes);
  for (TimeUs tick = (lanes.from_us + distance - 1) / distance * distance; tick <= lanes.to_us;
       tick += distance) {
    if (lanes.folds(tick)) continue;
    const float x = std::round(lanes.x_of(tick));
    hairline(canvas(), {x, lanes.top}, {x, lanes.bottom}, with_alpha(ink.line, 0.8f));
  }
}

void draw_bands(Context& context, const Lanes& lanes) {
  for (const CutSpan& cut : context.frame.timeline.cuts) {
    const TimeUs to = end_of(cut.to_us, context.frame.timeline);
    if (!lanes.overlaps(cut.from_us, to)) continue;
    const float left = std::max(lanes.x_of(cut.from_us), lanes.left - 1),
                right = std::min(lanes.x_of(to), lanes.right);
    canvas().AddRectFilled({left, lanes.top}, {right, lanes.bottom}, with_alpha(ink.danger, 0.08f));
    const float edge = std::floor(lanes.x_of(cut.from_us)) + 0.5f * px(1);
    dashed_line(canvas(), {edge, lanes.area.min.y + px(8)}, {edge, lanes.bottom}, with_alpha(ink.danger, 0.8f),
                px(1), px(2), px(3));
  }
}

namespace {

/// Whether a server is down, and says so on its lane, somewhere between two places of the timeline.
bool is_down_between(const Lanes& lanes, const Timeline& timeline, ServerId id, float left, float right) {
  return std::any_of(timeline.downs.begin(), timeline.downs.end(), [&](const DownSpan& down) {
    return down.server == id && lanes.x_of(down.from_us) < right && lanes.x_of(end_of(down.to_us, timeline)) > left;
  });
}

/// Returns the last event at or before `time_us`.
uint64_t last_event_at(const Timeline& timeline, TimeUs time_us) { return std::max<uint64_t>(event_or_at(timeline, 0, time_us + 1), 1) - 1; }

/// The line under a lane: solid while the server is a member, dotted while it is in no configuration. Its
/// words are drawn later, above the messages.
void draw_lane_ground(Context& context, const Lanes& lanes, ServerId id, bool words_only) {
  const float y = lanes.y_of(id);
  float from = lanes.left;
  Membership now = Membership::member;
  const auto piece = [&](float to) {
    to = std::min(to, lanes.right);
    if (to <= from) return;
    const bool outside = now == Membership::spare || now == Membership::retired;
    if (outside && !words_only) {
      dashed_line(canvas(), {from, y + 0.5f}, {to, y + 0.5f}, ink.line2, line_width(1), px(2), px(4));
    } else if (outside) {
      const std::string words = now == Membership::retired ? "retired" : server_name(context.frame.observation, id) + " is a spare";
      const float width = text_width(Font::regular, 11, words);
      if (to - from > width + px(40) && !is_down_between(lanes, context.frame.timeline, id, from, from + px(40) + width))
        text({from + px(16), y - px(now == Membership::retired ? 0 : 9)}, Font::regular, 11, ink.text2, words);
    } else if (!words_only) {
      hairline(canvas(), {from, y}, {to, y}, ink.line2);
    }
    from = to;
  };
  for (const LaneChange& change : context.frame.timeline.changes) {
    if (change.server != id || change.kind != LaneKind::membership) continue;
    const float x = lanes.x_of(change.from_us);
    piece(x);
    now = change.membership;
    if (!words_only || now != Membership::joining || x < lanes.left || x > lanes.right) continue;
    canvas().AddCircleFilled({x, y}, px(4), ink.bg1);
    canvas().AddCircle({x, y}, px(3.5f), ink.ok, 0, line_width(1.5f));
    seek_on_click(context, around({x, y}, px(7), px(7)), last_event_at(context.frame.timeline, change.from_us));
    context.semantics.add(concat("joins ", id, " ", change.from_us), SemanticRole::text,
                          concat(server_name(context.frame.observation, id), " joins configuration ", change.epoch.configuration),
                          "at " + time_label(change.from_us), {x - px(6), y - px(6)}, {x + px(6), y + px(6)});
  }
  piece(lanes.right);
}

}  // namespace

void draw_lane_lines(Context& context, const Lanes& lanes) {
  const Timeline& timeline = context.frame.timeline;
  const float now = std::min(lanes.x_of(timeline.last_time_us), lanes.right);
  for (ServerId id : lanes.servers) {
    const float y = lanes.y_of(id);
    draw_lane_ground(context, lanes, id, false);
    float from = lanes.left;
    Epoch epoch;
    const auto piece = [&](float to) {
      if (epoch && to > from && from < lanes.right) {
        const float half = std::round(line_width(1));
        canvas().AddRectFilled({from, y - half}, {std::min(to, lanes.right), y + half},
                               with_alpha(lane_colours(context.frame, epoch).stroke, 0.75f));
      }
      from = std::max(from, to);
    };
    for (const EpochChange& change : timeline.lanes) {
      if (change.server != id) continue;
      piece(lanes.x_of(change.from_us));
      epoch = change.epoch;
    }
    piece(now);
  }
  for (const DownSpan& down : timeline.downs) draw_down(context, lanes, down);
}

void draw_spans(Context& context, const Lanes& lanes) {
  for (const LeaderSpan& span : context.frame.timeline.leaders) draw_span(context, lanes, span);
  for (const DownSpan& down : context.frame.timeline.downs) draw_down_ends(context, lanes, down);
}

void draw_stop_signs(Context& context, const Lanes& lanes) {
  for (ServerId id : lanes.servers) draw_lane_ground(context, lanes, id, true);
  for (const MarkRecord& mark : marks_in(context.frame.timeline, lanes.from_us, lanes.to_us)) {
    if (mark.kind != MarkKind::stop_sign) continue;
    const ImVec2 at{lanes.x_of(mark.time_us), lanes.y_of(mark.server)};
    if (at.x < lanes.left || at.x > lanes.right) continue;
    const float r = std::min(px(8), lanes.pitch / 2 - px(1));
    octagon(canvas(), at, r, mix(ink.bg1, ink.danger, 0.3f), ink.danger, line_width(1.5f));
    const Rect spot{{at.x - r, at.y - r}, {at.x + r, at.y + r}};
    const std::string label = concat(server_name(context.frame.observation, mark.server), ": ", mark.label);
    if (hovered(spot)) tooltip(label);
    if (hot_area(context, concat("stop-sign ", mark.event, server_name(context.frame.observation, mark.server)), spot, label,
                 "at " + time_label(mark.time_us)))
      ask(context, cmd::SeekEvent{mark.event});
  }
}

void draw_span_labels(Context& context, const Lanes& lanes) {
  for (const LeaderSpan& span : context.frame.timeline.leaders) {
    const TimeUs to = end_of(span.to_us, context.frame.timeline);
    if (!lanes.overlaps(span.from_us, to)) continue;
    const std::string label = epoch_name(context.frame.observation, span.epoch);
    const float crown_room = span.has_followers ? px(kCrown + 4.5f) : 0;  // a candidate has none
    const float y = lanes.y_of(span.server),
                width = crown_room + px(5.5f) + text_width(Font::mono, 11, label);
    float left = std::max(lanes.x_of(span.from_us), lanes.left) + px(7);
    const float right = std::min(lanes.x_of(to), lanes.right);
    // The label stays readable beside the playhead.
    const float playhead = lanes.x_of(context.frame.shown_us);
    if (playhead > left - px(4) && playhead < left + width && right - playhead > width + px(20))
      left = playhead + px(15);
    const std::string words = concat(span.has_followers ? "Leader " : "Candidate ", server_name(context.frame.observation, span.server),
                                     ", ", context.frame.observation.words.epoch, " ", label);
    context.semantics.add((span.has_followers ? "span " : "candidacy ") + std::to_string(span.server) + " " + label, SemanticRole::text, words,
                          "from " + time_label(span.from_us), {left, y - px(8)}, {right, y + px(8)});
    if (right - left < px(kCrown + 2)) continue;
    if (span.from_us >= lanes.from_us)
      seek_on_click(context, {{left - px(7), y - px(8)}, {left + px(kCrown), y + px(8)}},
                    event_or_at(context.frame.timeline, std::max(span.from_event, span.elected_event), span.from_us));
    if (span.has_followers) crown(canvas(), {left + px(5.5f), y}, px(kCrown), ink.text, true);
    if (right - left > width)
      text({left + crown_room, y}, Font::mono, 11, ink.text, label);
  }
}

void keep_off_playhead(const Frame& frame, const Lanes& lanes, Places& places) {
  const float playhead = lanes.x_of(frame.shown_us), half_pill = pill_width(frame) / 2;
  if (playhead <= lanes.left - px(1) || playhead >= lanes.right + px(1)) return;
  const float middle = std::clamp(playhead, lanes.area.min.x + half_pill, lanes.area.max.x - half_pill);
  places.take(middle - half_pill - px(4), middle + half_pill + px(4));
}

void draw_ticks(const Lanes& lanes, Places& places) {
  const TimeUs distance = axis_distance(lanes);
  for (TimeUs tick = (lanes.from_us + distance - 1) / distance * distance; tick <= lanes.to_us;
       tick += distance) {
    if (lanes.folds(tick)) continue;
    const float x = std::round(lanes.x_of(tick));
    const std::string label = tick_label(tick, distance);
    const float half = text_width(Font::mono, 11, label) / 2;
    if (x + half > lanes.area.max.x || !places.take(x - half - px(6), x + half + px(6))) continue;
    text(canvas(), {x, lanes.area.min.y + px(14)}, Align::centre, Font::mono, 11, ink.text3, label);
  }
}

void draw_axis(Context& context, const Lanes& lanes) {
  Places places;
  keep_off_playhead(context.frame, lanes, places);
  draw_starts(context, lanes, places);
  draw_cut_labels(context, lanes, places);
  draw_forks(context, lanes, places);
  draw_marks(context, lanes, places);
  draw_ticks(lanes, places);
}

void draw_playhead(Context& context, const Lanes& lanes) {
  const float x = std::round(lanes.x_of(context.frame.shown_us));
  if (x < lanes.left - px(1) || x > lanes.right + px(1)) return;
  const float top = lanes.area.min.y + px(4), half = std::round(pill_width(context.frame) / 2);
  const float middle = std::clamp(x, lanes.area.min.x + half, lanes.area.max.x - half);
  const float thick = std::round(line_width(1));
  canvas().AddRectFilled({x - thick, top + px(16)}, {x + thick, lanes.bottom}, ink.accent);
  canvas().AddRectFilled({middle - half, top}, {middle + half, top + px(20)}, ink.accent, px(4));
  canvas().AddTriangleFilled({x - px(5), top + px(19)}, {x + px(5), top + px(19)}, {x, top + px(25)},
                             ink.accent);
  text(canvas(), {middle, top + px(10)}, Align::centre, Font::mono, 12, ink.on_accent,
       time_label(context.frame.shown_us));
}

}  // namespace paxoscope::ui
