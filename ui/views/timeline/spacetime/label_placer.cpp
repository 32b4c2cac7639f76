#include "ui/views/timeline/spacetime/label_placer.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/draw.h"

namespace paxoscope::ui {
namespace {

class LabelPlacer {
 public:
  explicit LabelPlacer(const Scene& scene) : scene_(scene), is_group_placed_(scene.last_group + 1) {
    for (const SceneEvent& event : scene.events) room_.reserve(event.rect);
    for (const SceneMarker& marker : scene.markers)
      room_.reserve(around(marker.at, marker.glyph.radius, marker.glyph.radius));
    for (const SceneArrow& arrow : scene.arrows)
      if (arrow.end != SceneArrow::End::none) room_.reserve(arrow_end_area(arrow));
  }

  std::optional<Rect> place(const SceneLabel& label) {
    if (is_group_placed_[label.group]) return std::nullopt;
    const ImVec2 size{std::ceil(chip_content_width(label.chip)) + 2 * label.padding,
                      label.height > 0 ? label.height : px(label.chip.first.size)};
    std::optional<Rect> found = label.places.empty() ? on_arrow(label, size) : std::nullopt;
    for (size_t i = 0; i < label.places.size() && !found; ++i)
      found = try_place(label, label.places[i], size);
    if (!found && label.required) found = area_at(label, label.places.front(), size);
    if (!found) return std::nullopt;
    room_.reserve(*found);
    is_group_placed_[label.group] = label.group != 0;
    return found;
  }

 private:
  [[nodiscard]] float across_of(ImVec2 point) const { return scene_.downwards ? point.x : point.y; }

  [[nodiscard]] Rect area_at(const SceneLabel& label, const LabelPlace& place, ImVec2 size) const {
    const Rect bounds = label.bounds.value_or(scene_.plot);
    float left = std::round(place.at.x - size.x * place.pivot.x);
    if (label.slides && place.at.x >= bounds.min.x && place.at.x <= bounds.max.x)
      left = std::max(std::ceil(bounds.min.x), std::min(left, std::floor(bounds.max.x - size.x)));
    const float top = std::round(place.at.y - size.y * place.pivot.y);
    return {{left, top}, {left + size.x, top + size.y}};
  }

  [[nodiscard]] std::optional<Rect> try_place(const SceneLabel& label, const LabelPlace& place,
                                              ImVec2 size) const {
    const Rect area = area_at(label, place, size);
    if (!inside(area, label.bounds.value_or(scene_.plot)) || !room_.is_free(area)) return std::nullopt;
    return area;
  }

  /// Returns the shares of an arrow's length at which a label that is `thickness` across may stand: midway
  /// between two lanes, or anywhere else that is clear of them. On a lane it would look like an event.
  [[nodiscard]] std::vector<float> label_shares(const SceneArrow& arrow, float thickness) const {
    const float from = across_of(arrow.from), length = across_of(arrow.to) - from;
    std::vector<float> shares;
    for (size_t i = 1; i < scene_.lanes.size() && length != 0; ++i) {
      const float share = ((scene_.lanes[i - 1].across + scene_.lanes[i].across) / 2 - from) / length;
      if (share > 0 && share < 1) shares.push_back(share);
    }
    for (const float share : {0.5f, 0.4f, 0.6f, 0.3f, 0.7f, 0.25f, 0.75f, 0.18f, 0.82f, 0.12f}) {
      const auto is_near = [&](const SceneLane& lane) {
        return std::abs(from + length * share - lane.across) < thickness / 2 + px(8);
      };
      if (std::none_of(scene_.lanes.begin(), scene_.lanes.end(), is_near)) shares.push_back(share);
    }
    return shares;
  }

