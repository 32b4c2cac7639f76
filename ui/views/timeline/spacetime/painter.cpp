#include "ui/views/timeline/spacetime/painter.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/spacetime/label_placer.h"

namespace paxoscope::ui {
namespace {

void paint_glyph(ImVec2 at, const Glyph& glyph) {
  const float r = glyph.radius, thickness = line_width(r >= px(4) ? 2 : 1.5f);
  const ImVec2 diamond[] = {{at.x, at.y - r}, {at.x + r, at.y}, {at.x, at.y + r}, {at.x - r, at.y}};
  switch (glyph.shape) {
    case GlyphShape::none:
      return;
    case GlyphShape::dot:
      return canvas().AddCircleFilled(at, r, glyph.colour);
    case GlyphShape::ring:
      canvas().AddCircleFilled(at, r, ink.bg1);
      return canvas().AddCircle(at, r - px(1) / 2, glyph.colour, 0, line_width(1.5f));
    case GlyphShape::cross:
      return cross(canvas(), at, r, glyph.colour, thickness);
    case GlyphShape::rejection:
      return rejection_mark(canvas(), at, r + px(1), glyph.colour);
    case GlyphShape::tick:
      return tick(canvas(), at, glyph.colour, r);
    case GlyphShape::diamond:
      return canvas().AddConvexPolyFilled(diamond, 4, glyph.colour);
    case GlyphShape::hollow_diamond:
      canvas().AddConvexPolyFilled(diamond, 4, ink.bg1);
      return canvas().AddPolyline(diamond, 4, glyph.colour, ImDrawFlags_Closed, line_width(1.5f));
    case GlyphShape::octagon:
      return octagon(canvas(), at, r, mix(ink.bg1, glyph.colour, 0.3f), glyph.colour, line_width(1.5f));
    case GlyphShape::crown:
      return crown(canvas(), at, 2 * r, glyph.colour, true);
  }
}

/// Text that is too wide for `rect` is shortened, and text that reaches out of `visible` is left out.
void paint_chip(const Rect& rect, const Chip& chip, const Rect* visible = nullptr) {
  const bool backs_lines = chip.line_pitch > 0 && chip.box.stroke == 0 && visible == nullptr;
  if (!backs_lines) paint_box(rect, chip.box);
  const ImVec2 middle = rect.middle();
  const float half = std::min(chip_content_width(chip), rect.width()) / 2;
  if (visible != nullptr && (middle.x - half < visible->min.x || middle.x + half > visible->max.x)) return;
  const auto write = [&](ImVec2 at, const ChipText& piece, Align align) {
    if (piece.text.empty()) return 0.0f;
    if (backs_lines)
      paint_box(around(at, text_width(piece.face, piece.size, piece.text) / 2, px(piece.size * 0.6f)),
                chip.box);
    return visible != nullptr
               ? elided_text(at, piece.face, piece.size, piece.colour, piece.text, rect.width(), align)
               : text(canvas(), at, align, piece.face, piece.size, piece.colour, piece.text);
  };
  if (chip.line_pitch > 0 || (chip.glyph.shape == GlyphShape::none && chip.second.text.empty())) {
    const float offset = chip.first.text.empty() || chip.second.text.empty() ? 0 : chip.line_pitch / 2;
    write({middle.x, middle.y - offset}, chip.first, Align::centre);
    write({middle.x, middle.y + offset}, chip.second, Align::centre);
    return;
  }
  paint_glyph({middle.x - half + chip.glyph.radius, middle.y}, chip.glyph);
  ImVec2 at{middle.x - half + glyph_room(chip), middle.y};
  if (!chip.first.text.empty()) at.x += write(at, chip.first, Align::left) + px(4);
  write(at, chip.second, Align::left);
}

void paint_line(const SceneLine& line) {
  if (line.dash > 0)
    dashed_line(canvas(), line.from, line.to, line.colour, line.thickness, line.dash,
                std::max(px(3), line.dash * 0.6f));
  else if (line.thickness > 0)
    canvas().AddLine(line.from, line.to, line.colour, line.thickness);
  else
    hairline(canvas(), line.from, line.to, line.colour);
}

void paint_arrow(const SceneArrow& arrow, float alpha) {
  const ImU32 colour = with_alpha(arrow.colour, alpha), end_colour = with_alpha(arrow.end_colour, alpha);
  const ImVec2 tail = arrow.tail(), unit = direction(tail, arrow.to);
  if (arrow.bend_count > 0) {
    const ImVec2 points[] = {arrow.from, arrow.bends[0], arrow.bends[1]};
    canvas().AddPolyline(points, arrow.bend_count + 1, colour, ImDrawFlags_None, arrow.thickness);
  }
  // A thick line would blunt the head.
  const float shortened =
      arrow.end == SceneArrow::End::head ? std::min(arrow.end_size / 2, distance(tail, arrow.to)) : 0;
  paint_line({tail, along(arrow.to, unit, -shortened), colour, arrow.thickness, arrow.dash});
  switch (arrow.end) {
    case SceneArrow::End::none:
      return;
    case SceneArrow::End::head:
      return arrow_head(canvas(), arrow.to, unit, arrow.end_size, end_colour);
    case SceneArrow::End::cross:
      return paint_glyph(arrow.to, {GlyphShape::cross, arrow.end_size, end_colour});
    case SceneArrow::End::ring:
      return paint_glyph(arrow.to, {GlyphShape::ring, arrow.end_size, end_colour});
    case SceneArrow::End::bar:
      return canvas().AddLine(along(arrow.to, {-unit.y, unit.x}, arrow.end_size),
                              along(arrow.to, {unit.y, -unit.x}, arrow.end_size), end_colour, line_width(2));
  }
}

void paint_tear(float x, float top, float bottom, ImU32 colour) {
  const float deep = px(4);
  std::vector<ImVec2> points;
  for (int i = 0; top + 2 * deep * static_cast<float>(i) <= bottom + deep; ++i)
    points.emplace_back(x + (i % 2 == 0 ? -deep : deep), top + 2 * deep * static_cast<float>(i));
  canvas().AddPolyline(points.data(), static_cast<int>(points.size()), colour, 0, line_width(1.5f));
}

class ScenePainter {
 public:
  ScenePainter(Context& context, const Scene& scene)
      : context_(context), scene_(scene), painted_{place_labels(scene)} {}

