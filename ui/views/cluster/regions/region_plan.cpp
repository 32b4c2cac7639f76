#include "ui/views/cluster/regions/region_plan.h"

#include <algorithm>
#include <cmath>

namespace paxoscope::ui {
namespace {

/// The size of the servers and their labels, in CSS pixels.
struct RegionDetail {
  float radius;
  int label_rows;

  [[nodiscard]] ImVec2 label() const {
    return label_rows == 2 ? ImVec2{72, 40} : label_rows == 1 ? ImVec2{64, 20} : ImVec2{0, 0};
  }
  /// The room for one server with its rings and its label.
  [[nodiscard]] ImVec2 cell() const {
    return {std::max(label().x + 4, radius * 3.6f), radius * 3.14f + label().y + 6};
  }
};
constexpr RegionDetail kRegionDetails[] = {{24, 2}, {20, 2}, {17, 2}, {20, 1}, {16, 1},
                                           {13, 1}, {16, 0}, {12, 0}, {9, 0}};

struct RegionArrangement {
  RegionDetail detail;
  uint32_t max_columns;
  bool stacked;  ///< The regions alternate left and right, instead of forming an upper and a lower row.
};

ImVec2 region_size(ServerSet servers, const RegionArrangement& how, float scale) {
  constexpr float kMinWidth = 124;
  const uint32_t columns = std::min(count_of(servers), how.max_columns);
  const uint32_t rows = (count_of(servers) + columns - 1) / columns;
  const ImVec2 cell = how.detail.cell();
  return {std::round(std::max(cell.x * static_cast<float>(columns) + 12, kMinWidth) * scale),
          std::round((kRegionHeader + cell.y * static_cast<float>(rows)) * scale)};
}

/// Returns a region's place in the free space, from 0 to 1 on both axes.
ImVec2 region_place(size_t position, size_t count, bool stacked) {
  const auto share = [](size_t step, size_t steps) {
    return steps <= 1 ? 0.5f : static_cast<float>(step) / static_cast<float>(steps - 1);
  };
  if (stacked) return {count <= 2 ? 0.5f : static_cast<float>(position % 2), share(position, count)};
  if (count <= 2) return {share(position, count), 0.5f};
  const size_t upper = (count + 1) / 2, lower = count - upper;
  if (position < upper) return {share(position, upper), 0};
  return {lower < upper ? share(2 * (position - upper) + 1, count) : share(position - upper, lower), 1};
}

/// Returns whether every line has room for its latency. Among more than three regions, lines may pass behind
/// boxes.
bool regions_are_apart(const std::vector<Rect>& boxes, float scale) {
  for (size_t i = 0; i < boxes.size(); ++i) {
    for (size_t j = i + 1; j < boxes.size(); ++j) {
      const auto [from, to] = region_line(boxes[i], boxes[j]);
      if (overlap(grown(boxes[i], 8 * scale), boxes[j])) return false;
      const Rect tag = around(lerp(from, to, 0.5f), 32 * scale, 12 * scale);
      for (size_t k = 0; k < boxes.size(); ++k) {
        const bool is_end = k == i || k == j;
        if (!is_end && boxes.size() > 3) continue;
        if (overlap(tag, boxes[k]) || (!is_end && touches(from, to, boxes[k]))) return false;
      }
    }
  }
  return true;
}

void place_region_servers(ServerSet servers, const Rect& box, const RegionArrangement& how, float scale,
                          RegionPlan& plan) {
  const uint32_t columns = std::min(count_of(servers), how.max_columns);
  const ImVec2 cell = how.detail.cell(), label = how.detail.label();
  uint32_t placed = 0;
  for (const ServerId id : servers_in(servers)) {
    const uint32_t row = placed / columns;
    const float column = static_cast<float>(placed++ % columns) - static_cast<float>(columns - 1) / 2;
    const float below_top = kRegionHeader + cell.y * static_cast<float>(row) + how.detail.radius * 1.5f;
    const ImVec2 centre{std::round(box.middle().x + column * cell.x * scale),
                        std::round(box.min.y + below_top * scale)};
    const ImVec2 corner{std::round(centre.x - label.x * scale / 2),
                        std::round(centre.y + plan.radius * 1.64f)};
    plan.servers.push_back({id, centre, {corner, along(corner, label, scale)}});
  }
}

std::optional<RegionPlan> arrange_regions(const Rect& field, const std::vector<ServerSet>& regions,
                                          const RegionArrangement& how, float scale) {
  RegionPlan plan{how.detail.radius * scale, how.detail.label_rows, {}, {}};
  for (size_t i = 0; i < regions.size(); ++i) {
    const ImVec2 size = region_size(regions[i], how, scale),
                 place = region_place(i, regions.size(), how.stacked);
    if (size.x > field.width() || size.y > field.height()) return std::nullopt;
    const ImVec2 corner{std::round(field.min.x + (field.width() - size.x) * place.x),
                        std::round(field.min.y + (field.height() - size.y) * place.y)};
    plan.boxes.push_back({corner, along(corner, size, 1)});
    place_region_servers(regions[i], plan.boxes.back(), how, scale, plan);
  }
  if (!regions_are_apart(plan.boxes, scale)) return std::nullopt;
  return plan;
}

}  // namespace

std::optional<RegionPlan> plan_regions(const Rect& field, const std::vector<ServerSet>& regions,
                                       float scale) {
  for (const RegionDetail& detail : kRegionDetails)
    for (const uint32_t max_columns : {8U, 3U, 2U})
      for (const bool stacked : {false, true})
        if (auto plan = arrange_regions(field, regions, {detail, max_columns, stacked}, scale)) return plan;
  return std::nullopt;
}

std::pair<ImVec2, ImVec2> region_line(const Rect& from, const Rect& to) {
  const ImVec2 unit = direction(from.middle(), to.middle());
  const auto to_edge = [&](const Rect& box) {
    constexpr float kTiny = 1e-4f;
    return std::min(box.width() / 2 / std::max(std::fabs(unit.x), kTiny),
                    box.height() / 2 / std::max(std::fabs(unit.y), kTiny));
  };
  ImVec2 start = along(from.middle(), unit, to_edge(from)), end = along(to.middle(), unit, -to_edge(to));
  // Between boxes in one row the line runs high, where it stays clear of a lower box between them.
  if (from.min.y == to.min.y)
    start.y = end.y = std::round(from.min.y + std::min(from.height(), to.height()) * 0.2f);
  return {start, end};
}

}  // namespace paxoscope::ui
