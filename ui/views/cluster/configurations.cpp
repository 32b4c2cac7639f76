#include "ui/views/cluster/configurations.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "base/text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

/// In CSS pixels: the height of a row of the key, and the room for its sample.
constexpr float kConfigurationKeyRow = 18;
constexpr float kKeySample = 24;

/// Returns the newest configuration, after the one before it unless only the learners differ.
std::vector<const ConfigurationView*> notable_configurations(const Observation& seen) {
  if (seen.configurations.empty()) return {};
  const ConfigurationView& newest = seen.configurations.back();
  if (seen.configurations.size() > 1) {
    const ConfigurationView& older = seen.configurations[seen.configurations.size() - 2];
    if (older.members != newest.members || older.learners == newest.learners) return {&older, &newest};
  }
  const auto is_member = [&](const ServerView& server) {
    return contains(set_of(newest.members), server.id);
  };
  if (std::all_of(seen.servers.begin(), seen.servers.end(), is_member)) return {};
  return {&newest};
}

/// Returns the outline at distance `margin` around `corners`, which lie clockwise on a circle.
Outline rounded_outline(const std::vector<ImVec2>& corners, float margin) {
  constexpr float kTurn = 2 * std::numbers::pi_v<float>;
  const auto normal_angle = [](ImVec2 from, ImVec2 to) { return std::atan2(from.x - to.x, to.y - from.y); };
  const size_t count = corners.size();
  Outline outline;
  for (size_t i = 0; i < count; ++i) {
    const float first = normal_angle(corners[(i + count - 1) % count], corners[i]);
    const float last = normal_angle(corners[i], corners[(i + 1) % count]);
    const float sweep = count == 1 ? kTurn * 31 / 32 : std::fmod(last - first + kTurn, kTurn);
    const int steps = std::max(1, static_cast<int>(std::ceil(sweep * 32 / kTurn)));
    for (int step = 0; step <= steps; ++step) {
      const float angle = first + sweep * static_cast<float>(step) / static_cast<float>(steps);
      outline.push_back(along(corners[i], {std::cos(angle), std::sin(angle)}, margin));
    }
  }
  return outline;
}

std::vector<Outline> member_outlines(const StageLayout& layout, ServerSet members, float margin) {
  std::vector<ImVec2> corners;
  for (const NodePlace& node : layout.nodes)
    if (contains(members, node.id)) corners.push_back(node.centre);
  // Away from the ring, the members are not the corners of a convex polygon.
  bool touches_outsider = layout.is_rearranged;
  for (const NodePlace& node : layout.nodes)
    for (size_t i = 0; i < corners.size() && !contains(members, node.id); ++i)
      touches_outsider |=
          distance(node.centre, corners[i], corners[(i + 1) % corners.size()]) < margin + layout.radius;
  if (!touches_outsider && !corners.empty()) return {rounded_outline(corners, margin)};
  std::vector<Outline> outlines;
  outlines.reserve(corners.size());
  for (const ImVec2 corner : corners) outlines.push_back(rounded_outline({corner}, margin));
  return outlines;
}

std::string configuration_name(const ConfigurationView& configuration) {
  return concat("config ", configuration.id);
}

/// Lays the key out with its top left corner at `corner`, or centred on it. Returns whether all rows are
/// free.
bool try_key(std::vector<ShownConfiguration>& shown, const StageLayout& layout, ImVec2 corner, bool centred) {
  float width = 0;
  for (const ShownConfiguration& one : shown)
    width = std::max(width, px(kKeySample) +
                                text_width(Font::semibold, 12, configuration_name(*one.configuration)) +
                                (one.state.empty() ? 0 : px(6) + text_width(Font::regular, 12, one.state)));
  if (centred) corner = {std::round(corner.x - width / 2), std::round(corner.y - px(kConfigurationKeyRow))};
  bool free = true;
  for (ShownConfiguration& one : shown) {
    one.key = {corner, {corner.x + width, corner.y + px(kConfigurationKeyRow)}};
    corner.y = one.key.max.y;
    for (const NodePlace& node : layout.nodes)
      free &= distance(node.centre, one.key) >= layout.radius * 1.7f &&
              (node.facts.width() <= 0 || !overlap(node.facts, one.key));
  }
  return free;
}