  PaintedScene paint() && {
    canvas().PushClipRect(scene_.clip.min, scene_.clip.max, true);
    paint_shapes(SceneLayer::ground);
    for (const SceneLane& lane : scene_.lanes) paint_lane_line(lane);
    paint_shapes(SceneLayer::lanes);
    for (const SceneArrow& arrow : scene_.arrows) {
      paint_arrow(arrow, 1);
      if (has_layout_recorder() && arrow.end != SceneArrow::End::none)
        register_arrowhead(arrow_end_area(arrow));
    }
    paint_shapes(SceneLayer::front);
    for (size_t i = 0; scene_.arrows_show_through && i < scene_.arrows.size(); ++i)
      paint_arrow(scene_.arrows[i], 0.3f);
    canvas().PopClipRect();

    for (const SceneMarker& marker : scene_.markers) paint_glyph(marker.at, marker.glyph);
    paint_labels(SceneLayer::front);
    paint_shapes(SceneLayer::veil);
    paint_shapes(SceneLayer::top);
    paint_labels(SceneLayer::top);
    for (const SceneLane& lane : scene_.lanes) paint_chip(lane.head, lane.name);

    find_pointed_arrow();
    for (const SceneTarget& target : scene_.targets) offer(target, target.area);
    for (size_t i = 0; i < scene_.labels.size(); ++i)
      if (painted_.labels[i]) offer_label(scene_.labels[i], *painted_.labels[i]);
    return std::move(painted_);
  }

 private:
  void paint_lane_line(const SceneLane& lane) const {
    const Rect& plot = scene_.plot;
    if (scene_.downwards)
      paint_line({{lane.across, plot.min.y}, {lane.across, plot.max.y}, lane.colour, lane.thickness});
    else
      paint_line({{plot.min.x, lane.across}, {plot.max.x, lane.across}, lane.colour, lane.thickness});
  }

