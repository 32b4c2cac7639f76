#include "ui/screens/solve/item_arrows.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/views/timeline/spacetime/label_placer.h"

namespace paxoscope::ui {
namespace {

/// Returns a point beside the first other item that lies on the arrow's straight line, if one does.
std::optional<ImVec2> detour_of(const Scene& scene, const solve::DiagramArrow& link) {
  const ImVec2 start = scene.events[link.from].rect.middle(), end = scene.events[link.to].rect.middle();
  const ImVec2 unit = direction(start, end);
  for (size_t other = 0; other < scene.events.size(); ++other) {
    const Rect& box = scene.events[other].rect;
    if (other != link.from && other != link.to &&
        distance(box.middle(), start, end) < box.height() / 2 + px(4))
      return along(box.middle(), {unit.y, -unit.x}, box.width() / 2 + px(14));
  }
  return std::nullopt;
}

ImVec2 rim_towards(const Rect& box, ImVec2 target) {
  const ImVec2 unit = direction(box.middle(), target);
  return along(box.middle(), unit,
               std::min(reach(box.width() / 2, box.height() / 2, unit), box.width() / 2) + px(1));
}

/// Returns the two ends of an arrow's longest segment.
std::pair<ImVec2, ImVec2> main_segment(const SceneArrow& arrow) {
  return arrow.bend_count == 2 ? std::pair(arrow.bends[0], arrow.bends[1])
                               : std::pair(arrow.tail(), arrow.to);
}

}  // namespace

SceneArrow item_arrow(const Scene& scene, const solve::Diagram& diagram, const solve::DiagramArrow& link,
                      bool between_discs, ImU32 colour, float weight) {
  const Rect &from = scene.events[link.from].rect, &to = scene.events[link.to].rect;
  const uint32_t from_row = diagram.items[link.from].row, to_row = diagram.items[link.to].row;
  SceneArrow arrow{
      .colour = colour, .thickness = line_width(weight), .end_size = px(12), .end_colour = colour};
  const bool is_level = from_row == to_row;
  const bool is_next = link.to == link.from + 1 && (between_discs || to.min.x - from.max.x >= px(56));
  if (is_level && !is_next) {
    // It arches over the row, or under it if it leads back.
    const float side = link.to > link.from ? -1 : 1, edge = to.middle().y + side * to.height() / 2;
    arrow.from = {from.middle().x, edge};
    arrow.to = {to.middle().x, edge};
    arrow.bends = {ImVec2{arrow.from.x, edge + side * px(15)}, ImVec2{arrow.to.x, edge + side * px(15)}};
    arrow.bend_count = 2;
  } else if (between_discs || is_level) {
    const std::optional<ImVec2> detour = is_level ? std::nullopt : detour_of(scene, link);
    arrow.from = rim_towards(from, detour.value_or(to.middle()));
    if (detour) arrow.bends[arrow.bend_count++] = *detour;
    arrow.to = rim_towards(to, arrow.tail());
  } else {
    // Arrows that lead down and up between the same two bars must not coincide.
    const bool leads_down = to_row > from_row;
    const float shift = px(leads_down ? -14 : 14), inset = px(10);
    const float wanted = (std::max(from.min.x, to.min.x) + std::min(from.max.x, to.max.x)) / 2 + shift;
    const auto on_edge = [&](const Rect& box) {
      return std::max(std::min(wanted, box.max.x - inset + shift / 2), box.min.x + inset + shift / 2);
    };
    arrow.from = {on_edge(from), leads_down ? from.max.y : from.min.y};
    arrow.to = {on_edge(to), leads_down ? to.min.y : to.max.y};
  }
  return arrow;
}

bool number_arrows(Scene& scene, const std::vector<solve::DiagramArrow>& links, float row_pitch) {
  LabelRoom room;
  for (const SceneEvent& item : scene.events) room.reserve(item.rect);
  bool all_numbered = true;
  for (size_t i = 0; i < links.size(); ++i) {
    const std::pair<ImVec2, ImVec2> line = main_segment(scene.arrows[i]);
    // The middle of an arrow that passes a row may lie on that row's line.
    const bool passes_row = std::fabs(line.first.y - line.second.y) > row_pitch;
    std::optional<Rect> badge;
    for (const float share : {passes_row ? 0.8f : 0.5f, 0.25f, 0.75f, 0.15f, 0.85f, 0.5f}) {
      const Rect tried = around(lerp(line.first, line.second, share), px(10), px(10));
      if (!badge && inside(tried, scene.clip) && room.take(tried)) badge = tried;
    }
    all_numbered &= badge.has_value();
    if (!badge) continue;
    const ImU32 colour = scene.arrows[i].colour;
    scene.events.push_back(
        {*badge,
         {.first = {concat(i + 1), Font::semibold, 13, ink.bg1}, .box = {.fill = colour, .radius = px(10)}}});
    SceneLabel label{.chip = {.first = {links[i].label, Font::regular, 14, colour},
                              .box = {.fill = with_alpha(ink.bg0, 0.85f), .radius = px(3)}},
                     .padding = px(1),
                     .height = px(18),
                     .arrow = i,
                     .bounds = Rect{scene.clip.min, {scene.clip.max.x, scene.plot.max.y}}};
    const float half = chip_content_width(label.chip) / 2, beside = half + px(20);
    for (const ImVec2 offset : {ImVec2{beside, 0}, {-beside, 0}, {0, -px(20)}, {0, px(20)}}) {
      const Rect box = around(along(badge->middle(), offset, 1), half, px(9));
      const auto crosses = [&](const SceneArrow& arrow) {
        return touches(main_segment(arrow).first, main_segment(arrow).second, box);
      };
      if (std::none_of(scene.arrows.begin(), scene.arrows.end(), crosses))
        label.places.push_back({box.middle()});
    }
    all_numbered &= !label.places.empty();
    if (!label.places.empty()) scene.labels.push_back(std::move(label));
  }
  return all_numbered;
}

}  // namespace paxoscope::ui
