#include "ui/views/cluster/ring_layout.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

namespace paxoscope::ui {
namespace {

constexpr float kFullTurn = 2 * std::numbers::pi_v<float>;
/// Multiples of a disc's radius: its outermost ring, and the distance at which its label begins.
constexpr float kRingClearance = 1.5f;
constexpr float kLabelDistance = 1.64f;

/// Returns the radius of the discs in CSS pixels, for an area whose shorter side is `size`.
float disc_radius(size_t count, float size) {
  const float crowded = 20 - 0.75f * (static_cast<float>(count) - kCrowdedRing);
  const float usual = count <= 5 ? 28 : count < kCrowdedRing ? 24 : crowded;
  const float factor = size < 420 ? size / 420 : std::clamp(size / 520, 1.0f, 1.3f);
  return std::max(std::round(usual * factor), 12.0f);
}

/// One way to fit the ring and its labels into the area.
struct RingAttempt {
  FactsLevel level = FactsLevel::two;
  ImVec2 label = {};        ///< The smallest acceptable label, in CSS pixels.
  float ring_share = 1;     ///< The ring's radius as a share of the largest that fits.
  bool room_below = false;  ///< Leaves room for labels under the lowest servers.
  bool radial = false;      ///< Labels lie straight outward from the ring's centre.
  float retreat = 0;        ///< The share of the corner's width or height that the ring gives up.
};

class RingPlacer {
 public:
  RingPlacer(const Rect& area, const std::vector<ServerId>& servers, float scale, float title,
             const Rect& corner, const RingAttempt& attempt)
      : field_{{area.min.x + 2 * scale, area.min.y + title * scale},
               {area.max.x - 2 * scale, area.max.y - 2 * scale}},
        corner_(corner),
        scale_(scale),
        attempt_(attempt) {
    layout_.ring = kRingClearance;
    layout_.crowns_above = false;
    layout_.level = attempt.level;
    layout_.crowded = servers.size() >= kCrowdedRing;
    layout_.radius = disc_radius(servers.size(), std::min(area.width(), area.height()) / scale) * scale;
    place_servers(servers);
  }

  bool clears_corner() const {
    const auto is_clear = [&](const NodePlace& node) {
      return distance(node.centre, corner_) >= layout_.radius * 1.9f;
    };
    return corner_.width() <= 0 || std::all_of(layout_.nodes.begin(), layout_.nodes.end(), is_clear);
  }

  /// Returns whether every server has found room for its label.
  bool place_labels() {
    if (attempt_.level == FactsLevel::none) return true;
    for (size_t i = 0; i < layout_.nodes.size(); ++i)
      if (!place_label(i)) return false;
    widen_labels();
    return true;
  }

  StageLayout& layout() { return layout_; }

 private:
  /// Returns the direction from the ring's centre to a server.
  static ImVec2 outward(size_t position, size_t count) {
    const float angle = kFullTurn * static_cast<float>(position) / static_cast<float>(count);
    return {2 * position == count ? 0 : std::sin(angle), -std::cos(angle)};
  }

  /// Rounds to whole CSS pixels, so that the ring is the same at every scale.
  float snap(float value) const { return std::round(std::round(value / scale_) * scale_); }

  /// The ring retreats from the corner along the field's longer side.
  Rect ring_room() const {
    Rect room = field_;
    if (field_.width() - corner_.width() > field_.height() - corner_.height())
      room.max.x -= corner_.width() * attempt_.retreat;
    else
      room.min.y += corner_.height() * attempt_.retreat;
    return room;
  }

