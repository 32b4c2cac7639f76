#include "ui/kit/draw.h"

#include <algorithm>
#include <cmath>

#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kPi = 3.14159265f;

bool visible(ImU32 colour) {
  return (colour & IM_COL32_A_MASK) != 0;
}

void dash_path(Canvas& list, const std::vector<ImVec2>& points, ImU32 colour, float thickness, float on, float off) {
  list.AddDashedPolyline(points.data(), static_cast<int>(points.size()), colour, thickness, on, off);
}

void add_arc_points(std::vector<ImVec2>& points, ImVec2 centre, float radius, float from, float to) {
  const int count = std::max(6, static_cast<int>(std::ceil(std::fabs(to - from) * std::sqrt(radius) * 1.6f)));
  for (int i = 0; i <= count; ++i) {
    const float angle = from + (to - from) * static_cast<float>(i) / static_cast<float>(count);
    points.push_back({centre.x + radius * std::cos(angle), centre.y + radius * std::sin(angle)});
  }
}

}  // namespace

float eased(double share) {
  const double left = 1 - std::clamp(share, 0.0, 1.0);
  return static_cast<float>(1 - left * left * left);
}

void hairline(Canvas& list, ImVec2 a, ImVec2 b, ImU32 colour) {
  const float thick = std::max(1.0f, std::floor(line_width(1) + 0.125f));
  if (std::fabs(a.y - b.y) < 0.5f) {
    const float y = std::floor(a.y);
    list.AddRectFilled({std::floor(std::min(a.x, b.x)), y}, {std::floor(std::max(a.x, b.x)), y + thick},
                       colour);
  } else if (std::fabs(a.x - b.x) < 0.5f) {
    const float x = std::floor(a.x);
    list.AddRectFilled({x, std::floor(std::min(a.y, b.y))}, {x + thick, std::floor(std::max(a.y, b.y))},
                       colour);
  } else {
    list.AddLine(a, b, colour, thick);
  }
}

void dashed_line(Canvas& list, ImVec2 a, ImVec2 b, ImU32 colour, float thickness, float on, float off) {
  const ImVec2 ends[] = {a, b};
  list.AddDashedPolyline(ends, 2, colour, thickness, on, off);
}

void dashed_rect(Canvas& list, ImVec2 min, ImVec2 max, float radius, ImU32 colour, float thickness,
                 float on, float off) {
  const float half = thickness / 2;
  const ImVec2 a{min.x + half, min.y + half}, b{max.x - half, max.y - half};
  const float r = std::clamp(radius - half, 0.0f, std::min(b.x - a.x, b.y - a.y) / 2);
  std::vector<ImVec2> points;
  if (r < 0.5f) {
    points = {a, {b.x, a.y}, b, {a.x, b.y}, a};
  } else {
    add_arc_points(points, {a.x + r, a.y + r}, r, kPi, kPi * 1.5f);
    add_arc_points(points, {b.x - r, a.y + r}, r, kPi * 1.5f, kPi * 2);
    add_arc_points(points, {b.x - r, b.y - r}, r, 0, kPi * 0.5f);
    add_arc_points(points, {a.x + r, b.y - r}, r, kPi * 0.5f, kPi);
    points.push_back(points.front());
  }
  dash_path(list, points, colour, thickness, on, off);
}

void dashed_circle(Canvas& list, ImVec2 centre, float radius, ImU32 colour, float thickness, float on,
                   float off) {
  // Whole periods, so that the ring closes without a short dash.
  const float around = 2 * kPi * radius;
  const float fit = around / std::max(1.0f, std::round(around / (on + off))) / (on + off);
  std::vector<ImVec2> points;
  add_arc_points(points, centre, radius, -kPi / 2, kPi * 1.5f);
  dash_path(list, points, colour, thickness, on * fit, off * fit);
}

void arc(Canvas& list, ImVec2 centre, float radius, float turns, ImU32 colour, float thickness) {
  if (turns < 0.002f) return;
  const float from = -0.25f * 2 * kPi, to = (turns - 0.25f) * 2 * kPi;
  const int count = std::max(6, static_cast<int>(std::ceil((to - from) * std::sqrt(radius) * 1.6f)));
  if (turns > 0.998f) {
    list.AddCircle(centre, radius, colour, count, thickness);
    return;
  }
  std::vector<ImVec2> points;
  add_arc_points(points, centre, radius, from, to);
  list.AddPolyline(points.data(), static_cast<int>(points.size()), colour, ImDrawFlags_None, thickness);
}