/// The key lies in the top left corner, with as much of each state as fits, or else in the ring's centre.
void place_key(std::vector<ShownConfiguration>& shown, const Observation& seen, const StageLayout& layout) {
  for (const bool centred : {false, true}) {
    const ImVec2 corner = centred ? layout.centre() : ImVec2{layout.field.min.x + px(16), layout.field.min.y};
    for (ShownConfiguration& one : shown) one.state = configuration_words(seen, *one.configuration);
    if (try_key(shown, layout, corner, centred)) return;
    for (ShownConfiguration& one : shown)
      if (one.configuration->joint && !one.configuration->sealed && !one.configuration->committed)
        one.state = "joint";
    if (try_key(shown, layout, corner, centred)) return;
    for (ShownConfiguration& one : shown) one.state.clear();
    if (try_key(shown, layout, corner, centred)) return;
  }
  for (ShownConfiguration& one : shown) one.key = {};
}

/// A configuration that has ended is grey and dashed.
void draw_outline(Outline outline, bool sealed) {
  const ImU32 tint = sealed ? with_alpha(ink.text2, 0.05f) : with_alpha(ink.accent, 0.08f);
  const auto count = static_cast<int>(outline.size());
  canvas().AddConvexPolyFilled(outline.data(), count, tint);
  if (!sealed) {
    canvas().AddPolyline(outline.data(), count, with_alpha(ink.accent, 0.7f), ImDrawFlags_Closed,
                         line_width(1.5f));
    return;
  }
  outline.push_back(outline.front());
  canvas().AddDashedPolyline(outline.data(), count + 1, with_alpha(ink.text2, 0.7f), line_width(1.5f), px(5),
                             px(4));
}

}  // namespace

std::vector<ShownConfiguration> place_configurations(const Observation& seen, const StageLayout& layout) {
  std::vector<ShownConfiguration> shown;
  if (layout.has_regions) return shown;
  const std::vector<const ConfigurationView*> notable = notable_configurations(seen);
  for (const ConfigurationView* configuration : notable) {
    // The older outline runs outside the newer one, so that both are visible around a shared member.
    const float margin = layout.radius * 1.33f + (configuration == notable.back() ? 0 : px(5));
    shown.push_back({configuration, member_outlines(layout, set_of(configuration->members), margin)});
  }
  place_key(shown, seen, layout);
  return shown;
}

void draw_configurations(const std::vector<ShownConfiguration>& shown) {
  const auto has_ended = [&](const ShownConfiguration& one) {
    return one.configuration->sealed || &one != &shown.back();
  };
  for (const ShownConfiguration& one : shown)
    for (const Outline& outline : one.outlines) draw_outline(outline, has_ended(one));
  for (const ShownConfiguration& one : shown) {
    if (one.key.width() <= 0) continue;
    const float y = one.key.middle().y;
    draw_outline(rounded_outline({{one.key.min.x + px(5), y}, {one.key.min.x + px(13), y}}, px(5)),
                 has_ended(one));
    float x = one.key.min.x + px(kKeySample);
    x += text({x, y}, Font::semibold, 12, ink.text, configuration_name(*one.configuration)) + px(6);
    text({x, y}, Font::regular, 12, ink.text2, one.state);
  }
}

void describe_configurations(Context& context, const std::vector<ShownConfiguration>& shown,
                             const Rect& area) {
  const Observation& seen = context.frame.observation;
  if (shown.empty() && seen.configurations.size() < 2) return;
  for (const ConfigurationView& configuration : seen.configurations) {
    std::string words = configuration_words(seen, configuration);
    if (configuration.sealed) words += concat(" at index ", configuration.sealed_length);
    words += ", members";
    for (const ServerId id : configuration.members) words += " " + server_name(context.frame.observation, id);
    if (!configuration.learners.empty()) words += ", learners";
    for (const ServerId id : configuration.learners)
      words += " " + server_name(context.frame.observation, id);
    Rect place = area;
    for (const ShownConfiguration& one : shown)
      if (one.configuration == &configuration && one.key.width() > 0) place = one.key;
    context.semantics.add(concat("configuration ", configuration.id), SemanticRole::text,
                          concat("Configuration ", configuration.id), words, place);
  }
}

}  // namespace paxoscope::ui
