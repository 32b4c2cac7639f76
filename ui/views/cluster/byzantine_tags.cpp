#include "ui/views/cluster/byzantine_tags.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "ui/kit/widgets.h"
#include "ui/views/logs/byzantine_marks.h"

namespace paxoscope::ui {
namespace {

constexpr float kTagText = 12;

std::optional<Rect> free_tag_place(const char* words, const NodePlace& place, const StageLayout& layout,
                                   const std::vector<Rect>& obstacles) {
  const ImVec2 size{std::ceil(text_width(Font::semibold, kTagText, words)), px(16)};
  const float clearance = layout.radius * 1.45f;
  const Rect& label = place.facts;
  const ImVec2 centre = place.centre;
  const float left_of_server = centre.x - clearance - px(4) - size.x,
              right_of_server = centre.x + clearance + px(4);
  const float x = place.side == FactsSide::left    ? label.max.x - size.x
                  : place.side == FactsSide::right ? label.min.x
                                                   : centre.x - size.x / 2;
  const ImVec2 corners[] = {{x, label.max.y + px(2)},
                            {x, label.min.y - px(2) - size.y},
                            {left_of_server, centre.y - size.y},
                            {right_of_server, centre.y - size.y}};
  for (size_t i = label.width() > 0 ? 0 : 2; i < std::size(corners); ++i) {
    const float left = std::round(
        std::max(std::min(corners[i].x, layout.field.max.x - px(4) - size.x), layout.field.min.x + px(4)));
    const Rect rect{{left, corners[i].y}, {left + size.x, corners[i].y + size.y}};
    const float own_distance = distance(centre, rect);
    // A tag that is nearer to another server would accuse that one.
    const auto is_too_near = [&](const NodePlace& node) {
      return distance(node.centre, rect) < std::max(clearance, own_distance);
    };
    const auto covers = [&](const Rect& obstacle) { return overlap(rect, obstacle); };
    const auto crosses = [&](const LinkPlace& link) { return touches(link.from, link.to, rect); };
    if (inside(rect, layout.field) && std::none_of(layout.links.begin(), layout.links.end(), crosses) &&
        std::none_of(layout.nodes.begin(), layout.nodes.end(), is_too_near) &&
        std::none_of(obstacles.begin(), obstacles.end(), covers))
      return rect;
  }
  return std::nullopt;
}

}  // namespace

std::vector<ByzantineTag> place_byzantine_tags(const Observation& seen, const StageLayout& layout,
                                               std::vector<Rect>& obstacles) {
  std::vector<ByzantineTag> tags;
  for (const NodePlace& place : layout.nodes) {
    if (!is_byzantine(seen, place.id)) continue;
    const char* brief = is_played(seen, place.id) ? "You" : is_twin(place.id) ? "Twin" : "Liar";
    for (const char* words : {byzantine_label(seen, place.id), brief}) {
      const std::optional<Rect> rect = free_tag_place(words, place, layout, obstacles);
      if (!rect) continue;
      tags.push_back({words, *rect});
      obstacles.push_back(*rect);
      break;
    }
  }
  return tags;
}

void draw_byzantine_tag(const ByzantineTag& tag) {
  canvas().AddRectFilled(tag.rect.min, tag.rect.max, ink.bg0, px(4));
  text({tag.rect.min.x, tag.rect.middle().y}, Font::semibold, kTagText, ink.danger, tag.words);
}

}  // namespace paxoscope::ui
