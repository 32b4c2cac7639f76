#include "ui/views/cluster/progress_marks.h"

#include <algorithm>

#include "ui/kit/widgets.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/common/verdict_chip.h"

namespace paxoscope::ui {
namespace {

constexpr float kExplanationMarkRadius = 10;

}  // namespace

void draw_repair_marks(const ProgressWatch& progress, const StageLayout& layout) {
  if (progress.repair() == nullptr) return;
  const ImU32 colour = with_alpha(ink.accent, 0.3f);
  for (const Action& action : progress.repair()->actions) {
    if (const LinkPlace* link = action.b != 0 ? layout.link(action.a, action.b) : nullptr)
      canvas().AddLine(link->from, link->to, colour, px(12));
    else if (const NodePlace* node = layout.node(action.a))
      canvas().AddCircleFilled(node->centre, layout.radius * layout.ring, colour);
  }
}

std::vector<ExplanationMark> place_explanation_marks(const ProgressWatch& progress, const StageLayout& layout,
                                                     std::vector<Rect>& obstacles) {
  std::vector<ExplanationMark> marks;
  if (progress.report() == nullptr || !progress.report()->needs_repair()) return marks;
  const ProgressText& text = progress.text();
  ServerSet parts[] = {text.network.servers, text.beliefs.servers, 0};
  for (const ProgressPart& cause : text.causes) parts[2] |= cause.servers;
  const float half = px(kExplanationMarkRadius), clearance = layout.radius * 1.25f;
  const auto is_free = [&](const Rect& rect) {
    const auto hits_server = [&](const NodePlace& node) { return distance(node.centre, rect) < clearance; };
    return inside(rect, layout.field) &&
           std::none_of(layout.nodes.begin(), layout.nodes.end(), hits_server) &&
           std::none_of(obstacles.begin(), obstacles.end(),
                        [&](const Rect& other) { return overlap(rect, other); });
  };
  for (const NodePlace& node : layout.nodes) {
    const auto is_about_it = [&](ServerSet servers) { return contains(servers, node.id); };
    const float half_width =
        half * static_cast<float>(std::count_if(std::begin(parts), std::end(parts), is_about_it));
    for (const ImVec2 side : {ImVec2{0, 1}, ImVec2{0, -1}, ImVec2{-1, 0}, ImVec2{1, 0}}) {
      const Rect row = around(along(node.centre, side, clearance + px(1) + (side.x != 0 ? half_width : half)),
                              half_width, half);
      if (half_width == 0 || !is_free(row)) continue;
      obstacles.push_back(row);
      float left = row.min.x;
      for (int part = 0; part < 3; ++part) {
        if (!is_about_it(parts[part])) continue;
        marks.push_back({part + 1, {{left, row.min.y}, {left + 2 * half, row.max.y}}});
        left += 2 * half;
      }
      break;
    }
  }
  return marks;
}

void draw_explanation_marks(const std::vector<ExplanationMark>& marks) {
  for (const ExplanationMark& mark : marks)
    draw_part_number(mark.rect.middle(), mark.number, kExplanationMarkRadius - 1);
}

}  // namespace paxoscope::ui
