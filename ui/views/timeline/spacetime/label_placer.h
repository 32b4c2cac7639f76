// Finds a place for each label of a scene. It draws nothing.
#pragma once

#include <optional>
#include <vector>

#include "ui/views/timeline/spacetime/scene.h"

namespace paxoscope::ui {

/// The room that is taken, so that nothing else is put there.
class LabelRoom {
 public:
  void reserve(const Rect& rect) { taken_.push_back(rect); }
  [[nodiscard]] bool is_free(const Rect& rect) const;
  /// Returns false, and takes nothing, if `rect` is not free.
  bool take(const Rect& rect);

 private:
  std::vector<Rect> taken_;
};

/// Returns the width of a chip's glyph and texts.
float chip_content_width(const Chip& chip);
/// Returns the width that a glyph takes before a text.
float glyph_room(const Chip& chip);
/// Returns the area of an arrow's head, or of the sign in its place.
Rect arrow_end_area(const SceneArrow& arrow);

/// Returns the area of each of the scene's labels, or nothing for one that is left out. Unless it is
/// `required`, a label covers no other label, event, marker or arrowhead.
std::vector<std::optional<Rect>> place_labels(const Scene& scene);

/// Returns places to the right of `at`, above it, below it and to its left, all `gap` away from it.
std::vector<LabelPlace> places_around(ImVec2 at, float gap);

}  // namespace paxoscope::ui
