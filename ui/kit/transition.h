// Moves and fades what a view draws, without the view's own code knowing.
#pragma once

#include "ui/kit/geometry.h"

namespace paxoscope::ui {

/// Shifts and fades everything that is drawn on the screen while it is in scope. A figure is left as it is.
class Shifted {
 public:
  Shifted(ImVec2 offset, float opacity);
  ~Shifted();
  Shifted(const Shifted&) = delete;
  Shifted& operator=(const Shifted&) = delete;

 private:
  ImVec2 offset_;
  float opacity_;
  int first_vertex_;
};

/// Draws the old thing leaving along `way` in the first half of a change, and the new one arriving in the
/// same direction in the second. `share` runs from 0 to 1.
template <class DrawOld, class DrawNew>
void draw_replacement(float share, ImVec2 way, const DrawOld& draw_old, const DrawNew& draw_new) {
  const float travelled = share < 0.5f ? 2 * share : 2 * share - 2;
  const Shifted shifted({way.x * travelled, way.y * travelled}, 1 - std::fabs(travelled));
  share < 0.5f ? draw_old() : draw_new();
}

/// Draws the bar that marks a changed value, at the left of `value`. It appears as the change ends.
void draw_change_mark(const Rect& value, float share);

}  // namespace paxoscope::ui