  void place_servers(const std::vector<ServerId>& servers) {
    const size_t count = servers.size();
    const float disc = layout_.radius;
    ImVec2 extent{0.5f, -1};  // How far the ring reaches to the right and down, for a radius of 1.
    for (size_t i = 0; i < count; ++i)
      extent = {std::max(extent.x, outward(i, count).x), std::max(extent.y, outward(i, count).y)};
    const float gap = disc * kLabelDistance;
    const ImVec2 label{attempt_.label.x * scale_, attempt_.label.y * scale_};
    const float side = attempt_.radial ? gap + label.x : disc * 2.2f;
    const float above = attempt_.radial ? gap + label.y : disc * 1.56f;
    const float below = attempt_.radial || attempt_.room_below ? gap + label.y + 2 * scale_ : disc * 2.0f;
    const Rect room = ring_room();
    const float height = std::max(room.height() - above - below, 0.0f);
    const float depth = 1 + extent.y;
    const float widest = std::max(room.width() / 2 - side, 0.0f) / extent.x;
    const float ring = count < 2 ? 0 : std::min(widest, height / depth) * attempt_.ring_share;
    const ImVec2 centre{room.middle().x, room.min.y + above + ring + (height - ring * depth) / 2};
    for (size_t i = 0; i < count; ++i) {
      const ImVec2 at = along(centre, outward(i, count), ring);
      layout_.nodes.push_back({.id = servers[i], .centre = {snap(at.x), snap(at.y)}});
    }
    if (count > 1)
      layout_.radius = std::min(disc, distance(layout_.nodes[0].centre, layout_.nodes[1].centre) / 2.7f);
  }

  /// The top server's label makes way for its link to the corner, unless the next label would be too near.
  ImVec2 label_direction(size_t position) const {
    return position == 0 && corner_.width() > 0 && layout_.nodes.size() <= 5
               ? ImVec2{-0.01f, -1}
               : outward(position, layout_.nodes.size());
  }

  /// A label lies above a server in the upper half and beside one in the lower half, if it fits there.
  bool place_label(size_t position) {
    const ImVec2 out = outward(position, layout_.nodes.size());
    const FactsSide beside = label_direction(position).x >= 0 ? FactsSide::right : FactsSide::left;
    const FactsSide vertical = out.y < -0.1f ? FactsSide::above : FactsSide::below;
    if (attempt_.radial) return place_radially(position, std::fabs(out.x) > 0.5f ? beside : vertical);
    const bool above_first = vertical == FactsSide::above && position != 0;
    const std::array sides{above_first ? vertical : beside, above_first ? beside : vertical,
                           FactsSide::below};
    return std::any_of(sides.begin(), sides.end(),
                       [&](FactsSide side) { return place_on_side(position, side); });
  }

  /// Tries the usual place on one side of a server, and then places that are shifted away from the ring.
  bool place_on_side(size_t position, FactsSide side) {
    const ImVec2 out = label_direction(position);
    const ImVec2 away{std::copysign(scale_, out.x), std::copysign(scale_, out.y)};
    const ImVec2 server = layout_.nodes[position].centre;
    const float gap = layout_.radius * kLabelDistance;
    const bool beside = side == FactsSide::left || side == FactsSide::right;
    for (const float shift : {0.0f, 8.0f, 16.0f, 24.0f, 32.0f}) {
      const ImVec2 middle =
          beside ? ImVec2{server.x + std::copysign(gap + half_label().x, away.x),
                          server.y + away.y * (8 + shift / 2)}
                 : ImVec2{server.x + away.x * shift,
                          server.y + (side == FactsSide::above ? -1 : 1) * (gap + half_label().y)};
      if (try_label(position, side, middle)) return true;
    }
    return false;
  }

  bool place_radially(size_t position, FactsSide side) {
    const ImVec2 out = outward(position, layout_.nodes.size());
    const float to_edge = half_label().x * std::fabs(out.x) + half_label().y * std::fabs(out.y);
    return try_label(position, side,
                     along(layout_.nodes[position].centre, out, layout_.radius * kLabelDistance + to_edge));
  }

  ImVec2 half_label() const { return {attempt_.label.x * scale_ / 2, attempt_.label.y * scale_ / 2}; }

