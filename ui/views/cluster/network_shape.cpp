// Stress majorization (Gansner, Koren and North, "Graph Drawing by Stress Majorization") from a few starts:
// the distance between two servers approaches the number of hops between them.
#include "ui/views/cluster/network_shape.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace paxoscope::ui {
namespace {

using ShapePoints = std::vector<ImVec2>;
using HopMatrix = std::array<std::array<float, kMaxShapedServers>, kMaxShapedServers>;

ImVec2 on_unit_circle(size_t step, size_t steps) {
  const float angle = 2 * std::numbers::pi_v<float> * static_cast<float>(step) / static_cast<float>(steps);
  return {std::sin(angle), -std::cos(angle)};
}

/// Returns how far apart each two servers should be. A link that works in both directions has length 1.
HopMatrix target_distances(const CutMatrix& cuts, size_t count) {
  constexpr float kUnreachable = 100, kLengths[] = {1, 1.8f, kUnreachable};
  HopMatrix hops{};
  for (size_t a = 0; a < count; ++a)
    for (size_t b = 0; b < count; ++b) hops[a][b] = a == b ? 0 : kLengths[cuts[a][b]];
  for (size_t via = 0; via < count; ++via)
    for (size_t a = 0; a < count; ++a)
      for (size_t b = 0; b < count; ++b) hops[a][b] = std::min(hops[a][b], hops[a][via] + hops[via][b]);
  float longest = 1;
  for (const auto& row : hops)
    for (const float length : row) longest = std::max(longest, length < kUnreachable ? length : 0);
  // Long paths are exaggerated a little, which pulls a chain straight. Larger groups need more room between
  // them.
  for (auto& row : hops)
    for (float& length : row) length = length < kUnreachable ? length * 1.2f - 0.2f : 0.35f * longest + 1.65f;
  return hops;
}

/// Near servers matter most, so that a group keeps its form wherever the others are.
float stress_weight(float target) {
  return 1 / (target * target * target);
}

/// Calls `visit(server, a, b)` for each working link a–b and each other server.
template <class Visit>
void for_each_bystander(size_t count, const CutMatrix& cuts, Visit visit) {
  for (size_t a = 0; a < count; ++a)
    for (size_t b = 0; b < a; ++b)
      for (size_t server = 0; server < count && cuts[a][b] < 2; ++server)
        if (server != a && server != b) visit(server, a, b);
}

/// Moves each server to where the others want it, and in the later rounds also off the links that pass it.
void relax_shape(ShapePoints& points, const HopMatrix& targets, const CutMatrix& cuts) {
  constexpr int kRounds = 60;
  constexpr float kWantedGap = 0.3f;
  for (int round = 0; round < kRounds; ++round) {
    const bool is_late = round >= kRounds * 2 / 3;
    for (size_t a = 0; a < points.size(); ++a) {
      ImVec2 sum;
      float weights = 0;
      for (size_t b = 0; b < points.size(); ++b) {
        if (a == b) continue;
        const float weight = stress_weight(targets[a][b]);
        sum = along(sum, along(points[b], direction(points[b], points[a]), targets[a][b]), weight);
        weights += weight;
      }
      // Overshooting straightens a chain in far fewer rounds, but at first it would make servers swap places.
      points[a] = lerp(points[a], along({}, sum, 1 / weights), is_late || round < 4 ? 1 : 1.8f);
    }
    if (!is_late) continue;
    for_each_bystander(points.size(), cuts, [&](size_t server, size_t a, size_t b) {
      const float lack = kWantedGap - distance(points[server], points[a], points[b]);
      if (lack <= 0) return;
      const ImVec2 unit = direction(points[a], points[b]), normal{-unit.y, unit.x};
      const float side =
          (points[server].x - points[a].x) * normal.x + (points[server].y - points[a].y) * normal.y;
      const float push = std::copysign(lack / 4, side);
      points[server] = along(points[server], normal, 2 * push);
      points[a] = along(points[a], normal, -push);
      points[b] = along(points[b], normal, -push);
    });
  }
}

float shape_stress(const ShapePoints& points, const HopMatrix& targets) {
  float stress = 0;
  for (size_t a = 0; a < points.size(); ++a) {
    for (size_t b = 0; b < a; ++b) {
      const float error = distance(points[a], points[b]) - targets[a][b];
      stress += error * error / targets[a][b];
    }
  }
  return stress / static_cast<float>(points.size());
}

/// Makes `shape` a turned copy of `points`. `mirror` is 1 or -1.
void turn_shape(const ShapePoints& points, ImVec2 turn, float mirror, NetworkShape& shape) {
  Rect box{{1e9f, 1e9f}, {-1e9f, -1e9f}};
  for (size_t i = 0; i < points.size(); ++i) {
    const ImVec2 from = points[i];
    const ImVec2 to{mirror * (from.x * turn.x - from.y * turn.y), from.x * turn.y + from.y * turn.x};
    box = {{std::min(box.min.x, to.x), std::min(box.min.y, to.y)},
           {std::max(box.max.x, to.x), std::max(box.max.y, to.y)}};
    shape.points[i] = to;
  }
  for (ImVec2& point : shape.points) point = along(point, box.middle(), -1);
  shape.extent = {box.width(), box.height()};
}

/// Prefers a shape that is upright, has long links, and leaves each server near its place on the ring.
float orientation_cost(const NetworkShape& shape, const ShapePoints& ring, ImVec2 size) {
  constexpr float kAmpleLink = 140;
  const ImVec2 box{shape.extent.x + 0.3f, shape.extent.y + 0.3f};
  const float link = std::min(size.x / box.x, size.y / box.y);
  float moved = 0;
  for (size_t i = 0; i < ring.size(); ++i)
    moved += distance({2 * shape.points[i].x / box.x, 2 * shape.points[i].y / box.y}, ring[i]);
  return 0.3f * std::log(box.x * box.y) + 0.3f * kAmpleLink / link +
         2 * std::max(kAmpleLink / link - 1.3f, 0.0f) + 0.1f * box.y / (box.x + box.y) +
         0.2f * moved / static_cast<float>(ring.size());
}

}  // namespace