void rounded_rect(Canvas& list, ImVec2 min, ImVec2 max, float radius, ImU32 fill, ImU32 stroke,
                  float thickness) {
  const float r = std::min({radius, (max.x - min.x) / 2, (max.y - min.y) / 2});
  const bool outlined = visible(stroke) && thickness > 0;
  if (visible(fill)) {
    // Under an outline the fill stays half a line inside, or its edge shines through the corners.
    const float in = outlined ? thickness / 2 : 0;
    list.AddRectFilled({min.x + in, min.y + in}, {max.x - in, max.y - in}, fill, std::max(0.0f, r - in));
  }
  if (outlined) {
    const float in = thickness / 2;
    list.AddRectOutline(grown({min, max}, -in), stroke, std::max(0.0f, r - in), thickness);
  }
}

void cut_line(Canvas& list, ImVec2 from, ImVec2 to, float share, float weight, float alpha) {
  const ImVec2 unit = direction(from, to), across{-unit.y, unit.x}, mark = lerp(from, to, share);
  const float size = weight * scale(), gap = 10 * size;
  for (const float way : {-1.0f, 1.0f}) {
    // Dashes start at the gap, so that both sides look the same.
    const ImVec2 end = way < 0 ? from : to, bar = along(mark, unit, way * 4 * size);
    if (distance(mark, end) > gap)
      dashed_line(list, along(mark, unit, way * gap), end, with_alpha(ink.danger, alpha), line_width(1.25f * weight), 4 * size, 5 * size);
    list.AddLine(along(bar, across, 7 * size), along(bar, across, -7 * size), ink.danger, std::min(line_width(2), 2.4f * scale()) * weight);
  }
}

void hatch(Canvas& list, const Rect& rect, ImU32 colour, float gap) {
  list.PushClipRect(rect.min, rect.max, true);
  for (float x = rect.min.x - rect.height(); x < rect.max.x; x += std::max(gap, 2.0f))
    list.AddLine({x, rect.max.y}, {x + rect.height(), rect.min.y}, colour, px(1));
  list.PopClipRect();
}

void crown(Canvas& list, ImVec2 centre, float width, ImU32 colour, bool filled) {
  const float h = width / 2;
  const auto at = [&](float x, float y) { return ImVec2{centre.x + x * h, centre.y + y * h}; };
  const ImVec2 outline[] = {at(-1, -.471f), at(-.46f, 0),   at(0, -.719f),  at(.46f, 0),
                            at(1, -.471f),  at(.76f, .62f), at(-.76f, .62f)};
  if (filled) list.AddStarPolyFilled(at(0, .4f), outline, 7, colour);
  const float thickness = filled ? std::max(1.0f, scale()) : 1.5f * scale();
  list.AddPolyline(outline, 7, colour, ImDrawFlags_Closed, thickness);
}

void octagon(Canvas& list, ImVec2 centre, float radius, ImU32 fill, ImU32 stroke, float thickness) {
  ImVec2 points[8];
  for (int i = 0; i < 8; ++i) {
    const float angle = (static_cast<float>(i) + 0.5f) * kPi / 4;
    points[i] = {centre.x + radius * std::cos(angle), centre.y + radius * std::sin(angle)};
  }
  if (visible(fill)) list.AddConvexPolyFilled(points, 8, fill);
  if (visible(stroke)) list.AddPolyline(points, 8, stroke, ImDrawFlags_Closed, thickness);
}

void disk(Canvas& list, ImVec2 c, ImU32 colour) {
  const float s = scale();
  std::vector<ImVec2> path;
  const auto bow = [&](float y, float from, float to) {  // half an ellipse, or all of it
    for (int i = 0; i <= 12; ++i) {
      const float angle = (from + (to - from) * static_cast<float>(i) / 12) * kPi;
      path.push_back({c.x + 5 * s * std::cos(angle), c.y + y * s + 2 * s * std::sin(angle)});
    }
  };
  bow(-4, 0, 2);
  list.AddPolyline(path.data(), static_cast<int>(path.size()), colour, ImDrawFlags_Closed, 1.25f * s);
  path = {{c.x + 5 * s, c.y - 4 * s}};
  bow(4, 0, 1);
  path.push_back({c.x - 5 * s, c.y - 4 * s});
  list.AddPolyline(path.data(), static_cast<int>(path.size()), colour, ImDrawFlags_None, 1.25f * s);
}

