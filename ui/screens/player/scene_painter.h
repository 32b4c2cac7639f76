// Draws the sides of a story's moment, for the lab's comparisons, a lesson and a handout alike.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "ui/chrome/layout.h"
#include "ui/screens/player/story_column.h"
#include "ui/screens/player/story_view.h"
#include "ui/views/figures/figure.h"

namespace paxoscope::ui {

struct SceneStyle {
  using DrawSide = std::function<void(Context&)>;

  /// Calls its last argument with the context in which the user acts on that side. Without it, the scene can
  /// only be looked at.
  std::function<void(Context&, size_t, const DrawSide&)> on_side = {};
  Aim aim = Aim::nothing;        ///< What can be picked all the same.
  bool ignores_pointer = false;  ///< See StepScene::draw_cluster().
  bool tells_sides = true;       ///< Each side of a comparison has its words under its name.
  std::string remark = {};       ///< A card under both sides.
  const char* remark_label = "";
  // The rest is for a single run.
  std::optional<SceneLayout> places = {};  ///< They replace the area. A table without width is left out.
  const StoryColumn* column = nullptr;     ///< It replaces the column that has only the table.
};

/// Draws a side's cluster with its table, or two such sides under their names. What does not fit into `area`
/// scrolls. Returns what the user has picked, if the style has an aim.
std::optional<Item> draw_scene(Context& context, const Rect& area, std::span<const StoryView::Side> sides,
                               const SceneStyle& style = {});
/// The same for sides that belong to different views.
std::optional<Item> draw_scene(Context& context, const Rect& area,
                               std::span<const StoryView::Side* const> sides, const SceneStyle& style = {});
std::vector<const StoryView::Side*> addresses_of(std::span<const StoryView::Side> sides);
/// Returns `figure` with a scene as its picture, so high that nothing has to scroll. The sides of a
/// comparison have only their names, and must outlive the figure.
Figure with_scene(Figure figure, std::span<const StoryView::Side> sides, float css_width);

}  // namespace paxoscope::ui