ImVec2 NetworkShape::stretch(ImVec2 size) const {
  constexpr float kMaxDistortion = 1.6f;
  const float x = size.x / std::max(extent.x, 0.01f), y = size.y / std::max(extent.y, 0.01f);
  return {std::min(x, y * kMaxDistortion), std::min(y, x * kMaxDistortion)};
}

float link_clearance(const std::vector<ImVec2>& points, const CutMatrix& cuts) {
  float least = 1e9f;
  for_each_bystander(points.size(), cuts, [&](size_t server, size_t a, size_t b) {
    least = std::min(least, distance(points[server], points[a], points[b]));
  });
  return least;
}

NetworkShape network_shape(const CutMatrix& cuts, size_t count, ImVec2 size) {
  constexpr size_t kStarts = 6, kTurns = 120;
  constexpr float kAmpleClearance = 24;
  if (count < 3 || count > kMaxShapedServers || size.x < 1 || size.y < 1) return {};
  size_t broken = 0;
  ShapePoints ring(count);
  for (size_t a = 0; a < count; ++a) {
    ring[a] = on_unit_circle(a, count);
    for (size_t b = 0; b < a; ++b) broken += cuts[a][b] > 0 ? 1 : 0;
  }
  if (broken < count - 2) return {};
  const HopMatrix targets = target_distances(cuts, count);
  NetworkShape best, turned{ring, {}};
  float best_cost = 1e9f;
  for (size_t start = 0; start < kStarts; ++start) {
    // The first start is the ring as it is, in case no other keeps its links clear. The second is the ring
    // too.
    ShapePoints points = ring;
    for (size_t i = 0; i < count && start > 1; ++i)
      points[i] = on_unit_circle((i + 1) * (i + start) * start, 23);
    if (start > 0) relax_shape(points, targets, cuts);
    NetworkShape upright;
    float cost = 1e9f;
    for (size_t step = 0; step < 2 * kTurns; ++step) {
      turn_shape(points, on_unit_circle(step, kTurns), step < kTurns ? 1 : -1, turned);
      if (const float own = orientation_cost(turned, ring, size); own < cost) cost = own, upright = turned;
    }
    const ImVec2 factors = upright.stretch(size);
    cost += 3 * shape_stress(points, targets) + (start == 0 ? 2 : 0);
    for (size_t i = 0; i < count; ++i)
      points[i] = {upright.points[i].x * factors.x, upright.points[i].y * factors.y};
    cost += 2 * std::max(kAmpleClearance / (link_clearance(points, cuts) + 0.1f) - 1, 0.0f);
    if (cost < best_cost) best_cost = cost, best = upright;
  }
  return best;
}

}  // namespace paxoscope::ui
