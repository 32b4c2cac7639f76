// Draws a scene, and reacts to the pointer and to screen readers. Every space-time diagram ends here.
#pragma once

#include <optional>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/timeline/spacetime/scene.h"

namespace paxoscope::ui {

struct PaintedScene {
  std::vector<std::optional<Rect>> labels;     ///< As place_labels() returns them.
  std::optional<uint64_t> chosen = {};         ///< The number of the `choose` target that was pressed.
  std::optional<uint64_t> pointed_arrow = {};  ///< The ID of the arrow, or its label, under the pointer.
};

PaintedScene paint_scene(Context& context, const Scene& scene);

/// These draw a scene's parts elsewhere, as in a legend.
void paint_span(const SceneSpan& span);
void paint_box(const Rect& rect, const BoxStyle& box);

/// Returns whether the pointer is on something pressable that has been drawn in this frame. A press
/// anywhere else on a timeline moves the playhead.
inline bool points_at_marker() {
  return ImGui::GetMouseCursor() == ImGuiMouseCursor_Hand;
}

}  // namespace paxoscope::ui
