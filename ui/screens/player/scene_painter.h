// Draws the sides of a story's moment, for the lab, a lesson and a handout alike.
#pragma once

#include <functional>
#include <string>

#include "ui/screens/player/story_view.h"
#include "ui/views/logs/legend/legend.h"

namespace paxoscope::ui {

struct SceneStyle {
  using DrawSide = std::function<void(Context&)>;

  /// Calls its last argument with the context in which the user acts on that side. Without it, the scene can
  /// only be looked at.
  std::function<void(Context&, size_t, const DrawSide&)> on_side = {};
  bool ignores_pointer = false;  ///< See StepScene::draw_cluster().
  bool tells_sides = true;       ///< Each side of a comparison has its words under its name.
  bool is_stacked = false;       ///< The sides stand one above the other, as they do anyway in a narrow area.
  std::string remark = {};       ///< A card under both sides.
  const char* remark_label = "";
};

/// Draws a side's cluster with its table, or two such sides under their names. What does not fit into `area`
/// scrolls. Returns what a legend should explain.
SymbolSet draw_scene(Context& context, const Rect& area, std::span<const StoryView::Side> sides,
                     const SceneStyle& style = {});
/// Returns the height at which nothing of a scene of this width has to scroll.
float scene_height(float width, std::span<const StoryView::Side> sides, const SceneStyle& style = {});

}  // namespace paxoscope::ui
