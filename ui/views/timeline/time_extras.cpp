#include "ui/views/timeline/time_extras.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/timeline/spacetime/painter.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// Replaces a stretch of a lane's line, from `left` to `right`, if its server is in no configuration then.
void add_absence(const Frame& frame, Scene& scene, ServerId id, Membership membership, ImVec2 left,
                 float right) {
  if (right <= left.x || (membership != Membership::spare && membership != Membership::retired)) return;
  scene.spans.push_back({{{left.x, left.y - px(1)}, {right, left.y + px(2)}}, {ink.bg1}});
  scene.lines.push_back(
      {{left.x, left.y + 0.5f}, {right, left.y + 0.5f}, ink.line2, line_width(1), px(2), SceneLayer::lanes});
  const std::string words =
      membership == Membership::retired ? "retired" : server_name(frame.observation, id) + " is a spare";
  SceneLabel label{.chip = {{words, Font::regular, 11, ink.text2}},
                   .bounds = Rect{{left.x, scene.plot.min.y}, {right, scene.plot.max.y}}};
  for (const float offset : {16.0f, 64.0f, 128.0f})
    for (const float raise : {7.0f, 0.0f})
      label.places.push_back({{left.x + px(offset), left.y - px(raise)}, kLeftMiddle});
  scene.labels.push_back(std::move(label));
}

}  // namespace

void add_memberships(const Frame& frame, Scene& scene, const Lanes& lanes) {
  for (const ServerId id : lanes.servers) {
    ImVec2 from{lanes.left, lanes.y_of(id)};
    Membership membership = Membership::member;
    for (const LaneChange& change : frame.timeline.changes) {
      if (change.server != id || change.kind != LaneKind::membership) continue;
      const float x = lanes.x_of(change.from_us);
      add_absence(frame, scene, id, membership, from, std::min(x, lanes.right));
      from.x = std::max(from.x, x);
      membership = change.membership;
      if (membership != Membership::joining || !lanes.overlaps(change.from_us, change.from_us)) continue;
      const uint64_t last_event_then =
          std::max<uint64_t>(event_or_at(frame.timeline, 0, change.from_us + 1), 1) - 1;
      add_marker(scene,
                 {.at = {last_event_then, change.from_us},
                  .server = id,
                  .glyph = {GlyphShape::ring, px(4), ink.ok},
                  .label = concat(server_name(frame.observation, id), " joins configuration ",
                                  change.epoch.configuration),
                  .named_on_lane = false},
                 {x, from.y}, time_label(change.from_us), 0, scene.new_group());
    }
    add_absence(frame, scene, id, membership, from, lanes.right);
  }
}

void add_cut_labels(const Frame& frame, Scene& scene, const Lanes& lanes) {
  const std::vector<CutSpan>& cuts = frame.timeline.cuts;
  const Rect header = lanes.header();
  for (size_t i = 0; i < cuts.size(); ++i) {
    const CutSpan& cut = cuts[i];
    if (!lanes.overlaps(cut.from_us, end_of(cut.to_us, frame.timeline))) continue;
    const float edge = std::floor(lanes.x_of(cut.from_us)) + 0.5f * px(1),
                left = std::max(edge, lanes.left) + px(8);
    scene.lines.push_back(
        {{edge, header.max.y - px(4)}, {edge, lanes.bottom}, with_alpha(ink.danger, 0.8f), px(1), px(2)});
    const float room =
        std::min(lanes.right, i + 1 < cuts.size() ? lanes.x_of(cuts[i + 1].from_us) - px(8) : lanes.right) -
        left;
    if (room < px(24)) continue;
    const std::string words = shortened(Font::regular, 11, cut.label, room);
    scene.labels.push_back({.chip = {{words, Font::regular, 11, ink.danger}},
                            .places = {{{left, header.middle().y}, kLeftMiddle}},
                            .bounds = header});
    scene.targets.push_back(
        {{{left, header.min.y}, {left + text_width(Font::regular, 11, words), header.max.y}},
         concat("cut ", cut.from_us),
         cut.label,
         "from " + time_label(cut.from_us),
         cut.label,
         SceneTarget::Press::seek,
         event_or_at(frame.timeline, cut.from_event, cut.from_us)});
  }
}

void add_clock_skews(const Frame& frame, Scene& scene, const Lanes& lanes) {
  for (const ServerId id : lanes.servers) {
    const ServerView* server = server_of(frame.observation, id);
    if (server == nullptr || server->clock_offset_us == 0 || lanes.pitch < px(16)) continue;
    const std::string skew =
        concat(server->clock_offset_us > 0 ? "+" : "−", std::llabs(server->clock_offset_us) / 1000);
    scene.labels.push_back({.chip = {{skew, Font::mono, 11, ink.text3}},
                            .places = {{{lanes.area.min.x + px(38), lanes.y_of(id)}, kLeftMiddle},
                                       {{lanes.left, lanes.y_of(id) + px(11)}, kRightMiddle}},
                            .bounds = lanes.area,
                            .required = true,
                            .layer = SceneLayer::top});
  }
}

void draw_lit_futures(const Context& context, const Lanes& lanes) {
  const Frame& frame = context.frame;
  const std::vector<TimeUs>& times = frame.timeline.event_times_us;
  for (const FutureView& future : frame.observation.futures) {
    if (!context.selection.lit(proposal_item(future.attempt_id, future.made_event))) continue;
    const bool settled = future.settled_event != 0 && future.settled_event < times.size();
    const TimeUs end_us = settled ? times[future.settled_event] : frame.observation.time_us;
    if (!lanes.overlaps(end_us - future.age_us, end_us)) continue;
    const float y = lanes.y_of(future.server), half = std::min(px(11), lanes.pitch / 2);
    const float from = std::max(lanes.x_of(end_us - future.age_us), lanes.left), end = lanes.x_of(end_us);
    paint_box({{from, y - half}, {std::max(end, from + px(4)), y + half}}, {0, ink.accent, px(6), px(2)});
    draw_future_mark({end, y}, 8 * scale(), future.state, ink.bg1,
                     colours_of(future.epoch, frame.timeline).stroke);
  }
}

}  // namespace paxoscope::ui
