#include "ui/kit/transition.h"

#include "ui/kit/canvas.h"

namespace paxoscope::ui {

Shifted::Shifted(ImVec2 offset, float opacity)
    : offset_{std::round(offset.x), std::round(offset.y)},
      opacity_(opacity),
      first_vertex_(drawing_on_screen() ? ImGui::GetBackgroundDrawList()->VtxBuffer.Size : -1) {}

Shifted::~Shifted() {
  if (first_vertex_ < 0 || (opacity_ >= 1 && offset_.x == 0 && offset_.y == 0)) return;
  ImVector<ImDrawVert>& vertices = ImGui::GetBackgroundDrawList()->VtxBuffer;
  for (int i = first_vertex_; i < vertices.Size; ++i) {
    ImDrawVert& vertex = vertices[i];
    vertex.pos = along(vertex.pos, offset_, 1);
    const auto alpha = static_cast<ImU32>(static_cast<float>(vertex.col >> IM_COL32_A_SHIFT) * opacity_);
    vertex.col = (vertex.col & ~IM_COL32_A_MASK) | alpha << IM_COL32_A_SHIFT;
  }
}

void draw_change_mark(const Rect& value, float share) {
  if (share <= 0.5f) return;
  canvas().AddRectFilled({value.min.x - px(5), value.min.y}, {value.min.x - px(2), value.max.y},
                         with_alpha(ink.accent, 2 * share - 1), px(1));
}

}  // namespace paxoscope::ui
