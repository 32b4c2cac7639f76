#include "ui/views/timeline/spacetime/run_markers.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/run/mark_labels.h"
#include "engine/run/run.h"
#include "ui/kit/draw.h"
#include "ui/views/timeline/spacetime/event_columns.h"
#include "ui/views/timeline/spacetime/in_sight.h"
#include "ui/views/timeline/spacetime/label_placer.h"

namespace paxoscope::ui {
namespace {

/// Returns whether an action is a delivery, a timeout or a crash, which an arrow or a span shows.
bool is_implied_action(const Timeline& timeline, const MarkRecord& mark) {
  if (mark.event < timeline.origins.size() &&
      timeline.origins[static_cast<size_t>(mark.event)].message_id != 0)
    return true;
  const auto at_mark = [&](const auto& span) {
    return span.from_event == mark.event || (span.to_us >= 0 && span.to_event == mark.event);
  };
  return std::any_of(timeline.downs.begin(), timeline.downs.end(), at_mark) ||
         std::any_of(timeline.leaders.begin(), timeline.leaders.end(), at_mark);
}

/// Returns nothing for the kinds of mark that have no marker.
std::optional<RunMarker> marker_of(const Frame& frame, const MarkRecord& mark, bool renames) {
  RunMarker marker{.at = {mark.event, mark.time_us}, .server = mark.server, .scope = MarkerScope::run};
  switch (mark.kind) {
    case MarkKind::leader_change:  // The leader's bar shows it.
    case MarkKind::decided:        // There would be one for every entry.
      return std::nullopt;
    case MarkKind::action:
      marker.glyph = {GlyphShape::hollow_diamond, px(5), ink.text2};
      marker.is_action = true;
      if (is_implied_action(frame.timeline, mark)) marker.scope = MarkerScope::implied;
      break;
    case MarkKind::narration:
      marker.glyph = {GlyphShape::dot, px(3), ink.accent};
      marker.scope = MarkerScope::screen;
      marker.named_on_lane = false;  // A step's title could give away the answer to an open question.
      break;
    case MarkKind::violation:
      marker.glyph = {GlyphShape::diamond, px(5), ink.danger};
      marker.short_label = "Invariant violated";
      break;
    case MarkKind::stop_sign:
      marker.glyph = {GlyphShape::octagon, px(7), ink.danger};
      marker.scope = MarkerScope::server;
      marker.button_name = concat(server_name(frame.observation, mark.server), ": ", mark.label);
      break;
    case MarkKind::configuration:
      marker.glyph = {GlyphShape::dot, px(3), ink.text2};
      marker.server = 0;
      marker.always_shown = true;
      break;
  }
  const bool has_names = mark.kind == MarkKind::action || mark.kind == MarkKind::violation;
  marker.label = renames && has_names && frame.run != nullptr
                     ? mark_label(frame.run->simulation(), mark, frame.observation.names)
                     : mark.label;
  return marker;
}

SceneTarget marker_target(const RunMarker& marker, const std::string& when, SemanticRole role) {
  const bool forks = marker.branch != 0;
  return {
      .key = concat("marker ", marker.at.event, " ", marker.server, " ", marker.branch, " ", marker.label),
      .name = marker.button_name.empty() ? marker.label : marker.button_name,
      .value = "at " + when,
      .tooltip = marker.label,
      .press = forks ? SceneTarget::Press::show_branch : SceneTarget::Press::seek,
      .number = forks ? marker.branch : marker.at.event,
      .role = role};
}

}  // namespace

std::vector<RunMarker> run_markers(const Frame& frame, RunMoment first, RunMoment last, bool renames) {
  const Timeline& timeline = frame.timeline;
  std::vector<RunMarker> markers;
  const auto moment = [&](uint64_t event, TimeUs time_us) {
    return RunMoment{event_or_at(timeline, event, time_us), time_us};
  };
  const auto is_shown = [&](RunMoment at) {
    return at.event >= first.event && at.event <= last.event && at.time_us >= first.time_us &&
           at.time_us <= last.time_us;
  };
  const auto add = [&](RunMarker marker) {
    if (is_shown(marker.at)) markers.push_back(std::move(marker));
  };
  const auto add_marks = [&](bool urgent) {
    for (const MarkRecord& mark : marks_in(timeline, first.time_us, last.time_us)) {
      if (urgent != (mark.kind == MarkKind::violation || mark.kind == MarkKind::configuration)) continue;
      if (std::optional<RunMarker> marker = marker_of(frame, mark, renames)) add(std::move(*marker));
    }
  };

  add_marks(true);
  for (const DownSpan& down : timeline.downs) {
    const std::string name = server_name(frame.observation, down.server);
    if (!down.paused)
      add({.at = moment(down.from_event, down.from_us),
           .server = down.server,
           .glyph = {GlyphShape::cross, px(4), ink.danger},
           .label = name + " goes down",
           .named_on_lane = false});
    if (down.to_us >= 0)
      add({.at = moment(down.to_event, down.to_us),
           .server = down.server,
           .glyph = {GlyphShape::ring, px(4), ink.ok},
           .label = name + " is up again",
           .named_on_lane = false});
  }
  for (size_t i = 1; frame.run != nullptr && i < frame.run->branches().size(); ++i) {
    const Branches& branches = frame.run->branches();
    if (branches[i].parent != branches.current() || i == branches.current()) continue;
    add({.at = {branches[i].fork_event, branches[i].fork_us},
         .glyph = {GlyphShape::diamond, px(5), ink.accent},
         .label = "branch: " + branches[i].name,
         .scope = MarkerScope::screen,
         .always_shown = true,
         .branch = i});
  }
  add_marks(false);
  return markers;
}

void add_marker(Scene& scene, const RunMarker& marker, ImVec2 at, const std::string& when, float max_width,
                uint32_t group, bool pressable) {
  scene.markers.push_back({at, marker.glyph});
  const bool is_button = pressable && (marker.branch != 0 || !marker.button_name.empty());
  SceneTarget target = marker_target(marker, when, is_button ? SemanticRole::button : SemanticRole::text);
  const float reach = std::max(marker.glyph.radius, px(7));
  target.area = around(at, reach, reach);
  if (!pressable) target.press = SceneTarget::Press::nothing;
  scene.targets.push_back(target);

  target.key.clear();
  target.role = SemanticRole::text;
  for (const std::string* words : {&marker.label, &marker.short_label}) {
    if (!marker.named_on_lane || words->empty() || text_width(Font::regular, 12, *words) > max_width)
      continue;
    scene.labels.push_back({.chip = {.first = {*words, Font::regular, 12, marker.glyph.colour},
                                     .box = {.fill = with_alpha(ink.bg1, 0.85f), .radius = px(3)}},
                            .padding = px(3),
                            .height = px(14),
                            .places = places_around(at, reach + px(2)),
                            .slides = true,
                            .group = group,
                            .target = target});
  }
}

void add_header_marker(Scene& scene, const RunMarker& marker, float x, const Rect& header, float bottom,
                       const std::string& when) {
  const ImU32 colour = marker.glyph.colour;
  SceneLabel label{.chip = {.glyph = marker.glyph},
                   .padding = px(2),
                   .height = px(16),
                   .places = {{{x - marker.glyph.radius - px(2), header.middle().y}, kLeftMiddle}},
                   .bounds = header,
                   .group = scene.new_group(),
                   .stem = SceneLine{.to = {x, bottom}, .colour = with_alpha(colour, 0.4f)},
                   .target = marker_target(marker, when, SemanticRole::button)};
  if (marker.always_shown) {
    scene.spans.push_back(
        {{{x, header.max.y}, {x + px(1), bottom}}, {label.stem->colour}, SceneLayer::front});
    scene.targets.push_back(*label.target);
    scene.targets.back().area = around({x, header.middle().y}, px(7), px(8));
    label.stem.reset();
    label.target->key.clear();  // Screen readers get it once.
    label.target->role = SemanticRole::text;
  }
  // The label is tried in full, then shortened, and then the glyph alone.
  for (const std::string* words : {&marker.label, &marker.short_label}) {
    if (words->empty() || text_width(Font::regular, 11, *words) >= px(180)) continue;
    scene.labels.push_back(label);
    scene.labels.back().chip.first = {*words, Font::regular, 11, colour == ink.danger ? colour : ink.text2};
  }
  scene.labels.push_back(std::move(label));
}

}  // namespace paxoscope::ui