  void paint_shapes(SceneLayer layer) const {
    for (const SceneSpan& span : scene_.spans)
      if (span.layer == layer) paint_span(span);
    for (const SceneLine& line : scene_.lines)
      if (line.layer == layer) paint_line(line);
    for (const SceneEvent& event : scene_.events) {
      if (event.layer != layer) continue;
      const CanvasGroup group(
          [&] { return event.description.empty() ? event.chip.first.text : event.description; });
      const Rect& visible = layer == SceneLayer::top ? event.rect : scene_.clip;
      if (inside(event.rect, visible)) register_label(event.rect, event.chip.first.text);
      paint_chip(event.rect, event.chip, &visible);
    }
  }

  void paint_labels(SceneLayer layer) const {
    for (size_t i = 0; i < scene_.labels.size(); ++i) {
      const SceneLabel& label = scene_.labels[i];
      if (label.layer != layer || !painted_.labels[i]) continue;
      const Rect& area = *painted_.labels[i];
      if (label.stem) {
        SceneLine stem = *label.stem;
        stem.from = {stem.to.x, stem.to.y > area.max.y ? area.max.y : area.min.y};
        paint_line(stem);
        paint_glyph(stem.to, label.stem_end);
      }
      register_diagram_label(area, label.chip.first.text);
      paint_chip(area, label.chip);
    }
  }

  void find_pointed_arrow() {
    if (!hovered(scene_.plot)) return;
    const ImVec2 pointer = ImGui::GetIO().MousePos;
    float nearest = px(5);
    for (const SceneArrow& arrow : scene_.arrows) {
      float away = distance(pointer, arrow.tail(), arrow.to);
      if (arrow.bend_count == 2) away = std::min(away, distance(pointer, arrow.bends[0], arrow.bends[1]));
      if (away >= nearest) continue;
      nearest = away;
      painted_.pointed_arrow = arrow.id;
    }
  }

  void offer_label(const SceneLabel& label, const Rect& area) {
    if (label.arrow && hovered(area)) painted_.pointed_arrow = scene_.arrows[*label.arrow].id;
    if (label.target) offer(*label.target, area);
  }

  void offer(const SceneTarget& target, const Rect& area) {
    using Press = SceneTarget::Press;
    bool pressed = clicked(area);
    if (target.role != SemanticRole::text)
      pressed = hot_area(context_, target.key, area, target.name, target.value, target.role,
                         target.selected ? 1 : 0);
    else if (!target.key.empty())
      context_.semantics.add(target.key, target.role, target.name, target.value, area);
    if (hovered(area)) {
      if (target.press != Press::nothing) hand_cursor();
      if (target.item != Item()) context_.selection.hovering = target.item;
      if (!target.tooltip.empty()) tooltip(target.tooltip);
      if (!target.tooltip.empty() || target.item != Item()) painted_.pointed_arrow.reset();
    }
    if (!pressed) return;
    if (target.press == Press::seek) ask(context_, cmd::SeekEvent{target.number});
    if (target.press == Press::show_branch)
      ask(context_, cmd::GoToBranch{static_cast<size_t>(target.number)});
    if (target.press == Press::select_server)
      ask(context_, cmd::SelectServer{static_cast<ServerId>(target.number)});
    if (target.press == Press::choose) painted_.chosen = target.number;
  }

  Context& context_;
  const Scene& scene_;
  PaintedScene painted_;
};

}  // namespace

void paint_box(const Rect& rect, const BoxStyle& box) {
  rounded_rect(canvas(), rect, box.radius, box.fill, box.dash > 0 ? 0 : box.stroke, box.thickness);
  if (box.dash > 0) dashed_rect(canvas(), rect, box.radius, box.stroke, box.thickness, box.dash, box.dash);
}

void paint_span(const SceneSpan& span) {
  if (span.rect.width() <= 0) return;
  if (span.pattern == SceneSpan::Pattern::hatched) return hatch(canvas(), span.rect, span.box.fill, px(6));
  paint_box(span.rect, span.box);
  if (span.pattern != SceneSpan::Pattern::torn) return;
  for (const float x : {span.rect.min.x, span.rect.max.x})
    paint_tear(x, span.rect.min.y, span.rect.max.y, ink.line2);
}

PaintedScene paint_scene(Context& context, const Scene& scene) {
  return ScenePainter(context, scene).paint();
}

}  // namespace paxoscope::ui