  /// Returns the number of other arrows that a label of this size could be mistaken to belong to.
  [[nodiscard]] float count_crossing(const SceneArrow& own, ImVec2 centre, ImVec2 size) const {
    const auto crosses = [&](const SceneArrow& other) {
      const ImVec2 unit = direction(other.from, other.to);
      const float radius = (std::abs(unit.y) * size.x + std::abs(unit.x) * size.y) / 2;
      return other.broadcast != own.broadcast && distance(centre, other.from, other.to) < radius;
    };
    return static_cast<float>(std::count_if(scene_.arrows.begin(), scene_.arrows.end(), crosses));
  }

  /// Tries places that are centred on the arrow, and then some that are shifted along the lanes.
  [[nodiscard]] std::optional<Rect> on_arrow(const SceneLabel& label, ImVec2 size) const {
    if (!label.arrow) return std::nullopt;
    const SceneArrow& arrow = scene_.arrows[*label.arrow];
    const std::vector<float> shares = label_shares(arrow, across_of(size));
    for (const float shift : {0.0f, 0.2f, -0.2f, 0.4f, -0.4f}) {
      std::optional<Rect> best;
      float lowest_cost = 0;
      for (const float share : shares) {
        ImVec2 centre = lerp(arrow.from, arrow.to, share);
        scene_.downwards ? centre.y += shift * px(40) : centre.x += shift * size.x;
        const float cost = std::abs(share - label.share) +
                           (scene_.untangles_labels ? count_crossing(arrow, centre, size) : 0);
        if (best && cost >= lowest_cost) continue;
        if (const std::optional<Rect> area = try_place(label, {centre}, size)) {
          best = area;
          lowest_cost = cost;
        }
      }
      if (best) return best;
    }
    return std::nullopt;
  }

  const Scene& scene_;
  LabelRoom room_;
  std::vector<bool> is_group_placed_;
};

}  // namespace

bool LabelRoom::is_free(const Rect& rect) const {
  return std::none_of(taken_.begin(), taken_.end(), [&](const Rect& other) { return overlap(rect, other); });
}

bool LabelRoom::take(const Rect& rect) {
  const bool free = is_free(rect);
  if (free) reserve(rect);
  return free;
}

float glyph_room(const Chip& chip) {
  if (chip.glyph.shape == GlyphShape::none) return 0;
  return 2 * chip.glyph.radius + (chip.first.text.empty() && chip.second.text.empty() ? 0 : px(4));
}

float chip_content_width(const Chip& chip) {
  const auto width_of = [](const ChipText& piece) {
    return piece.text.empty() ? 0 : text_width(piece.face, piece.size, piece.text);
  };
  const float first = width_of(chip.first), second = width_of(chip.second);
  if (chip.line_pitch > 0) return std::max(first, second);
  return glyph_room(chip) + first + second + (first > 0 && second > 0 ? px(4) : 0);
}

Rect arrow_end_area(const SceneArrow& arrow) {
  if (arrow.end != SceneArrow::End::head) return around(arrow.to, arrow.end_size, arrow.end_size);
  const ImVec2 back = along(arrow.to, direction(arrow.to, arrow.tail()), arrow.end_size);
  return around(lerp(back, arrow.to, 0.5f), std::max(std::abs(back.x - arrow.to.x) / 2, px(1)),
                std::max(std::abs(back.y - arrow.to.y) / 2, px(1)));
}

std::vector<std::optional<Rect>> place_labels(const Scene& scene) {
  LabelPlacer placer(scene);
  std::vector<std::optional<Rect>> areas;
  areas.reserve(scene.labels.size());
  for (const SceneLabel& label : scene.labels) areas.push_back(placer.place(label));
  return areas;
}

std::vector<LabelPlace> places_around(ImVec2 at, float gap) {
  return {{{at.x + gap, at.y}, kLeftMiddle},
          {{at.x, at.y - gap}, {0.5f, 1}},
          {{at.x, at.y + gap}, {0.5f, 0}},
          {{at.x - gap, at.y}, kRightMiddle}};
}

}  // namespace paxoscope::ui