void clock_symbol(Canvas& list, ImVec2 centre, float radius, ImU32 colour) {
  const float thickness = std::max(1.25f * scale(), radius * 0.2f);
  const ImVec2 hands[] = {{centre.x, centre.y - radius * 0.6f}, centre, {centre.x + radius * 0.5f, centre.y + radius * 0.2f}};
  list.AddCircle(centre, radius, colour, 0, thickness);
  list.AddPolyline(hands, 3, colour, ImDrawFlags_None, thickness);
}

void person_symbol(Canvas& list, ImVec2 centre, float size, ImU32 colour) {
  list.AddCircleFilled({centre.x, centre.y - size * 0.25f}, size * 0.24f, colour);
  list.AddRectFilled({centre.x - size * 0.4f, centre.y + size * 0.06f}, {centre.x + size * 0.4f, centre.y + size * 0.5f}, colour,
                     size * 0.2f);
}

void tick(Canvas& list, ImVec2 c, ImU32 colour, float half, float thickness) {
  const ImVec2 points[] = {{c.x - half, c.y}, {c.x - half / 4, c.y + half * 0.75f}, {c.x + half, c.y - half * 0.75f}};
  list.AddPolyline(points, 3, colour, ImDrawFlags_None, thickness);
}

void cross(Canvas& list, ImVec2 centre, float half, ImU32 colour, float thickness) {
  list.AddLine({centre.x - half, centre.y - half}, {centre.x + half, centre.y + half}, colour, thickness);
  list.AddLine({centre.x - half, centre.y + half}, {centre.x + half, centre.y - half}, colour, thickness);
}

void arrow_head(Canvas& list, ImVec2 tip, ImVec2 direction, float length, ImU32 colour) {
  const float norm = std::hypot(direction.x, direction.y);
  if (norm < 1e-4f) return;
  const ImVec2 d{direction.x / norm, direction.y / norm};
  const float half = length * 0.34f;
  const ImVec2 back{tip.x - d.x * length, tip.y - d.y * length};
  list.AddTriangleFilled(tip, {back.x - d.y * half, back.y + d.x * half},
                         {back.x + d.y * half, back.y - d.x * half}, colour);
}

void rejection_mark(Canvas& list, ImVec2 centre, float radius, ImU32 colour) {
  list.AddCircle(centre, radius, colour, 0, 1.5f * scale());
  list.AddLine(along(centre, {-0.7f, 0.7f}, radius), along(centre, {0.7f, -0.7f}, radius), colour, 1.5f * scale());
}

void quorum_mark(Canvas& list, ImVec2 centre, float css_radius, bool good) {
  const float r = css_radius * scale();
  const ImU32 colour = good ? ink.ok : ink.danger;
  list.AddCircleFilled(centre, r, mix(ink.bg0, colour, 0.2f));
  list.AddCircle(centre, r - 0.25f * scale(), colour, 0, 1.5f * scale());
  if (good) tick(list, centre, colour, r * 0.48f);
  else list.AddLine({centre.x - r * .43f, centre.y}, {centre.x + r * .43f, centre.y}, colour, 1.8f * scale());
}

void belief_mark(Canvas& list, ImVec2 centre, float css_radius, bool good, ImU32 colour) {
  const float r = css_radius * scale();
  dashed_circle(list, centre, r, colour, scale(), px(2.5f), px(2));
  if (good) return tick(list, centre, colour, r * 0.48f);
  list.AddLine({centre.x - r * .43f, centre.y}, {centre.x + r * .43f, centre.y}, colour, 1.8f * scale());
}

std::string epoch_chip_text(const Epoch& epoch, const ProtocolWords& words, const std::vector<std::string>& names) {
  const bool bare = epoch && (epoch.is_term || epoch.owner == 0) && epoch.configuration <= 1;
  return bare ? std::string(words.epoch) + " " + epoch_label(epoch) : ballot_name(names, epoch);
}

void server_name_in_disc(Canvas& list, ImVec2 centre, float radius, float css_size, ImU32 colour, std::string_view name) {
  if (name.size() > 1) css_size = fitting_size(Font::semibold, css_size, 11, name, radius * 1.3f);
  text(list, centre, Align::centre, Font::semibold, css_size, colour, name);
}

float server_badge(Canvas* list, float x_left, float middle_y, std::string_view name) {
  const float r = px(11);
  if (list == nullptr) return 2 * r;
  const ImVec2 centre{x_left + r, middle_y};
  list->AddCircleFilled(centre, r, ink.bg2);
  list->AddCircle(centre, r - 0.75f * scale(), ink.line2, 0, 1.5f * scale());
  server_name_in_disc(*list, centre, r, 12, ink.text, name);
  return 2 * r;
}

}  // namespace paxoscope::ui