  /// Moves a label into the field, and takes that place if it is free.
  bool try_label(size_t position, FactsSide side, ImVec2 middle) {
    const ImVec2 half = half_label();
    const auto within = [](float value, float low, float high) {
      return std::max(std::min(std::round(value), std::floor(high)), std::ceil(low));
    };
    const ImVec2 corner{within(middle.x - half.x, field_.min.x, field_.max.x - 2 * half.x),
                        within(middle.y - half.y, field_.min.y, field_.max.y - 2 * half.y)};
    const Rect rect{corner, along(corner, half, 2)};
    if (!is_free(position, rect)) return false;
    layout_.nodes[position].facts = rect;
    layout_.nodes[position].side = side;
    return true;
  }

  /// `gap` is the least distance from other labels, in CSS pixels.
  bool is_free(size_t position, const Rect& rect, float gap = 2) const {
    if (!inside(rect, field_) || (corner_.width() > 0 && overlap(rect, grown(corner_, 4 * scale_))))
      return false;
    const std::vector<NodePlace>& nodes = layout_.nodes;
    for (size_t i = 0; i < nodes.size(); ++i) {
      if (distance(nodes[i].centre, rect) < layout_.radius * kRingClearance) return false;
      if (i != position && nodes[i].facts.width() > 0 && overlap(grown(rect, gap * scale_), nodes[i].facts))
        return false;
      // A radial label lies outside the ring, where no link runs.
      for (size_t j = 0; j < i && !attempt_.radial; ++j)
        if (touches(nodes[i].centre, nodes[j].centre, grown(rect, 2 * scale_))) return false;
    }
    return true;
  }

  /// Shares the remaining room among the labels, so that long roles and chips fit where possible.
  void widen_labels() {
    const float step = 4 * scale_;
    const float max_width = (attempt_.radial ? 44 : 124) * scale_;
    for (bool widened = true; widened;) {
      widened = false;
      for (size_t i = 0; i < layout_.nodes.size(); ++i) {
        Rect& label = layout_.nodes[i].facts;
        for (const bool left : {true, false}) {
          Rect wider = label;
          (left ? wider.min.x : wider.max.x) += left ? -step : step;
          const FactsSide towards_server = left ? FactsSide::right : FactsSide::left;
          if (layout_.nodes[i].side == towards_server || wider.width() > max_width ||
              !is_free(i, wider, attempt_.radial ? 2 : 10))
            continue;
          label = wider;
          widened = true;
        }
      }
    }
  }

  const Rect field_;
  const Rect corner_;
  const float scale_;
  const RingAttempt attempt_;
  StageLayout layout_;
};

/// Returns the attempts from the best to the last resort, which has no labels and always succeeds.
std::vector<RingAttempt> ring_attempts(size_t count) {
  std::vector<RingAttempt> attempts;
  const auto add_sizes = [&](FactsLevel level, ImVec2 label) {
    for (const float share : {1.0f, 0.96f, 0.92f, 0.88f, 0.84f})
      for (const bool room_below : {false, true}) attempts.push_back({level, label, share, room_below});
  };
  if (count < kCrowdedRing) {
    add_sizes(FactsLevel::two, {68, kStatusLabelHeight});
    add_sizes(FactsLevel::one, {56, kStatusChipHeight});
  }
  attempts.push_back({.level = FactsLevel::one, .label = {34, 18}, .radial = true});
  attempts.push_back({.level = FactsLevel::one, .label = {26, 18}, .radial = true});
  attempts.push_back({.level = FactsLevel::none});
  return attempts;
}

}  // namespace

StageLayout lay_out_ring(const Rect& area, const std::vector<ServerId>& servers, float scale, float title,
                         const Rect& corner) {
  const int retreats = corner.width() > 0 ? 4 : 0;
  for (RingAttempt attempt : ring_attempts(servers.size())) {
    for (int step = 0; step <= retreats; ++step) {
      attempt.retreat = static_cast<float>(step) / 4;
      RingPlacer placer(area, servers, scale, title, corner, attempt);
      const bool last_resort = attempt.level == FactsLevel::none && step == retreats;
      if ((last_resort || placer.clears_corner()) && placer.place_labels()) return std::move(placer.layout());
    }
  }
  return {};
}

}  // namespace paxoscope::ui
